/** The state of “Invite people”: a pasted text becomes a preview, and the preview becomes links. */

import { effect, signal } from '@preact/signals';
import { ApiError } from '../model/api.js';
import { LIST_CHARACTERS_MAX, PEOPLE_MAX, type Person, readPastedList } from '../model/pasted-list.js';
import { t } from '../model/words.js';
import { completeLink, keptLink, newInvitation } from './invitations.js';
import { ask } from './server.js';

/** People in one request. With the longest names, and with the keys of an invitation, its body is within the server's limit. */
const PREVIEW_BATCH = 20;
const INVITE_BATCH = 7;

/** A person in the preview. */
export interface Guest extends Person {
  /** Reason why the server would refuse this person. */
  problem?: string;
}

export interface Invitations {
  text: string;
  /** The people who have no link yet. Empty while the text is shown. */
  guests: Guest[];
  leftOut: string[];
  invited: (Person & { user: string })[];
  /** Seconds for which the links work. */
  lifeS: number;
  /** True if the people may not join open and default groups. */
  areOutsiders?: boolean;
}

interface Result {
  user: string | null;
  link?: string;
  code?: string;
  detail?: string;
  taken_by?: string;
}

/** It outlasts a visit to another page of the console. It has no link, so the history of the browser may keep it. */
export const invitations = signal<Invitations>(
  (history.state as { invitations?: Invitations } | null)?.invitations ?? { text: '', guests: [], leftOut: [], invited: [], lifeS: 0 },
);

/** The links that this page has made. The browser's storage may refuse to keep them. */
const links = new Map<string, string>();

/** Returns the text behind `#link=` for somebody who was invited, unless the link has been used since a reload. */
export function linkOf(user: string): string | undefined {
  return keptLink(user) ?? links.get(user);
}

export function change(fields: Partial<Invitations>): void {
  invitations.value = { ...invitations.value, ...fields };
}

/** Lets a reload of the page find the state, until the returned function is called. */
export function keepInHistory(): () => void {
  return effect(() => {
    try {
      history.replaceState({ invitations: invitations.value }, '');
    } catch {
      // Safari refuses frequent changes. The next one stores all.
    }
  });
}

/** Reads the text, and asks the server what it would make of each person. */
export async function preview(): Promise<void> {
  const list = readPastedList(invitations.value.text);
  if (!list) {
    const limits = t('console-people-and-characters', { people: PEOPLE_MAX, characters: LIST_CHARACTERS_MAX });
    throw new ApiError('bad_request', t('console-list-at-most-paste', { limits }));
  }
  if (list.people.length === 0) throw new ApiError('bad_request', t('console-no-name-or-address'));
  const guests: Guest[] = [];
  for (let first = 0; first < list.people.length; first += PREVIEW_BATCH) {
    guests.push(...(await check(list.people.slice(first, first + PREVIEW_BATCH))));
  }
  change({ guests, leftOut: list.leftOut });
}

/** Gives a guest other names. Fails with the reason if the server would refuse them. */
export async function correct(guest: Guest, name: string, user: string): Promise<void> {
  const [checked] = await check([{ name, ...(user && { user }), ...(guest.address && { address: guest.address }) }]);
  if (!checked || checked.problem !== undefined) throw new ApiError('bad_request', checked?.problem ?? '');
  replace(guest, [checked]);
}

export function leaveOut(guest: Guest): void {
  replace(guest, []);
}

/** Returns the reason why each guest gets no link, or `undefined` for those who do. */
export function problemsOf(guests: readonly Guest[]): (string | undefined)[] {
  const taken = new Set<string | undefined>();
  return guests.map(({ user, problem }) => {
    if (problem !== undefined) return problem;
    if (taken.has(user)) return t('console-somebody-above-gets-user');
    taken.add(user);
    return undefined;
  });
}

/** Invites the guests who have no problem, and returns how many got a link. The others stay, also after a failure. */
export async function inviteAll(): Promise<number> {
  const { guests, invited } = invitations.value;
  const problems = problemsOf(guests);
  const ready = guests.filter((_, at) => problems[at] === undefined);
  for (let first = 0; first < ready.length; first += INVITE_BATCH) await invite(ready.slice(first, first + INVITE_BATCH));
  // A guest who has lost the user name to a namesake has another problem now.
  const taken = new Set(invitations.value.invited.map(({ user }) => user));
  const marked = (guest: Guest) => (taken.has(guest.user ?? '') ? { ...guest, problem: problemOf({ user: guest.user ?? '', code: 'exists' }) } : guest);
  change({ text: '', leftOut: [], guests: invitations.value.guests.map(marked) });
  return invitations.value.invited.length - invited.length;
}

async function invite(guests: readonly Guest[]): Promise<void> {
  const keys = await Promise.all(guests.map(newInvitation));
  const people = guests.map(({ name, user }, at) => ({ name, user, invitation: keys[at]?.invitation }));
  const answer = await ask<{ people: Result[]; expires_in_s: number }>('invite', { people, colleague: !invitations.value.areOutsiders });
  for (const [at, guest] of guests.entries()) {
    const result = answer.people[at];
    const key = keys[at];
    if (result?.link && result.user && key) {
      links.set(result.user, completeLink(result.user, result.link, key));
      replace(guest, []);
      change({ invited: [...invitations.value.invited, { ...guest, user: result.user }], lifeS: answer.expires_in_s });
    } else if (result) {
      replace(guest, [{ ...guest, problem: problemOf(result) }]);
    }
  }
}

async function check(people: readonly Person[]): Promise<Guest[]> {
  const answer = await ask<{ people: Result[] }>('invite/preview', { people: people.map(({ name, user }) => ({ name, user })) });
  return people.map((person, at) => {
    const result = answer.people[at];
    return { ...person, ...(result?.user && { user: result.user }), ...(result?.code && { problem: problemOf(result) }) };
  });
}

function problemOf({ user, code, detail = '', taken_by }: Result): string {
  if (code !== 'exists') return detail;
  return t('console-user-name-taken-if', { user: user ?? '', by: taken_by === undefined ? '' : t('console-by-name', { name: taken_by }) });
}

function replace(guest: Guest, others: Guest[]): void {
  change({ guests: invitations.value.guests.flatMap((one) => (one === guest ? others : [one])) });
}
