// Reads and checks the Fluent catalogues of the web client. A catalogue is a folder in `app/locales/`.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@fluent/syntax';

const APP = join(import.meta.dirname, 'app');

/** @type {string[]} */
export const LANGUAGES = readdirSync(join(APP, 'locales'));

/** @type {(folder: string, name: RegExp) => string} Returns the contents of all files below `folder` with such a name. */
function contents(folder, name) {
  const files = readdirSync(join(APP, folder), { recursive: true }).filter((file) => name.test(file));
  return files.sort().map((file) => readFileSync(join(APP, folder, file), 'utf8')).join('\n');
}

/** @type {(language: string) => string} Returns all messages of a language, without comments and empty lines. */
export function catalogue(language) {
  return contents(join('locales', language), /\.ftl$/).replace(/^(#.*)?\r?\n/gm, '');
}

/** @type {() => Record<string, string>} Returns esbuild's `define` for a script that uses `model/words.ts`. */
export function englishDefinition() {
  return { ENGLISH_CATALOGUE: JSON.stringify(catalogue('en')) };
}

/** @type {(language: string, text: string, found: string[]) => Map<string, string>} Returns the variables of each message. */
function variablesById(language, text, found) {
  const messages = new Map();
  for (const entry of parse(text).body) {
    if (entry.type === 'Junk') found.push(`${language}: not Fluent: ${entry.content.trim()}`);
    if (entry.type !== 'Message') continue;
    if (messages.has(entry.id.name)) found.push(`${language}: ${entry.id.name} is there twice`);
    const variables = new Set(text.slice(entry.span.start, entry.span.end).match(/\$[a-zA-Z]\w*/g));
    messages.set(entry.id.name, [...variables].sort().join(' '));
  }
  return messages;
}

/**
 * Returns a sentence for each message that is malformed, missing, unused, or has other variables than in English.
 * @param {Record<string, string>} catalogues The text of each language.
 * @param {string} source The code that uses them.
 * @returns {string[]}
 */
export function problems(
  catalogues = Object.fromEntries(LANGUAGES.map((language) => [language, catalogue(language)])),
  source = contents('src', /\.tsx?$/) + contents('worker', /\.ts$/),
) {
  const found = [];
  const { en, ...others } = catalogues;
  const english = variablesById('en', en, found);
  for (const [language, text] of Object.entries(others)) {
    const messages = variablesById(language, text, found);
    for (const id of new Set([...english.keys(), ...messages.keys()])) {
      if (!messages.has(id) || !english.has(id)) found.push(`${messages.has(id) ? 'en' : language}: ${id} is missing`);
      else if (messages.get(id) !== english.get(id)) found.push(`${language}: ${id} has other variables than in English`);
    }
  }
  for (const [, id] of source.matchAll(/\b(?:t|rich)\('([^']+)'/g)) {
    if (!english.has(id)) found.push(`en: ${id} is missing`);
  }
  // An id can also be made from a beginning and a word, as in t(`error-${code}`).
  const beginnings = [...source.matchAll(/`([a-z-]+-)\$\{/g)].map(([, beginning]) => beginning);
  for (const id of english.keys()) {
    const isUsed = source.includes(`'${id}'`) || source.includes(`"${id}"`) || en.includes(`{ ${id} }`);
    if (!isUsed && !beginnings.some((beginning) => id.startsWith(beginning))) found.push(`en: ${id} is not used`);
  }
  return found;
}
