/** Previews of encrypted messages for the list of conversations. The server cannot make them. */
import type { Entry, Summary } from './events.js';
import type { Database } from './storage.js';
/** Returns the last message of a row, if that is encrypted and this device has stored it. */
export declare function lastStored({ conversation, seq, last }: Summary, database: Database): Promise<Entry | undefined>;
/** Returns the row with the start of the text of its last message, if there is one. */
export declare function withPreview(summary: Summary, stored: Entry | undefined): Summary;
