/** Sentences about what brings a user's messages back. */

import type { User } from './server.js';

const NAMES = { password: 'the password', passkey: 'a passkey', written_key: 'a recovery key' };

/** Returns `true` if the user has begun, and nothing is known that brings the messages back. */
export function lacksRecovery({ state, ways_back }: User): boolean {
  return state === 'active' && ways_back?.length === 0;
}

export function aboutRecovery(user: User): string {
  if (lacksRecovery(user)) return `If ${user.name} loses all devices, the messages are lost too. Iris tells ${user.name} how to change that.`;
  if (!user.ways_back?.length) return '';
  return `After the loss of all devices, ${user.ways_back.map((way) => NAMES[way]).join(' or ')} brings the messages back.`;
}

/** Returns what a recovery link does, and what it cannot do. */
export function aboutRecoveryLink({ name, ways_back }: User): string {
  const key = ways_back?.includes('written_key') ? ', or the recovery key' : '';
  const instead = ways_back?.some((way) => way !== 'written_key') ? ` If ${name} can still sign in, that brings them back, and no link is needed.` : '';
  return (
    'Whoever has the link gets this account. Using it replaces the password and the passkeys, and signs out all devices. ' +
    `The link does not bring back earlier messages: that takes a device on which ${name} has read them${key}. Otherwise they are gone for good.${instead}`
  );
}
