/** Brings the parts of conversations that the page shows. */

import type { Iris, Page } from '@iris/sdk';
import type { Chat } from './chat.js';
import { readPast } from './damage.js';
import { authorOf, isUndecrypted } from './entry.js';

/** Entries that one look at the server brings. */
export const PAGE_ENTRIES = 100;
/** Entries shown before the first unread one. */
const CONTEXT_ENTRIES = 30;
/** Milliseconds that a message may wait for one that was sent before it. */
const HOLE_MS = 1_500;

export class Pages {
  readonly #iris: Iris;
  readonly #failed: (error: unknown) => void;
  #mending: ReturnType<typeof setTimeout> | undefined;

  constructor(iris: Iris, failed: (error: unknown) => void) {
    this.#iris = iris;
    this.#failed = failed;
  }

  /** Loads around a `seq`, or the newest for 0. */
  async load(chat: Chat, around: number): Promise<void> {
    try {
      if (around > 0 && chat.lastSeq.value - around >= PAGE_ENTRIES) {
        const after = Math.max(0, around - CONTEXT_ENTRIES);
        const { page, lostUpTo } = await this.#after(chat, after);
        chat.timeline.reset(page, { atStart: after === 0, atEnd: !page.more, lostUpTo });
      } else {
        await this.#loadNewest(chat);
      }
    } catch (error) {
      await this.#loadStored(chat);
      this.#failed(error);
    }
    chat.touch();
  }

  async #loadNewest(chat: Chat): Promise<void> {
    let known = 0;
    const end = async () => {
      known = chat.lastSeq.value || (await this.#listedSeq(chat));
      return known === 0 ? 0 : known + 1;
    };
    // The lost message may be newer than the newest that is known, which can be read then.
    const read = (skipped: number, limit: number) =>
      this.#iris.page(chat.with, skipped === 0 ? { limit } : { before: known + 2 - skipped, limit });
    const { page, skipped } = await readPast(read, PAGE_ENTRIES + Math.max(0, chat.unread), end);
    chat.timeline.reset(page, { atStart: !page.more, atEnd: true, lostUpTo: skipped === 0 ? 0 : known });
    chat.lastSeq.value = Math.max(chat.lastSeq.value, chat.timeline.last);
  }

  /** The newest message of a chat of which nothing is known here yet. */
  async #listedSeq(chat: Chat): Promise<number> {
    const items = await this.#iris.conversations();
    return items.find((item) => ('with' in item ? item.with === chat.user : item.group === chat.group))?.seq ?? 0;
  }

  /** Reads the page after a message. `lostUpTo`: the last message of a lost part before the page, or 0. */
  async #after(chat: Chat, after: number, arrived?: number): Promise<{ page: Page; lostUpTo: number }> {
    const far = Math.max(1, (arrived ?? chat.lastSeq.value + 1) - 1 - after);
    // The message `arrived` is in memory already, so the search for readable messages may end there.
    const read = async (skipped: number, limit: number) =>
      arrived !== undefined && skipped === far
        ? { entries: [], more: false }
        : this.#iris.page(chat.with, { after: after + skipped, limit });
    const { page, skipped } = await readPast(read, PAGE_ENTRIES, () => far);
    return { page, lostUpTo: skipped === 0 ? 0 : (page.entries[0]?.seq ?? after + skipped + 1) - 1 };
  }

  /** Without the server: what this device has. */
  async #loadStored(chat: Chat): Promise<void> {
    if (chat.timeline.isLoaded || chat.conversation === undefined) return;
    const stored = await this.#iris.stored(chat.conversation, undefined, PAGE_ENTRIES).catch(() => []);
    const dense = stored.filter(({ seq }, at) => seq + stored.length - 1 - at === stored.at(-1)?.seq);
    chat.timeline.reset({ entries: dense, more: true }, { atStart: false, atEnd: true });
  }

  async older(chat: Chat): Promise<void> {
    const { timeline } = chat;
    if (timeline.atStart || !timeline.isLoaded || timeline.entries.length === 0) return;
    try {
      const { first } = timeline;
      const read = (skipped: number, limit: number) => this.#iris.page(chat.with, { before: first - skipped, limit });
      const { page, skipped } = await readPast(read, PAGE_ENTRIES, () => first - 1);
      if (timeline.first !== first) return; // Another part was loaded meanwhile.
      timeline.prepend(page, skipped > 0);
      chat.touch();
    } catch (error) {
      this.#failed(error);
    }
  }

  async newer(chat: Chat): Promise<void> {
    const { timeline } = chat;
    if (!timeline.isLoaded) return;
    try {
      const { last, firstAhead } = timeline;
      const { page, lostUpTo } = await this.#after(chat, last, firstAhead);
      if (timeline.last < last) return; // Another part was loaded meanwhile.
      timeline.append(page, lostUpTo);
      chat.touch();
      // There may be another hole behind the one that was closed.
      if (timeline.last > last) this.mendHoles(chat);
    } catch (error) {
      this.#failed(error);
    }
  }

  /**
   * Reads the messages again that the history brought without their keys, the newest first. No event tells when those have
   * come. Stops at the first page that has nothing new, and is silent about failures, because nobody has asked.
   */
  async retryUndecrypted(chat: Chat): Promise<void> {
    const missing = () => chat.timeline.entries.filter(isUndecrypted);
    for (let before = Number.POSITIVE_INFINITY, count = missing().length; ; count = missing().length) {
      const newest = missing().findLast(({ seq }) => seq < before);
      if (!newest) return;
      const page = await this.#iris.page(chat.with, { before: newest.seq + 1, limit: PAGE_ENTRIES }).catch(() => undefined);
      page?.entries.forEach((entry) => chat.replace(entry));
      if (missing().length >= count) return;
      before = page?.entries[0]?.seq ?? 0;
    }
  }

  /**
   * Reads a user's loaded messages again, the newest first, because the loss of a device marks them afterwards. Is silent about
   * failures, because nobody has asked.
   */
  async updateMarks(chat: Chat, user: string): Promise<void> {
    const seqs = chat.timeline.entries.filter((entry) => authorOf(entry) === user).map(({ seq }) => seq);
    if (chat.last.value?.from === user) seqs.push(chat.last.value.seq);
    for (let newest = seqs.at(-1); newest !== undefined; ) {
      const page = await this.#iris.page(chat.with, { before: newest + 1, limit: PAGE_ENTRIES }).catch(() => undefined);
      for (const entry of page?.entries ?? []) chat.updateMark(entry);
      const first = Math.min(newest, page?.entries[0]?.seq ?? 0);
      newest = seqs.findLast((seq) => seq < first);
    }
  }

  /** A message came before one that was sent earlier: if that does not follow soon, it is asked for. */
  mendHoles(chat: Chat): void {
    if (!chat.timeline.hasHole || this.#mending !== undefined) return;
    this.#mending = setTimeout(() => {
      this.#mending = undefined;
      if (chat.timeline.hasHole) void this.newer(chat);
    }, HOLE_MS);
  }
}
