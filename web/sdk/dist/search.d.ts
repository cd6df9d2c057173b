/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */
import type { Call } from './host.js';
import type { Hit, MessageItem, SearchBatch } from './items.js';
import type { FileInfo, With } from './types.js';
/** Messages with a file, the newest first. */
export interface Gallery {
    items: (MessageItem & {
        file: FileInfo;
    })[];
    /** The device lacks history from before this time, which `Iris.fetchOlder` gets. Null if it has everything. */
    since: number | null;
}
export declare function search(call: Call, text: string, place: With | undefined, limit: number): AsyncGenerator<SearchBatch, void>;
export declare function mentions(call: Call, place: With | undefined): Promise<Hit[]>;
export declare function gallery(call: Call, place: With, before: number | undefined, limit: number): Promise<Gallery>;
