/** Files on the server, over HTTP. A request is repeated until it has a definite answer. */
import { IrisError } from '../error.js';
import { type Fetch, type FileRequest } from './request.js';
export type { Fetch };
/** The part that a request carries, if any, and the receiver of its progress. */
type Load = Pick<FileRequest, 'body' | 'progress'>;
/** One upload or download. */
export interface Exchange {
    id: string;
    /** Asks the server for a ticket. Throws an error that is `retryable` while there is no connection. */
    askTicket(): Promise<string>;
    signal: AbortSignal;
    /** Called before each pause. */
    waits(): void;
    ticket?: string | undefined;
}
export declare class Remote {
    #private;
    /** `url` is that of the WebSocket. The same server has the files. */
    constructor(url: string, fetch: Fetch | undefined);
    /** Returns the numbers of the parts that the server has. */
    parts(exchange: Exchange): Promise<number[]>;
    /** `progress` is called now and then with the bytes of the part that have gone. */
    put(exchange: Exchange, part: number, bytes: Uint8Array, progress: Load['progress']): Promise<void>;
    get(exchange: Exchange, part: number, progress: Load['progress']): Promise<Uint8Array>;
}
export declare function cancelled(): IrisError;
