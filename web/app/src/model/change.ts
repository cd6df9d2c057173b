/** Changes of groups in sentences. */

import type { Change, Item } from '@iris/sdk';
import { displayName } from './directory.js';
import { harmless } from './hidden.js';
import { type Variables, t } from './words.js';

/** The settings of a group, as a change states them. */
export type Settings = Pick<Extract<Change, { change: 'policy' }>, 'policy' | 'open'>;

/** Returns the last settings among `items`, unless later ones may be missing: lost, removed, or from a time without the user `me`. */
export function lastSettings(items: readonly Item[], me: string): Settings | undefined {
  for (const item of items.toReversed()) {
    if (item.type === 'lost' || item.type === 'removed') return undefined;
    if (item.type !== 'change') continue;
    if (item.change === 'policy') return item;
    if ((item.change === 'added' && item.user === me) || (item.change === 'joined' && item.from === me)) return undefined;
  }
  return undefined;
}

/** Describes a change that the user `by` made, for the user `me`. `before` are the group's settings until then, if they are known. */
export function changeText(change: Change | Extract<Item, { type: 'change' }>, by: string, me: string, before?: Settings): string {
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
      return settingsText(change, before, actor);
    default:
      return t('change-other', actor);
  }
}

/** Describes what is new in the settings. Without those from `before`, it says who reads the history, which matters most. */
function settingsText({ policy, open }: Settings, before: Settings | undefined, actor: Variables): string {
  if (open && !before?.open) return t('change-policy-open', actor);
  if (!open && before?.open) return t('change-policy-closed', actor);
  if (!policy.includes('open_history')) return t('change-policy', actor);
  if (!before?.policy.includes('open_history')) return t('change-policy-history', actor);
  // The server records settings that are unchanged only when an admin shares the history.
  return policy.join() === before.policy.join() ? t('change-policy-shared', actor) : t('change-policy', actor);
}
