/** Searches at the tab that leads. The machine reports batches as it finds them, and the tab that has asked fetches them from here. */
import { IrisError } from './error.js';
import { SEARCHES_MAX } from './limits.js';
export class Searches {
    #command;
    #searches = new Map();
    constructor(command) {
        this.#command = command;
    }
    /** Resolves with at least one batch of the search `id`, which begins with the first call. */
    next(id, command, fields) {
        const search = this.#searches.get(id) ?? this.#begin(id, command, fields);
        if (search.batches.length > 0)
            return Promise.resolve(search.batches.splice(0));
        return new Promise((resolve, reject) => {
            search.waiting = { resolve, reject };
        });
    }
    /** Takes a batch from the machine. */
    found(query, batch) {
        const search = [...this.#searches.values()].find((one) => one.query === query);
        if (!search)
            return;
        if (search.waiting)
            search.waiting.resolve([batch]);
        else
            search.batches.push(batch);
        search.waiting = undefined;
    }
    end(id) {
        const search = this.#searches.get(id);
        if (!search)
            return;
        this.#searches.delete(id);
        search.waiting?.reject(new IrisError('busy', `at most ${SEARCHES_MAX} searches run at a time`, true));
        this.#command({ end_search: search.query });
    }
    rejectAll(error) {
        for (const { waiting } of this.#searches.values())
            waiting?.reject(error);
        this.#searches.clear();
    }
    #begin(id, command, fields) {
        // A tab that was closed has not ended its search.
        const [oldest] = this.#searches.keys();
        if (oldest !== undefined && this.#searches.size >= SEARCHES_MAX)
            this.end(oldest);
        const search = { query: this.#command({ [command]: fields }), batches: [] };
        this.#searches.set(id, search);
        return search;
    }
}
