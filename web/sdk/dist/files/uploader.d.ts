/** Sends stored uploads to the server, and then their messages to the outbox. It runs in the tab that leads. */
import type { Transfer } from '../transfers.js';
import type { Remote } from './remote.js';
import type { FileStore, Upload } from './store.js';
export interface UploaderOptions {
    store: FileStore;
    remote: Remote;
    askTicket(upload: Upload): Promise<string>;
    /** Returns true if a former leader has put the message into the outbox. */
    isSent(upload: Upload): Promise<boolean>;
    /** Puts the message into the outbox, once however often it is called. Returns its number. */
    send(upload: Upload): Promise<number>;
    tell(transfer: Transfer): void;
}
/** The files of one conversation go one after the other, so that their messages keep their order. */
export declare class Uploader {
    #private;
    constructor(options: UploaderOptions);
    /** Takes up the uploads that any tab has stored, and returns all that have not ended. */
    load(): Promise<Transfer[]>;
    /** Continues an upload that has failed. */
    resume(id: string): Promise<void>;
    /** Ends an upload and deletes its parts, unless its message is in the outbox already. */
    cancel(id: string): Promise<void>;
    /** Leaves the uploads to the next tab that leads. */
    stop(): void;
}
export declare function transferOf({ target, file, message: { text }, error }: Upload): Transfer;
