/** The earlier messages of somebody who has started over: they stay closed until a member gives them back. */

import type { Item, KeyChange } from '@iris/sdk';
import type { Chat } from './chat.js';
import { displayName } from './directory.js';
import { namesOf, warningText } from './warnings.js';
import { t } from './words.js';

/** Returns the line about a change of keys, with what has become of the earlier messages. */
export function keyChangeText({ user, can_agree, added = [], agreed_by }: KeyChange, me: string): string {
  const name = displayName(user);
  const sentences = [warningText({ name: 'identity_changed', user }, me)];
  if (agreed_by === me) sentences.push(t('past-given-by-you', { name }));
  else if (agreed_by !== undefined) sentences.push(t('past-given', { by: displayName(agreed_by), person: user === me ? 'me' : 'other', name }));
  if (can_agree) sentences.push(t('past-make-sure', { name }));
  if (can_agree && added.length > 0) sentences.push(t('past-added', { name, names: namesOf(added), count: added.length }));
  return sentences.join(' ');
}

/** Returns the index of the item before which the line about a change of keys stands. */
export function placeOfChange({ at, after }: KeyChange, items: readonly Item[]): number {
  const later = items.findIndex(({ seq, sent_at }) => seq === undefined || (seq > after && sent_at > at));
  return later < 0 ? items.length : later;
}

/** Returns `true` for an item whose key this device cannot expect. */
export function isClosed(item: Item): boolean {
  return item.type === 'unreadable' && item.unreadable === 'no_key';
}

/** Returns `true` for an item from before the user's new keys that those do not open. */
export function isBeforeNewKeys(chat: Chat, item: Item, me: string): boolean {
  return isClosed(item) && chat.keyChanges.value.some((change) => change.user === me && placeOfChange(change, [item]) > 0);
}

/** Returns `true` while the user has started over, and no member has given the earlier messages back. */
export function isPastClosed(chat: Chat, me: string): boolean {
  return chat.keyChanges.value.findLast(({ user }) => user === me)?.past_closed === true;
}

/**
 * Returns the number of the first items for which one line stands, because the user's new keys do not open them. All older
 * history is then closed, too.
 */
export function closedCount(chat: Chat, me: string): number {
  const own = chat.keyChanges.value.findLast(({ user }) => user === me);
  // After an agreement, the line stays until the keys have opened the messages.
  if (!own || (!own.past_closed && own.agreed_by === undefined)) return 0;
  const { items } = chat.timeline;
  const earlier = items.slice(0, placeOfChange(own, items));
  const firstOpen = earlier.findIndex((item) => item.type === 'message');
  return earlier.slice(0, firstOpen < 0 ? undefined : firstOpen).findLastIndex(isClosed) + 1;
}
