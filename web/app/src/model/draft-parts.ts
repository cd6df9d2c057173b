/** Keeps what a draft has beside its text, over reloads and in all tabs: its quote, an edit, and picked files with their caption. */

import type { MessageItem } from '@iris/sdk';
import { batch, effect } from '@preact/signals';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { FILE_BYTES_MAX } from './files.js';
import type { DraftSubject } from './profile.js';

/** The name of the part that is no file. */
const SUBJECT = 'subject';

/** What the profile has of one chat. */
interface Kept {
  /** As JSON. */
  subject: string;
  /** The names of the parts that are files. */
  files: Map<File, string>;
  /** Number of changes of the subject, by which a slow read knows that it is outdated. */
  changes: number;
}

export class DraftParts {
  readonly #app: App;
  readonly #kept = new Map<Chat, Kept>();
  /** Stored files that are being examined, and are not in their chat yet. */
  readonly #recalled = new Set<File>();
  /** The parts that another tab has changed since {@link recall} has read them, each as its chat and name. */
  #outdated: Set<string> | undefined;
  #lastFile = 0;
  #isClosed = false;

  constructor(app: App) {
    this.#app = app;
    effect(() => {
      for (const chat of app.chats.value.values()) this.#keep(chat);
    });
    // A recording is only in memory, so the browser has to ask.
    addEventListener('beforeunload', (event) => {
      if (!this.#isClosed && [...app.chats.value.values()].some((chat) => chat.recording.value)) event.preventDefault();
    });
  }

  /** Gives the chats the parts that the profile has. */
  async recall(): Promise<void> {
    const app = this.#app;
    const outdated = new Set<string>();
    this.#outdated = outdated;
    for (const { chat: key, name, part } of await app.profile.draftParts(app.user)) {
      if (outdated.has(`${key} ${name}`)) continue;
      const chat = app.chatOf(key);
      if (part instanceof File) {
        this.#keptOf(chat).files.set(part, name);
        this.#recalled.add(part);
        await chat.offer.take(app, [part]);
        this.#recalled.delete(part);
        if (outdated.has(`${key} ${name}`)) this.heard(chat, name, undefined);
      } else await this.#show(chat, part);
    }
    this.#outdated = undefined;
  }

  /** Writes all parts again, when the browser's storage was deleted under the open page. */
  async keepAll(): Promise<void> {
    const { profile, user } = this.#app;
    for (const [{ key }, { subject, files }] of this.#kept) {
      if (subject !== '{}') await profile.keepDraftPart(user, key, SUBJECT, JSON.parse(subject) as DraftSubject);
      for (const [file, name] of files) await profile.keepDraftPart(user, key, name, file);
    }
  }

  /** Takes the change of a part that another tab has made, and keeps. */
  heard(chat: Chat, name: string, part: DraftSubject | undefined): void {
    this.#outdated?.add(`${chat.key} ${name}`);
    if (name === SUBJECT) {
      this.#show(chat, part ?? {}).catch(report);
      return;
    }
    const offered = chat.offer.files.value.find(({ file }) => this.#keptOf(chat).files.get(file) === name);
    if (offered) chat.offer.withdraw(offered);
  }

  /** Writes nothing any more. */
  close(): void {
    this.#isClosed = true;
  }

  /** Puts a subject into its chat. A reply or an edit ends if its message is gone. */
  async #show(chat: Chat, { reply, edit, caption = '' }: DraftSubject): Promise<void> {
    const kept = this.#keptOf(chat);
    kept.changes += 1;
    const { changes } = kept;
    const [answered, edited] = await Promise.all([this.#message(chat, reply), this.#message(chat, edit?.key)]);
    if (kept.changes !== changes) return;
    kept.subject = JSON.stringify(subjectOf(reply, edit, caption));
    batch(() => {
      chat.replyTo.value = answered;
      chat.edit.value = edit && edited && { item: edited, text: edit.text };
      chat.offer.caption.value = caption;
    });
    this.#keep(chat);
  }

  async #message(chat: Chat, key: string | undefined): Promise<MessageItem | undefined> {
    if (key === undefined) return undefined;
    const { items } = await this.#app.iris.items(chat.with, { around: key, limit: 1 });
    return items.find((item): item is MessageItem => item.key === key && item.type === 'message');
  }

  /** Writes what has changed in a chat. */
  #keep(chat: Chat): void {
    const kept = this.#keptOf(chat);
    const edit = chat.edit.value;
    const subject = subjectOf(chat.replyTo.value?.key, edit && { key: edit.item.key, text: edit.text }, chat.offer.caption.value);
    if (JSON.stringify(subject) !== kept.subject) {
      kept.subject = JSON.stringify(subject);
      kept.changes += 1;
      this.#write(chat, SUBJECT, Object.keys(subject).length > 0 ? subject : undefined);
    }
    const files = chat.offer.files.value.map(({ file }) => file).filter(({ size }) => size <= FILE_BYTES_MAX);
    for (const [file, name] of kept.files) {
      if (files.includes(file) || this.#recalled.has(file)) continue;
      kept.files.delete(file);
      this.#write(chat, name, undefined);
    }
    for (const file of files.filter((one) => !kept.files.has(one))) {
      // The names ascend, so the files come back in their order.
      this.#lastFile = Math.max(this.#lastFile + 1, Date.now());
      const name = `file ${this.#lastFile}`;
      kept.files.set(file, name);
      this.#write(chat, name, file);
    }
  }

  #write(chat: Chat, name: string, part: DraftSubject | File | undefined): void {
    if (!this.#isClosed) this.#app.profile.keepDraftPart(this.#app.user, chat.key, name, part).catch(report);
  }

  #keptOf(chat: Chat): Kept {
    const kept = this.#kept.get(chat) ?? { subject: '{}', files: new Map(), changes: 0 };
    this.#kept.set(chat, kept);
    return kept;
  }
}

function subjectOf(reply: string | undefined, edit: DraftSubject['edit'], caption: string): DraftSubject {
  return { ...(reply !== undefined && { reply }), ...(edit && { edit }), ...(caption !== '' && { caption }) };
}

/** What cannot be kept is still on the page. */
function report(error: unknown): void {
  console.error('iris: the browser did not keep a part of a draft', error);
}
