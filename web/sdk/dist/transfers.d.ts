/** Uploads and downloads, as applications see them. */
import type { PlainError } from './error.js';
import type { Target } from './events.js';
import type { MessagePointer } from './pointer.js';
/** A file to send, and its message. */
export type NewFile = Target & {
    /** Its bytes are sent as they are. `iris.files.withoutMetadata` removes the location from a picture or video. */
    blob: Blob;
    /** The default is the name of a `File`. */
    name?: string;
    /** The caption. */
    text?: string;
    reply_to?: MessagePointer;
    /** Marks the message as one that passes on somebody's file. It is no reply. */
    forwarded?: boolean;
    width?: number;
    height?: number;
    duration_ms?: number;
    /** A JPEG, PNG, WebP or GIF of at most 16 KiB. */
    thumbnail?: Blob;
    /** Comes back with the outcome of the send. */
    ref?: unknown;
};
/** The state of an upload. */
export type Transfer = Target & {
    /** The id of the file. */
    id: string;
    name: string;
    type: string;
    /** The caption. */
    text?: string;
    /** Bytes of the file, and those of them that are transferred. */
    size: number;
    done: number;
    /**
     * - `running`
     * - `waiting`: for a connection or for the server. It goes on by itself, also after a reload.
     * - `failed`: see `error`. It stays until it is resumed or cancelled.
     * - `cancelled`
     * - `done`: its message is in the outbox under `number`.
     */
    state: 'running' | 'waiting' | 'failed' | 'cancelled' | 'done';
    error?: PlainError;
    number?: number;
};
export interface UploadOptions {
    /** Keeps the file from being sent while `upload` has not resolved. Afterwards `cancel` ends it. */
    signal?: AbortSignal;
}
export interface DownloadOptions {
    /** Ends the download. The parts that have come are kept for the next attempt. */
    signal?: AbortSignal;
    /** Called with the bytes so far and those of the file. */
    onProgress?: (done: number, size: number) => void;
}
