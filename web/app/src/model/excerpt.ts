/** The place in a text at which a search has matched. */

import { searchable } from './names.js';

/** Characters that an excerpt has before and after the match. */
const BEFORE_MAX = 24;
const AFTER_MAX = 120;

export interface Excerpt {
  before: string;
  match: string;
  after: string;
}

/** Returns the indices at which the first match of `typed` begins and ends, whatever its accents and capitals. */
export function matchIn(characters: readonly string[], typed: string): [start: number, end: number] | undefined {
  const folded = characters.map(searchable);
  const wanted = searchable(typed.replace(/\s+/g, ' '));
  const offset = folded.join('').indexOf(wanted);
  if (offset < 0) return undefined;
  // Folding changes lengths, so each folded unit remembers the character that it came from.
  const origins = folded.flatMap((units, at) => Array.from({ length: units.length }, () => at));
  const start = origins[offset] ?? 0;
  const end = Math.max((origins[offset + wanted.length - 1] ?? 0) + 1, origins[offset + wanted.length] ?? characters.length);
  return [start, end];
}

/** Returns the first match of `typed` and the text around it. Without one, the text's beginning. */
export function excerptOf(text: string, typed: string): Excerpt {
  const characters = [...text.replace(/\s+/g, ' ')];
  const found = matchIn(characters, typed);
  if (!found) return { before: '', match: '', after: characters.slice(0, AFTER_MAX).join('') };
  const [start, end] = found;
  const before = characters.slice(Math.max(0, start - BEFORE_MAX), start).join('');
  return {
    before: start > BEFORE_MAX ? `…${before.replace(/^\S* /, '')}` : before,
    match: characters.slice(start, end).join(''),
    after: characters.slice(end, end + AFTER_MAX).join(''),
  };
}
