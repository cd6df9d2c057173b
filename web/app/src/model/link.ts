/** The invitation or recovery link with which this tab was opened, and the invitation key at its end. */

import { post } from './api.js';
import type { Profile } from './profile.js';

const PREFIX = '#link=';
/** Characters that mail programs and editors put into a long link. No link has one of its own. */
const LAYOUT = /[\s>\u00ad\u200b]/g;
const KEY_SUFFIX = /&(?:amp;)?key=/;
/** 256 bits in Crockford's Base32. */
const KEY = /^[0-9A-TV-Z]{51}[0G]$/i;

/** The answer of the server about a link that works. */
export interface LinkOwner {
  user: string;
  name: string;
  recovery: boolean;
  /** The user may choose no password and no passkey. */
  only_provider?: boolean;
  /** The things that bring the messages back. Null if the server cannot know. */
  ways_back: ('password' | 'passkey' | 'written_key')[] | null;
}

/** Returns `true` if the address has a link to an account. */
export function hasAccountLink(): boolean {
  return fragment().startsWith(PREFIX);
}

/**
 * Returns the part of this tab's link that the server gets. Moves the link from the address to the state of the history's entry,
 * where nobody shares it by accident and a reload still finds it.
 */
export function takeAccountLink(): string | undefined {
  if (hasAccountLink()) history.replaceState({ link: fragment().slice(PREFIX.length) }, '', location.pathname + location.search);
  // The server must get no part of the key, however the link was damaged.
  return wholeLink()?.split('&')[0];
}

/** Opens a link that was pasted, at this page's own address. Returns `false` if the text is no link to an account. */
export function openPastedLink(text: string): boolean {
  const at = text.indexOf(PREFIX);
  if (at >= 0) location.hash = text.slice(at).trim();
  return at >= 0;
}

/** Forgets this tab's link, once it is used or does not work. */
export function dropAccountLink(): void {
  history.replaceState(null, '');
}

/** Returns `true` if the link goes on behind its secret, but not with a whole invitation key. */
export function isKeyDamaged(): boolean {
  return wholeLink()?.includes('&') === true && invitationKey() === undefined;
}

/**
 * Asks whose link it is, and stores its invitation key before the link can be used. The server has to know the link first, because
 * anybody could otherwise give this browser a key.
 */
export async function readLink(profile: Profile, link: string): Promise<LinkOwner> {
  const owner = await post<LinkOwner>('link', { link });
  const key = invitationKey();
  if (key !== undefined) await profile.keepInvitationKey(owner.user, key);
  return owner;
}

function invitationKey(): string | undefined {
  // A link at the end of a sentence can bring its punctuation along.
  const key = wholeLink()?.split(KEY_SUFFIX)[1]?.replace(/[^0-9A-Z]/gi, '');
  return key !== undefined && KEY.test(key) ? key : undefined;
}

function wholeLink(): string | undefined {
  const { link } = (history.state ?? {}) as { link?: unknown };
  return typeof link === 'string' ? link : undefined;
}

/** Returns the fragment of the address, decoded and without the layout of a mail. */
function fragment(): string {
  // Unlike decodeURIComponent, this never throws. A user name may contain a plus sign, which is no space here.
  const escaped = location.hash.replaceAll('+', '%2B').replaceAll('&', '%26');
  return (new URLSearchParams(`fragment=${escaped}`).get('fragment') ?? '').replace(LAYOUT, '');
}
