/** The part of a chat that is on the page: a window on the SDK's timeline, and the place in it to which the page should scroll. */

import type { Iris, Item, MessageReference, Position, Timeline as Window, TimelineState, With } from '@iris/sdk';
import { signal } from '@preact/signals';
import { foldJoins } from './joins.js';

/** Items on the page at most. */
const ITEMS_MAX = 160;

const CLOSED: TimelineState = { items: [], has_older: false, has_newer: false, timer: null, last_seq: 0, fetching: false, loading: true, error: null };

/** A place in a chat: its end, the first unread message, or an item by its key or its author and id. */
export type Destination = { to: 'end' } | { to: 'unread'; seq: number } | { to: 'item'; item: string | MessageReference; takesFocus: boolean };

/** A move that the page has not made yet. `isRead`: the window has been read at the destination. */
export type Move = Destination & { isRead: boolean };

export class Timeline {
  /** Has no items while the chat is closed. */
  readonly state = signal(CLOSED);
  readonly move = signal<Move | undefined>(undefined);
  #window: Window | undefined;
  /** The item in the middle of the window. Undefined while the window follows the end. */
  #middle: Position | undefined;

  get items(): readonly Item[] {
    return this.state.value.items;
  }

  get followsEnd(): boolean {
    return this.#middle === undefined;
  }

  /** Begins to follow a chat, at its first unread message, or at its end if that is 0. */
  open(iris: Iris, place: With, firstUnread: number): void {
    this.#window = iris.timeline(place, { limit: ITEMS_MAX });
    this.#window.subscribe((state) => {
      this.state.value = { ...state, items: foldJoins(state.items) };
    });
    this.go(firstUnread > 0 ? { to: 'unread', seq: firstUnread } : { to: 'end' });
  }

  close(): void {
    this.#window?.close();
    this.#window = undefined;
    this.state.value = CLOSED;
    this.move.value = undefined;
  }

  /** Moves the window, and then has the page scroll. History is fetched if the destination is older than what the device has. */
  go(destination: Destination): void {
    const window = this.#window;
    if (!window) return;
    const move = { ...destination, isRead: false };
    this.move.value = move;
    if (destination.to === 'end') this.#middle = undefined;
    else this.#middle = destination.to === 'item' ? destination.item : { seq: destination.seq };
    const read = this.#middle === undefined ? window.latest() : window.jump(this.#middle);
    void read.then(() => {
      if (this.move.value === move) this.move.value = { ...move, isRead: true };
    });
  }

  /** Ends the move, because the page has made it or given it up. */
  arrived(): void {
    this.move.value = undefined;
  }

  /** Keeps the window around the item that the person reads. */
  holdAt(key: string | undefined): void {
    if (key === undefined || key === this.#middle) return;
    this.#middle = key;
    void this.#window?.jump(key);
  }

  /** Returns `true` if a read that is still under way may bring a window without this item and its neighbours. */
  isFarFromMiddle(key: string | undefined): boolean {
    const place = this.items.findIndex((item) => item.key === key);
    const middle = this.items.findIndex((item) => item.key === this.#middle);
    return place >= 0 && middle >= 0 && Math.abs(place - middle) > ITEMS_MAX / 4;
  }

  /** Lets the window follow the end of the chat. */
  followEnd(): void {
    if (this.followsEnd) return;
    this.#middle = undefined;
    void this.#window?.latest();
  }

  /** Returns the first item from a `seq` on that is not by `me`, if the window shows that no earlier one can be. */
  firstUnread(seq: number, me: string): Item | undefined {
    const { items, has_older } = this.state.value;
    if (seq === 0 || (has_older && (items[0]?.seq ?? 0) > seq)) return undefined;
    return items.find((item) => (item.seq ?? 0) >= seq && item.from !== me);
  }

  find(wanted: string | MessageReference): Item | undefined {
    return this.items.find(({ key, from, id }) => (typeof wanted === 'string' ? key === wanted : from === wanted.from && id === wanted.id));
  }
}
