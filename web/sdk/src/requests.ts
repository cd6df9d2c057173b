/** Requests of IndexedDB as promises. */

import { IrisError } from './error.js';

/** Resolves with the result. Code that awaits it may go on using the request's transaction. */
export function answer<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = (): void => resolve(request.result);
    request.onerror = (): void => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
  });
}

/** Resolves when the transaction is committed. */
export function completion(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(new IrisError('database_failed', transaction.error?.message ?? 'aborted'));
  });
}

export function abort(transaction: IDBTransaction): void {
  try {
    transaction.abort();
  } catch {
    // The browser has aborted it already, for example because the disk is full.
  }
}
