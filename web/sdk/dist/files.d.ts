/** Pictures and files: encrypted on the device, stored by the server in parts, and named by a message. */
import type { FileInfo, With } from './events.js';
import type { DownloadOptions, NewFile, Transfer, UploadOptions } from './transfers.js';
/** Uploads and downloads. Texts never wait for them. */
export declare class Files {
    #private;
    /**
     * Sends a file of at most 100 MiB, connected or not. When it resolves, the encrypted file is in the local database. The upload
     * goes on by itself, also after a reload, and reports by `transfer` notices. Then its message enters the outbox.
     *
     * @throws `file_too_large`, `file_unreadable`, `busy` with 32 unfinished uploads, `cancelled`, or `database_failed` without space.
     */
    upload(given: NewFile, { signal }?: UploadOptions): Promise<Transfer>;
    /**
     * Returns a copy of a picture or video without its location and other metadata. Pixels and orientation stay. The format is
     * recognised by the bytes, and any other file is returned itself.
     *
     * @throws `metadata_unremovable` if a location could remain, `file_too_large` or `file_unreadable`.
     */
    withoutMetadata(blob: Blob): Promise<Blob>;
    /** Returns the uploads of all tabs that have not ended, the oldest first. */
    uploads(): Promise<Transfer[]>;
    /** Ends an upload, unless its message is in the outbox already. */
    cancel(id: string): Promise<void>;
    /** Continues an upload that has failed, with the parts that the server lacks. */
    resume(id: string): Promise<void>;
    /**
     * Returns the file of a message, from the local copy or the server, after checking its hash. Waits while there is no connection.
     * Its type is `application/octet-stream`, unless it is audio or video, or its bytes are JPEG, PNG, WebP or GIF.
     *
     * @throws `file_damaged`, `file_gone` or `cancelled`.
     */
    download(place: With, { file }: {
        file?: FileInfo | undefined;
    }, options?: DownloadOptions): Promise<Blob>;
    /** Returns the small picture that a message carries, if it is JPEG, PNG, WebP or GIF. */
    thumbnail({ thumbnail }: FileInfo): Blob | undefined;
}
