/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */

import { placeOf } from './commands.js';
import type { Call } from './host.js';
import type { Hit, SearchBatch } from './items.js';
import { PAGE_ITEMS_MAX } from './limits.js';
import { wellFormed } from './text.js';
import type { With } from './types.js';

export function search(call: Call, text: string, place: With | undefined, limit: number): AsyncGenerator<SearchBatch, void> {
  return batches(call, { ...(place && placeOf(place)), text: wellFormed(text), limit: Math.min(limit, PAGE_ITEMS_MAX) });
}

export async function mentions(call: Call, place: With | undefined): Promise<Hit[]> {
  const hits: Hit[] = [];
  for await (const batch of batches(call, { ...(place && placeOf(place)), limit: PAGE_ITEMS_MAX })) hits.push(...batch.hits);
  return hits.reverse();
}

/** Yields the answers to the command `search`, or without a text to `mentions`. */
async function* batches(call: Call, fields: Record<string, unknown>): AsyncGenerator<SearchBatch, void> {
  const id = crypto.randomUUID();
  const seen = new Set<string>();
  // A new leader begins the search again.
  const isNew = ({ conversation, item }: Hit): boolean => seen.size < seen.add(`${conversation} ${item.key}`).size;
  try {
    for (let more = true; more; ) {
      for (const batch of await call('search', { id, fields })) {
        more = batch.more;
        yield { ...batch, hits: batch.hits.filter(isNew) };
      }
    }
  } finally {
    // It fails only if the client has stopped.
    call('endSearch', { id }).catch(() => undefined);
  }
}
