/** Invitation links and their keys. This page makes each key, and the server gets only its public half. */

import { createInvitation, type Invitation } from '@iris/sdk';
import { ApiError } from '../model/api.js';
import { KeptLinks } from '../model/kept-links.js';
import { t } from '../model/words.js';
import { ask, me, type User } from './server.js';

/** The text behind `#link=`, and the time for which it works. */
export interface Link {
  link: string;
  expires_in_s: number;
}

export function newInvitation(): Promise<Invitation> {
  return createInvitation(new URL('iris_client_web_bg.wasm', import.meta.url));
}

/** Appends the key to a link that the server has made, and keeps the whole in this browser. */
export function completeLink(user: string, link: string, { key }: Invitation): string {
  const whole = `${link}&key=${key}`;
  kept().set(user, whole);
  return whole;
}

export function keptLink(user: string): string | undefined {
  return kept().get(user);
}

export function canSendAgain(user: string): boolean {
  return keptLink(user) !== undefined;
}

/** Makes the user's link work for its full time again, and returns it. */
export async function sendAgain(user: string): Promise<Link> {
  const link = kept().get(user) ?? '';
  try {
    const { expires_in_s } = await ask<Omit<Link, 'link'>>('invite/extend', { link: link.split('&')[0] });
    return { link, expires_in_s };
  } catch (error) {
    if (!(error instanceof ApiError) || !['invalid_link', 'exists'].includes(error.code)) throw error;
    kept().delete(user);
    throw new ApiError(error.code, t('console-link-browser-kept-used'));
  }
}

/** Ends the user's link, and returns a new one with a new key. */
export async function replaceLink(user: string): Promise<Link> {
  const made = await newInvitation();
  const { link, expires_in_s } = await ask<Link>('invite/replace', { target: user, invitation: made.invitation });
  return { link: completeLink(user, link, made), expires_in_s };
}

/** Deletes the kept links of all who are no longer invited, because the key of a link still opens the first messages. */
export async function dropUsedLinks(): Promise<void> {
  const links = kept();
  const gone = new Set(links.users());
  let after: string | null | undefined;
  while (gone.size > 0 && after !== null) {
    const page: { users: User[]; next: string | null } = await ask('users', { after });
    for (const { user, state } of page.users) if (state === 'invited') gone.delete(user);
    after = page.next;
  }
  for (const user of gone) links.delete(user);
}

function kept(): KeptLinks {
  return new KeptLinks(me.user);
}
