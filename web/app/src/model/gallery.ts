/** The pictures and files of a chat, while its gallery is open. They follow the timeline, so a deleted file leaves at once. */

import type { Gallery as Found, Iris, With } from '@iris/sdk';
import { signal } from '@preact/signals';
import { explain } from './errors.js';

/** Files that each request for older ones adds. */
const STEP = 60;
/** Pages of history that one such request fetches at most. */
const FETCHES_MAX = 20;

export type FileItem = Found['items'][number];

export interface GalleryState {
  /** The newest is the first. */
  items: readonly FileItem[];
  /** There may be older files, on the device or on the server. */
  hasOlder: boolean;
}

export class Gallery {
  /** Undefined until the device has answered. */
  readonly state = signal<GalleryState | undefined>(undefined);
  readonly problem = signal('');
  /** The key of the picture that the viewer shows. */
  readonly viewed = signal<string | undefined>(undefined);
  readonly #iris: Iris;
  readonly #place: With;
  #wanted = STEP;
  #isOpen = false;
  /** The read that is under way or was the last, and the one that waits for it. */
  #reading: Promise<void> = Promise.resolve();
  #waiting: Promise<void> | undefined;

  constructor(iris: Iris, place: With) {
    this.#iris = iris;
    this.#place = place;
  }

  /** Reads the files, and again after each change, until the returned function is called. */
  follow(): () => void {
    const here = this.#place;
    const refresh = (): void => void this.#refresh();
    const refreshIfHere = (place: With): void => {
      if ('with' in here ? 'with' in place && place.with === here.with : 'group' in place && place.group === here.group) refresh();
    };
    const { notices } = this.#iris;
    // Changes may have been missed between two leading tabs, and each of these begins with the event `state`.
    const ends = [notices.on('timeline_changed', refreshIfHere), notices.on('fetching', refreshIfHere), notices.on('timeline_stale', refresh), this.#iris.on('state', refresh)];
    this.#isOpen = true;
    refresh();
    return (): void => {
      this.#isOpen = false;
      for (const end of ends) end();
    };
  }

  /** Adds older files, and fetches history until there are some. */
  async showOlder(): Promise<void> {
    const count = this.state.value?.items.length ?? 0;
    this.#wanted = count + STEP;
    await this.#refresh();
    const isStuck = (): boolean => this.#isOpen && this.state.value?.hasOlder === true && this.state.value.items.length <= count;
    for (let fetches = 0; fetches < FETCHES_MAX && isStuck(); fetches += 1) {
      await this.#iris.fetchOlder(this.#place);
      await this.#refresh();
    }
  }

  /** Resolves after a read that begins later than this call. Calls during a read share the next one. */
  #refresh(): Promise<void> {
    this.#waiting ??= this.#reading.then(() => {
      this.#waiting = undefined;
      this.#reading = this.#read().catch((error: unknown) => {
        this.problem.value = explain(error);
      });
      return this.#reading;
    });
    return this.#waiting;
  }

  async #read(): Promise<void> {
    const wanted = this.#wanted;
    const items: FileItem[] = [];
    let found: Found;
    // One more than is shown tells if there are older ones.
    do {
      found = await this.#iris.gallery(this.#place, { before: items.at(-1)?.seq, limit: STEP + 1 });
      items.push(...found.items);
    } while (found.items.length > STEP && items.length <= wanted);
    this.problem.value = '';
    this.state.value = { items: items.slice(0, wanted), hasOlder: items.length > wanted || found.since !== null };
  }
}
