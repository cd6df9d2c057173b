/** The machine's operations on the tables in SQLite. They do what `stores.ts` does in IndexedDB, and a test compares the two. */
import type { Entry } from '../events.js';
import type { Recognised, StoreOperation } from '../machine.js';
import type { StoredEntry } from '../stores.js';
import type { Sql } from './sql.js';
/** The position of a message. */
type Position = Pick<Entry, 'conversation' | 'seq'>;
/** Applies an operation in the open transaction, and adds its findings to `found`. */
export declare function applyOne(sql: Sql, operation: StoreOperation, found: Recognised): void;
export declare function counter<T>(sql: Sql, name: string): T | undefined;
export declare function setCounter(sql: Sql, name: string, value: unknown): void;
export declare function messageAt(sql: Sql, { conversation, seq }: Position): StoredEntry | undefined;
export {};
