/** Unfinished uploads and copies of files, in SQLite. */
import type { FileInfo } from '../events.js';
import type { Sealed } from '../files/cipher.js';
import { type FileStore, type Upload } from '../files/store.js';
import type { Sql } from './sql.js';
export declare class SqliteFileStore implements FileStore {
    #private;
    constructor(sql: Sql);
    part(id: string, part: number): Promise<Uint8Array | undefined>;
    whole(file: FileInfo, parts: number): Promise<Sealed | undefined>;
    putPart(id: string, part: number, bytes: Uint8Array): Promise<void>;
    use(id: string): Promise<void>;
    drop(id: string): Promise<void>;
    uploads(): Promise<Upload[]>;
    nextOrder(): Promise<number>;
    putUpload(upload: Upload): Promise<void>;
    finishUpload(id: string): Promise<void>;
}
/** Deletes the parts of a file in the open transaction. */
export declare function dropCopy(sql: Sql, id: string): void;
