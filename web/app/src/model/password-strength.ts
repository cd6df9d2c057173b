/** The rules for new passwords. Whoever has the server's data can guess a password offline, and the server never sees it to judge it. */

import { readOrganisation } from './organisation.js';
import { runWorker } from './run-worker.js';
import { t } from './words.js';

const CHARACTERS_MIN = 12;
const CHARACTERS_MAX = 256;
/** Guesses that a password has to withstand, by the estimate of zxcvbn. It is the threshold of that library's best score. */
const GUESSES_MIN = 1e10;

export interface StrengthJob {
  password: string;
  /** Words that somebody who knows the person would try first. */
  words: string[];
}

/** Returns a sentence that says why a password is not good enough, or nothing if it is. `names` are those of its user. */
export async function weaknessOf(typed: string, names: readonly string[]): Promise<string | undefined> {
  const password = typed.normalize('NFKC');
  const { length } = [...password];
  if (length < CHARACTERS_MIN || length > CHARACTERS_MAX) return t('password-rules-password-12-256-characters');
  const { name: organisation } = await readOrganisation();
  const words = [...names, organisation ?? '', location.hostname, 'Iris'].flatMap(wordsOf);
  const job: StrengthJob = { password, words };
  const guesses = await runWorker<number>(new URL('strength.js', import.meta.url), job);
  return guesses < GUESSES_MIN ? t('password-rules-password-too-easy-guess') : undefined;
}

/** Returns a name as it is, without its separators, and in its parts. */
function wordsOf(name: string): string[] {
  const parts = name.normalize('NFKC').split(/[^\p{L}\p{N}]+/u);
  return [name, parts.join(''), ...parts].filter((word) => word !== '');
}
