/** One HTTP request for a file. It ends when it makes no progress, however long it takes otherwise. */
/** As much of `fetch` as is used: the browser's, or another for tests and for Node. */
export type Fetch = (url: string, request: RequestInit) => Promise<Response>;
export interface FileRequest {
    url: string;
    ticket: string;
    /** The part to put. Without it the request is a GET. */
    body: Uint8Array<ArrayBuffer> | undefined;
    signal: AbortSignal;
    /** Called with the bytes of the part that are sent or received so far. */
    progress: (bytes: number) => void;
}
/** Returns the answer with its whole body. `custom` is the application's own `fetch`, if it has one. */
export declare function request(given: FileRequest, custom: Fetch | undefined): Promise<Response>;
