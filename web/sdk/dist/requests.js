/** Requests of IndexedDB as promises. */
import { IrisError } from './error.js';
/** Resolves with the result. Code that awaits it may go on using the request's transaction. */
export function answer(request) {
    return new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
    });
}
/** Resolves when the transaction is committed. */
export function completion(transaction) {
    return new Promise((resolve, reject) => {
        transaction.oncomplete = () => resolve();
        transaction.onabort = () => reject(new IrisError('database_failed', transaction.error?.message ?? 'aborted'));
    });
}
export function abort(transaction) {
    try {
        transaction.abort();
    }
    catch {
        // The browser has aborted it already, for example because the disk is full.
    }
}
