/** Changes of a contact's keys and signs of an attack, and the sentences about them. */

import type { Alarm } from '@iris/sdk';
import { displayName } from './directory.js';
import { language, t } from './words.js';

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
  const who = displayName(user);
  const person = isMe ? 'me' : 'other';
  switch (name) {
    case 'identity_changed':
      return isMe
        ? t('warnings-keys-changed-happens-when')
        : t('warnings-keys-changed-happens-after', { name: who });
    case 'new_device':
      return t('warnings-has-added-device', { name: who });
    case 'device_list_forked':
      return t('warnings-server-gives-conflicting-information', { person, name: who });
    case 'device_list_cut':
      return t('warnings-server-gives-outdated-information', { person, name: who });
    case 'invalid_key_event':
      return t('warnings-iris-blocked-attempt-in', { person, name: who });
    case 'forged_message':
      return t('warnings-message-in-name-forged', { person, name: who });
    case 'plain_text':
      return t('warnings-message-in-name-came', { person, name: who });
    case 'transcript_mismatch':
      return isMe
        ? t('warnings-devices-were-not-shown')
        : t('warnings-were-not-shown-same', { name: who });
    case 'not_admitted':
      return t('warnings-server-listed-as-member', { person, name: who });
  }
}

export function cannotReadText(users: readonly string[]): string {
  return t('warnings-cannot-read-encrypted-messages', { names: namesOf(users) });
}

/** The server can lie about who holds an invitation's key, so links and keys that it holds get the same words. */
export function firstKeysText(users: readonly string[]): string {
  return t('warnings-not-signed-in-yet', { names: namesOf(users), count: users.length });
}

export function withoutKeysText(users: readonly string[]): string {
  return t('warnings-not-set-up-for', { names: namesOf(users), count: users.length });
}

/** Returns display names as a part of a sentence: “Ann, Bob, Cem and 4 others”. */
export function namesOf(users: readonly string[]): string {
  const named = users.length > NAMED_MAX + 1 ? users.slice(0, NAMED_MAX) : users;
  const parts = named.map(displayName);
  if (named.length < users.length) parts.push(t('warnings-others', { count: users.length - named.length }));
  return new Intl.ListFormat(language() === 'en' ? 'en-GB' : language()).format(parts);
}
