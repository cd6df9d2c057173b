/** A search in the messages that this device has, in one chat or in all. */

import type { Hit, Iris, With } from '@iris/sdk';
import { signal } from '@preact/signals';
import { usersCalled } from './mentions.js';

/** The most hits of one search. */
export const HITS_MAX = 200;
/** Milliseconds after a key press until the search begins. */
const TYPING_MS = 150;
/** Milliseconds until a search is repeated because older history has come. */
const REPEAT_MS = 3_000;

export interface Results {
  /** The newest first. */
  hits: readonly Hit[];
  isRunning: boolean;
  /** The device lacks history from before this time. Null if it has everything. */
  since: number | null;
}

/** The messages to which a search is limited: those of one chat, and those of one author. */
export interface Filters {
  place: With | undefined;
  from: string | undefined;
}

type Batch = Omit<Results, 'isRunning'>;

export class Search {
  readonly results = signal<Results>({ hits: [], isRunning: true, since: null });
  readonly #iris: Iris;
  readonly #batches: () => AsyncIterable<Batch>;
  readonly #failed: (error: unknown) => void;
  readonly #stops: (() => void)[];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isOutdated = false;
  /** Conversations that have changed during the run, whose hits it may have read before. */
  readonly #changed = new Set<string>();
  #isStale = false;
  #isClosed = false;

  constructor(iris: Iris, text: string, filters: Filters, failed: (error: unknown) => void) {
    this.#iris = iris;
    this.#batches = () => batchesOf(iris, text, filters);
    this.#failed = failed;
    this.#stops = [
      iris.onNotice('fetching', () => this.results.value.hits.length < HITS_MAX && this.#repeat()),
      iris.onNotice('timeline_changed', ({ conversation, keys, gone }) => {
        const changed = new Set([...keys, ...gone]);
        this.#changed.add(conversation);
        this.#check(({ item }) => item.conversation === conversation && changed.has(item.key));
      }),
      iris.onNotice('timeline_stale', () => {
        this.#isStale = true;
        this.#check(() => true);
      }),
    ];
    this.#timer = setTimeout(() => void this.#run(), TYPING_MS);
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    for (const stop of this.#stops) stop();
  }

  #check(mayHaveChanged: (hit: Hit) => boolean): void {
    const hits = this.results.value.hits.filter(mayHaveChanged);
    // One after the other, because the client bounds its open reads.
    const readAll = async (): Promise<void> => {
      for (const hit of hits) if (!this.#isClosed) await this.#readAgain(hit);
    };
    readAll().catch(this.#failed);
  }

  /** Replaces a hit that has changed, so that no deleted or edited text stays among them. */
  async #readAgain(hit: Hit): Promise<void> {
    const { key } = hit.item;
    const { items } = await this.#iris.items('with' in hit ? { with: hit.with } : { group: hit.group }, { around: key, limit: 1 });
    const item = items.find((one) => one.key === key && one.type === hit.item.type);
    const hits = this.results.value.hits.flatMap((one) => (isSame(one, hit) ? (item ? { ...one, item } : []) : one));
    this.results.value = { ...this.results.value, hits };
  }

  #repeat(): void {
    this.#isOutdated = true;
    this.#timer ??= setTimeout(() => void this.#run(), REPEAT_MS);
  }

  /** Shows the hits of the first run as they come. A later run replaces them when it has ended, so that the list does not flicker. */
  async #run(): Promise<void> {
    const { isRunning } = this.results.value;
    let results: Results = { hits: [], isRunning, since: null };
    this.#isOutdated = false;
    this.#isStale = false;
    this.#changed.clear();
    try {
      for await (const { hits, since } of this.#batches()) {
        if (this.#isClosed) return;
        results = { hits: merged((isRunning ? this.results.value : results).hits, hits), isRunning, since };
        if (isRunning) this.results.value = results;
      }
    } catch (error) {
      this.#failed(error);
    }
    this.results.value = { ...results, isRunning: false };
    this.#check(({ item }) => this.#isStale || this.#changed.has(item.conversation));
    this.#timer = undefined;
    if (this.#isOutdated && !this.#isClosed) this.#repeat();
  }
}

/** Yields the hits of a text, and then the mentions that are shown with it as their name. A stored mention has only the user name. */
async function* batchesOf(iris: Iris, text: string, { place, from }: Filters): AsyncGenerator<Batch, void> {
  const options = { limit: HITS_MAX, ...(place && { place }) };
  const author = from === undefined ? '' : `from:${from} `;
  yield* iris.search(`${author}${text}`, options);
  for (const user of usersCalled(text)) {
    for await (const { hits, since } of iris.search(`${author}@${user}`, options)) {
      yield { hits: hits.filter(({ item }) => item.type === 'message' && item.mentions.includes(user)), since };
    }
  }
}

/** Returns the newest of both lists, each hit once. */
function merged(hits: readonly Hit[], more: readonly Hit[]): Hit[] {
  const added = more.filter((hit) => !hits.some((one) => isSame(one, hit)));
  return [...hits, ...added].sort((one, other) => other.item.sent_at - one.item.sent_at).slice(0, HITS_MAX);
}

function isSame({ item: one }: Hit, { item: other }: Hit): boolean {
  return one.conversation === other.conversation && one.key === other.key;
}
