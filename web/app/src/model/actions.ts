/** The things that a person can do with a message, and who may do them. */

import type { Item, MessageItem } from '@iris/sdk';
import type { App } from './app.js';
import { noteBlock } from './blocks.js';
import type { Chat } from './chat.js';
import { forwardFile } from './files.js';
import { placeOfChange } from './past.js';
import { announce, say } from './voice.js';
import { t } from './words.js';

/** Reactions of one user to one message, as the protocol says. */
const REACTIONS_MAX = 8;

/** Returns `true` if the user can send more than text in a chat, which needs encryption. */
export function canSendRich(app: App, chat: Chat): boolean {
  return app.keys.isOn && chat.isWritable && (chat.isEncrypted || !chat.encryption.value?.allows_plain);
}

/** Returns `true` if the user can reply and react to an item. */
export function canAnswer(app: App, chat: Chat, item: Item): item is MessageItem {
  const isEncrypted = chat.isEncrypted || item.encrypted === true || item.sending !== undefined;
  return item.type === 'message' && isEncrypted && canSendRich(app, chat);
}

/** Returns `true` if the user can edit an item. Nobody edits a poll, or a message from before a change of the own keys. */
export function canEdit(app: App, chat: Chat, item: Item): item is MessageItem {
  const isEarlier = chat.keyChanges.value.some((change) => change.user === app.user && placeOfChange(change, [item]) > 0);
  return canAnswer(app, chat, item) && item.from === app.user && !item.poll && !chat.isPlain(item) && !isEarlier;
}

/** Returns `true` if the user can delete an item. An own message needs no right to write. */
export function canDelete(app: App, chat: Chat, item: Item): boolean {
  const isOwn = item.type === 'message' && item.from === app.user;
  if (isOwn && app.keys.isOn && item.encrypted === true) return true;
  return canAnswer(app, chat, item) && (isOwn || chat.isAdmin);
}

/** Blocks a person, which also declines that person's invitations, or ends the block. */
export async function setBlock(app: App, user: string, on: boolean): Promise<void> {
  await (on ? app.iris.block(user) : app.iris.unblock(user));
  noteBlock(user, on);
  const chat = [...app.chats.value.values()].find((other) => other.user === user);
  chat?.newerFlags.add(chat.blocked);
}

/** Adds a reaction of the user, or takes it back if it is there. */
export async function toggleReaction(app: App, chat: Chat, item: MessageItem, emoji: string): Promise<void> {
  const own = ownReactions(item, app.user);
  // Keyboards differ in whether they ask for the coloured form of an emoji.
  const others = own.filter((other) => other.replaceAll('\ufe0f', '') !== emoji.replaceAll('\ufe0f', ''));
  const wanted = others.length < own.length ? others : [...own, emoji];
  if (wanted.length > REACTIONS_MAX) return say(t('reaction-too-many', { count: REACTIONS_MAX }));
  if (!(await app.run(() => app.iris.react(chat.with, item, wanted)))) return;
  announce(wanted.includes(emoji) ? t('reaction-added', { emoji }) : t('reaction-removed', { emoji }));
}

export function ownReactions({ reactions }: MessageItem, me: string): string[] {
  return reactions.filter(({ users }) => users.includes(me)).map(({ emoji }) => emoji);
}

/** Sends the edit that is in the field. The field keeps it if that fails. */
export async function saveEdit(app: App, chat: Chat): Promise<void> {
  const edit = chat.edit.value;
  if (!edit) return;
  chat.edit.value = undefined;
  if (edit.text === edit.item.text) return;
  if (!(await app.run(() => app.iris.edit(chat.with, edit.item, edit.text.trim() === '' ? '' : edit.text)))) chat.edit.value ??= edit;
}

/** Sends a message's text and file to other chats, as new messages of the user with a mark. `cancellation` ends what has not left yet. */
export async function forward(app: App, from: Chat, item: MessageItem, chats: readonly Chat[], cancellation: AbortSignal): Promise<void> {
  for (const to of chats) {
    await (item.file ? forwardFile(app, item, from, to, cancellation) : app.iris.send({ ...to.target, text: item.text, forwarded: true }));
    cancellation.throwIfAborted();
  }
}

export function copy(text: string): void {
  navigator.clipboard.writeText(text).then(
    () => say(t('copied')),
    () => say(t('message-not-copied')),
  );
}
