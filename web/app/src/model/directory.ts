/** Display names, and the search for colleagues. Only users with an account have them; the others see user names. */

import { signal, type Signal } from '@preact/signals';
import { post } from './api.js';

/** The most users that one request may name. */
const PROFILES_MAX = 50;
/** Pause before names are asked for again after a failure. */
const RETRY_MS = 10_000;

interface Found {
  users: { user: string; name: string }[];
}

const names = new Map<string, Signal<string>>();
const unasked = new Set<string>();
/** Users whom the directory was asked for, and does not have. */
const missing = signal<ReadonlySet<string>>(new Set());
let me: string | undefined;
let isAsking = false;

/** Begins to use the directory with the session of `user`. */
export function openDirectory(user: string): void {
  me = user;
}

export function hasDirectory(): boolean {
  return me !== undefined;
}

/** Returns a user's display name. It is the user name until the server has answered. */
export function nameSignal(user: string): Signal<string> {
  const known = names.get(user);
  if (known) return known;
  const name = signal(user);
  names.set(user, name);
  if (me !== undefined) {
    unasked.add(user);
    // Names that are shown together are asked for together.
    setTimeout(() => void ask());
  }
  return name;
}

export function displayName(user: string): string {
  return nameSignal(user).value;
}

/** Returns `true` if nothing says that this user exists: there is no directory, or it has answered without the user. */
export function isUnlisted(user: string): boolean {
  return me === undefined || missing.value.has(user);
}

/** Returns the users whose names match a text. */
export async function search(text: string): Promise<string[]> {
  const found = await post<Found>('users/search', { user: me, text });
  learn(found);
  return found.users.map(({ user }) => user);
}

async function ask(): Promise<void> {
  if (isAsking) return;
  isAsking = true;
  try {
    while (unasked.size > 0) {
      const users = [...unasked].slice(0, PROFILES_MAX);
      const found = await post<Found>('users/profiles', { user: me, users });
      learn(found);
      missing.value = new Set([...missing.value, ...users.filter((user) => !found.users.some((one) => one.user === user))]);
      for (const user of users) unasked.delete(user);
    }
  } catch {
    setTimeout(() => void ask(), RETRY_MS);
  } finally {
    isAsking = false;
  }
}

function learn({ users }: Found): void {
  for (const { user, name } of users) {
    if (!names.has(user)) names.set(user, signal(name));
    nameSignal(user).value = name;
  }
}
