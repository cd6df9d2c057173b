/** Changes of groups in sentences. */

import type { Change } from '@iris/sdk';
import { displayName } from './directory.js';
import { harmless } from './hidden.js';

/** Describes a change that the user `by` made, for the user `me`. */
export function changeText(change: Change, by: string, me: string): string {
  const who = by === me ? 'You' : displayName(by);
  const whom = (user: string) => (user === me ? 'you' : displayName(user));
  switch (change.change) {
    case 'created':
      return `${who} created the group “${harmless(change.name)}”`;
    case 'invited':
      return `${who} invited ${whom(change.user)}`;
    case 'added':
      return `${who} added ${whom(change.user)}`;
    case 'joined':
      return `${who} joined`;
    case 'removed':
      return `${who} removed ${whom(change.user)}`;
    case 'left':
      return change.owner === undefined ? `${who} left` : `${who} left; ${whom(change.owner)} ${change.owner === me ? 'are' : 'is'} the owner now`;
    case 'renamed':
      return `${who} renamed the group to “${harmless(change.name)}”`;
    case 'described':
      return change.description === '' ? `${who} removed the description` : `${who} changed the description`;
    case 'role':
      return `${who} made ${whom(change.user)} ${change.role}`;
    case 'policy':
      return `${who} changed what members may do`;
    default:
      return `${who} changed the group`;
  }
}
