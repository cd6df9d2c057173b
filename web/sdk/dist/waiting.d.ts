/**
 * The store `waiting`: the entries that the application has not processed, by their offsets.
 *
 * A browser pays for each request, so messages that follow each other in a transaction share the row of the last one. Release 0.3 can
 * still open the database, as it must after the server has gone back to it. It sees only that last message.
 */
import type { Undelivered } from './machine.js';
/** A message that waits. The rest of it is in the store `messages`. */
interface WaitingMessage {
    offset: number;
    conversation: string;
    seq: number;
}
export type Waiting = Undelivered | WaitingMessage;
export type WaitingRow = Undelivered | (WaitingMessage & {
    earlier?: WaitingMessage[];
});
/** Returns the entries of a row, ascending. */
export declare function entriesOf(row: WaitingRow): Waiting[];
/** Changes the store in one transaction, which has to end with {@link flush}. */
export declare class WaitingRows {
    #private;
    constructor(transaction: IDBTransaction);
    /** Adds an entry behind all others. */
    add(entry: Waiting): void;
    /** Takes back the message that was added last. */
    dropLastMessage(): void;
    dropUpTo(offset: number): Promise<void>;
    /** Gives each entry a row of its own, so that the caller can replace or delete it by its offset. Returns all entries. */
    unpack(): Promise<Waiting[]>;
    flush(): void;
}
export {};
