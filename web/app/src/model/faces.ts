/** The pictures of people and groups. The server tells of no change, so they are asked for like display names. */

import { signal, type Signal } from '@preact/signals';
import { post } from './api.js';

/** The most pictures that one request may name. */
const LISTED_MAX = 50;
/** Name of the browser's cache, which has each picture under its hash, and the number of pictures that it keeps. */
const CACHE = 'iris-faces';
const CACHED_MAX = 1_000;

export type Owner = { user: string } | { group: string };

interface Face {
  of: Owner;
  hash: string | null;
  address: Signal<string | undefined>;
}

const faces = new Map<string, Face>();
const unasked = new Set<Face>();
let me: string | undefined;
let isAsking = false;

/** Begins to read pictures as `user`. */
export function openFaces(user: string): void {
  me = user;
}

/** Returns the address of a picture, once it is known that there is one. */
export function faceOf(of: Owner): string | undefined {
  return entryOf(of).address.value;
}

/** Asks again for one picture, or for all that have been shown. */
export function refreshFaces(of?: Owner): void {
  for (const face of of ? [entryOf(of)] : faces.values()) want(face);
}

/** Replaces the picture of the signed-in user or of a group. `null` removes it. */
export async function setFace(of: Owner, jpeg: Blob | null): Promise<void> {
  const bytes = jpeg && new Uint8Array(await jpeg.arrayBuffer());
  await post('pictures/set', { user: me, group: 'group' in of ? of.group : undefined, jpeg: bytes && btoa(String.fromCharCode(...bytes)) });
  refreshFaces(of);
}

/** Removes all pictures from the browser, at a sign-out. */
export async function forgetFaces(): Promise<void> {
  await globalThis.caches?.delete(CACHE).catch(() => undefined);
}

function entryOf(of: Owner): Face {
  const key = JSON.stringify(of);
  const known = faces.get(key);
  if (known) return known;
  const face: Face = { of, hash: null, address: signal(undefined) };
  faces.set(key, face);
  want(face);
  return face;
}

function want(face: Face): void {
  if (me === undefined) return;
  unasked.add(face);
  // Pictures that are shown together are asked for together.
  if (!isAsking) setTimeout(() => void ask());
  isAsking = true;
}

async function ask(): Promise<void> {
  while (unasked.size > 0) {
    const wanted = [...unasked].slice(0, LISTED_MAX);
    for (const face of wanted) unasked.delete(face);
    try {
      const { hashes } = await post<{ hashes: (string | null)[] }>('pictures/list', { user: me, of: wanted.map(({ of }) => of) });
      for (const [at, face] of wanted.entries()) await update(face, hashes[at] ?? null);
    } catch {
      // Initials stand in until the next refresh.
    }
  }
  isAsking = false;
}

/** An empty hash means that the server cannot tell now. */
async function update(face: Face, hash: string | null): Promise<void> {
  if (hash === '' || hash === face.hash) return;
  const picture = hash === null ? undefined : await load(face.of, hash);
  const former = face.address.peek();
  face.hash = hash;
  face.address.value = picture && URL.createObjectURL(picture);
  if (former !== undefined) URL.revokeObjectURL(former);
}

async function load(of: Owner, hash: string): Promise<Blob | undefined> {
  const cache = await globalThis.caches?.open(CACHE).catch(() => undefined);
  const kept = await cache?.match(`/faces/${hash}`);
  if (kept) return kept.blob();
  const read = await post<{ hash: string | null; jpeg: string | null }>('pictures/read', { user: me, of });
  if (read.jpeg === null) return undefined;
  const picture = new Blob([Uint8Array.from(atob(read.jpeg), (char) => char.charCodeAt(0))], { type: 'image/jpeg' });
  // A full storage only means that the picture is read again.
  if (cache) void keep(cache, `/faces/${read.hash}`, picture).catch(() => undefined);
  return picture;
}

async function keep(cache: Cache, path: string, picture: Blob): Promise<void> {
  await cache.put(path, new Response(picture));
  for (const oldest of (await cache.keys()).slice(0, -CACHED_MAX)) await cache.delete(oldest);
}
