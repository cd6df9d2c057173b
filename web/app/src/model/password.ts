/** Passwords. The page derives a sign-in secret for the server, and a wrapping key that stays here. */

import { ApiError, post } from './api.js';
import { isConverted, rememberConversion } from './conversion.js';
import { weaknessOf } from './password-strength.js';
import { PASSWORD, type Proof, type Proved } from './proofs.js';
import { runWorker } from './run-worker.js';
import { t } from './words.js';

export interface PasswordJob {
  user: string;
  typed: string;
  /** The salt of the user's name. A server that is being upgraded has none. */
  nameSalt: string | undefined;
  /** The secrets without that salt are wanted. Passwords of release 0.3, and those that programs set, have these. */
  isUnsaltedWanted: boolean;
  /** The salt with which release 0.2 may have hashed the password. */
  oldSalt?: string | undefined;
}

export interface Secrets {
  signInSecret: string;
  wrappingKey: string;
}

export interface Derived {
  salted?: Secrets;
  unsalted?: Secrets;
  /** The values by which each side shows that it knows the hash of release 0.2. */
  oldHashProofs?: { client: string; server: string };
}

/** A password that was derived or accepted. */
export type PasswordProof = Proof & { wrappingKey: string; fields: object };

interface Salts {
  salt: string;
  name_salt?: string;
}

/** Derives the secrets of a new password, whose `fields` also set it. Fails if it is easy to guess. `name` is the display name. */
export async function choosePassword(user: string, name: string, typed: string): Promise<PasswordProof> {
  const weakness = await weaknessOf(typed, [user, name]);
  if (weakness !== undefined) throw new ApiError('weak_password', weakness);
  const { name_salt: nameSalt } = await post<Salts>('password-salt', { user });
  const derived = await derive({ user, typed, nameSalt, isUnsaltedWanted: nameSalt === undefined });
  return proofOf(derived, nameSalt);
}

/**
 * Proves a password with the request that `send` makes. `mayBeOld` says that release 0.2 may have stored it. The password
 * itself leaves only if the server proves that it has that release's hash of this very password, and so has seen it,
 * and never once this browser has seen its conversion.
 */
export async function provePassword(user: string, typed: string, mayBeOld: boolean, send: (fields: object) => Promise<Proved>): Promise<Proof> {
  const { salt, name_salt: nameSalt } = await post<Salts>('password-salt', { user });
  const derived = await derive({ user, typed, nameSalt, isUnsaltedWanted: true, oldSalt: mayBeOld && !isConverted(user) ? salt : undefined });
  const { oldHashProofs } = derived;
  const accepted = (proved: Proved) => {
    rememberConversion(user);
    return proved;
  };
  const fields = { sign_in_secret: derived.unsalted?.signInSecret, salted_secret: derived.salted?.signInSecret, old_hash_proof: oldHashProofs?.client };
  const { wrap, salted } = await send(fields).then(accepted, (error: unknown) => {
    if (!(error instanceof ApiError) || error.code !== 'old_password') throw error;
    if (!oldHashProofs || error.fields.old_hash_proof !== oldHashProofs.server) throw new ApiError('wrong_password', t('password-user-name-or-password'));
    return send({ password: typed });
  });
  return { ...proofOf(derived, salted ? nameSalt : undefined), wrap };
}

/** Returns the proof with the salted secrets if there is a `nameSalt`, and otherwise with the others. */
function proofOf({ salted, unsalted }: Derived, nameSalt: string | undefined): PasswordProof {
  const secrets = nameSalt === undefined ? unsalted : salted;
  if (!secrets) throw new ApiError('no_derivation', t('password-browser-could-not-check'));
  const { signInSecret, wrappingKey } = secrets;
  const fields = nameSalt === undefined ? { sign_in_secret: signInSecret } : { salted_secret: signInSecret, name_salt: nameSalt };
  return { credential: PASSWORD, wrappingKey, fields };
}

function derive(job: PasswordJob): Promise<Derived> {
  return runWorker(new URL('password.js', import.meta.url), job);
}
