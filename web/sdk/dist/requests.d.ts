/** Requests of IndexedDB as promises. */
/** Resolves with the result. Code that awaits it may go on using the request's transaction. */
export declare function answer<T>(request: IDBRequest<T>): Promise<T>;
/** Resolves when the transaction is committed. */
export declare function completion(transaction: IDBTransaction): Promise<void>;
export declare function abort(transaction: IDBTransaction): void;
