/** Previews of encrypted messages for the list of conversations. The server cannot make them. */
import type { Database } from './database.js';
import type { Summary } from './events.js';
/** Returns the row with the start of its last message, if that is encrypted and this device has the text. */
export declare function withPreview(summary: Summary, database: Database): Promise<Summary>;
