/**
 * The store `waiting`: the entries that the application has not processed, by their offsets.
 *
 * A browser pays for each request, so messages that follow each other in a transaction share the row of the last one. Release 0.3 can
 * still open the database, as it must after the server has gone back to it. It sees only that last message.
 */
import { answer } from './requests.js';
/** Returns the entries of a row, ascending. */
export function entriesOf(row) {
    if ('event' in row)
        return [row];
    const { earlier = [], ...last } = row;
    return [...earlier, last];
}
/** Changes the store in one transaction, which has to end with {@link flush}. */
export class WaitingRows {
    #store;
    /** The newest messages, which have no row yet. */
    #run = [];
    constructor(transaction) {
        this.#store = transaction.objectStore('waiting');
    }
    /** Adds an entry behind all others. */
    add(entry) {
        if ('event' in entry) {
            this.flush();
            this.#store.put(entry);
        }
        else
            this.#run.push(entry);
    }
    /** Takes back the message that was added last. */
    dropLastMessage() {
        this.#run.pop();
    }
    async dropUpTo(offset) {
        this.flush();
        this.#store.delete(IDBKeyRange.upperBound(offset));
        const next = await answer(this.#store.get(IDBKeyRange.lowerBound(offset, true)));
        if (next && 'earlier' in next && next.earlier.some((entry) => entry.offset <= offset)) {
            this.#store.put({ ...next, earlier: next.earlier.filter((entry) => entry.offset > offset) });
        }
    }
    /** Gives each entry a row of its own, so that the caller can replace or delete it by its offset. Returns all entries. */
    async unpack() {
        this.flush();
        const rows = (await answer(this.#store.getAll())).map(entriesOf);
        for (const entry of rows.filter(({ length }) => length > 1).flat())
            this.#store.put(entry);
        return rows.flat();
    }
    flush() {
        const last = this.#run.pop();
        if (last)
            this.#store.put((this.#run.length > 0 ? { ...last, earlier: this.#run } : last));
        this.#run = [];
    }
}
