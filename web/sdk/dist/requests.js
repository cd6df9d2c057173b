/** Requests of IndexedDB as promises. */
import { IrisError } from './error.js';
/** Resolves with the result. Code that awaits it may go on using the request's transaction. */
export function answer(request) {
    return new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
    });
}
