/** Passwords. The page derives a sign-in secret for the server, and a wrapping key that stays here. */

import { ApiError, post } from './api.js';
import { isConverted, rememberConversion } from './conversion.js';
import { PASSWORD, type Proof, type Proved } from './proofs.js';
import { t } from './words.js';

export interface PasswordJob {
  user: string;
  typed: string;
  /** The password has to follow the rules. */
  isNew?: boolean;
  /** The salt with which release 0.2 may have hashed the password. */
  oldSalt?: string | undefined;
}

export interface Derived {
  signInSecret: string;
  wrappingKey: string;
  /** The values by which each side shows that it knows the hash of release 0.2. */
  oldHashProofs?: { client: string; server: string };
}

export type PasswordResult = Derived | { weakness: string };

/** Derives the secrets of a new password. Fails if it is easy to guess. */
export function choosePassword(user: string, typed: string): Promise<Derived> {
  return derive({ user, typed, isNew: true });
}

/**
 * Proves a password with the request that `send` makes. `mayBeOld` says that release 0.2 may have stored it. The password
 * itself leaves only if the server proves that it has that release's hash of this very password, and so has seen it,
 * and never once this browser has seen its conversion.
 */
export async function provePassword(user: string, typed: string, mayBeOld: boolean, send: (fields: object) => Promise<Proved>): Promise<Proof> {
  const oldSalt = mayBeOld && !isConverted(user) ? (await post<{ salt: string }>('password-salt', { user })).salt : undefined;
  const { signInSecret, wrappingKey, oldHashProofs } = await derive({ user, typed, oldSalt });
  const accepted = (proved: Proved) => {
    rememberConversion(user);
    return proved;
  };
  const { wrap } = await send({ sign_in_secret: signInSecret, old_hash_proof: oldHashProofs?.client }).then(accepted, (error: unknown) => {
    if (!(error instanceof ApiError) || error.code !== 'old_password') throw error;
    if (!oldHashProofs || error.fields.old_hash_proof !== oldHashProofs.server) throw new ApiError('wrong_password', t('password-user-name-or-password'));
    return send({ password: typed });
  });
  return { credential: PASSWORD, wrappingKey, signInSecret, wrap };
}

/** Runs one job in a worker of its own, whose memory is freed afterwards. */
async function derive(job: PasswordJob): Promise<Derived> {
  const worker = new Worker(new URL('password.js', import.meta.url), { type: 'module' });
  const result = await new Promise<PasswordResult>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<PasswordResult>) => resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      reject(new ApiError('no_derivation', t('password-browser-could-not-check')));
    };
    worker.postMessage(job);
  }).finally(() => worker.terminate());
  if ('weakness' in result) throw new ApiError('weak_password', result.weakness);
  return result;
}
