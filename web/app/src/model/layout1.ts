/** Converts the profile of release 0.1, which has layout 1. No other file knows its rows. */

import type { ChatMarks, Preferences } from './profile.js';

interface OldChat {
  draft: string;
  read: number;
  delivered?: number;
  readByOthers?: number;
}

/** Converts the rows within the transaction that changes the layout, so all of them are converted or none. */
export function convertLayout1(transaction: IDBTransaction): void {
  const preferences = transaction.objectStore('preferences');
  eachRow(transaction.objectStore('chats'), (row) => {
    const { draft, read, delivered = 0, readByOthers = 0 } = row.value as OldChat;
    if (draft !== '') transaction.objectStore('drafts').put(draft, row.key);
    row.update({ read, delivered, readByOthers } satisfies ChatMarks);
  });
  // Colleagues may have clients that cannot decrypt. As a preference, this also holds when a new link names another device.
  eachRow(transaction.objectStore('sessions'), ({ key: user }) => {
    const kept = preferences.get(user) as IDBRequest<Partial<Preferences> | undefined>;
    kept.onsuccess = (): void => void preferences.put({ ...kept.result, encrypts: false } satisfies Partial<Preferences>, user);
  });
}

function eachRow(store: IDBObjectStore, take: (row: IDBCursorWithValue) => void): void {
  const request = store.openCursor();
  request.onsuccess = (): void => {
    if (!request.result) return;
    take(request.result);
    request.result.continue();
  };
}
