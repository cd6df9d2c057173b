/**
 * The store `waiting`: the entries that the application has not processed, by their offsets.
 *
 * A browser pays for each request, so messages that follow each other in a transaction share the row of the last one. Release 0.3 can
 * still open the database, as it must after the server has gone back to it. It sees only that last message.
 */

import type { Undelivered } from './machine.js';
import { answer } from './requests.js';

/** A message that waits. The rest of it is in the store `messages`. */
interface WaitingMessage {
  offset: number;
  conversation: string;
  seq: number;
}

export type Waiting = Undelivered | WaitingMessage;

export type WaitingRow = Undelivered | (WaitingMessage & { earlier?: WaitingMessage[] });

/** Returns the entries of a row, ascending. */
export function entriesOf(row: WaitingRow): Waiting[] {
  if ('event' in row) return [row];
  const { earlier = [], ...last } = row;
  return [...earlier, last];
}

/** Changes the store in one transaction, which has to end with {@link flush}. */
export class WaitingRows {
  readonly #store: IDBObjectStore;
  /** The newest messages, which have no row yet. */
  #run: WaitingMessage[] = [];

  constructor(transaction: IDBTransaction) {
    this.#store = transaction.objectStore('waiting');
  }

  /** Adds an entry behind all others. */
  add(entry: Waiting): void {
    if ('event' in entry) {
      this.flush();
      this.#store.put(entry);
    } else this.#run.push(entry);
  }

  /** Takes back the message that was added last. */
  dropLastMessage(): void {
    this.#run.pop();
  }

  async dropUpTo(offset: number): Promise<void> {
    this.flush();
    this.#store.delete(IDBKeyRange.upperBound(offset));
    const next = await answer<WaitingRow | undefined>(this.#store.get(IDBKeyRange.lowerBound(offset, true)));
    if (next && 'earlier' in next && next.earlier.some((entry) => entry.offset <= offset)) {
      this.#store.put({ ...next, earlier: next.earlier.filter((entry) => entry.offset > offset) } satisfies WaitingRow);
    }
  }

  /** Gives each entry a row of its own, so that the caller can replace or delete it by its offset. Returns all entries. */
  async unpack(): Promise<Waiting[]> {
    this.flush();
    const rows = (await answer<WaitingRow[]>(this.#store.getAll())).map(entriesOf);
    for (const entry of rows.filter(({ length }) => length > 1).flat()) this.#store.put(entry);
    return rows.flat();
  }

  flush(): void {
    const last = this.#run.pop();
    if (last) this.#store.put((this.#run.length > 0 ? { ...last, earlier: this.#run } : last) satisfies WaitingRow);
    this.#run = [];
  }
}
