/** Keeps what is being written and how far chats are, over reloads; the same in all tabs. */

import { effect } from '@preact/signals';
import type { Chat } from './chat.js';
import { learnedNames } from './directory.js';
import type { Profile } from './profile.js';

/** Milliseconds until marks are written. */
const WRITE_MS = 400;

export class Memory {
  readonly #profile: Profile;
  readonly #user: string;
  /** Chats whose marks are further than what is written. */
  readonly #waiting = new Set<Chat>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;

  constructor(profile: Profile, user: string) {
    this.#profile = profile;
    this.#user = user;
    // A page that is hidden may not come back.
    addEventListener('pagehide', () => this.write());
    document.addEventListener('visibilitychange', () => document.visibilityState === 'hidden' && this.write());
    effect(() => {
      const names = learnedNames.value;
      if (names.size > 0 && !this.#isClosed) profile.keepNames(user, names).catch(report);
    });
  }

  /**
   * Takes what is being written in this tab, and keeps it at once: the page may go at any moment, and a text that comes
   * back after it was sent could be sent again by a careless Enter.
   */
  draft(chat: Chat, text: string): void {
    chat.draft.value = text;
    if (this.#isClosed) return;
    this.#profile.shareDraft(this.#user, chat.key, text);
    this.#profile.keepDraft(this.#user, chat.key, text).catch(report);
  }

  /** Empties the field in all tabs. The text is kept until {@link draft} says otherwise: it may have to come back. */
  clear(chat: Chat): void {
    chat.draft.value = '';
    this.#profile.shareDraft(this.#user, chat.key, '');
  }

  /** Another tab has written this, and keeps it. */
  heard(chat: Chat, text: string): void {
    chat.draft.value = text;
  }

  marks(chat: Chat): void {
    if (this.#isClosed) return;
    this.#waiting.add(chat);
    this.#timer ??= setTimeout(() => this.write(), WRITE_MS);
  }

  /** The server was put back to an earlier state: marks are of messages that it may not have any more. */
  forgetMarks(): void {
    this.#waiting.clear();
    if (!this.#isClosed) this.#profile.forgetMarks(this.#user).catch(report);
  }

  /** Writes the marks that wait. */
  write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const { key, read, delivered, readByOthers, mentionedAt } of this.#waiting) {
      const marks = { read: read.value, delivered: delivered.value, readByOthers: readByOthers.value, mentionedAt: mentionedAt.value };
      this.#profile.mark(this.#user, key, marks).catch(report);
    }
    this.#waiting.clear();
  }

  /** Writes nothing any more. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#waiting.clear();
  }
}

/** What cannot be kept is still on the page. */
function report(error: unknown): void {
  console.error('iris: the browser did not keep something', error);
}
