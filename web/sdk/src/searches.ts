/** Searches at the tab that leads. The machine reports batches as it finds them, and the tab that has asked fetches them from here. */

import { IrisError } from './error.js';
import type { SearchBatch } from './items.js';
import { SEARCHES_MAX } from './limits.js';
import type { Command } from './machine.js';

/** The commands that are answered in batches. */
export type SearchCommand = 'search' | 'mentions' | 'gallery';

interface Search {
  query: number;
  /** Batches that were not fetched. They have at most the `limit` of the search in hits. */
  batches: SearchBatch[];
  waiting?: { resolve: (batches: SearchBatch[]) => void; reject: (error: IrisError) => void } | undefined;
}

export class Searches {
  readonly #command: (command: Command) => number;
  readonly #searches = new Map<string, Search>();

  constructor(command: (command: Command) => number) {
    this.#command = command;
  }

  /** Resolves with at least one batch of the search `id`, which begins with the first call. */
  next(id: string, command: SearchCommand, fields: Record<string, unknown>): Promise<SearchBatch[]> {
    const search = this.#searches.get(id) ?? this.#begin(id, command, fields);
    if (search.batches.length > 0) return Promise.resolve(search.batches.splice(0));
    return new Promise((resolve, reject) => {
      search.waiting = { resolve, reject };
    });
  }

  /** Takes a batch from the machine. */
  found(query: number, batch: SearchBatch): void {
    const search = [...this.#searches.values()].find((one) => one.query === query);
    if (!search) return;
    if (search.waiting) search.waiting.resolve([batch]);
    else search.batches.push(batch);
    search.waiting = undefined;
  }

  end(id: string): void {
    const search = this.#searches.get(id);
    if (!search) return;
    this.#searches.delete(id);
    search.waiting?.reject(new IrisError('busy', `at most ${SEARCHES_MAX} searches run at a time`, true));
    this.#command({ end_search: search.query });
  }

  rejectAll(error: IrisError): void {
    for (const { waiting } of this.#searches.values()) waiting?.reject(error);
    this.#searches.clear();
  }

  #begin(id: string, command: SearchCommand, fields: Record<string, unknown>): Search {
    // A tab that was closed has not ended its search.
    const [oldest] = this.#searches.keys();
    if (oldest !== undefined && this.#searches.size >= SEARCHES_MAX) this.end(oldest);
    const search = { query: this.#command({ [command]: fields }), batches: [] };
    this.#searches.set(id, search);
    return search;
  }
}
