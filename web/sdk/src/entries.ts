/** Functions on the entries of a conversation's history. */

import type { Entry, Member, Message, With } from './events.js';

/** Names the conversation of a message. */
export function withOf(entry: Entry): With {
  if ('change' in entry) return { group: entry.group };
  return entry.group === undefined ? { with: entry.to ?? entry.from } : { group: entry.group };
}

/** The event for a message or a change of a group. */
export function entryEvent(entry: Entry): { name: 'message'; value: Message } | { name: 'member'; value: Member } {
  return 'change' in entry ? { name: 'member', value: entry } : { name: 'message', value: entry };
}
