/** Recovery of the history by a password, a passkey or the written key: what happens by itself, and what the person can do. */

import { computed, effect, signal, untracked } from '@preact/signals';
import type { EncryptionStatus } from '@iris/sdk';
import { ApiError, post } from './api.js';
import type { App } from './app.js';
import { browserName } from './device.js';
import { displayName } from './directory.js';
import { type Installation, KeyRing } from './key-ring.js';
import { createPasskey, proveNewPasskey } from './passkeys.js';
import { choosePassword } from './password.js';
import { PASSWORD, type Proof, type Proved, takeProofs } from './proofs.js';
import { askForProof, makeFresh, postFresh, type Wish } from './reauthentication.js';
import { t } from './words.js';
import { tidyRecoveryKey, wrap } from './wraps.js';

/** Interval at which a browser that waits for approval looks for a wrap. Nothing announces one. */
const WAITING_POLL_MS = 3_000;
/** Milliseconds after a sign-in for which it fetches such a wrap by itself. */
const WAITING_MS_MAX = 30 * 60_000;

/** The thing that brings the history back after the loss of all devices. */
export type Way = 'sign_in' | 'written_key' | 'none';

export class Recovery {
  readonly #app: App;
  readonly #ring: KeyRing;
  /** The work after which there is a wrap again. */
  readonly pending = signal<'none' | 'sign_in' | 'reset' | 'reset_without_history'>('none');
  /** The chats wait, so that nothing is written before the history is open and can be brought back. */
  readonly isOpening = computed(() => this.pending.value === 'sign_in' || (this.pending.value === 'reset_without_history' && this.#app.keys.isReady.value));
  readonly account = computed(() => this.#ring.account.value);
  readonly state = computed(() => this.#ring.state.value);
  /** The credentials that have a wrap of the present key. */
  readonly wrapped = computed(() => (this.#app.keys.hasRecoveryKey.value && !this.#ring.isOutdated.value ? (this.state.value?.wrapped ?? []) : []));
  /** The device list names a key that nobody has any more. Only an identity reset replaces it. */
  readonly isKeyLost = computed(() => this.#app.keys.hasRecoveryKey.value && this.#ring.isKeyLost.value);
  readonly isWritten = computed(() => this.#app.keys.hasRecoveryKey.value && !this.isKeyLost.value && this.state.value?.written !== false);
  readonly way = computed<Way>(() => (this.wrapped.value.length > 0 ? 'sign_in' : this.isWritten.value ? 'written_key' : 'none'));
  /** A password or passkey of this user does not sign in, and only brings the messages back. */
  readonly isUnlockOnly = computed(() => !this.#app.session.isAccount || this.account.value?.only_provider === true);
  /** The user has no password, and may choose one that brings the messages back. */
  readonly canChoosePassword = computed(() => {
    const account = this.account.value;
    const state = this.state.value;
    // A token proves enough only for a user who has no other way in.
    const isAllowed = this.#app.session.isAccount || (account?.fresh_for_s ?? 0) > 0;
    return isAllowed && account?.password === false && state?.allows_password === true && !state.refuses_password;
  });
  /** The credentials that can have a wrap, as far as this browser knows. */
  readonly wrappable = computed(() => {
    const plain = this.#app.preferences.value.plainPasskeys ?? [];
    return [PASSWORD, ...(this.account.value?.passkeys ?? [])].filter((one) => this.#ring.takesWrap(one) && !plain.includes(one));
  });

  /** The steps run one after the other. */
  #work: Promise<unknown> = Promise.resolve();
  #steps = 0;
  /** The proof that has not approved this browser yet. */
  #unapproved: { proof: Proof; at: number } | undefined;
  /** The person has said that the credentials with a wrap are gone. */
  #isWrapGivenUp = false;

  constructor(app: App) {
    this.#app = app;
    this.#ring = new KeyRing(app);
  }

  /** Uses the proof of the sign-in, and follows the status of this device from then on. */
  start(): void {
    const { keys, user } = this.#app;
    const proof = takeProofs(user, (later) => void this.#quietly(() => this.#take(later)));
    if (proof) {
      if (keys.isOn) this.pending.value = 'sign_in';
      void this.#quietly(() => this.#take(proof)).then(() => (this.pending.value = 'none'));
    }
    const status = computed(() => keys.status.value?.status);
    const isLive = computed(() => this.#app.state.value.status === 'live');
    effect(() => {
      if (status.value === 'waiting_for_approval' || status.value === 'removed') return untracked(() => this.#poll());
      const hasKey = keys.hasRecoveryKey.value;
      if (isLive.value && (status.value === 'ready' || !keys.isOn)) untracked(() => void this.#quietly(() => this.#follow(hasKey)));
      return undefined;
    });
  }

  /** Reads the account again. */
  refresh(): Promise<void> {
    return this.#step(() => this.#ring.refresh());
  }

  /**
   * Returns `true` unless the server has just confirmed that a wrap or a written key brings this browser's keys back. Other devices do
   * not count, because a device stays in the list after it is wiped.
   */
  async mayHaveLastKeys(): Promise<boolean> {
    const { keys, state } = this.#app;
    if (!keys.isReady.value) return false;
    if (state.value.status !== 'live' && state.value.status !== 'syncing') return true;
    return this.refresh().then(() => this.way.value === 'none', () => true);
  }

  /** Asks for a credential that has a wrap, and approves this browser with it. */
  async approve(): Promise<void> {
    await this.#prove({ credentials: this.state.value?.wrapped ?? [], reason: t('recovery-opens-messages-in-browser') });
    if (this.#unapproved) throw new ApiError('not_opened', t('recovery-not-opened-messages-try'));
  }

  /** Approves this browser with a key that the person has written down. */
  useWrittenKey(typed: string): Promise<void> {
    return this.#step(async () => {
      await this.#ring.use(tidyRecoveryKey(typed));
      await this.#ring.store({ written: true }).catch(console.error);
    });
  }

  /** Asks for any credential that can have a wrap. The key is then made and wrapped by itself. */
  setUp(): Promise<void> {
    return this.#prove({ credentials: this.wrappable.value, reason: t('recovery-after-signing-in-on') });
  }

  /** Gets the recovery key from a wrap, if there is one. Returns `true` if the key is in memory then. */
  async unlock(skip?: string): Promise<boolean> {
    await this.#step(() => this.#ring.refresh().then(() => this.#ring.tryKeys()));
    const credentials = this.#app.keys.isOn ? this.wrapped.value : (this.state.value?.wrapped ?? []);
    if (this.#ring.key === undefined && credentials.length > 0) {
      const account = this.account.value;
      // A provider or a token opens no wrap, but it makes the session fresh, like a credential without one.
      const hasOthers = account?.provider !== undefined || !this.#app.session.isAccount || (account?.passkeys.length ?? 0) + Number(account?.password) > credentials.length;
      await this.#prove({ credentials, skip: hasOthers ? skip : undefined });
    }
    return this.#ring.key !== undefined;
  }

  /** Returns the recovery key for the person to write down. Makes one if there is none. `typed` is the present key. */
  async showKey({ typed, isReplacing, endsPassword }: { typed?: string | undefined; isReplacing: boolean; endsPassword: boolean }): Promise<string> {
    const ring = this.#ring;
    if (typed !== undefined) await this.useWrittenKey(typed);
    else if (!(await this.unlock()) && this.wrappable.value.length > 0 && ring.proved.length === 0) await this.setUp();
    const isNew = isReplacing || ring.key === undefined;
    if (isNew) await this.#proveWrapped(endsPassword);
    // Wraps that are not renewed have to be removed.
    if (isNew && this.state.value?.wrapped.length) await makeFresh(this.#app.user);
    return this.#step(async () => {
      const { key } = ring;
      if (key === undefined || isReplacing) return this.#install({ isShown: true, endsPassword });
      await ring.store({ written: true });
      return key;
    });
  }

  /** Gives a credential a wrap. `typed` is the written key, if no other credential has one. */
  async protect(credential: string, typed?: string): Promise<void> {
    if (typed !== undefined) await this.useWrittenKey(typed);
    else await this.unlock();
    if (credential === PASSWORD && this.state.value?.refuses_password) {
      await makeFresh(this.#app.user);
      await this.#step(() => this.#ring.store({ refuses_password: false }).then(() => this.#ring.rememberRefusal(false)));
    }
    if (this.#ring.proved.includes(credential)) await this.#step(() => this.#complete());
    else await this.#prove({ credentials: [credential] });
    if (!this.state.value?.wrapped.includes(credential)) throw new ApiError('not_wrapped', t('recovery-signs-in-but-cannot'));
  }

  /** Resets the identity. An account then gets a new recovery key and its wrap. */
  async startOver(): Promise<void> {
    const ring = this.#ring;
    const hasHistory = this.#app.keys.isReady.value;
    if (hasHistory && this.wrappable.value.length > 0 && ring.proved.length === 0) await this.#prove({ credentials: this.wrappable.value });
    this.pending.value = hasHistory ? 'reset' : 'reset_without_history';
    try {
      await this.#step(() => ring.reset());
      // If this fails, the page says that nothing brings the messages back, and offers to change that.
      await this.#quietly(() => (ring.proved.length > 0 ? this.#complete() : ring.store({ wraps: ring.removals(), written: false })));
    } finally {
      this.pending.value = 'none';
    }
  }

  /** Sets the password, together with its wrap if {@link unlock} has got the key, or if the person has typed it. */
  async setPassword(typed: string, writtenKey?: string): Promise<void> {
    const { user } = this.#app;
    const proof = await choosePassword(user, displayName(user), typed);
    if (writtenKey !== undefined) await this.useWrittenKey(writtenKey);
    // The time in which the key stays in memory may have ended while the form was open.
    if (this.state.value?.wrapped.includes(PASSWORD) && !this.#isWrapGivenUp) await this.unlock();
    const { key } = this.#ring;
    const isWrapped = key !== undefined && this.state.value?.wrapped.includes(PASSWORD) && this.#ring.takesWrap(PASSWORD);
    await postFresh(user, 'account/password', { ...proof.fields, wrap: isWrapped ? await wrap(user, proof.wrappingKey, [key]) : undefined });
    await this.#quietly(() => this.#ring.refresh(true).then(() => this.#take(proof)));
    // The server has kept nothing about a user with tokens so far.
    if (writtenKey !== undefined && this.state.value?.written !== true) await this.#quietly(() => this.#ring.store({ written: true }));
  }

  /** Gets what a change of the credentials needs. Returns `true` if that includes the recovery key. */
  async prepareChange(): Promise<boolean> {
    const isUnlocked = await this.unlock(t('recovery-i-do-not-any'));
    this.#isWrapGivenUp = !isUnlocked;
    await makeFresh(this.#app.user);
    return isUnlocked;
  }

  async addPasskey(): Promise<void> {
    const { user } = this.#app;
    // The proof comes first, or the device would keep a passkey that the server has refused.
    await this.prepareChange();
    const created = await createPasskey(user, displayName(user), { existing: this.account.value?.passkeys });
    await postFresh(user, 'account/add-passkey', { passkey: created.passkey });
    const proof = await proveNewPasskey(created);
    await this.#quietly(() => (proof ? this.#take(proof) : this.#ring.refresh()));
  }

  async labelPasskey(id: string, label: string): Promise<void> {
    await postFresh(this.#app.user, 'account/label-passkey', { id, label });
    await this.refresh();
  }

  async removePasskey(id: string): Promise<void> {
    await postFresh(this.#app.user, 'account/remove-passkey', { id });
    await this.#step(() => this.#ring.refresh(true).then(() => this.#complete()));
  }

  /** Replaces the recovery key, because a credential that has opened it has leaked. */
  async replaceExposedKey(): Promise<void> {
    await this.#proveWrapped(false);
    if (this.#ring.proved.length === 0 && this.wrappable.value.length > 0) await this.setUp().catch(() => undefined);
    // A key that is neither wrapped nor shown would be lost at once.
    if (this.#ring.proved.length === 0 || this.#ring.key === undefined) this.#app.dialog.value = 'replaceRecoveryKey';
    else await this.#step(() => this.#install({}));
  }

  /** Asks for each credential that has a wrap, so that it gets one of the next key. The person may pass any over. */
  async #proveWrapped(endsPassword: boolean): Promise<void> {
    for (const credential of this.wrapped.value) {
      if (this.#ring.proved.includes(credential) || (endsPassword && credential === PASSWORD)) continue;
      const reason = t('recovery-give-password-passkey-once', { kind: credential === PASSWORD ? 'password' : 'passkey' });
      await this.#prove({ credentials: [credential], reason, skip: t('not-now') }).catch(() => undefined);
    }
  }

  async #prove(wish: Wish): Promise<void> {
    const proof = await askForProof(this.#app.user, wish);
    if (proof) await this.#step(() => this.#take(proof));
  }

  async #take(proof: Proof): Promise<void> {
    const { plainPasskeys = [] } = this.#app.preferences.value;
    const others = plainPasskeys.filter((id) => id !== proof.credential);
    const plain = proof.wrappingKey === undefined ? [...others, proof.credential] : others;
    if (plain.length !== plainPasskeys.length) await this.#app.prefer({ plainPasskeys: plain });
    await this.#ring.take(proof);
    await this.#labelByUse(proof.credential).catch(() => undefined);
    if (!this.#app.keys.isOn) return;
    const status = await this.#status();
    this.#unapproved = status.status === 'ready' ? undefined : { proof, at: Date.now() };
    await this.#complete(status);
  }

  /** Labels a passkey that has just been used, unless it has a label. If that fails, its next use does it. */
  async #labelByUse(id: string): Promise<void> {
    const account = this.account.value;
    if (!account?.passkeys.includes(id) || account.passkey_labels?.[id] !== undefined) return;
    await post('account/label-passkey', { user: this.#app.user, id, label: t('credentials-passkey-used-in', { browser: browserName() }) });
    await this.#ring.refresh();
  }

  /** Makes the key and the wraps that are missing, as far as the proofs in memory allow. */
  async #complete(known?: EncryptionStatus): Promise<void> {
    const ring = this.#ring;
    if (!this.#app.keys.isOn || ring.proved.length === 0) return;
    const status = known ?? (await this.#status());
    if (status.status !== 'ready') return;
    if (status.has_recovery_key && (await ring.tryKeys())) return ring.wrapKey();
    if (!status.has_recovery_key || ring.isKeyLost.value) await this.#install({}, status);
  }

  /** Makes a recovery key. If the present one is lost, resets the identity first, which keeps this device's history. */
  async #install(installation: Installation, known?: EncryptionStatus): Promise<string> {
    const ring = this.#ring;
    const status = known ?? (await this.#status());
    const hasKey = 'has_recovery_key' in status && status.has_recovery_key;
    if (!(await ring.tryKeys()) && hasKey && ring.isKeyLost.value) await ring.reset();
    const key = await ring.install(installation);
    // The status names a key only some time after its answer. Meanwhile the page would say that nothing brings the messages back.
    if (!installation.isShown) await this.#status();
    return key;
  }

  /** Brings the account up to date with a device that is ready. `hasKey` was known before the account is read. */
  async #follow(hasKey: boolean): Promise<void> {
    const ring = this.#ring;
    await ring.refresh();
    if (this.#unapproved) {
      this.#unapproved = undefined;
      await this.#complete();
    }
    // A key that no page has reported was made by a terminal or an earlier version, and these always show it.
    if (hasKey && this.state.value?.written === null && !ring.isKeyLost.value) await ring.store({ written: true });
  }

  /** Looks for a wrap until the returned function is called. A device that still has the history makes one at its sign-in. */
  #poll(): () => void {
    const look = () => void (this.#steps === 0 && this.#quietly(() => this.#lookForWrap()));
    const timer = setInterval(look, WAITING_POLL_MS);
    look();
    return () => clearInterval(timer);
  }

  async #lookForWrap(): Promise<void> {
    const before = this.state.value?.version;
    await this.#ring.refresh();
    if (this.#unapproved && Date.now() - this.#unapproved.at > WAITING_MS_MAX) this.#unapproved = undefined;
    if (!this.#unapproved) return;
    const { proof } = this.#unapproved;
    if (proof.fields !== undefined && this.state.value?.version !== before && this.state.value?.wrapped.includes(PASSWORD)) {
      const { wrap: fetched } = await post<Proved>('reauthenticate', { user: this.#app.user, ...proof.fields });
      await this.#take({ ...proof, wrap: fetched });
    } else if (await this.#ring.tryKeys()) {
      // The wrap is stored before the device list names its key.
      this.#ring.isOutdated.value = false;
    }
  }

  /** Returns the status after a check at the server. The stored one may be from before a reset on another device. */
  async #status(): Promise<EncryptionStatus> {
    await this.#app.iris.encryption.devices();
    return this.#app.iris.encryption.summary();
  }

  #step<T>(work: () => Promise<T>): Promise<T> {
    this.#steps += 1;
    const done = this.#work.then(work).finally(() => (this.#steps -= 1));
    this.#work = done.catch(() => undefined);
    return done;
  }

  /** Runs a step that nobody has asked for. After a failure, the page offers what is left to do. */
  async #quietly(work: () => Promise<unknown>): Promise<void> {
    await this.#step(work).catch((error: unknown) => console.warn('iris: a step of recovery has failed', error));
  }
}
