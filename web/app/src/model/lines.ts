/** The lines about encryption that stand between the messages of a chat. */

import type { Chat } from './chat.js';
import { displayName } from './directory.js';
import { keyChangeText, placeOfChange } from './past.js';
import { cannotReadText, firstKeysText, isAlarm, type Warning, warningText, withoutKeysText } from './warnings.js';
import { t } from './words.js';

/** A line between two messages. */
export interface Line {
  text: string;
  isAlarm: boolean;
  /** Label of a button. It opens the lock's panel, unless it gives the earlier messages back to the user `agreesTo`. */
  button?: string;
  agreesTo?: string;
}

/** A line, and the index of the item before which it stands. */
interface Placed extends Line {
  at: number;
}

/** Returns the lines of a chat, by the index of the item before which they stand. */
export function linesOf(chat: Chat, warnings: readonly Warning[], me: string): Map<number, Line[]> {
  const lines = new Map<number, Line[]>();
  for (const { at, ...line } of [...plainTextLines(chat), ...absenceLines(chat, me), ...keyChangeLines(chat, me), ...warningLines(chat, warnings, me), ...broughtBackLines(chat)]) {
    lines.set(at, [...(lines.get(at) ?? []), line]);
  }
  return lines;
}

/** Says where the plain text of an encrypted chat ends, and names the members who are left out since. */
function plainTextLines(chat: Chat): Placed[] {
  if (!chat.isEncrypted) return [];
  const { items } = chat.timeline;
  const lines: Placed[] = [];
  const lastPlain = items.findLastIndex((item) => chat.isPlain(item));
  if (lastPlain >= 0) lines.push({ at: lastPlain + 1, text: t('chat-plain-text-ends'), isAlarm: false });
  if (chat.shutOut.length > 0) lines.push({ at: items.length, text: cannotReadText(chat.shutOut), isAlarm: false });
  return lines;
}

/** Gives each identity reset one grey line. */
function keyChangeLines(chat: Chat, me: string): Placed[] {
  const { items, has_older } = chat.timeline.state.value;
  return chat.keyChanges.value.flatMap((change): Placed[] => {
    const line = { at: placeOfChange(change, items), text: keyChangeText(change, me), isAlarm: false };
    if (line.at === 0 && items.length > 0 && has_older) return [];
    return [change.can_agree ? { ...line, button: t('past-give', { name: displayName(change.user) }), agreesTo: change.user } : line];
  });
}

/** Tells a writer of the members who have never signed in, or cannot read for another reason. */
function absenceLines(chat: Chat, me: string): Placed[] {
  const { awaited, isEncrypted, shutOut } = chat;
  const withoutKeys = isEncrypted ? (chat.encryption.value?.without_keys ?? []) : [];
  const unreached = withoutKeys.filter((user) => !awaited.includes(user) && !shutOut.includes(user));
  return [...aboveFirstMessageTo(chat, me, awaited, firstKeysText), ...aboveFirstMessageTo(chat, me, unreached, withoutKeysText)];
}

/**
 * Puts one line above the user's first message since the last of `users` was added. An empty direct chat has it from the start.
 * Those who only read a group find the same words behind the lock.
 */
function aboveFirstMessageTo(chat: Chat, me: string, users: readonly string[], text: (users: readonly string[]) => string): Placed[] {
  if (users.length === 0) return [];
  const { items } = chat.timeline;
  const added = items.findLastIndex((item) => item.type === 'change' && users.includes(item.user));
  const own = items.findIndex((item, at) => at > added && item.type === 'message' && item.from === me);
  if (own < 0 && chat.isGroup) return [];
  return [{ at: own < 0 ? items.length : own, text: text(users), isAlarm: false }];
}

function warningLines(chat: Chat, warnings: readonly Warning[], me: string): Placed[] {
  const { items, has_older } = chat.timeline.state.value;
  return warnings
    .filter((warning) => concerns(warning, chat))
    .flatMap((warning): Placed[] => {
      const later = items.findIndex(({ seq, sent_at }) => seq === undefined || (warning.seq === undefined ? sent_at > warning.at : seq > warning.seq));
      if (later === 0 && has_older) return [];
      const line = { at: later < 0 ? items.length : later, text: warningText(warning, me), isAlarm: isAlarm(warning) };
      const isUndecided = warning.name === 'not_admitted' && chat.encryption.value?.not_admitted.includes(warning.user);
      return [isUndecided ? { ...line, button: t('chat-review') } : line];
    });
}

function broughtBackLines(chat: Chat): Placed[] {
  return chat.broughtBack.value.map(({ user, encrypted }) => {
    const name = displayName(user);
    const text = encrypted ? t('chat-brought-back-encrypted', { name }) : t('chat-brought-back', { name });
    return { at: chat.timeline.items.length, text, isAlarm: false };
  });
}

function concerns({ name, conversation, user }: Warning, chat: Chat): boolean {
  if (name === 'identity_changed' && chat.keyChanges.value.some((change) => change.user === user)) return false;
  if (conversation !== undefined) return conversation === chat.conversation;
  if (!chat.isGroup) return chat.user === user;
  return chat.members.value?.some((member) => member.user === user) || chat.timeline.items.some(({ from }) => from === user);
}
