/** The one suggestion to replace a password that the rules for new ones would refuse. */

import { signal } from '@preact/signals';
import { withStorage } from './kept-links.js';
import { weaknessOf } from './password-strength.js';

/** The user whose password is weak. It is only in memory, because it would tell a thief of this disk where guessing pays. */
export const weakPasswordOf = signal<string | undefined>(undefined);

/** Judges a password that has just signed in, unless this browser has judged one of that user before. */
export function judgeOnce(user: string, typed: string): void {
  const key = `iris.password-judged:${user}`;
  if (withStorage((storage) => storage.getItem(key)) === 'true') return;
  const judged = (weakness: string | undefined): void => {
    withStorage((storage) => storage.setItem(key, 'true'));
    if (weakness !== undefined) weakPasswordOf.value = user;
  };
  // After a failure the next sign-in tries again.
  weaknessOf(typed, [user]).then(judged, () => undefined);
}
