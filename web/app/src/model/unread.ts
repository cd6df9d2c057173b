/** Catching up: marks a chat as unread, marks all as read, and finds the unread mentions. */

import type { Iris, Item } from '@iris/sdk';
import type { App } from './app.js';
import type { Chat } from './chat.js';

/** Chats that are marked at the same time, so that the client's other questions still have room. */
const MARKS_MAX = 16;

/** The last search for mentions. They take turns, because the client ends the oldest of too many searches, which may be the person's. */
let searching: Promise<unknown> = Promise.resolve();

/** Marks a chat and leaves it, because an open chat is being read. */
export async function markUnread(app: App, chat: Chat): Promise<void> {
  if (!(await app.run(() => app.iris.flag(chat.target, { mark_unread: true })))) return;
  if (app.open.value === chat) app.openChat(undefined);
  chat.changeFlag(chat.markedUnread, true);
}

export async function clearUnreadMark(iris: Iris, chat: Chat): Promise<void> {
  if (!chat.markedUnread.value) return;
  chat.changeFlag(chat.markedUnread, false);
  // After a failure the server's next list brings the mark back.
  await iris.flag(chat.target, { mark_unread: false }).catch(() => undefined);
}

/** Marks the chats as read, as far as they go now. An invitation stays until it is answered. */
export async function markAllRead(app: App, chats: readonly Chat[]): Promise<void> {
  const marks = chats.filter((chat) => chat.standing.value !== 'invited').map((chat) => ({ chat, seq: chat.lastSeq.value }));
  while (marks.length > 0) {
    await Promise.all(marks.splice(0, MARKS_MAX).flatMap(({ chat, seq }) => [app.readUpTo(chat, seq), clearUnreadMark(app.iris, chat)]));
  }
}

/** Returns the unread messages of a chat that mention the user, oldest first, and corrects the chat's mark by them. */
export async function findMentions(iris: Iris, chat: Chat): Promise<Item[]> {
  const before = chat.mentionedAt.value;
  const search = searching.then(() => iris.mentions(chat.with));
  searching = search.catch(() => undefined);
  const items = (await search).map(({ item }) => item);
  // A mention that has come meanwhile may not be stored yet.
  if (chat.mentionedAt.value === before) chat.mentionedAt.value = items.at(-1)?.seq ?? 0;
  return items;
}
