/** The words of the interface, from the Fluent catalogues in `locales/`. */

import { FluentBundle, FluentResource } from '@fluent/bundle';

/** The English catalogue. The build puts it into each script, so that there are words even if nothing else loads. */
declare const ENGLISH_CATALOGUE: string;

/** The languages that have a catalogue, each with its own name. */
export const LANGUAGES = { en: 'English', de: 'Deutsch' } as const;

export type Language = keyof typeof LANGUAGES;

/** Values for the variables of a message. A number is formatted for the language, and can select a plural. */
export type Variables = Record<string, string | number>;

let bundle: FluentBundle = bundleOf('en', ENGLISH_CATALOGUE);

function bundleOf(language: Language, catalogue: string): FluentBundle {
  // Isolating marks would be copied with the text, and names cannot contain characters that change the direction.
  const made = new FluentBundle(language, { useIsolating: false });
  made.addResource(new FluentResource(catalogue));
  return made;
}

/** Returns the message `id` in the language in use. The build checks that every catalogue has it. */
export function t(id: string, variables: Variables = {}): string {
  const pattern = bundle.getMessage(id)?.value;
  return pattern ? bundle.formatPattern(pattern, variables, []) : id;
}

/** Returns `true` if there is a message `id`. For ids that are made from a word of the server. */
export function hasWords(id: string): boolean {
  return bundle.hasMessage(id);
}

/** Returns the language in use. */
export function language(): Language {
  return bundle.locales[0] as Language;
}

/** Returns the first of some language tags that has a catalogue, or else English. */
export function bestLanguage(tags: readonly string[]): Language {
  const primary = tags.map((tag) => tag.toLowerCase().split('-')[0] ?? '');
  return primary.find((tag): tag is Language => Object.hasOwn(LANGUAGES, tag)) ?? 'en';
}

/** Returns the locale for dates and numbers: the browser's, if it is of the language in use or of none that Iris has. */
export function locale(): string {
  const own = globalThis.navigator?.language ?? 'en';
  return bestLanguage([own]) === language() && isLanguageTag(own) ? own : language();
}

/** Returns `false` for a name like `C`, which WebKit passes on from the system. */
function isLanguageTag(tag: string): boolean {
  try {
    return Intl.getCanonicalLocales(tag).length > 0;
  } catch {
    return false;
  }
}

/** Loads a catalogue and uses it. If that fails, the words stay as they are, because a page in English is better than none. */
export async function loadLanguage(wanted: Language, get: (path: string) => Promise<Response> = fetch): Promise<void> {
  if (wanted === language()) return;
  if (wanted === 'en') {
    bundle = bundleOf('en', ENGLISH_CATALOGUE);
    return;
  }
  try {
    const response = await get(`/assets/words-${wanted}.txt`);
    if (response.ok) bundle = bundleOf(wanted, await response.text());
  } catch (error) {
    console.error('iris: the catalogue cannot be loaded', error);
  }
}
