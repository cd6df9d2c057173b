/** One chat: what the list shows of it, and its timeline. */

import { signal, type Signal } from '@preact/signals';
import type { BroughtBack, ConversationEncryption, Entry, Flags, Group, KeyChange, Last, Lost, Outgoing, RosterItem, Summary, Target, With } from '@iris/sdk';
import { nameSignal } from './directory.js';
import { isUndecrypted, lastOf } from './entry.js';
import { harmless } from './hidden.js';
import { Timeline } from './timeline.js';

export type ChatKey = string;

export const directKey = (user: string): ChatKey => `u:${user}`;
export const groupKey = (group: string): ChatKey => `g:${group}`;

export class Chat {
  readonly timeline = new Timeline();
  /** Counts changes of the timeline and of what waits to be sent. */
  readonly changed = signal(0);
  /** What the list shows of the last message. A text may be only its beginning. `isAwaited`: its text is being looked for. */
  readonly last = signal<(Last & { seq: number; isAwaited?: boolean }) | undefined>(undefined);
  readonly lastSeq = signal(0);
  /** Up to where this user has read. */
  readonly read = signal(0);
  /** By the server's count, which knows other devices; undefined where it does not tell. */
  readonly unreadTold = signal<number | undefined>(undefined);
  readonly draft = signal('');
  readonly waiting = signal<Outgoing[]>([]);
  /** Own messages that a restore of the server has lost, and that were not repeated. */
  readonly lost = signal<readonly Lost[]>([]);
  /** Former members whom the server lists again since a restore. */
  readonly broughtBack = signal<readonly BroughtBack[]>([]);
  /** The title of a group, or the display name of the other person. */
  readonly name: Signal<string>;
  readonly muted = signal(false);
  readonly pinned = signal(false);
  readonly archived = signal(false);
  readonly blocked = signal(false);
  readonly standing = signal<Summary['standing']>('member');
  /** Up to where the others have it: of a direct chat the other member, of a group all. */
  readonly delivered = signal(0);
  readonly readByOthers = signal(0);
  readonly typing = signal<ReadonlySet<string>>(new Set());
  readonly members = signal<RosterItem[] | undefined>(undefined);
  /** Size, description and policies of a group, once they are read. */
  readonly about = signal<Group | undefined>(undefined);
  /** The `seq` of the last change of the group that has come to this page. */
  readonly lastChange = signal(0);
  readonly online = signal(false);
  readonly lastSeen = signal<number | null>(null);
  readonly encryption = signal<ConversationEncryption | undefined>(undefined);
  /** Members whose clients do not encrypt, as of this user's last message. */
  readonly cannotRead = signal<readonly string[]>([]);
  /** The places at which a member's keys have changed. */
  readonly keyChanges = signal<readonly KeyChange[]>([]);
  conversation: string | undefined;
  /** Where in the list a chat belongs in which nothing is said yet. */
  openedAt = 0;

  constructor(
    readonly user: string | undefined,
    readonly group: string | undefined,
  ) {
    this.name = user === undefined ? signal('Group') : nameSignal(user);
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

  get isGroup(): boolean {
    return this.user === undefined;
  }

  get unread(): number {
    return this.unreadTold.value ?? Math.max(0, this.lastSeq.value - this.read.value);
  }

  get isEncrypted(): boolean {
    return typeof this.encryption.value?.encrypted_from === 'number';
  }

  /**
   * Returns `true` for a text that has passed the server without encryption. Neither fact is enough alone: a new device knows
   * only since when it has seen encryption, and the page's copy of a message that it has just sent lacks `encrypted`.
   */
  isPlain(entry: Entry): boolean {
    if ('change' in entry || entry.text === undefined || entry.encrypted) return false;
    return entry.seq < (this.encryption.value?.encrypted_from ?? Number.POSITIVE_INFINITY);
  }

  /** The members who have never signed in, and whom messages reach by the key of their invitation. */
  get awaited(): string[] {
    return this.encryption.value?.first_keys?.map(({ user }) => user) ?? [];
  }

  /** Those of {@link cannotRead} who still have no keys. */
  get shutOut(): string[] {
    return this.cannotRead.value.filter((user) => this.encryption.value?.without_keys.includes(user));
  }

  get lacksPreview(): boolean {
    return this.last.value !== undefined && isUndecrypted(this.last.value);
  }

  /** For the order of the list. */
  get activeAt(): number {
    if (this.waiting.value.length > 0) return Number.POSITIVE_INFINITY;
    return Math.max(this.last.value?.sent_at ?? 0, this.openedAt);
  }

  /** Shows the waiting message with this number as queued, if it is in this chat. */
  markQueued(number: number): void {
    if (!this.waiting.value.some((outgoing) => outgoing.number === number)) return;
    this.waiting.value = this.waiting.value.map((outgoing) => (outgoing.number === number ? { ...outgoing, queued: true } : outgoing));
    this.touch();
  }

  /** Removes the waiting message with this number, if it is in this chat. */
  dropWaiting(number: number): void {
    const kept = this.waiting.value.filter((outgoing) => outgoing.number !== number);
    if (kept.length === this.waiting.value.length) return;
    this.waiting.value = kept;
    this.touch();
  }

  touch(): void {
    this.changed.value += 1;
  }

  /** A line of the server's list. */
  take(item: Summary): void {
    this.conversation = item.conversation;
    this.lastSeq.value = Math.max(this.lastSeq.value, item.seq);
    if ('group' in item) this.name.value = harmless(item.name);
    this.standing.value = item.standing;
    this.readOnServer(item.read, item.unread);
    this.flag(item);
    const { last, seq } = item;
    if (seq > (this.last.value?.seq ?? 0)) this.last.value = { seq, ...last, isAwaited: isUndecrypted(last) };
  }

  /** The server was put back to an earlier state: what it told is asked for anew. What is being written is kept. */
  startOver(): void {
    this.timeline.clear();
    this.last.value = undefined;
    this.unreadTold.value = undefined;
    this.members.value = undefined;
    this.encryption.value = undefined;
    this.about.value = undefined;
    for (const mark of [this.lastSeq, this.read, this.delivered, this.readByOthers]) mark.value = 0;
    this.touch();
  }

  /** The connection is gone, and with it what was only true for the moment. */
  lose(): void {
    this.online.value = false;
    this.lastSeen.value = null;
    this.typing.value = new Set();
  }

  flag({ muted, pinned, archived, blocked }: Flags): void {
    this.muted.value = muted;
    this.pinned.value = pinned;
    this.archived.value = archived;
    this.blocked.value = blocked;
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

  /** A message that came or was sent. */
  add(entry: Entry, own: boolean): void {
    if (entry.seq > this.lastSeq.value) {
      this.lastSeq.value = entry.seq;
      if (!own && this.unreadTold.value !== undefined) this.unreadTold.value += 1;
      if ('change' in entry && (entry.change === 'renamed' || entry.change === 'created')) this.name.value = harmless(entry.name);
    }
    if ('change' in entry) this.lastChange.value = entry.seq;
    if (!this.last.value || entry.seq >= this.last.value.seq) this.last.value = { seq: entry.seq, ...lastOf(entry) };
    // Whoever writes has read what came before.
    if (own) this.readUpTo(entry.seq);
    this.timeline.add(entry);
    this.touch();
  }

  /** Puts a message in the place of one that was not decrypted. */
  replace(entry: Entry): void {
    if (this.lacksPreview && this.last.value?.seq === entry.seq) this.last.value = { seq: entry.seq, ...lastOf(entry) };
    if (this.timeline.replace(entry)) this.touch();
  }

  /** Takes a message that was read again, if it has gained or lost its mark as doubtful. */
  updateMark(entry: Entry): void {
    if (this.last.value?.seq === entry.seq && !isUndecrypted(entry)) this.last.value = { seq: entry.seq, ...lastOf(entry) };
    if (this.timeline.updateMark(entry)) this.touch();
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
    if (this.unreadTold.value !== undefined) this.unreadTold.value = Math.max(0, this.lastSeq.value - seq);
    return true;
  }
}
