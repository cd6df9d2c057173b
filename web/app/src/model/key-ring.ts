/**
 * The recovery key and its wraps, as far as this tab can open them. It has the steps that need no question to the person,
 * and their caller runs one at a time.
 *
 * The key and the proofs are only in memory, and only for as long as the session is fresh.
 */

import { computed, signal } from '@preact/signals';
import type { App } from './app.js';
import { post } from './api.js';
import { codeOf } from './errors.js';
import { PASSWORD, type Proof } from './proofs.js';
import { type OwnAccount, type RecoveryState, readAccount } from './reauthentication.js';
import { isWithoutPassword, newRecoveryKey, unwrap, wrap } from './wraps.js';

/** Milliseconds for which a proof and the key stay in memory: those for which the server keeps the session fresh. */
const KEPT_MS = 30 * 60_000;

/** A change of the account, with the names of the request `account/recovery`. */
interface Change {
  wraps?: { credential: string; wrap: string | null }[];
  written?: boolean;
  refuses_password?: boolean;
}

export interface Installation {
  /** The person gets to see the key. */
  isShown?: boolean;
  /** The password gets no wrap of the key. */
  endsPassword?: boolean;
}

export class KeyRing {
  /** Undefined until the server has answered. */
  readonly account = signal<OwnAccount | undefined>(undefined);
  /** The server's word, with the refusal of a wrap under the password that this browser remembers. */
  readonly state = computed(() => {
    const told = this.account.value?.recovery;
    return told ? { ...told, refuses_password: told.refuses_password || this.#app.preferences.value.refusesPasswordWrap === true } : undefined;
  });
  /** A wrap has turned out to hold another key than the device list names. */
  readonly isOutdated = signal(false);
  /** The key was never shown, and its last wrap has ended with its credential, or with a restore of the server. */
  readonly isKeyLost = computed(() => {
    const state = this.state.value;
    return state?.wrapped.length === 0 && (state.written === false || (state.written === null && this.#app.preferences.value.hasUnwrittenKey === true));
  });

  readonly #app: App;
  readonly #proofs = new Map<string, Proof>();
  /** The keys of the last wrap that was opened. */
  #opened: string[] = [];
  /** The key that the device list has named when it was last tried. */
  #key: string | undefined;
  #keptUntil = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(app: App) {
    this.#app = app;
  }

  get key(): string | undefined {
    this.#expire();
    return this.#key;
  }

  /** The credentials under which a key can be wrapped now. */
  get proved(): string[] {
    this.#expire();
    const isUsable = ({ credential, wrappingKey }: Proof) => wrappingKey !== undefined && this.takesWrap(credential);
    return [...this.#proofs.values()].filter(isUsable).map(({ credential }) => credential);
  }

  /** Returns `true` if the account has this credential, and neither the user nor the organisation forbids its wrap. */
  takesWrap(credential: string): boolean {
    const { value: account } = this.account;
    const { value: state } = this.state;
    if (!account || !state) return false;
    if (credential !== PASSWORD) return account.passkeys.includes(credential);
    const { refuses_password, allows_password, wrapped } = state;
    return account.password && !refuses_password && (allows_password || wrapped.includes(PASSWORD));
  }

  /** Reads the account. Unless this tab has made the last change, a new version may mean a new password, so the proofs go. */
  async refresh(isOwnChange = false): Promise<void> {
    const account = await readAccount(this.#app.user);
    if (!isOwnChange && account.recovery?.version !== this.state.value?.version) this.#proofs.clear();
    await this.#show(account);
  }

  /** Opens the wrap of a proof, and approves this device with it if that is needed. */
  async take(proof: Proof): Promise<void> {
    this.#expire();
    this.#keep();
    const { user } = this.#app;
    const opened = proof.wrap && proof.wrappingKey ? await unwrap(user, proof.wrappingKey, proof.wrap) : [];
    if (opened.length > 0) {
      this.#opened = opened;
      this.isOutdated.value = !(await this.tryKeys());
      // Only a device of the person can have made this wrap of the present key, so the person has allowed it again.
      if (proof.credential === PASSWORD && this.#key !== undefined && opened.includes(this.#key)) await this.rememberRefusal(false);
    }
    await this.refresh();
    this.#proofs.set(proof.credential, proof);
  }

  /** Finds out which of the keys in memory the device list names. Returns `false` if it names none. */
  async tryKeys(): Promise<boolean> {
    for (const key of new Set([...(this.key === undefined ? [] : [this.key]), ...this.#opened])) {
      try {
        await this.use(key);
        return true;
      } catch (error) {
        if (!['wrong_recovery_key', 'no_recovery_key'].includes(codeOf(error))) throw error;
      }
    }
    this.#key = undefined;
    return false;
  }

  /** Checks a key against the device list, and approves this device with it if that is needed. */
  async use(key: string): Promise<void> {
    // A browser that writes plain text only carries the key from one password to the next.
    if (this.#app.keys.isOn) await this.#app.iris.encryption.recover(key);
    if (this.#keptUntil <= Date.now()) this.#keep();
    if (key !== this.#key && isWithoutPassword(key)) await this.rememberRefusal(true);
    this.#key = key;
  }

  /** Stores in this browser if the person refuses a wrap under the password. */
  async rememberRefusal(refusesPasswordWrap: boolean): Promise<void> {
    if (refusesPasswordWrap !== (this.#app.preferences.value.refusesPasswordWrap ?? false)) await this.#app.prefer({ refusesPasswordWrap });
  }

  /** Wraps the key under each proved credential that has no wrap of it. */
  async wrapKey(): Promise<void> {
    const { key } = this;
    const lacking = this.proved.filter((credential) => this.isOutdated.value || !this.state.value?.wrapped.includes(credential));
    if (key === undefined || lacking.length === 0) return;
    await this.store({ wraps: await this.#wraps(lacking, [key]) });
    this.isOutdated.value = false;
  }

  /**
   * Makes a recovery key, which replaces {@link key} if there is one. Until the device list names it, the wraps have both
   * keys, so that an interruption loses neither. Afterwards the wraps of credentials that were not proved are useless.
   */
  async install({ isShown = false, endsPassword = false }: Installation = {}): Promise<string> {
    const current = this.key;
    if (endsPassword) await this.rememberRefusal(true);
    const chosen = newRecoveryKey(this.state.value?.refuses_password);
    const credentials = this.proved;
    // Without a current key, the opened one may be that which another device is installing right now.
    const former = current ?? this.#opened[0];
    if (credentials.length > 0) {
      const wraps = await this.#wraps(credentials, former === undefined ? [chosen] : [chosen, former]);
      await this.store(current === undefined ? { wraps, written: false } : { wraps });
    }
    const key = await this.#app.iris.encryption.installRecoveryKey(chosen, current);
    this.#opened = [];
    this.#key = this.state.value ? key : undefined;
    this.isOutdated.value = false;
    const renewed = former === undefined && key === chosen ? [] : await this.#wraps(credentials, [key]);
    const wraps = [...renewed, ...this.removals(credentials)];
    if (wraps.length === 0 && this.state.value?.written === isShown) return key;
    const refusal = endsPassword && this.state.value?.allows_password ? { refuses_password: true } : {};
    // The key is in force, and the person may have no other chance to see it.
    await this.store({ wraps, written: isShown, ...refusal }).catch((error: unknown) => console.error('iris: the wraps were not tidied', error));
    return key;
  }

  /** Begins a new device list, which has no recovery key. */
  async reset(): Promise<void> {
    await this.#app.iris.encryption.resetIdentity();
    this.#key = undefined;
    this.#opened = [];
  }

  /** Returns the removals of all wraps but those of the `kept` credentials. */
  removals(kept: readonly string[] = []): { credential: string; wrap: null }[] {
    const others = this.state.value?.wrapped.filter((credential) => !kept.includes(credential)) ?? [];
    return others.map((credential) => ({ credential, wrap: null }));
  }

  /** Changes the account, unless it cannot have wraps. Fails if another device has changed them since the last read. */
  async store(change: Change): Promise<void> {
    const { value: account } = this.account;
    // The server needs to know nothing about a user who has only tokens and no recovery password.
    if (!account?.recovery || !(this.#app.session.isAccount || account.password)) return;
    const body = { user: this.#app.user, version: account.recovery.version, ...change };
    const { recovery } = await post<{ recovery: RecoveryState }>('account/recovery', body);
    await this.#show({ ...account, recovery });
  }

  async #show(account: OwnAccount): Promise<void> {
    this.account.value = account;
    if (account.recovery?.refuses_password) await this.rememberRefusal(true);
    const written = account.recovery?.written ?? null;
    const { hasUnwrittenKey = false } = this.#app.preferences.value;
    if (written !== null && written === hasUnwrittenKey) await this.#app.prefer({ hasUnwrittenKey: !written });
  }

  async #wraps(credentials: readonly string[], keys: readonly string[]): Promise<{ credential: string; wrap: string }[]> {
    const wraps = [];
    for (const credential of credentials) {
      const wrappingKey = this.#proofs.get(credential)?.wrappingKey;
      if (wrappingKey !== undefined) wraps.push({ credential, wrap: await wrap(this.#app.user, wrappingKey, keys) });
    }
    return wraps;
  }

  #keep(): void {
    this.#keptUntil = Date.now() + KEPT_MS;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#forget(), KEPT_MS);
  }

  /** Forgets what is too old. The timer alone would not do, because it stands still while the computer sleeps. */
  #expire(): void {
    if (Date.now() >= this.#keptUntil) this.#forget();
  }

  #forget(): void {
    this.#proofs.clear();
    this.#opened = [];
    this.#key = undefined;
  }
}
