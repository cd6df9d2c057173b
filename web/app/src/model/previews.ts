/** Finds the last messages of encrypted chats for the list, because the server cannot tell them. */

import type { Entry, Iris } from '@iris/sdk';
import type { Chat } from './chat.js';

/** Last messages that are looked for at the same time. */
const READS_MAX = 4;

export class Previews {
  readonly #iris: Iris;
  #wanted: Chat[] = [];
  readonly #reading = new Set<Chat>();

  constructor(iris: Iris) {
    this.#iris = iris;
  }

  /** Looks for the last messages that these chats lack, the latest first. It replaces the chats of an earlier call. */
  fill(chats: Iterable<Chat>): void {
    this.#wanted = [...chats].filter((chat) => chat.lacksPreview && !this.#reading.has(chat)).sort((one, other) => one.activeAt - other.activeAt);
    this.#next();
  }

  #next(): void {
    while (this.#reading.size < READS_MAX) {
      const chat = this.#wanted.pop();
      if (!chat) return;
      this.#reading.add(chat);
      void this.#read(chat).finally(() => {
        this.#reading.delete(chat);
        this.#next();
      });
    }
  }

  /** Reads again if the list has named a newer message meanwhile. */
  async #read(chat: Chat): Promise<void> {
    for (let done = 0; chat.lacksPreview && chat.last.value && chat.last.value.seq > done; ) {
      done = chat.last.value.seq;
      // After a failure the list says that it waits, and the next list asks again.
      const entry = await this.#entry(chat, done).catch(() => undefined);
      if (entry) chat.replace(entry);
      else if (chat.last.value?.seq === done) chat.last.value = { ...chat.last.value, isAwaited: false };
    }
  }

  async #entry(chat: Chat, seq: number): Promise<Entry | undefined> {
    const [stored] = await this.#iris.stored(chat.conversation ?? '', seq + 1, 1);
    if (stored?.seq === seq) return stored;
    const { entries } = await this.#iris.page(chat.with, { before: seq + 1, limit: 1 });
    return entries.find((entry) => entry.seq === seq);
  }
}
