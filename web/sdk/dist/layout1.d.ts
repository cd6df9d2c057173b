/**
 * Converts the local database of release 0.1, which has layout 1. No other file knows its rows.
 *
 * The conversion is part of the transaction that changes the layout. The browser starts that transaction only when all
 * other tabs have closed the database, and undoes all of it if the tab is closed before its end.
 */
/** Converts all rows to layout 3. Counters and read marks stay as they are. */
export declare function convertLayout1(transaction: IDBTransaction, user: string): Promise<void>;
/**
 * Stops a tab of 0.1 that is still open, and makes it say that the device is open elsewhere.
 *
 * Such a tab notices the conversion only at its next write. Until then it would take the connection from the new tab.
 * So it is asked for a read mark in a group that does not exist, which it fails to store.
 */
export declare function stopOldTab(locks: LockManager, name: string): Promise<void>;
