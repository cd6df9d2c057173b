/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */

import { placeOf } from './commands.js';
import type { Call } from './host.js';
import type { Hit, MessageItem, SearchBatch } from './items.js';
import { PAGE_ITEMS_MAX } from './limits.js';
import type { SearchCommand } from './searches.js';
import { wellFormed } from './text.js';
import type { FileInfo, With } from './types.js';

/** Messages with a file, the newest first. */
export interface Gallery {
  items: (MessageItem & { file: FileInfo })[];
  /** The device lacks history from before this time, which `Iris.fetchOlder` gets. Null if it has everything. */
  since: number | null;
}

export function search(call: Call, text: string, place: With | undefined, limit: number): AsyncGenerator<SearchBatch, void> {
  return batches(call, 'search', { ...(place && placeOf(place)), text: wellFormed(text), limit: Math.min(limit, PAGE_ITEMS_MAX) });
}

export async function mentions(call: Call, place: With | undefined): Promise<Hit[]> {
  const hits: Hit[] = [];
  for await (const batch of batches(call, 'mentions', { ...(place && placeOf(place)), limit: PAGE_ITEMS_MAX })) hits.push(...batch.hits);
  return hits.reverse();
}

export async function gallery(call: Call, place: With, before: number | undefined, limit: number): Promise<Gallery> {
  const found: Gallery = { items: [], since: null };
  for await (const { hits, since } of batches(call, 'gallery', { ...placeOf(place), before, limit })) {
    found.items.push(...hits.map(({ item }) => item as Gallery['items'][number]));
    found.since = since;
  }
  return found;
}

async function* batches(call: Call, command: SearchCommand, fields: Record<string, unknown>): AsyncGenerator<SearchBatch, void> {
  const id = crypto.randomUUID();
  const seen = new Set<string>();
  // A new leader begins the search again.
  const isNew = ({ conversation, item }: Hit): boolean => seen.size < seen.add(`${conversation} ${item.key}`).size;
  try {
    for (let more = true; more; ) {
      for (const batch of await call('search', { id, command, fields })) {
        more = batch.more;
        yield { ...batch, hits: batch.hits.filter(isNew) };
      }
    }
  } finally {
    // It fails only if the client has stopped.
    call('endSearch', { id }).catch(() => undefined);
  }
}
