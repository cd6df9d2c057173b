/** A search, as the tab sees it that has asked. `searches.ts` has the side of the tab that leads. */
import { placeOf } from './commands.js';
import { PAGE_ITEMS_MAX } from './limits.js';
import { wellFormed } from './text.js';
export async function* search(call, text, place, limit) {
    const id = crypto.randomUUID();
    const fields = { ...(place && placeOf(place)), text: wellFormed(text), limit: Math.min(limit, PAGE_ITEMS_MAX) };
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
