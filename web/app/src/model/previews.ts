/** Reads the items that are shown outside of a timeline: the newest of each chat, its last mention, and those being answered or edited. */

import type { Iris } from '@iris/sdk';
import type { Chat } from './chat.js';
import { foldJoins } from './joins.js';
import { findMentions } from './unread.js';

/** Chats that are read at the same time. */
const READS_MAX = 4;
/** Items in which the request to join is looked for, if the newest one is an addition. */
const JOIN_SEARCH_MAX = 100;

export class Previews {
  readonly #iris: Iris;
  readonly #wanted = new Set<Chat>();
  readonly #reading = new Set<Chat>();

  constructor(iris: Iris) {
    this.#iris = iris;
  }

  /** Reads a chat soon. Many calls during one read cause one more. */
  update(chat: Chat): void {
    this.#wanted.add(chat);
    this.#next();
  }

  #next(): void {
    for (const chat of this.#wanted) {
      if (this.#reading.size === READS_MAX) return;
      if (this.#reading.has(chat)) continue;
      this.#wanted.delete(chat);
      this.#reading.add(chat);
      // After a failure the list shows what it had, and the next change reads again.
      void this.#read(chat).catch(() => undefined).finally(() => {
        this.#reading.delete(chat);
        this.#next();
      });
    }
  }

  async #read(chat: Chat): Promise<void> {
    let page = await this.#iris.items(chat.with, { limit: 1 });
    if (page.items.some((item) => item.type === 'change' && item.change === 'added')) page = await this.#iris.items(chat.with, { limit: JOIN_SEARCH_MAX });
    chat.takeNewest({ ...page, items: foldJoins(page.items) }, this.#iris.user);
    const seq = chat.mentionedAt.value;
    if (chat.isMentioned) {
      const { items } = await this.#iris.items(chat.with, { around: { seq }, limit: 1 });
      if (items.some((item) => item.seq === seq && item.type === 'deleted')) await findMentions(this.#iris, chat);
    }
    for (const key of [chat.replyTo.value?.key, chat.edit.value?.item.key]) {
      if (key === undefined) continue;
      const { items } = await this.#iris.items(chat.with, { around: key, limit: 1 });
      chat.updateSubject(key, items.find((item) => item.key === key));
    }
  }
}
