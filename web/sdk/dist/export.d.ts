/** Exports. The WebAssembly module decides what to read and writes the ZIP file, and this file serves its requests. */
import type { With } from './events.js';
import type { Files } from './files.js';
import type { Call } from './host.js';
export interface ExportOptions {
    /** The chat. Without it the export has all chats, and what the server says about the user's devices, settings and blocks. */
    place?: With | undefined;
    /** Language of the HTML pages. They are in English unless it begins with `de`. */
    language?: string;
    /** What the application knows about the account. An export without `place` has it as `own-data/account.json`. */
    account?: object | undefined;
    /** Returns display names by user name. It is asked once for each user. */
    names?: (users: string[]) => Promise<Record<string, string>>;
    onProgress?: (progress: ExportProgress) => void;
    signal?: AbortSignal;
}
/** The contents of an export, and what it lacks. */
export interface ExportCounts {
    messages: number;
    files: number;
    /** Messages that were left out, because they were sent under a chat's timer. */
    timed: number;
    /** Messages that this device cannot open. */
    unreadable: number;
    /** Files that the server no longer has, or that are damaged. */
    missing_files: number;
    /** Places where the server has lost or removed messages or refuses the history, and parts of the user's own data that it has not given. */
    gaps: number;
}
export interface ExportProgress {
    /** The part of `total` that is done. Both count entries of the history, also hidden ones such as edits. */
    done: number;
    total: number;
    /** Size of the ZIP file so far. */
    bytes: number;
    /** The export waits for history from the server. */
    fetching: boolean;
    counts: ExportCounts;
}
/** The client, as far as an export needs it. */
export interface ExportSource {
    user: string;
    call: Call;
    files: Files;
    closed: AbortSignal;
}
export declare function runExport(source: ExportSource, destination: WritableStream<Uint8Array>, options: ExportOptions): Promise<ExportProgress>;
