/** One chat: what the list shows of it, and its timeline. */

import { computed, type ReadonlySignal, signal, type Signal } from '@preact/signals';
import type {
  BroughtBack,
  ChatSummary,
  ConversationEncryption,
  Entry,
  Flags,
  Group,
  Item,
  KeyChange,
  Last,
  Lost,
  MessageItem,
  Outgoing,
  RosterItem,
  Summary,
  Target,
  TimelinePage,
  With,
} from '@iris/sdk';
import { isBlocked, noteBlock } from './blocks.js';
import { serverNow } from './clock.js';
import { nameSignal } from './directory.js';
import type { Owner } from './faces.js';
import { harmless } from './hidden.js';
import { isRequestToJoin } from './joins.js';
import { isMentionOf } from './notices.js';
import { Offer } from './offer.js';
import type { Recording } from './recorder.js';
import { Timeline } from './timeline.js';
import { t } from './words.js';

export type ChatKey = string;

export const directKey = (user: string): ChatKey => `u:${user}`;
export const groupKey = (group: string): ChatKey => `g:${group}`;

/** A message that is being edited, and the text in the field. */
export interface Edit {
  item: MessageItem;
  text: string;
}

export class Chat {
  readonly timeline = new Timeline();
  /** The last message by the server's list, which cannot read encrypted ones. */
  readonly last = signal<(Last & { seq: number }) | undefined>(undefined);
  /** The newest item on this device, and up to which `seq` the device has the chat. Undefined until it is read. */
  readonly newest = signal<{ item: Item | undefined; upTo: number } | undefined>(undefined);
  readonly lastSeq = signal(0);
  /** Up to where this user has read. */
  readonly read = signal(0);
  /** By the server's count, which knows other devices; undefined where it does not tell. */
  readonly unreadTold = signal<number | undefined>(undefined);
  readonly draft = signal('');
  readonly replyTo = signal<MessageItem | undefined>(undefined);
  readonly edit = signal<Edit | undefined>(undefined);
  readonly offer = new Offer();
  /** A voice note that is neither sent nor discarded. It outlasts a look at another chat. */
  readonly recording = signal<Recording | undefined>(undefined);
  /** The key of the item whose picture fills the screen. */
  readonly viewed = signal<string | undefined>(undefined);
  /** The `seq` of the last message that mentions this user. */
  readonly mentionedAt = signal(0);
  /** Number of older messages that are still being fetched, at most. */
  readonly unfetched = signal(0);
  readonly waiting = signal<Outgoing[]>([]);
  /** Own messages that a restore of the server has lost, and that were not repeated. */
  readonly lost = signal<readonly Lost[]>([]);
  /** Former members whom the server lists again since a restore. */
  readonly broughtBack = signal<readonly BroughtBack[]>([]);
  /** The title of a group, or the display name of the other person. */
  readonly name: Signal<string>;
  /** The server's time at which the mute ends: 0 without a mute, and infinite for one without an end. */
  readonly muteEnd = signal(0);
  readonly muted = computed(() => this.muteEnd.value > 0 && this.muteEnd.value > serverNow());
  readonly markedUnread = signal(false);
  readonly mentionsMuted = signal(false);
  readonly pinned = signal(false);
  readonly archived = signal(false);
  /** The flags that have changed since the list of chats was asked for. That list may have older values of them. */
  readonly newerFlags = new Set<ReadonlySignal<unknown>>();
  readonly blocked = computed(() => this.user !== undefined && isBlocked(this.user));
  /** Blocked members whose messages the user has asked to see, until the chat is left. */
  readonly unfolded = signal<ReadonlySet<string>>(new Set());
  readonly standing = signal<Summary['standing']>('member');
  /** Up to where the others have it: of a direct chat the other member, of a group all. */
  readonly delivered = signal(0);
  readonly readByOthers = signal(0);
  readonly typing = signal<ReadonlySet<string>>(new Set());
  readonly members = signal<RosterItem[] | undefined>(undefined);
  /** Size, description and policies of a group, once they are read. */
  readonly about = signal<Group | undefined>(undefined);
  /** The pinned messages that the device can show, while the chat is open. The last one comes first. */
  readonly pins = signal<readonly MessageItem[]>([]);
  /** The server's last list of them. */
  pinList: readonly { seq: number; id: string }[] = [];
  /** Counts the changes of the pins that this page has made. */
  readonly ownPinChanges = signal(0);
  /** The `seq` of the last change of the group that has come to this page. */
  readonly lastChange = signal(0);
  readonly online = signal(false);
  readonly lastSeen = signal<number | null>(null);
  readonly encryption = signal<ConversationEncryption | undefined>(undefined);
  /** Members whose clients do not encrypt, as of this user's last message. */
  readonly cannotRead = signal<readonly string[]>([]);
  /** The places at which a member's keys have changed. */
  readonly keyChanges = signal<readonly KeyChange[]>([]);
  /** `true` until the first query of the chat's encryption has ended, which also brings the changes of keys. */
  readonly awaitsKeyChanges = signal(true);
  /** The users whose requests to join have come to this page, and whose additions have not. */
  readonly askers = new Set<string>();
  conversation: string | undefined;
  /** Where in the list a chat belongs in which nothing is said yet. */
  openedAt = 0;

  constructor(
    readonly user: string | undefined,
    readonly group: string | undefined,
    /** `true` for the user's chat with themselves. */
    readonly isNotes = false,
  ) {
    if (isNotes) this.name = signal(t('chat-notes'));
    else this.name = user === undefined ? signal(t('chat-unnamed-group')) : nameSignal(user);
  }

  get key(): ChatKey {
    return this.user === undefined ? groupKey(this.group ?? '') : directKey(this.user);
  }

  get target(): Target {
    return this.user === undefined ? { group: this.group ?? '' } : { to: this.user };
  }

  get with(): With {
    return this.user === undefined ? { group: this.group ?? '' } : { with: this.user };
  }

  /** The person or the group whose picture the chat has. */
  get owner(): Owner {
    return this.user === undefined ? { group: this.group ?? '' } : { user: this.user };
  }

  get isGroup(): boolean {
    return this.user === undefined;
  }

  get unread(): number {
    return this.unreadTold.value ?? Math.max(0, this.lastSeq.value - this.read.value);
  }

  get isUnread(): boolean {
    return this.unread > 0 || this.markedUnread.value;
  }

  /** `true` if the person has begun a text or an edit, or has picked files. */
  get hasDraft(): boolean {
    return this.draft.value !== '' || this.edit.value !== undefined || this.offer.files.value.length > 0;
  }

  get isEncrypted(): boolean {
    return typeof this.encryption.value?.encrypted_from === 'number';
  }

  get isMentioned(): boolean {
    return this.unread > 0 && this.mentionedAt.value > this.read.value;
  }

  get isAdmin(): boolean {
    const role = this.about.value?.role;
    return role === 'owner' || role === 'admin';
  }

  /** `true` if the user may change the pins, and the title and the picture of a group. */
  get mayDescribe(): boolean {
    const about = this.about.value;
    return !this.isGroup || (this.standing.value === 'member' && (this.isAdmin || about?.policy.includes('members_describe') === true));
  }

  /** `true` while the user waits to be let into an open group. */
  get isAsking(): boolean {
    if (this.standing.value !== 'invited') return false;
    const known = [this.last.value, this.newest.value?.item, ...this.timeline.items];
    const invitations = known.flatMap((entry) => (entry && 'change' in entry && entry.change === 'invited' ? [entry] : []));
    const latest = invitations.sort((one, other) => (one.seq ?? 0) - (other.seq ?? 0)).at(-1);
    return latest !== undefined && isRequestToJoin(latest);
  }

  get isWritable(): boolean {
    const about = this.about.value;
    const isSilenced = about !== undefined && !this.isAdmin && about.policy.includes('only_admins_write');
    return (this.standing.value === 'member' || this.isAsking) && !this.blocked.value && !isSilenced;
  }

  /** Returns `true` if the words of this author are kept out of sight. In a direct chat they are from before the block, and stay. */
  folds(author: string): boolean {
    return this.isGroup && isBlocked(author) && !this.unfolded.value.has(author);
  }

  /** Returns `true` for a text that has passed the server without encryption. */
  isPlain({ type, seq, encrypted }: Item): boolean {
    return type === 'message' && seq !== undefined && !encrypted;
  }

  /** The members who have never signed in, and whom messages reach by the key of their invitation. */
  get awaited(): string[] {
    return this.encryption.value?.first_keys?.map(({ user }) => user) ?? [];
  }

  /** Those of {@link cannotRead} who still have no keys. */
  get shutOut(): string[] {
    return this.cannotRead.value.filter((user) => this.encryption.value?.without_keys.includes(user));
  }

  /** For the order of the list. */
  get activeAt(): number {
    const item = this.newest.value?.item;
    if (item?.sending) return Number.POSITIVE_INFINITY;
    return Math.max(item?.sent_at ?? 0, this.last.value?.sent_at ?? 0, this.openedAt);
  }

  /** A line of the device's own list, which needs no connection. */
  recall(stored: ChatSummary): void {
    this.conversation = stored.conversation;
    if (stored.name !== undefined) this.name.value = harmless(stored.name);
    this.standing.value = stored.standing;
    this.lastSeq.value = Math.max(this.lastSeq.value, stored.seq);
    this.readOnServer(stored.read, stored.unread);
    this.#takeFlags(stored);
    this.newest.value ??= { item: stored.last, upTo: stored.last?.seq ?? 0 };
  }

  /** Removes the waiting send with this number, if it is in this chat. */
  dropWaiting(number: number): void {
    const kept = this.waiting.value.filter((outgoing) => outgoing.number !== number);
    if (kept.length < this.waiting.value.length) this.waiting.value = kept;
  }

  beginReply(item: MessageItem): void {
    this.edit.value = undefined;
    this.replyTo.value = item;
  }

  /** Returns the message that is being replied to, and ends the reply. */
  takeReply(): MessageItem | undefined {
    const item = this.replyTo.value;
    this.replyTo.value = undefined;
    return item;
  }

  beginEdit(item: MessageItem): void {
    this.edit.value = { item, text: item.text };
  }

  /** Takes the end of the timeline, as the device has it. */
  takeNewest({ items, last_seq }: TimelinePage, me: string): void {
    const item = items.at(-1);
    this.newest.value = { item, upTo: last_seq };
    if (item?.type === 'message' && item.from !== me && isMentionOf(me, item) && !isBlocked(item.from)) this.mention(item.seq ?? 0);
  }

  mention(seq: number): void {
    this.mentionedAt.value = Math.max(this.mentionedAt.value, seq);
  }

  /** Takes the present state of the message with this key. A reply or an edit follows its message, and ends with it. */
  updateSubject(key: string, item: Item | undefined): void {
    const message = item?.type === 'message' ? item : undefined;
    const edit = this.edit.value;
    if (this.replyTo.value?.key === key) this.replyTo.value = message;
    if (edit?.item.key === key) this.edit.value = message && { ...edit, item: message };
  }

  /** A line of the server's list. */
  take(item: Summary): void {
    this.conversation = item.conversation;
    this.lastSeq.value = Math.max(this.lastSeq.value, item.seq);
    if ('group' in item) this.name.value = harmless(item.name);
    this.standing.value = item.standing;
    this.readOnServer(item.read, item.unread);
    this.#takeFlags(item);
    const { last, seq } = item;
    if (seq > (this.last.value?.seq ?? 0)) this.last.value = { seq, ...last };
  }

  /** The server was put back to an earlier state: what it told is asked for anew. What is being written is kept. */
  startOver(): void {
    this.last.value = undefined;
    this.unreadTold.value = undefined;
    this.members.value = undefined;
    this.encryption.value = undefined;
    this.about.value = undefined;
    for (const mark of [this.lastSeq, this.read, this.delivered, this.readByOthers, this.mentionedAt]) mark.value = 0;
  }

  /** The connection is gone, and with it what was only true for the moment. */
  lose(): void {
    this.online.value = false;
    this.lastSeen.value = null;
    this.typing.value = new Set();
  }

  /** Takes the flags that the server tells after a change. */
  flag(flags: Flags): void {
    this.newerFlags.clear();
    this.#takeFlags(flags);
    for (const flag of [this.muteEnd, this.markedUnread, this.mentionsMuted, this.pinned, this.archived, this.blocked]) this.newerFlags.add(flag);
  }

  /** Sets one of this chat's flags, which this page has changed. */
  changeFlag<Value>(flag: Signal<Value>, value: Value): void {
    this.newerFlags.add(flag);
    flag.value = value;
  }

  #takeFlags({ muted, muted_until = Number.POSITIVE_INFINITY, mentions_muted, marked_unread, pinned, archived, blocked }: Flags): void {
    const take = <Value>(flag: Signal<Value>, value: Value): void => {
      if (!this.newerFlags.has(flag)) flag.value = value;
    };
    take(this.muteEnd, muted ? muted_until : 0);
    take(this.markedUnread, marked_unread === true);
    take(this.mentionsMuted, mentions_muted === true);
    take(this.pinned, pinned);
    take(this.archived, archived);
    if (this.user !== undefined && !this.newerFlags.has(this.blocked)) noteBlock(this.user, blocked);
  }

  /** How far the others are; never moves back. */
  marks(delivered: number, read: number): boolean {
    const [wasDelivered, wasRead] = [this.delivered.value, this.readByOthers.value];
    this.delivered.value = Math.max(wasDelivered, delivered, read);
    this.readByOthers.value = Math.max(wasRead, read);
    return this.delivered.value > wasDelivered || this.readByOthers.value > wasRead;
  }

  /** Returns `true` if an arriving message is new to the person. The server's list can name it before the inbox brings it. */
  isNews(seq: number): boolean {
    return seq > Math.min(this.lastSeq.value, this.read.value);
  }

  /** Takes a message or a change of the group that has come. */
  add(entry: Entry, own: boolean): void {
    if ('change' in entry) {
      if (entry.seq > this.lastSeq.value && (entry.change === 'renamed' || entry.change === 'created')) this.name.value = harmless(entry.name);
      this.lastChange.value = entry.seq;
    }
    if (own || !isRequestToJoin(entry)) {
      this.count(entry.seq, own);
    } else {
      // It does not count as unread.
      this.unreadTold.value = this.unread;
      this.lastSeq.value = Math.max(this.lastSeq.value, entry.seq);
    }
  }

  /** Counts a message that has come or was sent. */
  count(seq: number, own: boolean): void {
    if (seq > this.lastSeq.value) {
      this.lastSeq.value = seq;
      if (!own) this.unreadTold.value = (this.unreadTold.value ?? 0) + 1;
    }
    // Whoever writes has read what came before.
    if (own) this.readUpTo(seq);
  }

  /** As the server counts. It may not have heard yet what was read here. */
  readOnServer(read: number, unread: number): void {
    const isBehind = read < this.read.value;
    this.read.value = Math.max(this.read.value, read);
    this.unreadTold.value = isBehind ? Math.min(unread, Math.max(0, this.lastSeq.value - this.read.value)) : unread;
  }

  /** Whether that is further than before. */
  readUpTo(seq: number): boolean {
    if (seq <= this.read.value) return false;
    this.read.value = seq;
    // Reactions and edits have a `seq`, too, but do not count.
    this.unreadTold.value = Math.min(this.unread, Math.max(0, this.lastSeq.value - seq));
    return true;
  }
}
