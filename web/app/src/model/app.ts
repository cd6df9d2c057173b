/** The state of the page and what can be done: between the SDK and the components. */

import { batch, computed, signal } from '@preact/signals';
import { Iris, IrisError, type Options, type State, type With } from '@iris/sdk';
import { Tokens } from './account.js';
import { sendTokens } from './api.js';
import { Arrivals } from './arrivals.js';
import { blockedUsers, readBlocks } from './blocks.js';
import { Chat, directKey, groupKey, type ChatKey } from './chat.js';
import { openDirectory } from './directory.js';
import { DraftParts } from './draft-parts.js';
import { explain } from './errors.js';
import { refreshFaces } from './faces.js';
import { Keys } from './keys.js';
import { layersOf, showLayers } from './layers.js';
import { Leaving } from './leaving.js';
import { listed } from './list.js';
import { followLosses } from './losses.js';
import { Memory } from './memory.js';
import { followHistory } from './navigation.js';
import { withdraw } from './notify.js';
import { announceArrival } from './open-groups.js';
import { followOutbox } from './outbox.js';
import { Previews } from './previews.js';
import { UnknownLayout, type Change, type ChatMarks, type Preferences, type Profile, type Session } from './profile.js';
import { Quiet } from './quiet.js';
import { Recovery } from './recovery.js';
import type { LinkKey } from './signin.js';
import { clearUnreadMark, findMentions } from './unread.js';
import { announce, say } from './voice.js';
import { t } from './words.js';

/** People whose presence is watched at once: those at the top of the list. */
const WATCHED_MAX = 64;

export type Panel = 'none' | 'info' | 'settings' | 'devices' | 'encryption' | 'gallery';
export type Dialog = 'none' | 'newChat' | 'newGroup' | 'browseGroups' | 'signOut' | 'addDevice' | 'approve' | 'recoveryKey' | 'replaceRecoveryKey' | 'resetIdentity' | 'turnOnEncryption';
/** What is open in a chat. */
export type Tool = 'none' | 'emoji' | 'find';

export class App {
  readonly state = signal<State>({ status: 'connecting', reason: null, leads: false, encryption: null });
  readonly chats = signal<ReadonlyMap<ChatKey, Chat>>(new Map());
  readonly open = signal<Chat | undefined>(undefined);
  readonly panel = signal<Panel>('none');
  readonly dialog = signal<Dialog>('none');
  readonly tool = signal<Tool>('none');
  readonly filter = signal('');
  readonly showArchived = signal(false);
  readonly onlyUnread = signal(false);
  /** The list came at least once, from the server or from this device. */
  readonly isListed = signal(false);
  /** The browser keeps nothing any more: its storage is full, or was deleted. */
  readonly hasNoStorage = signal(false);
  /** The server is so overloaded that answers and messages may take long. */
  readonly isServerBusy = signal(false);
  /** Number of messages that have come since the connection was made. */
  readonly caughtUp = signal(0);
  readonly preferences = signal<Preferences>({ notifications: false, sendWithEnter: true });
  readonly list = computed(() => {
    const unread = this.onlyUnread.value ? { open: this.open.value } : undefined;
    return listed(this.chats.value.values(), { filter: this.filter.value, archived: this.showArchived.value, unread });
  });
  readonly hasArchived = computed(() => [...this.chats.value.values()].some((chat) => chat.archived.value));
  readonly unread = computed(() => {
    const chats = [...this.chats.value.values()].filter((chat) => (!chat.muted.value || (chat.isMentioned && !chat.mentionsMuted.value)) && !chat.archived.value);
    return chats.reduce((sum, chat) => sum + (chat.isUnread ? 1 : 0), 0);
  });

  readonly keys: Keys;
  readonly recovery: Recovery;
  readonly leaving: Leaving;
  readonly quiet: Quiet;
  readonly #previews: Previews;
  readonly #memory: Memory;
  readonly #draftParts: DraftParts;
  #watched: string | undefined;
  #refreshing: Promise<void> | undefined;
  #refreshNext: Promise<void> | undefined;
  /** Unread as it was when the chat was opened: where the line is drawn. */
  readonly unreadLine = signal(0);

  private constructor(
    readonly iris: Iris,
    readonly session: Session,
    readonly profile: Profile,
    readonly tokens: Tokens,
    linkKey: string | undefined,
  ) {
    this.keys = new Keys(this, linkKey);
    this.recovery = new Recovery(this);
    this.quiet = new Quiet(iris);
    this.#previews = new Previews(iris);
    this.#memory = new Memory(profile, session.user);
    this.#draftParts = new DraftParts(this);
    this.leaving = new Leaving(this, this.#memory, this.#draftParts);
  }

  static async start(session: Session, profile: Profile, recovery?: LinkKey): Promise<App> {
    const { user, device } = session;
    const url = `${location.protocol === 'https:' ? 'wss:' : 'ws:'}//${location.host}/ws`;
    const tokens = new Tokens(session, profile);
    if (!session.isAccount) sendTokens({ user, device, token: () => tokens.get() });
    openDirectory(user, await profile.names(user), session.isAccount === true);
    // Events come as soon as the client is connected, so nothing may be awaited between that and `#listen`.
    const [preferences, marks, drafts] = await Promise.all([profile.preferences(user), profile.marks(user), profile.drafts(user)]);
    const iris = await Iris.connect({
      url,
      user,
      device,
      token: () => tokens.get(),
      ...encryptionOption(preferences, recovery),
      waitForOldClients: true,
      fetchHistory: true,
      invitationKey: await profile.invitationKey(user),
      wasm: new URL('iris_client_web_bg.wasm', import.meta.url),
      ticker: new URL('ticker.js', import.meta.url),
    }).catch((error: unknown) => {
      throw error instanceof IrisError && error.code === 'unsupported' ? new UnknownLayout(error.message) : error;
    });
    // The link may have named another device than the former one.
    iris.replaceFormerDevices().catch((error: unknown) => console.error('iris: a former device was not replaced', error));
    const app = new App(iris, session, profile, tokens, recovery?.isFirstSignIn ? undefined : recovery?.key);
    profile.listen((change) => app.#heard(change));
    app.preferences.value = preferences;
    app.recovery.start();
    app.#recall(marks, drafts);
    await app.#listen();
    announceArrival(app);
    app.#draftParts.recall().catch((error: unknown) => app.#failed(error));
    followHistory({ user, read: () => layersOf(app), show: (layers) => showLayers(app, layers) });
    return app;
  }

  get user(): string {
    return this.session.user;
  }

  /** Whether this client and server can do something that not all can. */
  can(command: string): boolean {
    return this.iris.can(command);
  }

  #recall(marks: Map<ChatKey, ChatMarks>, drafts: Map<ChatKey, string>): void {
    for (const [key, { read, delivered, readByOthers, mentionedAt = 0 }] of marks) {
      const chat = this.chatOf(key);
      chat.read.value = read;
      chat.marks(delivered, readByOthers);
      chat.mention(mentionedAt);
    }
    for (const [key, text] of drafts) this.chatOf(key).draft.value = text;
  }

  async #listen(): Promise<void> {
    const { iris } = this;
    iris.on('state', (state) => this.#stateIs(state));
    const arrivals = new Arrivals(this);
    iris.on('message', (message) => arrivals.take(message));
    iris.on('member', (change) => arrivals.take(change));
    for (const name of ['notice', 'webhook_added', 'webhook_removed'] as const) iris.onNotice(name, (entry) => arrivals.take(entry));
    iris.onNotice('timeline_changed', (place) => this.#previews.update(this.chatAt(place)));
    iris.onNotice('timeline_stale', () => {
      for (const chat of this.chats.value.values()) this.#previews.update(chat);
    });
    iris.onNotice('fetching', (progress) => {
      const chat = this.chatAt(progress);
      chat.unfetched.value = progress.left;
      // No event has told of the mentions in fetched history. After a failure, opening the chat finds them.
      if (progress.left === 0 && chat.unread > 0) findMentions(iris, chat).catch(() => undefined);
    });
    iris.on('settings', () => this.quiet.read());
    iris.on('receipt', ({ conversation, delivered, read }) => this.#marks(conversation, delivered, read));
    iris.on('group_receipt', ({ group, everybody }) => this.#marks(group, everybody.delivered, everybody.read));
    iris.on('conversation', ({ conversation, read, unread, ...flags }) => {
      const chat = this.#byConversation(conversation);
      // The event does not name a person who is blocked or unblocked before the first message.
      if (!chat && (flags.blocked || blockedUsers.value.size > 0)) this.#readBlocks();
      if (!chat) return;
      chat.readOnServer(read, unread);
      chat.flag(flags);
      if (chat.unread === 0) void withdraw(this.user, chat);
      this.remember(chat);
    });
    iris.on('gap', () => void this.refresh());
    iris.on('restored', () => {
      arrivals.forget();
      this.#restored();
    });
    iris.on('presence', ({ user, online, last_seen }) => {
      const chat = this.chats.value.get(directKey(user));
      if (!chat) return;
      chat.online.value = online;
      chat.lastSeen.value = last_seen;
    });
    iris.on('typing', ({ conversation, user, on }) => {
      const chat = this.#byConversation(conversation);
      if (!chat || user === this.user) return;
      const typing = new Set(chat.typing.value);
      if (on) typing.add(user);
      else typing.delete(user);
      chat.typing.value = typing;
    });
    this.isServerBusy.value = iris.load.busy;
    iris.onNotice('load', ({ busy }) => {
      this.isServerBusy.value = busy;
    });
    followLosses(this);
    await followOutbox(this);
    this.#stateIs(iris.state);
    void this.#readStoredList().catch((error: unknown) => this.#failed(error));
  }

  /** Shows the chats that this device has, unless the server's list has come first. */
  async #readStoredList(): Promise<void> {
    const stored = await this.iris.chats();
    if (this.isListed.value) return;
    batch(() => {
      for (const summary of stored) this.chatAt(summary).recall(summary);
      this.isListed.value = stored.length > 0;
    });
  }

  /** Another tab of this browser profile did something. */
  #heard(change: Change): void {
    if (change.user !== this.user) return;
    switch (change.kind) {
      case 'draft':
        this.#memory.heard(this.chatOf(change.chat), change.text);
        break;
      case 'draftPart':
        this.#draftParts.heard(this.chatOf(change.chat), change.name, change.part);
        break;
      case 'preferences':
        this.preferences.value = change.preferences;
        break;
      case 'encryption':
        location.reload();
        break;
      case 'signedIn': {
        const { status, reason } = this.state.value;
        const isOut = status === 'stopped' || reason?.code === 'token_expired' || this.session.isAccount;
        if (isOut || change.device !== this.session.device) location.reload();
        break;
      }
      case 'signedOut':
        this.leaving.signedOutElsewhere();
        break;
    }
  }

  /** The server was put back to an earlier state: shows what it has now, and says so. */
  #restored(): void {
    this.#memory.forgetMarks();
    batch(() => {
      this.unreadLine.value = 0;
      for (const chat of this.chats.value.values()) chat.startOver();
    });
    say(t('chat-restored'));
    void this.refresh();
  }

  #stateIs(state: State): void {
    const was = this.state.value;
    this.state.value = state;
    if (this.keys.take(state, was)) void this.refresh();
    if (state.reason?.code === 'token_expired') this.tokens.forget();
    if (state.status === 'stopped' && state.reason?.code === 'database_failed') this.hasNoStorage.value = true;
    // The client has stored something to get here, so a read has only met a database that was being opened again.
    if (state.status === 'live' && was.status !== 'live') this.hasNoStorage.value = false;
    // Nobody knows who is there, until the server says it again; a tab that takes over has to ask anew.
    if (state.status !== 'live' && state.status !== 'syncing') {
      this.#watched = undefined;
      batch(() => this.chats.value.forEach((chat) => chat.lose()));
    }
    // The inbox may take long, so the list is read at once.
    if (state.status === 'syncing' && was.status !== 'syncing') {
      this.caughtUp.value = 0;
      void this.refresh();
    }
    if (was.status === 'connecting' && was.reason && state.status !== 'connecting') refreshFaces();
    if (state.status !== was.status && (state.status === 'syncing' || state.status === 'live')) {
      this.#readBlocks();
      this.quiet.read();
    }
    if (state.status === 'live' && was.status !== 'live') {
      void this.refresh().then(() => this.watch());
      if (was.status === 'connecting' && was.reason) announce(t('chat-connected-again'));
    }
  }

  #readBlocks(): void {
    readBlocks(this.iris).catch((error: unknown) => this.#failed(error));
  }

  /** Asks for the list of conversations; one at a time, the last one anew. */
  refresh(): Promise<void> {
    const before = this.#refreshing;
    if (before === undefined) {
      this.#refreshing = this.#refresh().finally(() => {
        this.#refreshing = undefined;
      });
      return this.#refreshing;
    }
    this.#refreshNext ??= before.then(() => {
      this.#refreshNext = undefined;
      return this.refresh();
    });
    return this.#refreshNext;
  }

  async #refresh(): Promise<void> {
    for (const chat of this.chats.value.values()) chat.newerFlags.clear();
    try {
      const items = await this.iris.conversations();
      batch(() => {
        for (const item of items) {
          const chat = this.chatAt(item);
          chat.take(item);
          if ((chat.newest.value?.upTo ?? -1) < item.seq || chat.isMentioned) this.#previews.update(chat);
        }
        this.isListed.value = true;
      });
    } catch (error) {
      this.#failed(error);
    }
  }

  chatWith(user: string): Chat {
    return this.chatOf(directKey(user));
  }

  chatIn(group: string): Chat {
    return this.chatOf(groupKey(group));
  }

  chatAt(place: With): Chat {
    return 'with' in place ? this.chatWith(place.with) : this.chatIn(place.group);
  }

  chatOf(key: ChatKey): Chat {
    const found = this.chats.value.get(key);
    if (found) return found;
    const name = key.slice(2);
    const chat = key.startsWith('u:') ? new Chat(name, undefined, name === this.user) : new Chat(undefined, name);
    this.chats.value = new Map(this.chats.value).set(key, chat);
    return chat;
  }

  #byConversation(conversation: string): Chat | undefined {
    return [...this.chats.value.values()].find((chat) => chat.conversation === conversation);
  }

  #marks(conversation: string, delivered: number, read: number): void {
    const chat = this.#byConversation(conversation);
    if (chat?.marks(delivered, read)) this.remember(chat);
  }

  /** Keeps how far a chat is. */
  remember(chat: Chat): void {
    this.#memory.marks(chat);
  }

  /** Follows who is there, of the people at the top of the list. */
  async watch(): Promise<void> {
    const users = this.list.value.flatMap((chat) => (chat.user === undefined || chat.blocked.value ? [] : chat.user));
    const open = this.open.value?.user;
    const wanted = [...new Set([...(open === undefined ? [] : [open]), ...users])].slice(0, WATCHED_MAX);
    const key = wanted.join(' ');
    if (key === this.#watched || this.state.value.status !== 'live') return;
    this.#watched = key;
    await this.iris.presence.watch(wanted).catch(() => {
      this.#watched = undefined;
    });
  }

  /** Somebody is a contact from now on, and may show when they are there. */
  watchAnew(): void {
    this.#watched = undefined;
    void this.watch();
  }

  openChat(chat: Chat | undefined): void {
    if (chat === this.open.value) return;
    batch(() => {
      this.panel.value = 'none';
      this.tool.value = 'none';
      this.unreadLine.value = chat && chat.unread > 0 ? chat.read.value + 1 : 0;
      if (chat && chat.lastSeq.value === 0) chat.openedAt ||= this.#latest() + 1;
      this.open.value?.timeline.close();
      if (this.open.value) this.open.value.unfolded.value = new Set();
      if (chat) chat.viewed.value = undefined;
      chat?.timeline.open(this.iris, chat.with, this.unreadLine.value);
      this.open.value = chat;
    });
    if (!chat) return;
    void clearUnreadMark(this.iris, chat);
    void this.watch();
  }

  /** The time of the latest news, by the server's clock: this device's may be wrong. */
  #latest(): number {
    return Math.max(0, ...[...this.chats.value.values()].map(({ activeAt }) => activeAt).filter(Number.isFinite));
  }

  async send(chat: Chat, text: string): Promise<void> {
    this.#memory.clear(chat);
    const reply = chat.takeReply();
    try {
      await this.iris.send({ ...chat.target, text, ...(reply && { reply_to: reply }) });
      this.toEnd(chat);
      // Only now it is in the outbox. Something new may be in the field already.
      this.#memory.draft(chat, chat.draft.value);
    } catch (error) {
      // Nothing was taken: it goes back into the field, before what was written since.
      const since = chat.draft.value;
      this.setDraft(chat, since === '' ? text : `${text}\n${since}`);
      chat.replyTo.value ??= reply;
      this.#failed(error);
    }
  }

  /** Shows the newest message of a chat, if it is open. */
  toEnd(chat: Chat): void {
    if (chat === this.open.value) this.unreadLine.value = 0;
    chat.timeline.go({ to: 'end' });
  }

  async resend(number: number): Promise<void> {
    await this.iris.resend(number).catch((error: unknown) => this.#failed(error));
  }

  async discard(number: number): Promise<void> {
    await this.iris.discard(number).catch((error: unknown) => this.#failed(error));
  }

  /** What is on the screen was read. */
  async readUpTo(chat: Chat, seq: number): Promise<void> {
    if (!chat.readUpTo(seq)) return;
    this.remember(chat);
    if (chat.unread === 0) void withdraw(this.user, chat);
    // It is kept until the server has heard of it, also of groups that one has left; a refusal concerns nobody.
    if (chat.conversation !== undefined) await this.iris.read(chat.target, seq).catch(() => undefined);
  }

  setDraft(chat: Chat, text: string): void {
    this.#memory.draft(chat, text);
  }

  async prefer(change: Partial<Preferences>): Promise<void> {
    this.preferences.value = { ...this.preferences.value, ...change };
    await this.run(() => this.profile.prefer(this.user, this.preferences.value));
  }

  /** Stores the choice of encryption, and loads all tabs again, because a client cannot begin to encrypt while it runs. */
  async turnOnEncryption(): Promise<void> {
    const preferences = { ...this.preferences.value, encrypts: true };
    if (!(await this.run(() => this.profile.chooseEncryption(this.user, preferences)))) return;
    // The question must not open again.
    history.replaceState(null, '');
    location.reload();
  }

  /** Does something that may fail, and says so. `done`: what to say when it did not. */
  async run(work: () => Promise<unknown>, done = ''): Promise<boolean> {
    try {
      await work();
      if (done) say(done);
      return true;
    } catch (error) {
      this.#failed(error);
      return false;
    }
  }

  /** Closes what was opened last. */
  closeTop(): void {
    showLayers(this, layersOf(this).slice(0, -1));
  }

  #failed(error: unknown): void {
    if (error instanceof IrisError && (error.code === 'closed' || this.state.value.status === 'stopped')) return;
    if (error instanceof IrisError && error.code === 'database_failed') this.hasNoStorage.value = true;
    else say(explain(error));
  }
}

/** Returns the option `encryption` of the SDK, or none if the SDK is to decide. */
function encryptionOption({ encrypts }: Preferences, recovery: LinkKey | undefined): Pick<Options, 'encryption'> {
  if (encrypts === false) return { encryption: false };
  if (recovery?.isFirstSignIn) return { encryption: { recoveryKey: recovery.key } };
  return encrypts ? { encryption: {} } : {};
}
