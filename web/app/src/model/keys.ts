/** The state of end-to-end encryption: this device, the user's others, waiting messages and warnings. */

import { computed, signal } from '@preact/signals';
import type { DeviceKeys, EncryptionStatus, SendWaits, State } from '@iris/sdk';
import type { App } from './app.js';
import { harmless } from './hidden.js';
import { directKey, type Chat } from './chat.js';
import { NewDevices } from './new-devices.js';
import { claimsOf } from './signin.js';
import { announce, say } from './voice.js';
import { isAlarm, withWarning, warningText, type Warning } from './warnings.js';

/** Milliseconds that signing out waits for this device to leave the device list. */
const REMOVAL_MS_MAX = 10_000;

export class Keys {
  /** Undefined until the tab that leads has told it. */
  readonly status = signal<EncryptionStatus | undefined>(undefined);
  readonly devices = signal<readonly DeviceKeys[] | undefined>(undefined);
  /** The reasons why messages wait, by their numbers in the outbox. */
  readonly waits = signal<ReadonlyMap<number, SendWaits>>(new Map());
  readonly warnings = signal<readonly Warning[]>([]);
  /** Counts the events after which the keys of a contact or a conversation may be different. */
  readonly changed = signal(0);
  /** Devices that ask for approval, and about which this tab does not ask again. */
  readonly postponed = signal<readonly string[]>([]);
  readonly isReady = computed(() => this.status.value?.status === 'ready');
  readonly hasRecoveryKey = computed(() => {
    const status = this.status.value;
    return status !== undefined && 'has_recovery_key' in status && status.has_recovery_key;
  });
  readonly asking = computed(() => this.devices.value?.filter(({ state, current }) => state === 'asks_for_approval' && !current) ?? []);
  readonly newDevices: NewDevices;

  readonly #app: App;
  #linkKey: string | undefined;
  #reads = 0;
  readonly #recalled: Promise<void>;

  /** Listens at once, because warnings come only once. `linkKey`: a recovery key that approves this device if it has to wait. */
  constructor(app: App, linkKey: string | undefined) {
    this.#app = app;
    this.#linkKey = linkKey;
    this.newDevices = new NewDevices(app);
    const { iris } = app;
    const changed = () => void (this.changed.value += 1);
    this.#recalled = app.profile.warnings(app.user).then((kept) => void (this.warnings.value = kept), console.error);
    iris.on('approval_requested', () => void this.readDevices());
    iris.on('devices_changed', () => void this.readDevices());
    iris.on('contact_changed', ({ user, added, trust }) => {
      changed();
      return trust === 'compared' && added.length > 0 ? this.#warn({ name: 'new_device', user }) : undefined;
    });
    iris.on('identity_changed', changed);
    iris.onNotice('keys_changed', (notice) => {
      const chat = 'with' in notice ? app.chatWith(notice.with) : app.chatIn(notice.group);
      chat.keyChanges.value = notice.changes;
    });
    iris.on('alarm', ({ reason: _, ...alarm }) => (changed(), this.#warn(alarm)));
    iris.onNotice('cannot_read', (notice) => {
      const chat = 'with' in notice ? app.chatWith(notice.with) : app.chatIn(notice.group);
      chat.cannotRead.value = notice.users;
      changed();
    });
    iris.on('encrypted', ({ seq, ...of }) => {
      // The first encrypted message may be shown before the state has been read again.
      const { encryption } = 'with' in of ? app.chatWith(of.with) : app.chatIn(of.group);
      if (encryption.value) encryption.value = { ...encryption.value, encrypted_from: seq };
      changed();
    });
    iris.on('members_confirmed', changed);
    iris.on('member', changed);
    iris.on('send_waits', (wait) => {
      this.waits.value = new Map(this.waits.value).set(wait.outbox_number, wait);
      changed();
    });
    for (const name of ['sent', 'error'] as const) iris.on(name, ({ number }) => this.#settled(number));
  }

  /** False in a browser that writes plain text. */
  get isOn(): boolean {
    return this.#app.iris.encryption.isOn;
  }

  /** The server is from before encryption. This page meets one only if the server goes back while the page is open. */
  get isServerOld(): boolean {
    return this.#app.state.value.reason?.code === 'unknown_opcode';
  }

  /** Takes the state of the connection. Returns `true` if this device has just been approved. */
  take({ encryption, status }: State, was: State): boolean {
    const before = this.status.value?.status;
    if (!encryption) return false;
    this.status.value = encryption;
    if (status === 'live' && (was.status !== 'live' || this.devices.value === undefined)) void this.readDevices();
    if (before === undefined) void this.#readWaits();
    if (encryption.status === 'waiting_for_approval') this.#useLinkKey();
    return encryption.status === 'ready' && (before === 'waiting_for_approval' || before === 'removed');
  }

  /**
   * Removes this device from the device list, and revokes it. It stays in the list, without its keys, if there is no
   * connection, or if its token names no device, because the server would then end all such tokens of the user.
   */
  async leave(): Promise<void> {
    const { iris, state, session } = this.#app;
    if (!session.isAccount && claimsOf(session.token).device === undefined) return;
    if (state.value.status !== 'live' && state.value.status !== 'syncing') return;
    const late = new Promise((resolve) => setTimeout(resolve, REMOVAL_MS_MAX));
    // The server may end the connection instead of answering.
    await Promise.race([this.revoke(iris.device).catch(() => undefined), late]);
  }

  /** Revokes a device. Only a browser that encrypts can also remove it from the device list. */
  revoke(device: string): Promise<void> {
    const { iris } = this.#app;
    return this.isOn ? iris.encryption.remove(device) : iris.devices.revoke(device);
  }

  /** Keeps the former list if the server cannot be asked. The next connection asks again. */
  async readDevices(): Promise<void> {
    const read = ++this.#reads;
    const devices = await (this.isOn ? this.#app.iris.encryption.devices() : this.#sessions()).catch(() => undefined);
    if (!devices || read !== this.#reads) return;
    this.devices.value = devices;
    await this.newDevices.begin();
  }

  /** Keeps the former state if there is no answer, as in a group that the user has left. */
  async readConversation(chat: Chat): Promise<void> {
    if (this.isOn) chat.encryption.value = await this.#app.iris.encryption.conversation(chat.with).catch(() => chat.encryption.value);
    chat.awaitsKeyChanges.value = false;
  }

  /**
   * Returns `true` if the user may choose plain text in a chat. Only a server that accepts plain text names users whose clients do
   * not encrypt, so the page never offers what the server would refuse.
   */
  offersPlainText(chat: Chat): boolean {
    const state = chat.encryption.value;
    return state?.encrypted_from === null && (state.allows_plain || this.isServerOld || chat.shutOut.length > 0);
  }

  /** Accepts a contact's new identity, which sends the waiting messages and takes the marks off theirs. */
  async accept(user: string): Promise<void> {
    await this.change(() => this.#app.iris.encryption.accept(user));
  }

  /** Does something that changes the keys of a contact or a conversation, and says so if it fails. */
  async change(work: () => Promise<unknown>, done = ''): Promise<void> {
    await this.#app.run(work, done);
    this.changed.value += 1;
  }

  /** Returns the devices as a browser without keys knows them. */
  async #sessions(): Promise<DeviceKeys[]> {
    const sessions = await this.#app.iris.devices.list();
    return sessions.map((session) => ({ device: session.device, state: 'without_keys', current: session.current, session }));
  }

  async #readWaits(): Promise<void> {
    const waits = await this.#app.iris.encryption.waits().catch(() => []);
    this.waits.value = new Map([...waits.map((wait) => [wait.outbox_number, wait] as const), ...this.waits.value]);
  }

  #settled(number: number): void {
    if (this.waits.value.has(number)) this.waits.value = new Map([...this.waits.value].filter(([other]) => other !== number));
  }

  #useLinkKey(): void {
    const key = this.#linkKey;
    this.#linkKey = undefined;
    // If it is the wrong one, the page goes on offering the other ways in.
    if (key !== undefined) this.#app.iris.encryption.recover(key).catch(() => undefined);
  }

  async #warn(about: Omit<Warning, 'at'>): Promise<void> {
    const app = this.#app;
    await this.#recalled;
    const warning = { ...about, at: Date.now() };
    const warnings = withWarning(this.warnings.value, warning);
    if (warnings === this.warnings.value) return;
    this.warnings.value = warnings;
    const isShown = app.open.value?.key === directKey(warning.user);
    (isAlarm(warning) && !isShown ? say : announce)(warningText(warning, app.user));
    // One tab of the profile keeps it for all.
    if (app.state.value.leads) await app.profile.keepWarnings(app.user, warnings);
  }
}

/** Returns the name by which people know one of their devices. */
export function deviceName({ device, session }: DeviceKeys): string {
  return harmless(session?.label ?? device);
}
