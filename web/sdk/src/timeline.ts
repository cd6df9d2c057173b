/** A window on the timeline of a conversation, which keeps itself up to date. */

import { asIrisError, type PlainError } from './error.js';
import type { MessageReference, With } from './events.js';
import type { Item, TimelinePage } from './items.js';

/** The key of an item, a message, or the first item from a `seq` on. History is fetched until the device has it. */
export type Position = string | MessageReference | { seq: number };

/** A part of a timeline: the newest items, or those before, after or around one. */
export interface TimelineQuestion {
  /** The key of an item. */
  before?: string;
  after?: string;
  around?: Position;
  limit?: number;
}

/** The content of a window. It is never changed, only replaced, and items that have not changed stay the same objects. */
export interface TimelineState extends Pick<TimelinePage, 'items' | 'anchor' | 'has_older' | 'has_newer' | 'timer' | 'last_seq' | 'fetching'> {
  /** The device's database has not answered yet. */
  loading: boolean;
  /** The reason why the last read has failed. The items are those from before. */
  error: PlainError | null;
}

/** The client, as far as a window needs it. */
export interface TimelineSource {
  read(question: TimelineQuestion): Promise<TimelinePage>;
  /** Calls back whenever the timeline may have changed, until the returned function is called. */
  watch(changed: () => void): () => void;
}

const EMPTY: TimelineState = { items: [], has_older: false, has_newer: false, timer: null, last_seq: 0, fetching: false, loading: true, error: null };

/** At most `limit` neighbouring items. The window starts at the end of the conversation, and follows the end until it is moved. */
export class Timeline {
  readonly #source: TimelineSource;
  readonly #limit: number;
  readonly #handlers = new Set<(state: TimelineState) => void>();
  readonly #unwatch: () => void;
  #state = EMPTY;
  /** The middle of the window. Undefined at the end of the conversation. */
  #middle: Position | undefined;
  /** The read that is under way or was the last, and the one that waits for it. */
  #reading: Promise<void> = Promise.resolve();
  #waiting: Promise<void> | undefined;

  /** @internal */
  constructor(source: TimelineSource, limit: number) {
    this.#source = source;
    this.#limit = limit;
    this.#unwatch = source.watch(() => void this.#refresh());
    void this.#refresh();
  }

  get state(): TimelineState {
    return this.#state;
  }

  /** Calls the handler now and after each change, until the returned function is called. */
  subscribe(handler: (state: TimelineState) => void): () => void {
    this.#handlers.add(handler);
    handler(this.#state);
    return (): void => void this.#handlers.delete(handler);
  }

  /** Moves the window back by half of its size. Items that have to be fetched first follow as a change. */
  older(): Promise<void> {
    return this.#moveTo(this.#state.items[0]?.key);
  }

  /** Moves the window forward by half of its size. At the end it follows the end again. */
  async newer(): Promise<void> {
    await this.#moveTo(this.#state.items.at(-1)?.key);
    if (!this.#state.has_newer) await this.latest();
  }

  /** Moves the window to the end of the conversation. */
  latest(): Promise<void> {
    return this.#moveTo(undefined);
  }

  /**
   * Moves the window to an item or a message, and returns its key. If that is undefined while `state.fetching` is set, the window
   * moves when the message has been fetched.
   */
  async jump(to: Position): Promise<string | undefined> {
    const position = typeof to === 'object' && 'id' in to ? { from: to.from, id: to.id } : to;
    await this.#moveTo(position);
    return this.#state.anchor;
  }

  close(): void {
    this.#unwatch();
    this.#handlers.clear();
  }

  #moveTo(middle: Position | undefined): Promise<void> {
    this.#middle = middle;
    return this.#refresh();
  }

  /** Resolves after a read that begins later than this call. Calls during a read share the next one. */
  #refresh(): Promise<void> {
    this.#waiting ??= this.#reading.then(() => {
      this.#waiting = undefined;
      this.#reading = this.#read();
      return this.#reading;
    });
    return this.#waiting;
  }

  async #read(): Promise<void> {
    const middle = this.#middle;
    try {
      const page = await this.#source.read({ limit: this.#limit, ...(middle !== undefined && { around: middle }) });
      if (middle !== this.#middle) return;
      const { anchor, has_older, has_newer, timer, last_seq, fetching } = page;
      const items = keepUnchanged(page.items, this.#state.items);
      this.#show({ items, ...(anchor !== undefined && { anchor }), has_older, has_newer, timer, last_seq, fetching, loading: false, error: null });
    } catch (error) {
      this.#show({ ...this.#state, loading: false, error: asIrisError(error).plain() });
    }
  }

  #show(state: TimelineState): void {
    this.#state = state;
    for (const handler of [...this.#handlers]) {
      try {
        handler(state);
      } catch (error) {
        console.error('iris: a handler failed', error);
      }
    }
  }
}

/** Returns true if both name the same conversation. */
export function isSamePlace(one: With, other: With): boolean {
  return 'with' in one ? 'with' in other && one.with === other.with : 'group' in other && one.group === other.group;
}

/** Returns the new items, with the former objects in the place of equal ones, so that an application need not draw them again. */
function keepUnchanged(items: Item[], former: Item[]): Item[] {
  const byKey = new Map(former.map((item) => [item.key, item]));
  return items.map((item) => {
    const known = byKey.get(item.key);
    return known && JSON.stringify(known) === JSON.stringify(item) ? known : item;
  });
}
