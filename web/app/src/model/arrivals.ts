/** What comes in: shown first, then told. */

import { batch } from '@preact/signals';
import type { Entry, WebhookChange, WebhookNotice } from '@iris/sdk';
import type { App } from './app.js';
import { isBlocked } from './blocks.js';
import { changeText } from './change.js';
import type { Chat } from './chat.js';
import { displayName } from './directory.js';
import { authorOf, previewOf } from './entry.js';
import { harmless } from './hidden.js';
import { isRequestToJoin } from './joins.js';
import { wordsOfNotice } from './notice-words.js';
import { isHeard, isMentionOf } from './notices.js';
import { hasReceived, notifyOf, type News } from './notify.js';
import { Readout } from './readout.js';
import { announce } from './voice.js';
import { t } from './words.js';

/** Milliseconds between two drawings of what comes in. */
const SHOW_MS = 30;
/** Messages that come together and are read out one by one; of more, their number is. */
const HEARD_MAX = 20;

type Arrival = Entry | WebhookNotice | WebhookChange;

export class Arrivals {
  readonly #app: App;
  readonly #incoming: Arrival[] = [];
  readonly #readout: Readout;
  #showing: ReturnType<typeof setTimeout> | undefined;

  constructor(app: App) {
    this.#app = app;
    this.#readout = new Readout(app);
  }

  /** Many may come at once: they are shown together, a few times a second. */
  take(entry: Arrival): void {
    this.#incoming.push(entry);
    this.#showing ??= setTimeout(() => {
      this.#showing = undefined;
      const news: News[] = [];
      batch(() => {
        this.#app.caughtUp.value += this.#incoming.length;
        for (const incoming of this.#incoming.splice(0)) {
          separately(() => {
            const found = 'webhook' in incoming ? this.#showWebhook(incoming) : this.#show(incoming);
            if (found) news.push(found);
          });
        }
      });
      separately(() => this.#tell(news));
    }, SHOW_MS);
  }

  #chatOf(entry: Entry): Chat {
    if ('change' in entry) return this.#app.chatIn(entry.group);
    return entry.group === undefined ? this.#app.chatWith(entry.to ?? entry.from) : this.#app.chatIn(entry.group);
  }

  /** Drops what is not shown yet: the server has it no more. */
  forget(): void {
    this.#incoming.length = 0;
  }

  /** Shows a message. Returns what the person is to be told of it. */
  #show(entry: Entry): News | undefined {
    const app = this.#app;
    const isChange = 'change' in entry;
    const author = authorOf(entry);
    const chat = this.#chatOf(entry);
    const isNew = chat.conversation === undefined;
    chat.conversation = entry.conversation;
    if (entry.group_name !== undefined) chat.name.value = harmless(entry.group_name);
    if (chat.isGroup && (isNew || (isChange && entry.change !== 'renamed'))) void app.refresh();
    const own = author === app.user;
    const isNews = chat.isNews(entry.seq);
    chat.add(entry, own);
    chat.typing.value = new Set([...chat.typing.value].filter((user) => user !== author));
    const isMention = !own && isMentionOf(app.user, entry) && !isBlocked(author);
    if (isMention) chat.mention(entry.seq);
    if (own || isMention) app.remember(chat);
    if (!own && !chat.isGroup && !chat.online.value && chat.lastSeen.value === null) app.watchAnew();
    const flags = { muted: chat.muted.value, mentions_muted: chat.mentionsMuted.value };
    // Somebody who joins an open group is no reason for a notification.
    const isJoin = isRequestToJoin(entry) || (isChange && entry.change === 'added' && chat.askers.delete(entry.user));
    if (isRequestToJoin(entry)) chat.askers.add(author);
    if (own || isJoin || !isNews || isBlocked(author) || !isHeard(flags, entry, app.user)) return undefined;
    const title = chat.isGroup ? `${chat.name.value}, ${displayName(author)}` : displayName(author);
    const text = isChange ? changeText(entry, author, app.user) : previewOf(entry);
    return { chat, entry, title, text };
  }

  /** Counts a notice or a change of the webhooks. The person is told only of a notice. */
  #showWebhook(entry: WebhookNotice | WebhookChange): News | undefined {
    const app = this.#app;
    const chat = app.chatIn(entry.group);
    if (chat.conversation === undefined) void app.refresh();
    chat.conversation = entry.conversation;
    if (entry.group_name !== undefined) chat.name.value = harmless(entry.group_name);
    const isNews = chat.isNews(entry.seq);
    chat.count(entry.seq, 'by' in entry && entry.by === app.user);
    if ('by' in entry) chat.lastChange.value = entry.seq;
    if ('by' in entry || !isNews || chat.muted.value) return undefined;
    const author = t('webhook-author', { webhook: harmless(entry.webhook) });
    return { chat, entry, title: `${chat.name.value}, ${author}`, text: wordsOfNotice(entry) };
  }

  /** Screen readers are told of each message, the system of each chat that nobody looks at. */
  #tell(news: readonly News[]): void {
    const app = this.#app;
    if (news.length <= HEARD_MAX) this.#readout.add(news);
    else announce(t('chat-new-messages', { count: news.length }));
    if (news.length > 0) hasReceived.value = true;
    const latest = new Map(news.map((one) => [one.chat, one]));
    for (const one of latest.values()) notifyOf(app, one);
  }
}

/** What fails with one message, or with something extra, must not keep the others from being shown. */
function separately(work: () => void): void {
  try {
    work();
  } catch (error) {
    console.error('iris: a message was not dealt with', error);
  }
}
