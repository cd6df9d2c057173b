// Makes the web client's list of emoji for one language. `app/src/model/emoji.ts` describes its form.
import { readFileSync } from 'node:fs';

const DATA = new URL('node_modules/emojibase-data/', import.meta.url);
/** The group of skin tones and hair styles, which are only parts of emoji. */
const COMPONENTS = 'component';
const SOURCE = 'From Emojibase. Names and keywords are from the Unicode CLDR: © Unicode, Inc., https://www.unicode.org/license.txt';

/**
 * @param {string} language
 * @returns {string} The list as JSON, with its licence.
 */
export function emojiList(language) {
  const emoji = JSON.parse(read(`${language}/data.json`)).sort((one, other) => one.order - other.order);
  const { groups } = JSON.parse(read(`${language}/messages.json`));
  const listed = groups
    .filter(({ key }) => key !== COMPONENTS)
    .map(({ message, order }) => ({ name: message, emoji: emoji.filter(({ group }) => group === order).map(rowOf) }));
  return JSON.stringify({ licence: `${SOURCE}\n\n${read('LICENSE')}`, groups: listed });
}

/**
 * @param {import('emojibase').Emoji} entry
 * @returns {unknown[]}
 */
function rowOf({ emoji, label, tags = [], version, skins = [] }) {
  const keywords = tags.filter((tag) => !label.toLowerCase().includes(tag)).join(' ');
  const tones = skins.filter(({ tone }) => typeof tone === 'number').map((skin) => skin.emoji);
  return [qualified(emoji), label, keywords, version, ...tones];
}

/**
 * Returns an emoji as keyboards write it, so that equal reactions count together. Emojibase adds a needless variation selector to some.
 *
 * @param {string} emoji
 * @returns {string}
 */
function qualified(emoji) {
  return emoji.replace(/^(\p{Emoji_Presentation})\uFE0F$/u, '$1');
}

/**
 * @param {string} path
 * @returns {string}
 */
function read(path) {
  return readFileSync(new URL(path, DATA), 'utf8');
}
