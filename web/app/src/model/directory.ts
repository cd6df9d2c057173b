/** Display names, the list of colleagues and the search in it. A user who has only tokens gets the names, but no list and no search. */

import { signal, type Signal } from '@preact/signals';
import { post } from './api.js';
import { openFaces } from './faces.js';

/** The most users that one request may name. */
const PROFILES_MAX = 50;
/** Pause before names are asked for again after a failure. */
const RETRY_MS = 10_000;

interface Found {
  users: { user: string; name: string; suspended: boolean; bot?: boolean }[];
}

const names = new Map<string, Signal<string>>();
/** The display names that the server has told, also before this start. They stand in until it answers. */
export const learnedNames = signal<ReadonlyMap<string, string>>(new Map());
const unasked = new Set<string>();
/** Users whom the directory was asked for, and does not have. */
const missing = signal<ReadonlySet<string>>(new Set());
const suspended = signal<ReadonlySet<string>>(new Set());
const bots = signal<ReadonlySet<string>>(new Set());
let me: string | undefined;
let isSearchable = false;
let isAsking = false;

/** Begins to use the directory as `user`. */
export function openDirectory(user: string, stored: ReadonlyMap<string, string> = new Map(), hasSession = true): void {
  me = user;
  openFaces(user);
  isSearchable = hasSession;
  learnedNames.value = stored;
}

/** Returns `true` if the user may list and search colleagues. */
export function hasDirectory(): boolean {
  return isSearchable;
}

/** Returns a user's display name. It is the user name until the server has first told it. */
export function nameSignal(user: string): Signal<string> {
  const known = names.get(user);
  if (known) return known;
  const name = signal(learnedNames.peek().get(user) ?? user);
  names.set(user, name);
  refreshProfile(user);
  return name;
}

/** Asks for a user's name and state. */
export function refreshProfile(user: string): void {
  if (me === undefined || unasked.has(user)) return;
  unasked.add(user);
  // Names that are shown together are asked for together.
  setTimeout(() => void ask());
}

/** Asks for all known names again. */
export function refreshProfiles(): void {
  for (const user of names.keys()) refreshProfile(user);
}

/** Changes the display name of the signed-in user. */
export async function renameMe(wanted: string): Promise<void> {
  const { name } = await post<{ name: string }>('account/name', { user: me, name: wanted });
  nameSignal(me ?? '').value = name;
}

export function isSuspended(user: string): boolean {
  return suspended.value.has(user);
}

export function isBot(user: string): boolean {
  // The answer about a name also tells if it is a bot's.
  nameSignal(user);
  return bots.value.has(user);
}

export function displayName(user: string): string {
  return nameSignal(user).value;
}

/** Returns `true` if nothing says that this user exists: there is no directory, or it has answered without the user. */
export function isUnlisted(user: string): boolean {
  return !isSearchable || missing.value.has(user);
}

/** Returns the users whose names match a text. */
export async function search(text: string): Promise<string[]> {
  const found = await post<Found>('users/search', { user: me, text });
  learn(found);
  return found.users.map(({ user }) => user);
}

/** Returns the users who have an account and are not suspended: all, or at least `count`. */
export async function listColleagues(count: number): Promise<string[]> {
  const users: string[] = [];
  let after: string | null | undefined;
  while (after !== null && users.length < count) {
    const page: Found & { next: string | null } = await post('users/list', { user: me, after });
    learn(page);
    users.push(...page.users.map(({ user }) => user));
    after = page.next;
  }
  return users;
}

/** Returns the display names of users, as the server has them now. Without its answer they are those that the page knows. */
export async function lookUpNames(users: string[]): Promise<Record<string, string>> {
  for (let at = 0; me !== undefined && at < users.length; at += PROFILES_MAX) {
    await post<Found>('users/profiles', { user: me, users: users.slice(at, at + PROFILES_MAX) }).then(learn, () => undefined);
  }
  return Object.fromEntries(users.map((user) => [user, names.get(user)?.peek() ?? learnedNames.peek().get(user) ?? user]));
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
  const newBots = users.filter(({ user, bot }) => bot && !bots.peek().has(user)).map(({ user }) => user);
  if (newBots.length > 0) bots.value = new Set([...bots.peek(), ...newBots]);
  for (const { user, name } of users) {
    if (!names.has(user)) names.set(user, signal(name));
    nameSignal(user).value = name;
  }
  const renamed = users.filter(({ user, name }) => learnedNames.peek().get(user) !== name);
  if (renamed.length > 0) learnedNames.value = new Map([...learnedNames.peek(), ...renamed.map(({ user, name }) => [user, name] as const)]);
  const changed = users.filter((one) => one.suspended !== suspended.peek().has(one.user));
  if (changed.length === 0) return;
  const others = [...suspended.peek()].filter((user) => !changed.some((one) => one.user === user));
  suspended.value = new Set([...others, ...changed.filter((one) => one.suspended).map(({ user }) => user)]);
}
