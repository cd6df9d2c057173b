/** Searches at the tab that leads. The machine reports batches as it finds them, and the tab that has asked fetches them from here. */
import { IrisError } from './error.js';
import type { SearchBatch } from './items.js';
import type { Command } from './machine.js';
/** The commands that are answered in batches. */
export type SearchCommand = 'search' | 'mentions' | 'gallery';
export declare class Searches {
    #private;
    constructor(command: (command: Command) => number);
    /** Resolves with at least one batch of the search `id`, which begins with the first call. */
    next(id: string, command: SearchCommand, fields: Record<string, unknown>): Promise<SearchBatch[]>;
    /** Takes a batch from the machine. */
    found(query: number, batch: SearchBatch): void;
    end(id: string): void;
    rejectAll(error: IrisError): void;
}
