/** What messages and changes of groups have in common. */

import type { Entry, Last, Message } from '@iris/sdk';

/** The kind that the list of conversations gives to a last message that the server has lost. Nobody is its author. */
const LOST = 255;
/** The kind of a message that is not decrypted. */
const ENCRYPTED = 2;
/** The kind of such a message if its keys are not expected. */
const NO_KEY = 250;

/** The words in place of a message without a text, by its kind. */
const PLACEHOLDERS: Record<number, string> = {
  [ENCRYPTED]: 'Waiting for this message. It appears when its sender is next online.',
  [NO_KEY]: 'This device cannot open this message. If you need it, ask the sender to send it again.',
  251: 'This version of Iris cannot show this message.',
  252: 'Not shown: this message may be forged.',
};

/** Returns the words that stand for a message without a text. */
export function placeholderOf(kind = 0, isOwn = false): string {
  if (kind === NO_KEY && isOwn) return 'This device cannot open this message.';
  return PLACEHOLDERS[kind] ?? `Message of kind ${kind}; this client cannot show it.`;
}

/** Returns `true` for a message whose keys have not come, and for its line in the list of conversations. */
export function isUndecrypted(message: Entry | Last): boolean {
  return 'kind' in message && message.kind === ENCRYPTED;
}

/** Returns `true` for a message that a decrypted one can still replace. */
export function lacksKey(entry: Entry): boolean {
  return 'kind' in entry && (entry.kind === ENCRYPTED || entry.kind === NO_KEY);
}

/** Returns `true` for a text that somebody else than its author may have written. */
export function isDoubtful(message: Entry | Last): boolean {
  return 'doubtful' in message && message.doubtful === true;
}

/** Returns a message in one line, for the list of chats and for notifications. A doubtful text is never shown without a mark. */
export function previewOf(message: Message | Last): string {
  if (typeof message.text !== 'string') return placeholderOf('kind' in message ? message.kind : undefined);
  return isDoubtful(message) ? `Sender not verified: ${message.text.trimStart()}` : message.text.trimStart();
}

/** Returns the user who wrote a message or changed a group. */
export function authorOf(entry: Entry): string {
  return 'change' in entry ? entry.by : entry.from;
}

/** Returns the text of a message. Empty for everything else. */
export function textOf(entry: Entry): string {
  return 'change' in entry ? '' : (entry.text ?? '');
}

/** The server has lost the last message of a conversation. */
export function isLost(last: Last): boolean {
  return 'kind' in last && last.kind === LOST;
}

/** Returns what the list of conversations shows of an entry. */
export function lastOf(entry: Entry): Last {
  if ('change' in entry) return { ...entry, from: entry.by, text: null };
  const { from, sent_at, text, kind = 0, doubtful } = entry;
  return text === undefined ? { from, sent_at, text: null, kind } : { from, sent_at, text, ...(doubtful && { doubtful }) };
}
