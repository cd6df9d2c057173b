/** Signing in with a password or a passkey, and choosing the first one with a link. */

import { signInWith } from './account.js';
import { createPasskey, proveNewPasskey, signWithPasskey, userOfPasskey } from './passkeys.js';
import { choosePassword, provePassword } from './password.js';
import type { Profile, Session } from './profile.js';
import { keepSignIn, type Proved } from './proofs.js';
import { judgeOnce } from './weak-password.js';

export async function signInWithPassword(profile: Profile, user: string, typed: string): Promise<Session> {
  let session!: Session;
  const proof = await provePassword(user, typed, true, async (fields) => {
    const proved: Proved = {};
    session = await signInWith(profile, user, 'password', fields, proved);
    return proved;
  });
  keepSignIn(session.user, proof);
  judgeOnce(session.user, typed);
  return session;
}

/** `typedUser` helps if the server cannot tell whose passkey it is. */
export async function signInWithPasskey(profile: Profile, typedUser: string): Promise<Session> {
  const { handle, passkey, proof } = await signWithPasskey();
  // The user comes first, because a browser that has been here keeps its device.
  const user = await userOfPasskey(handle, passkey).catch((error: unknown) => {
    if (typedUser === '') throw error;
    return typedUser;
  });
  const session = await signInWith(profile, user, 'passkey', { passkey }, proof);
  keepSignIn(session.user, proof);
  return session;
}

export async function joinWithPassword(profile: Profile, user: string, name: string, link: string, typed: string): Promise<Session> {
  const proof = await choosePassword(user, name, typed);
  const session = await signInWith(profile, user, 'link', { link, ...proof.fields });
  keepSignIn(session.user, proof);
  return session;
}

export async function joinWithPasskey(profile: Profile, user: string, name: string, link: string): Promise<Session> {
  const created = await createPasskey(user, name, { link });
  const session = await signInWith(profile, user, 'link', { link, passkey: created.passkey });
  const proof = await proveNewPasskey(created);
  if (proof) keepSignIn(session.user, proof);
  return session;
}
