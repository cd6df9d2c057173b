/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */
import type { Call } from './host.js';
import type { Hit, SearchBatch } from './items.js';
import type { With } from './types.js';
export declare function search(call: Call, text: string, place: With | undefined, limit: number): AsyncGenerator<SearchBatch, void>;
export declare function mentions(call: Call, place: With | undefined): Promise<Hit[]>;
