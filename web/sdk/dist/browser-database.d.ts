/**
 * The local database of one device, in IndexedDB.
 *
 * Each list of operations is one transaction with durability `strict`, so it is on the disk when `apply` resolves. All
 * tabs of a browser profile share the database. Only the tab that holds the connection writes, and only it reads the keys.
 */
import type { Entry } from './events.js';
import { BrowserFileStore } from './files/store.js';
import { type Heritage } from './layouts.js';
import type { Recognised, Restored, StoreOperation, Unsent } from './machine.js';
import type { Database } from './storage.js';
import type { FailedSend, KnownSend, StoredEntry } from './stores.js';
import type { NamedEvent } from './types.js';
export declare class BrowserDatabase implements Database {
    #private;
    readonly heritage: Heritage;
    readonly files: BrowserFileStore;
    private constructor();
    /** Opens the database of a device. Creates it, or converts one of an earlier release. */
    static open(factory: IDBFactory, user: string, device: string, locks?: LockManager, mayUpgrade?: boolean): Promise<BrowserDatabase>;
    endPlain(): Promise<void>;
    restore(): Promise<Restored>;
    apply(operations: readonly StoreOperation[]): Promise<Recognised>;
    restoredAt(): Promise<number>;
    messages(conversation: string, before: number, limit: number): Promise<Entry[]>;
    receivedBetween(after: number, upTo: number): Promise<StoredEntry[]>;
    unsent(): Promise<Unsent[]>;
    failed(): Promise<FailedSend[]>;
    failedSend(number: number): Promise<FailedSend | undefined>;
    takeFailed(number: number): Promise<FailedSend | undefined>;
    sendOf(key: string): Promise<KnownSend | undefined>;
    keepUnseen(event: NamedEvent): Promise<void>;
    takeUnseen(): Promise<NamedEvent[]>;
    /** WebKit drops all connections when the system ends its storage process. A database that was deleted is not made anew. */
    reopen(): Promise<boolean>;
    close(): void;
}
/** Returns the name of a device's database. */
export declare function databaseName(user: string, device: string): string;
/** Returns the devices of a user that have a database here. None if the browser does not list databases. */
export declare function devicesOf(factory: IDBFactory, user: string): Promise<string[]>;
/** Deletes a device's database. Resolves when it is gone, or when it will be gone once the last tab has closed it. */
export declare function deleteDatabase(factory: IDBFactory, user: string, device: string): Promise<void>;
