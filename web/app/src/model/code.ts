/**
 * Sign-in codes: a device that is signed in shows one, and a new device scans or types it.
 *
 * Such a code gives no keys. Those need the approval code, which goes the other way and never comes from a link.
 */

import { presentOrigin } from './address.js';
import { ApiError, type Granted, post } from './api.js';
import { newDevice, type Profile, type Session } from './profile.js';
import { chooseUser } from './signin.js';

const CODE_LINK = '#code=';

export interface SignInCode {
  user: string;
  code: string;
}

/** Returns the address that the QR code contains. The code is in the fragment, which no proxy gets to log. */
export function codeLink({ user, code }: SignInCode): string {
  return `${presentOrigin()}/${CODE_LINK}${encodeURIComponent(user)}:${code}`;
}

export function hasCodeLink(): boolean {
  return location.hash.startsWith(CODE_LINK);
}

/** Returns the code of this tab. Moves the `#code=…` of a QR code from the address to the history's entry, where a reload finds it. */
export function takeCodeLink(): SignInCode | undefined {
  if (hasCodeLink()) {
    const [user, code] = (new URLSearchParams(location.hash.slice(1)).get('code') ?? '').split(':');
    history.replaceState(user && code ? { scanned: { user, code } } : null, '', location.pathname + location.search);
  }
  return (history.state as { scanned?: SignInCode } | null)?.scanned;
}

/** Forgets the code of this tab, once it is used or declined. */
export function dropCodeLink(): void {
  history.replaceState(null, '');
}

/** Signs in as a new device. A browser that is signed in as the user already keeps its device, and so its keys. */
export async function signInWithCode(profile: Profile, { user, code }: SignInCode): Promise<Session> {
  const former = await profile.session(user);
  const isKept = former?.isAccount && (await isSignedIn(former));
  const device = isKept ? former.device : (await post<Granted>('sign-in/code', { user, device: newDevice(), code })).device;
  chooseUser(user);
  return profile.signInToAccount(user, device);
}

/** Signs in with a typed code. The user name is also tried in small letters, because phones begin words with a capital. */
export async function signInWithTypedCode(profile: Profile, { user, code }: SignInCode): Promise<Session> {
  try {
    return await signInWithCode(profile, { user, code });
  } catch (error) {
    if (!hasCode(error, ['invalid_code']) || user === user.toLowerCase()) throw error;
    return signInWithCode(profile, { user: user.toLowerCase(), code });
  }
}

async function isSignedIn({ user, device }: Session): Promise<boolean> {
  try {
    return (await post<Granted>('token', { user, device })).device === device;
  } catch (error) {
    if (hasCode(error, ['no_session', 'device_revoked'])) return false;
    throw error;
  }
}

function hasCode(error: unknown, codes: string[]): boolean {
  return error instanceof ApiError && codes.includes(error.code);
}
