/** The stores of the local database, their rows, and how the machine's operations change them. */
import type { Entry, Failed, Message, With } from './events.js';
import type { KeyOperation, MachineEvent, MessageName, Outcome, Settled, StoreOperation, Undelivered, Unsent } from './machine.js';
import type { Waiting, WaitingRows } from './waiting.js';
/**
 * A message or a change of a group, as it is kept. Only those that came by the inbox have an `offset`. `raw` is for the machine,
 * and applications get no entry that is `hidden`, such as an edit.
 */
export type StoredEntry = Entry & {
    offset?: number;
    raw?: string;
    hidden?: true;
};
/** A send that has failed for good, until the application sends it again or discards it. */
export interface FailedSend {
    unsent: Unsent;
    refusal: Failed;
}
/** A send by the key that its tab gave it. `outcome` is null until it is settled. */
export interface KnownSend {
    number: number;
    key: string;
    outcome: Outcome | null;
}
export declare const STORES: readonly ['counters', 'unsent', 'settled', 'messages', 'targets', 'readMarks', 'waiting', 'failed', 'sends', 
/** Messages from before the server was restored to an earlier state: all by `formerKey`, and the decrypted ones by `keptKey`. */
'former', 
/** The machine's keys by their names, encrypted. */
'keys', 
/** See `table.ts`. */
'timeline'];
/** An operation that only reads. */
export type Read = Extract<StoreOperation, {
    type: 'find_kept' | 'scan' | 'read_messages';
}>;
export declare function isRead(operation: StoreOperation): operation is Read;
/** Returns the operations without the positions that the last one replaces. Each turn stores its own, and a transaction has many turns. */
export declare function withLastPositions(operations: readonly StoreOperation[]): readonly StoreOperation[];
/** Stores the target of each conversation that has a message among the operations. */
export declare function putTargets(transaction: IDBTransaction, operations: readonly StoreOperation[]): void;
/** Applies an operation, except for {@link putTargets}. If it returns a promise, the next operation has to wait for that. */
export declare function applyOne(transaction: IDBTransaction, waiting: WaitingRows, operation: Exclude<StoreOperation, KeyOperation | Read>): Promise<void> | undefined;
/** Returns a test for the waiting entries of erased messages. `names` are their {@link formerKey}s, and `dropped` their rows. */
export declare function waitsForErased(names: ReadonlySet<string>, dropped: readonly Entry[]): (row: Waiting) => boolean;
/** Returns true if a message is kept when the server is restored, because it can be a decrypted one. */
export declare function isKept(entry: Entry): entry is Message;
/** Returns the key of a decrypted message in `former`. */
export declare function keptKey({ conversation, id, from }: MessageName): string[];
/** Returns the key in `former` that says that a message was received. Versions up to 0.2 used the id alone. */
export declare function formerKey(entry: Entry): string;
/** Removes the message that was just added from those that wait for the application if it was received before the server was restored. */
export declare function skipFormer(transaction: IDBTransaction, waiting: WaitingRows, { offset, event }: Undelivered, repeated: number[]): Promise<void>;
/** Returns the key that a settled send has got from its tab. */
export declare function keyOfSettled({ event }: Settled): string | undefined;
export declare function keyOf(target: With): string;
export declare function withFrom(key: string): With;
/** Returns an entry as applications get it. */
export declare function plain(stored: StoredEntry): Entry;
/** Returns false for an entry that applications do not get. The time is checked here, because timers stop while a device sleeps. */
export declare function isShown(stored: StoredEntry): boolean;
export declare function entryOf(event: MachineEvent): Entry | undefined;
export declare function eventOf(stored: StoredEntry): MachineEvent;
