/** The local database as the client uses it. Browsers have it in IndexedDB, and Node in SQLite. */
export {};
