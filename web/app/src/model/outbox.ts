/** Gives each chat the sends that wait for the server. The timeline shows them; this list is for counts and for failures. */

import type { Events, Outgoing, Target } from '@iris/sdk';
import { batch } from '@preact/signals';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { explainCode } from './errors.js';
import { announce, say } from './voice.js';
import { t } from './words.js';

/** Follows the changes of the outbox, and resolves when the sends that it already has are in their chats. */
export async function followOutbox(app: App): Promise<void> {
  const { iris } = app;
  const drop = ({ number }: { number: number }): void => {
    for (const chat of app.chats.value.values()) chat.dropWaiting(number);
  };
  iris.on('stored', (outgoing) => keepWaiting(app, outgoing));
  // This page sends no best-effort messages, but another program of the same origin may.
  iris.on('accepted', drop);
  iris.on('sent', (sent) => takeSent(app, sent));
  iris.on('error', (error) => takeFailure(app, error));
  iris.on('discarded', drop);
  const waiting = await iris.outbox();
  batch(() => {
    for (const outgoing of waiting) keepWaiting(app, outgoing);
  });
}

function chatOf(app: App, target: Target): Chat {
  return 'to' in target ? app.chatWith(target.to) : app.chatIn(target.group);
}

function keepWaiting(app: App, outgoing: Outgoing): void {
  const chat = chatOf(app, outgoing);
  const others = chat.waiting.value.filter(({ number }) => number !== outgoing.number);
  chat.waiting.value = [...others, outgoing].sort((one, other) => one.number - other.number);
  if (!outgoing.failed || isMessage(outgoing)) return;
  // It has no line of its own that could say so, and the timeline has taken its effect back.
  say(t('chat-change-failed', { name: chat.name.value, reason: explainCode(outgoing.failed.name) }));
  void app.discard(outgoing.number);
}

/** Returns `false` for an edit, a reaction, a deletion and a timer. */
export function isMessage(outgoing: Outgoing): boolean {
  return outgoing.command === undefined;
}

function takeSent(app: App, sent: Events['sent']): void {
  const chat = chatOf(app, sent);
  const outgoing = chat.waiting.value.find(({ number }) => number === sent.number);
  batch(() => {
    chat.dropWaiting(sent.number);
    chat.conversation = sent.conversation;
    if (!outgoing || !isMessage(outgoing)) return;
    // Whoever writes has read what came before, and the server has to learn that. Not so a person who has left the chat meanwhile.
    if (chat.read.value < sent.seq - 1 && chat === app.open.value) void app.readUpTo(chat, sent.seq);
    chat.count(sent.seq, true);
    app.remember(chat);
  });
}

function takeFailure(app: App, error: Events['error']): void {
  const chat = chatOf(app, error);
  const outgoing = chat.waiting.value.find(({ number }) => number === error.number);
  if (outgoing) keepWaiting(app, { ...outgoing, failed: error });
  if (!outgoing || isMessage(outgoing)) announce(t('chat-send-failed', { name: chat.name.value }));
}
