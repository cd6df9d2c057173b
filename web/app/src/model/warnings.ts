/** Changes of a contact's keys, and signs of an attack, as lines between the messages of a chat. */

import type { Alarm, Entry } from '@iris/sdk';
import type { Chat } from './chat.js';
import { displayName } from './directory.js';
import { authorOf } from './entry.js';

/** Warnings that a browser keeps for a user. The oldest make room. */
const WARNINGS_MAX = 500;
/** Milliseconds in which the same warning is not repeated, unless it names a place in a conversation. */
const REPEAT_MS = 3_600_000;

export interface Warning extends Omit<Alarm, 'name' | 'reason'> {
  name: Alarm['name'] | 'identity_changed' | 'new_device';
  /** By this device's clock. */
  at: number;
}

/** A line between two messages. */
export interface Line {
  text: string;
  isAlarm: boolean;
}

export function isAlarm({ name }: Warning): boolean {
  return name !== 'identity_changed' && name !== 'new_device';
}

/** Returns the list with one more warning, or the same list if that only repeats an alarm. */
export function withWarning(warnings: readonly Warning[], warning: Warning): readonly Warning[] {
  const subject = ({ name, user, conversation, seq, key_event }: Warning) => [name, user, conversation, seq, key_event].join();
  const hasPlace = warning.seq !== undefined || warning.key_event !== undefined;
  const repeats = (other: Warning) => subject(other) === subject(warning) && (hasPlace || warning.at - other.at < REPEAT_MS);
  return isAlarm(warning) && warnings.some(repeats) ? warnings : [...warnings, warning].slice(-WARNINGS_MAX);
}

export function warningText({ name, user }: Warning, me: string): string {
  const who = user === me ? 'you' : displayName(user);
  const whose = user === me ? 'your' : `${who}’s`;
  switch (name) {
    case 'identity_changed':
      return `Your safety number with ${who} has changed. They have started over with new keys, or somebody poses as them.`;
    case 'new_device':
      return `${who} has added a device.`;
    case 'device_list_forked':
      return `The server shows a list of ${whose} devices that contradicts the known one. Iris keeps to the known one.`;
    case 'device_list_cut':
      return `The server shows an outdated list of ${whose} devices. It was restored from a backup, or hides a change.`;
    case 'invalid_key_event':
      return `The server or ${who} tried to change the keys of this chat in a way that is not allowed. It had no effect.`;
    case 'forged_message':
      return `A message in ${whose} name is forged.`;
    case 'plain_text':
      return `A message in ${whose} name is not encrypted, although this chat is.`;
    case 'transcript_mismatch':
      return `The server has shown ${user === me ? 'your devices' : `you and ${who}`} different messages in this chat.`;
    case 'not_admitted':
      return `The server has listed ${who} as a member, although no member had let them in. They get no keys until a member admits them: see the lock above.`;
  }
}

export function confirmationText(by: string): string {
  return `This browser trusts the list of members on the word of ${displayName(by)}. If you do not, do not write here.`;
}

export function cannotReadText(users: readonly string[]): string {
  const names = users.map(displayName).join(', ');
  return `${names} cannot read encrypted messages until they update Iris or turn encryption on.`;
}

/** Returns the lines of a chat, by the index of the loaded entry before which they stand. */
export function linesOf(chat: Chat, warnings: readonly Warning[], me: string): Map<number, Line[]> {
  const { timeline } = chat;
  const { entries } = timeline;
  const lines = new Map<number, Line[]>();
  const add = (at: number, line: Line) => lines.set(at, [...(lines.get(at) ?? []), line]);
  const from = chat.encryption.value?.encrypted_from ?? 0;
  const first = timeline.indexOf(from);
  if (from > 0 && entries.slice(0, first).some(isText)) add(first, { text: 'Older messages are not encrypted end to end.', isAlarm: false });
  if (from > 0 && chat.shutOut.length > 0) add(entries.length, { text: cannotReadText(chat.shutOut), isAlarm: false });
  const by = chat.encryption.value?.confirmed_by;
  if (by !== undefined) {
    // The line stays at the end until the user has written, so that the server cannot bury it under messages.
    const own = entries.findIndex((entry) => !('change' in entry) && entry.from === me && entry.encrypted && !entry.doubtful);
    if (own < 0 || timeline.atStart) add(own < 0 ? entries.length : own, { text: confirmationText(by), isAlarm: false });
  }
  for (const warning of warnings.filter((one) => concerns(one, chat))) {
    const later = warning.seq === undefined ? entries.findIndex(({ sent_at }) => sent_at > warning.at) : timeline.indexOf(warning.seq + 1);
    if (later !== 0 || timeline.atStart) add(later < 0 ? entries.length : later, { text: warningText(warning, me), isAlarm: isAlarm(warning) });
  }
  return lines;
}

/** Returns `true` for a message that has a text. */
export function isText(entry: Entry): boolean {
  return !('change' in entry) && entry.text !== undefined;
}

function concerns({ conversation, user }: Warning, chat: Chat): boolean {
  if (conversation !== undefined) return conversation === chat.conversation;
  if (!chat.isGroup) return chat.user === user;
  return chat.members.value?.some((member) => member.user === user) || chat.timeline.entries.some((entry) => authorOf(entry) === user);
}
