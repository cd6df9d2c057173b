/** The list of chats: which are shown, in which order, and who is in it. */

import type { Chat } from './chat.js';
import { NOTICE_AUTHOR } from './items.js';
import { searchable } from './names.js';

export interface Wanted {
  filter: string;
  archived: boolean;
  /** Leaves only unread chats, and the open one, which would otherwise vanish as it is read. */
  unread?: { open: Chat | undefined } | undefined;
}

/** The chats to be shown: pinned ones first, then the latest. */
export function listed(chats: Iterable<Chat>, { filter, archived, unread }: Wanted): Chat[] {
  const words = searchable(filter).match(/\S+/g);
  const shown = [...chats].filter((chat) => {
    if (words) return words.every((word) => searchable(chat.name.value).includes(word));
    return chat.archived.value === archived && isBegun(chat) && (!unread || chat.isUnread || chat === unread.open);
  });
  const pinned = (chat: Chat) => Number(chat.pinned.value);
  return shown.sort((one, other) => pinned(other) - pinned(one) || other.activeAt - one.activeAt);
}

function isBegun(chat: Chat): boolean {
  const isWritten = chat.waiting.value.length > 0 || chat.lost.value.length > 0 || chat.hasDraft || chat.newest.value?.item !== undefined;
  return chat.lastSeq.value > 0 || chat.standing.value === 'invited' || chat.openedAt > 0 || isWritten;
}

/** People this device knows of, ascending. */
export function people(chats: Iterable<Chat>): string[] {
  const known = new Set<string>();
  for (const chat of chats) {
    if (chat.user !== undefined && isPerson(chat, chat.user)) known.add(chat.user);
    for (const { user } of chat.members.value ?? []) known.add(user);
    const from = chat.newest.value?.item?.from ?? chat.last.value?.from;
    if (from !== undefined && from !== NOTICE_AUTHOR && chat.isGroup) known.add(from);
  }
  return [...known].sort((one, other) => one.localeCompare(other));
}

/** Somebody who never answered, with a capital in the name, may be a slip for somebody else. */
function isPerson(chat: Chat, user: string): boolean {
  return isAnswered(chat) || (user === user.toLowerCase() && chat.lastSeq.value > 0);
}

/** Whether there is a sign of the other side. */
export function isAnswered(chat: Chat): boolean {
  const { user, delivered, online, lastSeen, last, newest, timeline } = chat;
  const isThere = delivered.value > 0 || online.value || lastSeen.value !== null;
  return isThere || [last.value, newest.value?.item, ...timeline.items].some((item) => item !== undefined && item.from === user);
}
