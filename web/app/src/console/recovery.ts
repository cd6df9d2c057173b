/** Sentences about what brings a user's messages back. */

import { t } from '../model/words.js';
import type { User } from './server.js';

const NAMES = { password: t('console-password'), passkey: t('console-a-passkey'), written_key: t('console-recovery-key') };

/** Returns `true` if the user has begun, and nothing is known that brings the messages back. */
export function lacksRecovery({ state, ways_back, password, passkeys }: User): boolean {
  // The users of a bot may have only tokens, and a recovery key of which the server knows nothing.
  return state === 'active' && (password || passkeys > 0) && ways_back?.length === 0;
}

export function aboutRecovery(user: User): string {
  if (lacksRecovery(user)) return t('console-if-loses-all-devices', { name: user.name });
  if (!user.ways_back?.length) return '';
  return t('console-after-loss-all-devices', { ways: user.ways_back.map((way) => NAMES[way]).join(t('or')) });
}

/** Returns what a recovery link does, and what it cannot do. */
export function aboutRecoveryLink({ name, ways_back }: User): string {
  const key = ways_back?.includes('written_key') ? t('console-or-recovery-key') : '';
  const instead = ways_back?.some((way) => way !== 'written_key') ? t('console-if-can-still-sign', { name }) : '';
  return (
    t('console-whoever-link-gets-account') +
    t('console-link-does-not-bring', { name, key, instead })
  );
}
