/** Signing in with a password or a passkey, and choosing the first one with a link. */

import { signInWith } from './account.js';
import { createPasskey, proveNewPasskey, signWithPasskey } from './passkeys.js';
import { choosePassword, provePassword } from './password.js';
import type { Profile, Session } from './profile.js';
import { keepSignIn, PASSWORD, type Proved } from './proofs.js';

export async function signInWithPassword(profile: Profile, user: string, typed: string): Promise<Session> {
  let session!: Session;
  const proof = await provePassword(user, typed, true, async (fields) => {
    const proved: Proved = {};
    session = await signInWith(profile, user, 'password', fields, proved);
    return proved;
  });
  keepSignIn(session.user, proof);
  return session;
}

export async function signInWithPasskey(profile: Profile): Promise<Session> {
  const { user, passkey, proof } = await signWithPasskey();
  const session = await signInWith(profile, user, 'passkey', { passkey }, proof);
  keepSignIn(session.user, proof);
  return session;
}

export async function joinWithPassword(profile: Profile, user: string, link: string, typed: string): Promise<Session> {
  const { signInSecret, wrappingKey } = await choosePassword(user, typed);
  const session = await signInWith(profile, user, 'link', { link, sign_in_secret: signInSecret });
  keepSignIn(session.user, { credential: PASSWORD, wrappingKey, signInSecret });
  return session;
}

export async function joinWithPasskey(profile: Profile, user: string, name: string, link: string): Promise<Session> {
  const created = await createPasskey(user, name);
  const session = await signInWith(profile, user, 'link', { link, passkey: created.passkey });
  const proof = await proveNewPasskey(created);
  if (proof) keepSignIn(session.user, proof);
  return session;
}
