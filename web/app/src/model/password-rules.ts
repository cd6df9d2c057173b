/** Rules for new passwords. They are those of the server, which cannot apply them to a password that it does not see. */

import COMMON from '../../../../crates/http-api/src/common_passwords.txt';

const CHARACTERS_MIN = 12;
const CHARACTERS_MAX = 256;
/** Rows of keys and characters, parts of which are easy to guess. */
const SEQUENCES = ['0123456789012345678901234567890', 'abcdefghijklmnopqrstuvwxyz', 'qwertyuiopasdfghjklzxcvbnm'];

/** Returns a sentence that says why `user` cannot have this password, or nothing if it is good. */
export function weaknessOf(password: string, user: string): string | undefined {
  const { length } = [...password];
  if (length < CHARACTERS_MIN || length > CHARACTERS_MAX) return 'A password has 12 to 256 characters. A few words are easy to remember.';
  const folded = password.toLowerCase();
  const isCommon = COMMON.split('\n').includes(folded) || SEQUENCES.some((row) => row.includes(folded));
  if (isCommon || new Set(folded).size < CHARACTERS_MIN / 2) return 'This password is too easy to guess. Choose a few words that do not belong together.';
  const withoutName = folded.replaceAll(user.toLowerCase(), '');
  if (user.length > 2 && [...withoutName].length < CHARACTERS_MIN - 2) return 'This password is little more than your user name. Choose another.';
  return undefined;
}
