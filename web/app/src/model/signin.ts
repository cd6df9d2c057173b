/** Who is signed in in this tab: from the link's fragment, else as before. */

import { hasAccountLink } from './link.js';
import { isName } from './names.js';
import type { Profile, Session } from './profile.js';

const TAB_USER = 'iris.user';
const SESSION_ENDED = 'iris.ended';

/** The recovery key in a link of `iris dev`. */
export interface LinkKey {
  key: string;
  /**
   * The link has brought its user to this browser. Only then may the key become the user's recovery key. Otherwise a link
   * from a thief of a token would make an approved device hand over all messages.
   */
  isFirstSignIn: boolean;
}

/** Reads `#user=…&token=…&recovery=…` and drops it from the address at once: it must not stay in history or be shared. */
export async function signIn(profile: Profile): Promise<{ session: Session; recovery?: LinkKey } | undefined> {
  const given = fragment();
  if (given) {
    const { subject, device } = claimsOf(given.token);
    const user = subject ?? given.user;
    chooseUser(user);
    // Anybody can make such a link, so it must not replace the session of an account.
    const former = await profile.session(user);
    if (former?.isAccount) return { session: former };
    const session = await profile.signIn(user, given.token, device);
    return given.key ? { session, recovery: { key: given.key, isFirstSignIn: !former } } : { session };
  }
  const user = chosenUser();
  const session = user === null ? undefined : await profile.session(user);
  return session && { session };
}

export function chosenUser(): string | null {
  return sessionStorage.getItem(TAB_USER);
}

export function chooseUser(user: string): void {
  sessionStorage.setItem(TAB_USER, user);
}

export function forgetUser(): void {
  sessionStorage.removeItem(TAB_USER);
}

/** Loads the page again, without a client. A sign-in can then start one, and give it the password's or passkey's proof in memory. */
export function reloadSignedOut(user: string): void {
  sessionStorage.setItem(SESSION_ENDED, user);
  location.reload();
}

/** Returns the user whose session has ended just before this page was loaded. */
export function takeSignedOut(): string | null {
  const user = sessionStorage.getItem(SESSION_ENDED);
  sessionStorage.removeItem(SESSION_ENDED);
  return user;
}

export function hasLink(): boolean {
  const parameters = new URLSearchParams(location.hash.slice(1));
  return hasAccountLink() || (parameters.has('user') && parameters.has('token'));
}

function fragment(): { user: string; token: string; key: string | null } | undefined {
  const parameters = new URLSearchParams(location.hash.slice(1));
  const [user, token] = [parameters.get('user'), parameters.get('token')];
  const key = parameters.get('recovery');
  if (key !== null || (user && token)) history.replaceState(null, '', location.pathname + location.search);
  return user && token ? { user, token, key } : undefined;
}

interface Claims {
  subject?: string;
  /** The device that the token was made for. */
  device?: string;
}

/** Whom and which device a token names. Whether it is good, and for how long, is for the server to say. */
export function claimsOf(token: string): Claims {
  try {
    const payload = (token.split('.')[1] ?? '').replaceAll('-', '+').replaceAll('_', '/');
    const { sub, dev } = JSON.parse(atob(payload)) as { sub?: unknown; dev?: unknown };
    return { ...(isName(sub) ? { subject: sub } : {}), ...(isName(dev) ? { device: dev } : {}) };
  } catch {
    return {};
  }
}
