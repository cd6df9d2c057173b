/** The person's choice of a language. It is kept in this browser. */

import { type Language, bestLanguage } from './words.js';

export type LanguageChoice = Language | 'system';

const KEY = 'iris.language';

export function languageChoice(): LanguageChoice {
  try {
    const kept = localStorage.getItem(KEY);
    return kept === null || kept === 'system' ? 'system' : bestLanguage([kept]);
  } catch {
    return 'system';
  }
}

/** Returns the language that the page should use. */
export function wantedLanguage(): Language {
  const choice = languageChoice();
  return choice === 'system' ? bestLanguage(navigator.languages) : choice;
}

/** Keeps the choice, and loads the page again in that language. */
export function chooseLanguage(choice: LanguageChoice): void {
  localStorage.setItem(KEY, choice);
  location.reload();
}
