/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */
import { placeOf } from './commands.js';
import { PAGE_ITEMS_MAX } from './limits.js';
import { wellFormed } from './text.js';
export function search(call, text, place, limit) {
    return batches(call, 'search', { ...(place && placeOf(place)), text: wellFormed(text), limit: Math.min(limit, PAGE_ITEMS_MAX) });
}
export async function mentions(call, place) {
    const hits = [];
    for await (const batch of batches(call, 'mentions', { ...(place && placeOf(place)), limit: PAGE_ITEMS_MAX }))
        hits.push(...batch.hits);
    return hits.reverse();
}
export async function gallery(call, place, before, limit) {
    const found = { items: [], since: null };
    for await (const { hits, since } of batches(call, 'gallery', { ...placeOf(place), before, limit })) {
        found.items.push(...hits.map(({ item }) => item));
        found.since = since;
    }
    return found;
}
async function* batches(call, command, fields) {
    const id = crypto.randomUUID();
    const seen = new Set();
    // A new leader begins the search again.
    const isNew = ({ conversation, item }) => seen.size < seen.add(`${conversation} ${item.key}`).size;
    try {
        for (let more = true; more;) {
            for (const batch of await call('search', { id, command, fields })) {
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
