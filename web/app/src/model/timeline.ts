/** The loaded part of a conversation: nothing that can be read is missing in it, and both ends know what lies beyond. */

import type { Entry, Page } from '@iris/sdk';
import { isDoubtful, isUndecrypted, lacksKey, textOf } from './entry.js';

/** Entries that may wait for the ones before them. */
const AHEAD_MAX = 512;

export interface Ends {
  atStart: boolean;
  atEnd: boolean;
  /** The last message of a part that is lost. 0: none is. */
  lostUpTo?: number;
}

export class Timeline {
  /** Ascending by `seq`, with jumps over what the server has lost, or over the time that the user was not in a group. */
  entries: Entry[] = [];
  /** Nothing lies before the first entry. */
  atStart = false;
  /** Nothing lies behind the last entry, as far as is known. */
  atEnd = false;
  isLoaded = false;
  /** Came before their predecessors did. */
  #ahead = new Map<number, Entry>();
  /** The last message of each part that the server has lost by damage. */
  readonly #lost = new Set<number>();
  /** The newest message that is known to be lost. */
  #lostLast = 0;

  get first(): number {
    return this.entries[0]?.seq ?? 0;
  }

  /** The last message that is loaded or known to be lost. */
  get last(): number {
    return Math.max(this.entries.at(-1)?.seq ?? 0, this.#lostLast);
  }

  /** The first message that came before its predecessors. */
  get firstAhead(): number | undefined {
    return this.#ahead.size > 0 ? Math.min(...this.#ahead.keys()) : undefined;
  }

  /** The messages directly before this one are lost. */
  isAfterLoss(seq: number): boolean {
    return this.#lost.has(seq - 1);
  }

  /** The newest messages are lost. */
  get endsWithLoss(): boolean {
    return this.isAfterLoss(this.last + 1);
  }

  /** Begins anew with one page. */
  reset(page: Page, ends: Ends): void {
    this.entries = page.entries;
    this.#forgetLoss();
    this.#lose(ends.lostUpTo);
    this.atStart = ends.atStart;
    this.atEnd = ends.atEnd;
    this.isLoaded = true;
    this.#takeAhead();
  }

  /** Forgets everything: it is loaded when it is shown next. */
  clear(): void {
    this.entries = [];
    this.atStart = this.atEnd = this.isLoaded = false;
    this.#ahead.clear();
    this.#forgetLoss();
  }

  /** Puts an older page in front; how many entries are new. `isPastLoss`: what lay between is lost. */
  prepend(page: Page, isPastLoss = false): number {
    if (isPastLoss) this.#lost.add(this.first - 1);
    const older = page.entries.filter(({ seq }) => this.entries.length === 0 || seq < this.first);
    this.entries = [...older, ...this.entries];
    this.atStart = !page.more;
    return older.length;
  }

  /** Puts a newer page behind. `lostUpTo`: the last message of a lost part between, or 0. */
  append(page: Page, lostUpTo = 0): void {
    // It may have come in meanwhile.
    if (lostUpTo > this.last) this.#lose(lostUpTo);
    const newer = page.entries.filter(({ seq }) => seq > this.last);
    this.entries = [...this.entries, ...newer];
    this.atEnd = !page.more;
    this.#takeAhead();
  }

  /** A message that has just come or was just sent. */
  add(entry: Entry): void {
    // The history may have brought it before its keys were there.
    if (this.replace(entry) || !this.isLoaded || entry.seq <= this.last) return;
    if (this.#ahead.size < AHEAD_MAX) this.#ahead.set(entry.seq, entry);
    else this.atEnd = false;
    this.#takeAhead();
  }

  /** Puts a message in the place of one that was not decrypted. Returns `false` if there is none. */
  replace(entry: Entry): boolean {
    if (isUndecrypted(entry)) return false;
    const at = this.indexOf(entry.seq);
    const former = this.#ahead.get(entry.seq) ?? this.entries[at];
    if (former?.seq !== entry.seq || !lacksKey(former)) return false;
    if (this.#ahead.has(entry.seq)) this.#ahead.set(entry.seq, entry);
    else this.entries = this.entries.with(at, entry);
    return true;
  }

  /** Puts a text in the place of its loaded copy if only one of them is doubtful. Returns `false` otherwise. */
  updateMark(entry: Entry): boolean {
    const at = this.indexOf(entry.seq);
    const former = this.entries[at];
    if (former?.seq !== entry.seq || textOf(entry) === '' || isDoubtful(former) === isDoubtful(entry)) return false;
    this.entries = this.entries.with(at, entry);
    return true;
  }

  /** Something came whose predecessors did not. */
  get hasHole(): boolean {
    return this.#ahead.size > 0 && this.atEnd;
  }

  /** The index of the first entry with that `seq` or a greater one. */
  indexOf(seq: number): number {
    let [from, to] = [0, this.entries.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      if ((this.entries[middle]?.seq ?? seq) < seq) from = middle + 1;
      else to = middle;
    }
    return from;
  }

  /** The `seq` itself, or that of the next message if this one is lost. 0 if none follows. */
  readable(seq: number): number {
    const isLoaded = (this.atStart || seq >= this.first) && (this.atEnd || seq <= this.last);
    return seq > 0 && isLoaded ? (this.entries[this.indexOf(seq)]?.seq ?? 0) : seq;
  }

  #lose(upTo = 0): void {
    if (upTo === 0) return;
    this.#lost.add(upTo);
    this.#lostLast = Math.max(this.#lostLast, upTo);
  }

  #forgetLoss(): void {
    this.#lost.clear();
    this.#lostLast = 0;
  }

  #takeAhead(): void {
    if (!this.atEnd) {
      this.#ahead.clear();
      return;
    }
    const next: Entry[] = [];
    for (let seq = this.last + 1; ; seq += 1) {
      const entry = this.#ahead.get(seq);
      if (!entry) break;
      next.push(entry);
      this.#ahead.delete(seq);
    }
    if (next.length > 0) this.entries = [...this.entries, ...next];
    for (const seq of this.#ahead.keys()) if (seq <= this.last) this.#ahead.delete(seq);
  }
}
