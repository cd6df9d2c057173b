/**
 * The local database of one device, in IndexedDB: outbox, cursor, messages, keys, and entries that the application has not
 * processed.
 *
 * Each list of operations is one transaction with durability `strict`, so it is on the disk when `apply` resolves. All
 * tabs of a browser profile share the database. Only the tab that holds the connection writes, and only it reads the keys.
 */
import type { Entry } from './events.js';
import { FileStore } from './files/store.js';
import { type Heritage } from './layouts.js';
import type { Recognised, Restored, StoreOperation, Unsent } from './machine.js';
import type { FailedSend, KnownSend, StoredEntry } from './stores.js';
import type { NamedEvent } from './types.js';
export declare class Database {
    #private;
    readonly heritage: Heritage;
    readonly files: FileStore;
    private constructor();
    /** Opens the database of a device. Creates it, or converts one of an earlier release. */
    static open(factory: IDBFactory, user: string, device: string, locks?: LockManager, mayUpgrade?: boolean): Promise<Database>;
    /** Records that a device from before encryption encrypts from now on. Any tab may do so. */
    endPlain(): Promise<void>;
    /** Makes this tab the only one that can write, and returns the contents for its machine. */
    restore(): Promise<Restored>;
    /** Applies all operations in order and durably, or none. */
    apply(operations: readonly StoreOperation[]): Promise<Recognised>;
    /** Returns the offset at which the server was last restored to an earlier state. 0: never. */
    restoredAt(): Promise<number>;
    /** Returns the newest stored entries of a conversation before a `seq`, ascending. */
    messages(conversation: string, before: number, limit: number): Promise<Entry[]>;
    /** Returns the entries with an offset greater than `after` and up to `upTo`, ascending. */
    receivedBetween(after: number, upTo: number): Promise<StoredEntry[]>;
    /** Returns the sends that wait for the server, in the order of acceptance. */
    unsent(): Promise<Unsent[]>;
    /** Returns the sends that have failed, in the order of acceptance. */
    failed(): Promise<FailedSend[]>;
    /** Returns a send that has failed. */
    failedSend(number: number): Promise<FailedSend | undefined>;
    /** Removes a send that has failed, and returns it. */
    takeFailed(number: number): Promise<FailedSend | undefined>;
    /** Returns a send by the key that its tab gave it. */
    sendOf(key: string): Promise<KnownSend | undefined>;
    /** Stores an event of the moment that no application has seen. The oldest make room. */
    keepUnseen(event: NamedEvent): Promise<void>;
    /** Removes the events of {@link keepUnseen}, and returns them. */
    takeUnseen(): Promise<NamedEvent[]>;
    close(): void;
}
/** Returns the name of a device's database. */
export declare function databaseName(user: string, device: string): string;
/** Returns the devices of a user that have a database here. None if the browser does not list databases. */
export declare function devicesOf(factory: IDBFactory, user: string): Promise<string[]>;
/** Deletes a device's database. Resolves when it is gone, or when it will be gone once the last tab has closed it. */
export declare function deleteDatabase(factory: IDBFactory, user: string, device: string): Promise<void>;
