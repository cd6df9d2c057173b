/** Conversations as entries: the server's history and list, and the messages that this device has stored. */
import { type Commands } from './commands.js';
import type { Entry } from './events.js';
import type { Database } from './storage.js';
import type { HistoryQuestion, Page, Summary, With } from './types.js';
export declare class History {
    #private;
    constructor(commands: Commands, database: Database, isStopped: () => boolean);
    page(of: With, question: HistoryQuestion): Promise<Page>;
    pages(of: With, question: HistoryQuestion): AsyncGenerator<Page, void>;
    /** Returns the newest stored entries before a `seq` that are still there, ascending. */
    stored(conversation: string, before: number, limit: number): Promise<Entry[]>;
    conversations(): Promise<Summary[]>;
}
