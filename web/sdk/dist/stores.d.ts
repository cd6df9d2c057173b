/** The stores of the local database, their rows, and how the machine's operations change them. */
import type { Entry, Failed, With } from './events.js';
import type { KeyOperation, MachineEvent, MessageName, Outcome, StoreOperation, Undelivered, Unsent } from './machine.js';
/** A message or a change of a group, as it is kept. Only those that came by the inbox have an `offset`. */
export type StoredEntry = Entry & {
    offset?: number;
};
/** An entry that the application has not processed. Of a message only the key: the rest is in its own store. */
export type Waiting = Undelivered | {
    offset: number;
    conversation: string;
    seq: number;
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
'keys'];
export declare function applyOne(transaction: IDBTransaction, operation: Exclude<StoreOperation, KeyOperation | {
    type: 'find_kept';
}>): void;
/** Returns the key of a decrypted message in `former`. */
export declare function keptKey({ conversation, id, from }: MessageName): string[];
/** Removes a message from those that wait for the application if it was received before the server was restored. */
export declare function skipFormer(transaction: IDBTransaction, { offset, event }: Undelivered, repeated: number[]): void;
export declare function withFrom(key: string): With;
export declare function plain(stored: StoredEntry): Entry;
export declare function eventOf(stored: StoredEntry): MachineEvent;
