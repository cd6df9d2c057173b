/** Signing in to an account, and the tokens of its session. */

import { signal } from '@preact/signals';
import { ApiError, post, type Granted } from './api.js';
import { newDevice, type Profile, type Session } from './profile.js';
import type { Proved } from './proofs.js';
import { chooseUser } from './signin.js';
import { t } from './words.js';

/**
 * Signs in with a proof: a link, a password or a passkey. A user who was here before keeps the device and its messages.
 * `proved` gets the wrap of the password or passkey.
 */
export async function signInWith(profile: Profile, user: string, method: string, proof: object, proved: Proved = {}): Promise<Session> {
  const former = (await profile.session(user)) ?? (await profile.session(user.toLowerCase()));
  const ask = (device: string) => post<Granted & Proved>(`sign-in/${method}`, { user, device, ...proof });
  const granted = await ask(former?.isAccount ? former.device : newDevice()).catch(async (error: unknown) => {
    if (!former || !(error instanceof ApiError) || error.code !== 'device_revoked') throw error;
    await profile.signOut(former);
    return ask(newDevice());
  });
  proved.wrap = granted.wrap;
  proved.salted = granted.salted;
  chooseUser(granted.user);
  return profile.signInToAccount(granted.user, granted.device);
}

/** The tokens of a session. Those of an account are kept in memory only. */
export class Tokens {
  /** The reason for which the session has ended. Empty while it lasts. */
  readonly ended = signal('');
  #kept: { token: string; at: number; lifeMs: number } | undefined;

  constructor(
    readonly session: Session,
    readonly profile: Profile,
  ) {}

  async get(): Promise<string> {
    if (this.session.isAccount) return this.#ofAccount();
    // Another tab may have opened a newer link.
    const kept = await this.profile.session(this.session.user).catch(() => undefined);
    return kept?.device === this.session.device ? kept.token : this.session.token;
  }

  /** Returns a token with at least half of its life before it. */
  async #ofAccount(): Promise<string> {
    if (this.#kept && Math.abs(Date.now() - this.#kept.at) < this.#kept.lifeMs / 2) return this.#kept.token;
    if (this.ended.value !== '') throw new ApiError(this.ended.value, t('account-session-has-ended'));
    const { user, device } = this.session;
    try {
      const { token, expires_in_s, device: granted } = await post<Granted>('token', { user, device });
      if (granted !== device) throw new ApiError('no_session', t('account-cookie-belongs-to-another'));
      this.#kept = { token, at: Date.now(), lifeMs: expires_in_s * 1000 };
      return token;
    } catch (error) {
      if (error instanceof ApiError && ['no_session', 'device_revoked'].includes(error.code)) this.ended.value = error.code;
      throw error;
    }
  }

  /** Drops the token, because the server says that it has expired. */
  forget(): void {
    this.#kept = undefined;
  }
}
