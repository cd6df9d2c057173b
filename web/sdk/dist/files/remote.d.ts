/** Files on the server, over HTTP. A request is repeated until it has a definite answer. */
import { IrisError } from '../error.js';
/** As much of `fetch` as is used: the browser's, or another for tests and for Node. */
export type Fetch = (url: string, request: RequestInit) => Promise<Response>;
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
    constructor(url: string, fetch: Fetch);
    /** Returns the numbers of the parts that the server has. */
    parts(exchange: Exchange): Promise<number[]>;
    put(exchange: Exchange, part: number, bytes: Uint8Array): Promise<void>;
    get(exchange: Exchange, part: number): Promise<Uint8Array>;
}
export declare function cancelled(): IrisError;
