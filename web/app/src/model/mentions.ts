/** Completion of mentions: the name that is being typed, and the members whom it may mean. */

import type { Iris } from '@iris/sdk';
import { displayName, learnedNames } from './directory.js';
import { searchable } from './names.js';

/** The most members that are offered at once, and the most that are read of a group. */
const OFFERED_MAX = 8;
const MEMBERS_MAX = 1_000;
const ROSTER_PAGE = 100;
/** The most users whose mentions one search looks for. Each of them takes a pass through the history. */
const SOUGHT_MAX = 4;

/** The name that mentions everybody, and the size of a group up to which each member may use it. The server decides by the same rule. */
export const ALL = 'all';
const ALL_MEMBERS_MAX = 32;

/** An @ that begins a word, and what follows up to the end. */
const BEGUN = /(?<![\p{L}\p{N}._@+-])@([\p{L}\p{M}\p{N}._@+-]{0,64})$/u;

/** A mention that is being typed: the position of its @, and the letters between that and the caret. */
export interface Begun {
  start: number;
  typed: string;
}

/** Returns the mention at the caret. In code there is none. */
export function begunMention(text: string, caret: number): Begun | undefined {
  const before = text.slice(0, caret);
  const found = BEGUN.exec(before);
  const isInCode = before.split('`').length % 2 === 0;
  return found && !isInCode ? { start: found.index, typed: found[1] ?? '' } : undefined;
}

/** Returns the users whose user name, or a word of whose display name, begins with the typed letters. */
export function completions(users: readonly string[], typed: string): string[] {
  const wanted = searchable(typed);
  const matches = (user: string): boolean => [user, ...displayName(user).split(/[\s-]+/)].some((word) => searchable(word).startsWith(wanted));
  return users.filter(matches).slice(0, OFFERED_MAX);
}

/** Returns `true` if `@all` would notify all these members. */
export function reachesAll(members: readonly string[], isAdmin: boolean): boolean {
  return (isAdmin || members.length <= ALL_MEMBERS_MAX) && !members.some((user) => user.toLowerCase() === ALL);
}

/** Returns the users whose display name has the typed text as whole words, although their user name lacks it. */
export function usersCalled(typed: string): string[] {
  const wanted = searchable(typed).replace(/^@/, '');
  const wordsOf = (text: string): string => ` ${searchable(text).replace(/[\s-]+/g, ' ')} `;
  const called = [...learnedNames.peek()].filter(([user, name]) => wordsOf(name).includes(wordsOf(wanted)) && !searchable(`@${user}`).includes(searchable(typed)));
  return called.slice(0, SOUGHT_MAX).map(([user]) => user);
}

/** Returns the members of a group, without those who are only invited. */
export async function membersOf(iris: Iris, group: string): Promise<string[]> {
  const users: string[] = [];
  let after: string | undefined;
  do {
    const { items, next } = await iris.groups.roster(group, ROSTER_PAGE, after);
    users.push(...items.filter(({ role }) => role !== 'invited').map(({ user }) => user));
    after = next ?? undefined;
  } while (after !== undefined && users.length < MEMBERS_MAX);
  return users;
}
