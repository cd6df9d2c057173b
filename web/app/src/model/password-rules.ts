/** Rules for new passwords. They are those of the server, which cannot apply them to a password that it does not see. */

import COMMON from '../../../../crates/http-api/src/common_passwords.txt';
import { t } from './words.js';

const CHARACTERS_MIN = 12;
const CHARACTERS_MAX = 256;
/** Rows of keys and characters, parts of which are easy to guess. */
const SEQUENCES = ['0123456789012345678901234567890', 'abcdefghijklmnopqrstuvwxyz', 'qwertyuiopasdfghjklzxcvbnm'];

/** Returns a sentence that says why `user` cannot have this password, or nothing if it is good. */
export function weaknessOf(password: string, user: string): string | undefined {
  const { length } = [...password];
  if (length < CHARACTERS_MIN || length > CHARACTERS_MAX) return t('password-rules-password-12-256-characters');
  const folded = password.toLowerCase();
  const isCommon = COMMON.split('\n').includes(folded) || SEQUENCES.some((row) => row.includes(folded));
  if (isCommon || new Set(folded).size < CHARACTERS_MIN / 2) return t('password-rules-password-too-easy-guess');
  const withoutName = folded.replaceAll(user.toLowerCase(), '');
  if (user.length > 2 && [...withoutName].length < CHARACTERS_MIN - 2) return t('password-rules-password-little-more-than');
  return undefined;
}
