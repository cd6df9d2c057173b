/** The local database as the client uses it. Browsers have it in IndexedDB, and Node in SQLite. */
import type { Entry } from './events.js';
import type { FileStore } from './files/store.js';
import type { Heritage } from './layouts.js';
import type { Recognised, Restored, StoreOperation, Unsent } from './machine.js';
import type { FailedSend, KnownSend, StoredEntry } from './stores.js';
import type { NamedEvent } from './types.js';
/** The place that has the local databases: a browser profile, or a state directory. */
export interface Storage {
    /** Orders the clients of one device. Undefined where a device has only one client. */
    readonly locks: LockManager | undefined;
    /** The browser's databases. Undefined for a state directory. */
    readonly factory: IDBFactory | undefined;
    /** Returns the name of the user's device here, and makes one at the first call. */
    deviceName(user: string): Promise<string>;
    /** Opens the database of a device. With `mayUpgrade` it is created or converted if necessary. */
    open(user: string, device: string, mayUpgrade: boolean): Promise<Database>;
}
/**
 * The local database of one device: outbox, cursor, messages, keys, and entries that the application has not processed.
 *
 * A change is on the disk when its promise resolves. Failures are an `IrisError`.
 */
export interface Database {
    readonly files: FileStore;
    readonly heritage: Heritage;
    /** Records that a device from before encryption encrypts from now on. Any tab may do so. */
    endPlain(): Promise<void>;
    /**
     * Makes this client the only one that can write, and returns the contents for its machine. Resolves in a later task, so that
     * the application can subscribe before the first event.
     */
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
    /** Opens the database again if the browser has dropped the connection to it. Resolves with `false` if that is not the case, or fails. */
    reopen?(): Promise<boolean>;
    close(): void;
}
