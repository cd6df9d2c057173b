/** Changes of groups in sentences. */

import type { Change, Item } from '@iris/sdk';
import { displayName } from './directory.js';
import { harmless } from './hidden.js';
import { type Variables, t } from './words.js';

/** Describes a change that the user `by` made, for the user `me`. */
export function changeText(change: Change | Extract<Item, { type: 'change' }>, by: string, me: string): string {
  // A sentence about the reader has other forms, so the catalogue learns who is meant.
  const actor = { who: displayName(by), by: by === me ? 'me' : 'other' };
  const about = (user: string): Variables => ({ ...actor, whom: displayName(user), to: user === me ? 'me' : 'other' });
  switch (change.change) {
    case 'created':
      return t('change-created', { ...actor, title: harmless(change.name) });
    case 'invited':
      return change.user === by ? t('change-asked', actor) : t('change-invited', about(change.user));
    case 'added':
      return t('change-added', about(change.user));
    case 'joined':
      return t('change-joined', actor);
    case 'removed':
      return t('change-removed', about(change.user));
    case 'left':
      return change.owner === undefined ? t('change-left', actor) : t('change-left-with-successor', about(change.owner));
    case 'renamed':
      return t('change-renamed', { ...actor, title: harmless(change.name) });
    case 'described':
      return t(change.description === '' ? 'change-description-removed' : 'change-described', actor);
    case 'role':
      return t('change-role', { ...about(change.user), role: t('group-role', { role: change.role }) });
    case 'policy':
      if (change.open) return t('change-policy-open', actor);
      return t(change.policy.includes('open_history') ? 'change-policy-history' : 'change-policy', actor);
    default:
      return t('change-other', actor);
  }
}
