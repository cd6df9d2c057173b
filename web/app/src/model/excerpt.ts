/** The places in a text at which a search has matched. */

import { searchable } from './names.js';

/** Characters that an excerpt has before its first match, and from there on. */
const BEFORE_MAX = 24;
const AFTER_MAX = 140;

/** The indices of the first character of a match, and of the one behind it. */
export type Match = [start: number, end: number];

export interface Part {
  text: string;
  isMatch: boolean;
}

/** Returns the first match of each word and phrase of `typed`, whatever their accents and capitals. They ascend, and neighbours are one. */
export function matchesIn(characters: readonly string[], typed: string): Match[] {
  const folded = characters.map((character) => searchable(character).replace(/\s/, ' '));
  const text = folded.join('');
  // Folding changes lengths, so each folded unit remembers the character that it came from.
  const origins = folded.flatMap((units, at) => Array.from({ length: units.length }, () => at));
  const matches = termsOf(typed).flatMap((term): Match[] => {
    const offset = text.indexOf(term);
    if (offset < 0) return [];
    const end = Math.max((origins[offset + term.length - 1] ?? 0) + 1, origins[offset + term.length] ?? characters.length);
    return [[origins[offset] ?? 0, end]];
  });
  const joined: Match[] = [];
  for (const [start, end] of matches.sort(([one], [other]) => one - other)) {
    const last = joined.at(-1);
    if (last && characters.slice(last[1], start).every((character) => character.trim() === '')) last[1] = Math.max(last[1], end);
    else joined.push([start, end]);
  }
  return joined;
}

/** Returns the text around the first match of `typed`. Without one, the text's beginning. */
export function excerptOf(text: string, typed: string): Part[] {
  const characters = [...text.replace(/\s+/g, ' ')];
  const matches = matchesIn(characters, typed);
  const first = matches[0]?.[0] ?? 0;
  const last = first + AFTER_MAX;
  const between = (start: number, end: number): string => characters.slice(start, Math.min(end, last)).join('');
  const before = between(Math.max(0, first - BEFORE_MAX), first);
  const parts = [{ text: first > BEFORE_MAX ? `…${before.replace(/^\S* /, '')}` : before, isMatch: false }];
  let done = first;
  for (const [start, end] of matches) {
    parts.push({ text: between(done, start), isMatch: false }, { text: between(start, end), isMatch: true });
    done = end;
  }
  return [...parts, { text: between(done, last), isMatch: false }].filter((part) => part.text !== '');
}

function termsOf(typed: string): string[] {
  const terms = searchable(typed).replace(/\s+/g, ' ').match(/"[^"]*"|[^" ]+/g) ?? [];
  return terms.map((term) => term.replaceAll('"', '').trim()).filter((term) => term !== '');
}
