/**
 * Reads the people in a pasted text: names on lines, the recipients of a mail, or the rows of a spreadsheet.
 *
 * Such a text has no grammar, so this is a guess. The page shows its result before it makes anything.
 */

import { splitRows } from './pasted-list/cells.js';
import { decodeWords } from './pasted-list/encoded-words.js';
import { findHeader, readRow } from './pasted-list/header.js';
import { readLines } from './pasted-list/lines.js';
import type { Person, Reading } from './pasted-list/person.js';

export type { Person } from './pasted-list/person.js';

/** Characters in one text. A table of {@link PEOPLE_MAX} rows with a dozen columns fits. */
export const LIST_CHARACTERS_MAX = 200_000;
/** People in one list. Their invitations stay within the requests that a user may make in a minute. */
export const PEOPLE_MAX = 1_000;

export interface PastedList {
  people: Person[];
  /** The lines that name nobody, such as titles and headers. */
  leftOut: string[];
}

/** Returns the people in a text, or `undefined` if it is beyond one of the two limits. */
export function readPastedList(pasted: string): PastedList | undefined {
  if (pasted.length > LIST_CHARACTERS_MAX) return undefined;
  const list: PastedList = { people: [], leftOut: [] };
  const seen = new Set<string>();
  for (const { line, people } of readingsOf(normalise(decodeWords(pasted)))) {
    if (people.length === 0 && /[\p{L}\p{N}]/u.test(line)) list.leftOut.push(line.trim());
    for (const person of people) {
      // Two people may have one name, but a mail often has one recipient twice.
      const key = `${person.name} ${person.address?.toLowerCase()}`;
      if (person.address === undefined || !seen.has(key)) list.people.push(person);
      seen.add(key);
    }
  }
  return list.people.length > PEOPLE_MAX ? undefined : list;
}

function normalise(text: string): string {
  return text
    .normalize('NFC')
    .replace(/[＜＞＠]/g, (wide) => wide.normalize('NFKC'))
    .replace(/\r\n?|[\v\f\u0085\u2028\u2029]/g, '\n')
    .replace(/[\u00ad\ufeff]|[^\P{Cc}\t\n]/gu, '')
    .replace(/\p{Cs}/gu, '\ufffd')
    .replace(/\p{Zs}/gu, ' ');
}

function readingsOf(text: string): Reading[] {
  const header = findHeader(text);
  if (!header) return readLines(text.split('\n'));
  const lines = text.split('\n');
  const above = lines.slice(0, header.line + 1).map((line) => ({ line, people: [] }));
  const below = lines.slice(header.line + 1);
  // Columns that were pasted one after the other repeat the header.
  if (header.columns.length === 1) return [...above, ...readLines(below.filter((line) => line.trim() !== lines[header.line]?.trim()))];
  const rows = splitRows(below.join('\n'), header.separator);
  return [...above, ...rows.map((cells) => ({ line: cells.join(' '), people: readRow(header, cells) }))];
}
