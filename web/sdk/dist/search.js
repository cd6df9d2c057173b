/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */
import { placeOf } from './commands.js';
import { PAGE_ITEMS_MAX } from './limits.js';
import { wellFormed } from './text.js';
export function search(call, text, place, limit) {
    return batches(call, { ...(place && placeOf(place)), text: wellFormed(text), limit: Math.min(limit, PAGE_ITEMS_MAX) });
}
export async function mentions(call, place) {
    const hits = [];
    for await (const batch of batches(call, { ...(place && placeOf(place)), limit: PAGE_ITEMS_MAX }))
        hits.push(...batch.hits);
    return hits.reverse();
}
/** Yields the answers to the command `search`, or without a text to `mentions`. */
async function* batches(call, fields) {
    const id = crypto.randomUUID();
    const seen = new Set();
    // A new leader begins the search again.
    const isNew = ({ conversation, item }) => seen.size < seen.add(`${conversation} ${item.key}`).size;
    try {
        for (let more = true; more;) {
            for (const batch of await call('search', { id, fields })) {
                more = batch.more;
                yield { ...batch, hits: batch.hits.filter(isNew) };
            }
        }
    }
    finally {
        // It fails only if the client has stopped.
        call('endSearch', { id }).catch(() => undefined);
    }
}
