/** Who is signed in in this tab: from the link's fragment, else as before. */

import { isName } from './names.js';
import type { Profile, Session } from './profile.js';

const TAB_USER = 'iris.user';
const ACCOUNT_LINK = '#link=';

/** Reads `#user=…&token=…` and drops it from the address at once: it must not stay in history or be shared. */
export async function signIn(profile: Profile): Promise<Session | undefined> {
  const given = fragment();
  if (given) {
    const { subject, device } = claimsOf(given.token);
    const user = subject ?? given.user;
    chooseUser(user);
    // Anybody can make such a link, so it must not replace the session of an account.
    const former = await profile.session(user);
    return former?.isAccount ? former : profile.signIn(user, given.token, device);
  }
  const user = chosenUser();
  return user === null ? undefined : profile.session(user);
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

export function hasLink(): boolean {
  const parameters = new URLSearchParams(location.hash.slice(1));
  return location.hash.startsWith(ACCOUNT_LINK) || (parameters.has('user') && parameters.has('token'));
}

/** Reads the `#link=…` of an invitation or recovery, and drops it from the address. */
export function takeAccountLink(): string | undefined {
  if (!location.hash.startsWith(ACCOUNT_LINK)) return undefined;
  // A user name may contain a plus sign, which is no space here.
  const link = new URLSearchParams(location.hash.slice(1).replaceAll('+', '%2B')).get('link') ?? '';
  history.replaceState(null, '', location.pathname + location.search);
  return link;
}

function fragment(): { user: string; token: string } | undefined {
  const parameters = new URLSearchParams(location.hash.slice(1));
  const [user, token] = [parameters.get('user'), parameters.get('token')];
  if (!user || !token) return undefined;
  history.replaceState(null, '', location.pathname + location.search);
  return { user, token };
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
