/** The lines about encryption that stand between the messages of a chat. */

import type { Chat } from './chat.js';
import { displayName } from './directory.js';
import { authorOf } from './entry.js';
import { cannotReadText, firstKeysText, isAlarm, type Warning, warningText, withoutKeysText } from './warnings.js';

/** A line between two messages. */
export interface Line {
  text: string;
  isAlarm: boolean;
  /** Label of a button that opens the lock's panel. */
  button?: string;
}

/** A line, and the index of the loaded entry before which it stands. */
interface Placed extends Line {
  at: number;
}

/** Returns the lines of a chat, by the index of the loaded entry before which they stand. */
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
  const { entries } = chat.timeline;
  const lines: Placed[] = [];
  const lastPlain = entries.findLastIndex((entry) => chat.isPlain(entry));
  if (lastPlain >= 0) lines.push({ at: lastPlain + 1, text: 'Older messages are not encrypted. From here on, they are.', isAlarm: false });
  if (chat.shutOut.length > 0) lines.push({ at: entries.length, text: cannotReadText(chat.shutOut), isAlarm: false });
  return lines;
}

/** Gives each identity reset one grey line. */
function keyChangeLines(chat: Chat, me: string): Placed[] {
  const { entries, atStart } = chat.timeline;
  return chat.keyChanges.value.flatMap(({ user, at, after }): Placed[] => {
    const later = entries.findIndex(({ seq, sent_at }) => seq > after && sent_at > at);
    if (later === 0 && !atStart) return [];
    return [{ at: later < 0 ? entries.length : later, text: warningText({ name: 'identity_changed', user }, me), isAlarm: false }];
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
  const { entries } = chat.timeline;
  const added = entries.findLastIndex((entry) => 'change' in entry && users.includes(entry.user));
  const own = entries.findIndex((entry, at) => at > added && !('change' in entry) && entry.from === me);
  if (own < 0 && chat.isGroup) return [];
  return [{ at: own < 0 ? entries.length : own, text: text(users), isAlarm: false }];
}

function warningLines(chat: Chat, warnings: readonly Warning[], me: string): Placed[] {
  const { timeline } = chat;
  const { entries } = timeline;
  return warnings
    .filter((warning) => concerns(warning, chat))
    .flatMap((warning): Placed[] => {
      const later = warning.seq === undefined ? entries.findIndex(({ sent_at }) => sent_at > warning.at) : timeline.indexOf(warning.seq + 1);
      if (later === 0 && !timeline.atStart) return [];
      const line = { at: later < 0 ? entries.length : later, text: warningText(warning, me), isAlarm: isAlarm(warning) };
      const isUndecided = warning.name === 'not_admitted' && chat.encryption.value?.not_admitted.includes(warning.user);
      return [isUndecided ? { ...line, button: 'Review' } : line];
    });
}

function broughtBackLines(chat: Chat): Placed[] {
  return chat.broughtBack.value.map(({ user, encrypted }) => {
    const outcome = encrypted ? 'They cannot read what you write.' : 'They read along until they are removed again.';
    const text = `${displayName(user)} was no longer in this group, but the server was restored from a backup that still lists them. ${outcome}`;
    return { at: chat.timeline.entries.length, text, isAlarm: false };
  });
}

function concerns({ name, conversation, user }: Warning, chat: Chat): boolean {
  if (name === 'identity_changed' && chat.keyChanges.value.some((change) => change.user === user)) return false;
  if (conversation !== undefined) return conversation === chat.conversation;
  if (!chat.isGroup) return chat.user === user;
  return chat.members.value?.some((member) => member.user === user) || chat.timeline.entries.some((entry) => authorOf(entry) === user);
}
