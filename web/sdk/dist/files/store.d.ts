/**
 * Files in the local database: unfinished uploads, and copies of what was sent or downloaded.
 *
 * Parts are stored encrypted, as the server has them, and their key is only in the message. Any tab may write them.
 */
import { type PlainError } from '../error.js';
import type { FileInfo, Target } from '../events.js';
import type { MessagePointer } from '../pointer.js';
import type { Sealed } from './cipher.js';
/** `parts` has bytes by id and number, `copies` a {@link Copy} for each id in `parts`, and `uploads` an {@link Upload} by id. */
export declare const FILE_STORES: readonly ['parts', 'copies', 'uploads'];
/** A file whose message is not in the outbox yet. */
export interface Upload extends Sealed {
    target: Target;
    message: {
        text?: string;
        reply_to?: MessagePointer;
        forwarded?: boolean;
        ref?: unknown;
    };
    /** Later uploads have greater numbers. */
    order: number;
    /** The key of its send, if it replaces one that has failed. */
    key?: string;
    /** The reason why it has failed. It is not continued then. */
    error?: PlainError;
}
export interface Copy {
    id: string;
    bytes: number;
    usedAt: number;
}
/** The files of a local database. */
export interface FileStore {
    part(id: string, part: number): Promise<Uint8Array | undefined>;
    /** Returns the copy of a file as an upload needs it, or undefined unless it has all of its `parts`. */
    whole(file: FileInfo, parts: number): Promise<Sealed | undefined>;
    /** Stores a part. Parts come in ascending order. Only those of an upload have to survive a power cut. */
    putPart(id: string, part: number, bytes: Uint8Array, durability: 'strict' | 'relaxed'): Promise<void>;
    /** Marks a copy as used, and deletes those that were used longest ago until the others are within the bounds. */
    use(id: string): Promise<void>;
    /** Deletes the parts of a file, and its upload if it has one. */
    drop(id: string): Promise<void>;
    /** Returns the unfinished uploads, the oldest first. */
    uploads(): Promise<Upload[]>;
    /** Returns the number for the next upload, or throws `busy` if there are too many. */
    nextOrder(): Promise<number>;
    putUpload(upload: Upload): Promise<void>;
    /** Ends an upload. Its parts stay as a copy, so that the sender need not download them. */
    finishUpload(id: string): Promise<void>;
}
export declare class BrowserFileStore implements FileStore {
    #private;
    /** `begin` starts a transaction over {@link FILE_STORES}. */
    constructor(begin: (mode: IDBTransactionMode, durability?: IDBTransactionDurability) => IDBTransaction);
    part(id: string, part: number): Promise<Uint8Array | undefined>;
    whole(file: FileInfo, parts: number): Promise<Sealed | undefined>;
    putPart(id: string, part: number, bytes: Uint8Array, durability: IDBTransactionDurability): Promise<void>;
    use(id: string): Promise<void>;
    drop(id: string): Promise<void>;
    uploads(): Promise<Upload[]>;
    nextOrder(): Promise<number>;
    putUpload(upload: Upload): Promise<void>;
    finishUpload(id: string): Promise<void>;
}
/** Returns the ids of the copies that are beyond the bounds. The one that is `used` now stays, and so do those of `uploads`. */
export declare function surplusCopies(copies: readonly Copy[], used: string, uploads: readonly unknown[]): string[];
/** Returns the number for an upload that follows these, or throws `busy` if there are too many. */
export declare function orderAfter(uploads: readonly Upload[]): number;
/** Deletes the parts of a file in a transaction that includes {@link FILE_STORES}. */
export declare function dropCopy(transaction: IDBTransaction, id: string): void;
