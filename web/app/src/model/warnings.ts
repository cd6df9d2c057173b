/** Changes of a contact's keys and signs of an attack, and the sentences about them. */

import type { Alarm } from '@iris/sdk';
import { displayName } from './directory.js';

/** Warnings that a browser keeps for a user. The oldest make room. */
const WARNINGS_MAX = 500;
/** Milliseconds in which the same warning is not repeated, unless it names a place in a conversation. */
const REPEAT_MS = 3_600_000;
/** People whom a sentence names. Of further ones it gives the number. */
const NAMED_MAX = 3;

export interface Warning extends Omit<Alarm, 'name' | 'reason'> {
  /** Only release 0.2 has stored `identity_changed`. */
  name: Alarm['name'] | 'identity_changed' | 'new_device';
  /** By this device's clock. */
  at: number;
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

/** Says what has happened, and what the person has to do. */
export function warningText({ name, user }: Pick<Warning, 'name' | 'user'>, me: string): string {
  const isMe = user === me;
  const who = isMe ? 'you' : displayName(user);
  const whose = isMe ? 'your' : `${who}’s`;
  switch (name) {
    case 'identity_changed':
      return isMe
        ? 'Your keys have changed. That happens when you get a new password by a link, or start over. If that was you, you do not have to do anything.'
        : `${whose} keys have changed. That happens after a forgotten password, a new invitation or a fresh start. You do not have to do anything.`;
    case 'new_device':
      return `${who} has added a device.`;
    case 'device_list_forked':
      return `The server gives conflicting information about ${whose} devices. Iris ignores it. Write nothing confidential until whoever runs the server has explained this.`;
    case 'device_list_cut':
      return `The server gives outdated information about ${whose} devices. Iris ignores it. Ask whoever runs the server whether it was restored from a backup.`;
    case 'invalid_key_event':
      return `Iris has blocked an attempt in ${whose} name to change who can read this chat. Tell whoever runs the server.`;
    case 'forged_message':
      return `A message in ${whose} name is forged, so Iris does not show it. Tell whoever runs the server.`;
    case 'plain_text':
      return `A message in ${whose} name came without encryption. Anybody could have written it, so Iris does not show it. Tell whoever runs the server.`;
    case 'transcript_mismatch':
      return isMe
        ? 'Your devices were not shown the same messages in this chat. Compare them to see what is missing.'
        : `You and ${who} were not shown the same messages in this chat. Ask them in person or on a call what is missing.`;
    case 'not_admitted':
      return `The server has listed ${who} as a member, although no member had let them in. They cannot read this chat until a member admits them.`;
  }
}

export function cannotReadText(users: readonly string[]): string {
  return `${namesOf(users)} cannot read encrypted messages until they update Iris or turn encryption on.`;
}

/** The server can lie about who holds an invitation's key, so links and keys that it holds get the same words. */
export function firstKeysText(users: readonly string[]): string {
  const verb = users.length === 1 ? 'has' : 'have';
  return `${namesOf(users)} ${verb} not signed in yet, and will find your messages here. Until their first sign-in, whoever has invited them or runs the server may be able to read this.`;
}

export function withoutKeysText(users: readonly string[]): string {
  const verb = users.length === 1 ? 'is' : 'are';
  return `${namesOf(users)} ${verb} not set up for encrypted messages. They get yours once they have signed in or updated Iris, and you are online.`;
}

/** Returns display names as a part of a sentence: “Ann, Bob, Cem and 4 others”. */
export function namesOf(users: readonly string[]): string {
  const named = users.length > NAMED_MAX + 1 ? users.slice(0, NAMED_MAX) : users;
  const parts = named.map(displayName);
  if (named.length < users.length) parts.push(`${users.length - named.length} others`);
  return new Intl.ListFormat('en-GB').format(parts);
}
