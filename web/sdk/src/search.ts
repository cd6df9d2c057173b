/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */

import { placeOf } from './commands.js';
import type { Call } from './host.js';
import type { Hit, SearchBatch } from './items.js';
import { PAGE_ITEMS_MAX } from './limits.js';
import { wellFormed } from './text.js';
import type { With } from './types.js';

export async function* search(call: Call, text: string, place: With | undefined, limit: number): AsyncGenerator<SearchBatch, void> {
  const id = crypto.randomUUID();
  const fields = { ...(place && placeOf(place)), text: wellFormed(text), limit: Math.min(limit, PAGE_ITEMS_MAX) };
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
