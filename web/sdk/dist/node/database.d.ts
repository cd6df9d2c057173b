/** The local database of one device, in SQLite. It has one client, which holds the file's lock. */
import type { Entry } from '../events.js';
import type { Heritage } from '../layouts.js';
import type { Recognised, Restored, StoreOperation, Unsent } from '../machine.js';
import type { Database } from '../storage.js';
import { type FailedSend, type KnownSend, type StoredEntry } from '../stores.js';
import type { NamedEvent } from '../types.js';
import { SqliteFileStore } from './files.js';
import type { Sql } from './sql.js';
export declare class SqliteDatabase implements Database {
    #private;
    readonly files: SqliteFileStore;
    readonly heritage: Heritage;
    constructor(sql: Sql);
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
    close(): void;
}
