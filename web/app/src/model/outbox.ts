/** Gives each chat the user's messages that wait to be sent, until the server has taken them. */

import type { Events, Outgoing, Target } from '@iris/sdk';
import { batch } from '@preact/signals';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { announce } from './voice.js';

/** Follows the changes of the outbox, and resolves when the messages that it already has are in their chats. */
export async function followOutbox(app: App): Promise<void> {
  const { iris } = app;
  const drop = ({ number }: { number: number }): void => {
    for (const chat of app.chats.value.values()) chat.dropWaiting(number);
  };
  iris.on('stored', (outgoing) => showWaiting(chatOf(app, outgoing), outgoing));
  iris.on('queued', ({ number }) => {
    for (const chat of app.chats.value.values()) chat.markQueued(number);
  });
  // This page sends no best-effort messages, but another program of the same origin may.
  iris.on('accepted', drop);
  iris.on('sent', (sent) => showSent(app, sent));
  iris.on('error', (error) => showFailure(chatOf(app, error), error));
  iris.on('discarded', drop);
  const waiting = await iris.outbox();
  batch(() => {
    for (const outgoing of waiting) showWaiting(chatOf(app, outgoing), outgoing);
  });
}

function chatOf(app: App, target: Target): Chat {
  return 'to' in target ? app.chatWith(target.to) : app.chatIn(target.group);
}

function showWaiting(chat: Chat, outgoing: Outgoing): void {
  const others = chat.waiting.value.filter(({ number }) => number !== outgoing.number);
  chat.waiting.value = [...others, outgoing].sort((one, other) => one.number - other.number);
  chat.touch();
}

function showSent(app: App, sent: Events['sent']): void {
  const chat = chatOf(app, sent);
  const { id, conversation, seq, sent_at } = sent;
  const outgoing = chat.waiting.value.find(({ number }) => number === sent.number);
  batch(() => {
    chat.waiting.value = chat.waiting.value.filter(({ number }) => number !== sent.number);
    chat.conversation = conversation;
    if (outgoing) {
      const { number: _, ref: __, failed: ___, queued: ____, ...message } = outgoing;
      chat.add({ ...message, id, conversation, seq, sent_at, from: app.user }, true);
      app.remember(chat);
    }
    chat.touch();
  });
  app.pages.mendHoles(chat);
}

function showFailure(chat: Chat, error: Events['error']): void {
  const outgoing = chat.waiting.value.find(({ number }) => number === error.number);
  if (outgoing) showWaiting(chat, { ...outgoing, failed: error });
  announce(`A message to ${chat.name.value} could not be sent`);
}
