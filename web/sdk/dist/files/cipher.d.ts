/** Encryption of files part by part, by the WebAssembly module. */
import type { FileInfo } from '../events.js';
/** An encrypted file: its description for the message, and its size for the server. */
export interface Sealed {
    file: FileInfo;
    sealedSize: number;
    parts: number;
}
/** Takes one encrypted part of the file `id`. */
export type PutPart = (id: string, part: number, bytes: Uint8Array) => Promise<void>;
/** Encrypts a file under a new key. One part at a time is in memory. */
export declare function seal(blob: Blob, name: string, put: PutPart): Promise<Sealed>;
/**
 * Decrypts a file, and returns it only if its hash is that of the message.
 *
 * @throws `file_damaged` otherwise.
 */
export declare function open(file: FileInfo, partOf: (part: number) => Promise<Uint8Array>): Promise<Blob>;
/** Returns the number of a file's encrypted parts. */
export declare function countParts(file: FileInfo): number;
/** Returns the bytes as a picture, or undefined unless they are JPEG, PNG, WebP or GIF. */
export declare function asPicture(bytes: Uint8Array<ArrayBuffer>): Blob | undefined;
export declare function read(blob: Blob): Promise<Uint8Array<ArrayBuffer>>;
