/** What messages and changes of groups have in common. */

import type { Entry, Last, Message } from '@iris/sdk';
import { t } from './words.js';

/** The kind that the list of conversations gives to a last message that the server has lost. Nobody is its author. */
const LOST = 255;
/** The kind of a message that is not decrypted. */
const ENCRYPTED = 2;

/** The reasons why a message has no text, by its kind. */
const UNREADABLE: Record<number, Message['unreadable']> = { [ENCRYPTED]: 'waiting', 250: 'no_key', 251: 'unsupported', 252: 'rejected' };

/** Returns the words that stand for a message without a text. */
function placeholderOf(kind = 0): string {
  const reason = UNREADABLE[kind];
  return reason ? t(`unreadable-${reason}`) : t('message-other-kind', { kind });
}

/** Returns `true` for a message whose keys have not come, and for its line in the list of conversations. */
export function isUndecrypted(message: Entry | Last): boolean {
  return 'kind' in message && message.kind === ENCRYPTED;
}

/** Returns a message in one line, for the list of chats and for notifications. A doubtful text is never shown without a mark. */
export function previewOf(message: Message | Last): string {
  if (typeof message.text !== 'string') return placeholderOf('kind' in message ? message.kind : undefined);
  return message.doubtful ? t('message-unverified', { text: message.text.trimStart() }) : message.text.trimStart();
}

/** Returns the user who wrote a message or changed a group. */
export function authorOf(entry: Entry): string {
  return 'change' in entry ? entry.by : entry.from;
}

/** The server has lost the last message of a conversation. */
export function isLost(last: Last): boolean {
  return 'kind' in last && last.kind === LOST;
}
