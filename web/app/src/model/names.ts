/** Names of people as they are typed: with other capitals, blanks around them, or in wide letters. */

import { t } from './words.js';

/** What the protocol calls a name. */
const NAME = /^[A-Za-z0-9._@+-]{1,64}$/;
export const NAME_RULE = t('names-names-1-64-letters');

export function isName(text: unknown): text is string {
  return typeof text === 'string' && NAME.test(text);
}

/** What nobody sees, but keyboards and copied texts bring. */
const INVISIBLE = /[\p{Cf}\p{Cc}\p{Z}]/gu;

/** The text in the one form in which texts are compared. */
export function fold(text: string): string {
  return text.normalize('NFKC').toLowerCase();
}

/** Characters that NFKD leaves alone, and what people type in their place. */
const TYPED_AS: Record<string, string> = { ß: 'ss', æ: 'ae', œ: 'oe', þ: 'th', ð: 'd', đ: 'd', ı: 'i', ł: 'l', ø: 'o', ς: 'σ', '’': "'", '„': '"', '“': '"', '”': '"', '–': '-' };

/** Returns a name or text as it is compared with typed words: without accents and capitals. */
export function searchable(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/[^ -~]/g, (character) => TYPED_AS[character] ?? character);
}

export type Typed =
  | { is: 'nothing' }
  /** It breaks the rules for names. */
  | { is: 'invalid' }
  /** Somebody the client knows of. */
  | { is: 'known'; user: string }
  /** Several people have this name, with other capitals. */
  | { is: 'ambiguous'; users: string[] }
  /** The directory has not answered yet. */
  | { is: 'searching' }
  /** The directory has nobody of this name. */
  | { is: 'nobody' }
  /** Nobody the client knows of. The server does not tell whether there is such a person. */
  | { is: 'unknown'; user: string };

/** Finds who is meant by a typed name. */
export function findPerson(typed: string, known: readonly string[]): Typed {
  const name = typed.normalize('NFKC').replace(INVISIBLE, '');
  if (name === '') return { is: 'nothing' };
  if (known.includes(name)) return { is: 'known', user: name };
  const alike = known.filter((user) => fold(user) === fold(name));
  const [first] = alike;
  if (alike.length > 1) return { is: 'ambiguous', users: alike };
  if (first !== undefined) return { is: 'known', user: first };
  // People put an @ before names.
  if (name.startsWith('@') && name.length > 1) {
    const without = findPerson(name.slice(1), known);
    if (without.is !== 'unknown') return without;
  }
  return isName(name) ? { is: 'unknown', user: name } : { is: 'invalid' };
}

/** What to say about a typed name before anything is done with it. */
export function aboutName(typed: Typed): string {
  switch (typed.is) {
    case 'ambiguous':
      return t('names-there-more-than-one', { users: typed.users.join(', ') });
    case 'searching':
      return t('names-searching');
    case 'nobody':
      return t('nobody-here-has-such');
    case 'unknown':
      return t('names-do-not-know-anybody', { user: typed.user });
    default:
      return NAME_RULE;
  }
}
