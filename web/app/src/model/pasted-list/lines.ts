/** Lists without a header: each line has a name, several names, the recipients of a mail, or the cells of one person. */

import { splitLine } from './cells.js';
import { ADDRESS, addressIn, isSuffix, type Person, personOf, type Reading, UNSPACED } from './person.js';

/** The field of a mail, or the bullet or number of a list. */
const LEAD = /^(?:(?:to|cc|bcc|from|an|von|kopie|à|de|para|aan|кому|копия|收件人|抄送|宛先) ?[:：]|[-*•·–>] |\d{1,4}[.)] )/i;
/** The fields of a mail that name nobody. */
const OTHER_FIELD = /^(?:subject|date|sent|importance|attachments|betreff|datum|gesendet|objet|envoyé|asunto|fecha|тема|дата|主题|日期|件名) ?[:：]/i;
/** A name behind its address: in brackets, or as the rest of the line. */
const NAMES_BEHIND = [
  new RegExp(`(^|[,;] ?)(${ADDRESS.source}) ?\\(([^()@]{1,120})\\)`, 'g'),
  new RegExp(`^()(${ADDRESS.source})(?: {1,8}[-–—]|:)? {1,8}(\\p{L}[^@,;|\\t]{0,120})$`, 'u'),
];
/** The end of the text before an address in brackets, or before one that has only a label. */
const OPENING = /(?:[<[(](?:mailto:)?|mailto:| [-–—] |:) ?$/i;
/** A further address in brackets, directly behind an address. */
const REPEATED = /^["']? ?[<[(][^\s<>@]{1,72}@/;
/** The link that Outlook puts behind an address in a quoted mail. */
const LINK = /(@[^\s<>@]{1,255})<mailto:[^<>]{1,320}>/g;
/** Commas and semicolons of other scripts. */
const COMMAS = /[，、،]/g;
const SEMICOLONS = /[；؛]/g;

/** The form of a whole list, by which a single line is understood. */
interface Layout {
  /** The first cell with words has a whole name, not a part of one. */
  hasWholeNames: boolean;
  /** The second one is not always a whole name, and so is no further person. */
  hasNotes: boolean;
  isOnlyLine: boolean;
}

export function readLines(lines: readonly string[]): Reading[] {
  const filled = unfold(lines.filter((line) => line.trim() !== ''));
  const rows = filled.map((line) => {
    const text = plainText(line.trim());
    return { line, text, cells: cellsOf(text) };
  });
  // One column has whole names, or two have their parts. Most rows tell which.
  const tables = rows.map(({ cells }) => cells.filter(isWords)).filter((cells) => cells.length > 1);
  const hasWholeNames = 2 * tables.filter(([first = '']) => isWholeName(first)).length > tables.length;
  const hasNotes = tables.some(([, second = '']) => !isWholeName(second) && !isSuffix(second));
  const layout = { hasWholeNames, hasNotes, isOnlyLine: rows.length === 1 };
  return rows.map(({ line, text, cells }) => ({ line, people: isRecipients(text, cells) ? readRecipients(text) : readCells(text, cells, layout) }));
}

/** Returns the people of a line with Latin separators, and with each name before its address. */
function plainText(line: string): string {
  if (OTHER_FIELD.test(line)) return '';
  const text = line.replace(LEAD, '').trim().replace(LINK, '$1').replace(COMMAS, ', ').replace(SEMICOLONS, ';');
  if (text.search(ADDRESS) !== 0) return text;
  return NAMES_BEHIND.reduce((before, pattern) => before.replace(pattern, '$1$3 <$2>'), text);
}

/** Joins the lines that a mail program has broken inside a name, or between a name and its address. */
function unfold(lines: readonly string[]): string[] {
  const joined: string[] = [];
  for (const [at, line] of lines.entries()) {
    const before = lines[at - 1]?.trimEnd() ?? '>';
    const isIndented = /^\s/.test(line) && line.includes('<') && />[,;] /.test(before);
    const isContinued = (isIndented || line.trimStart().startsWith('<')) && !/[>,;]$/.test(before);
    joined.push(isContinued ? `${joined.pop()} ${line}` : line);
  }
  return joined;
}

function cellsOf(text: string): string[] {
  const splits = ['\t', ';', '|', ','].map((separator) => splitLine(text, separator));
  return (splits.find((cells) => cells.length > 1) ?? splits.flat().slice(0, 1)).filter((cell) => cell !== '');
}

/** Returns `true` if the addresses in a line follow their names, instead of having a cell of their own. */
function isRecipients(text: string, cells: readonly string[]): boolean {
  const [first, second] = text.match(ADDRESS) ?? [];
  const isRow = text.includes('\t') && cells.some(isWords);
  return first !== undefined && (!cells.includes(first) || (second !== undefined && !isRow));
}

function readRecipients(text: string): Person[] {
  const people: Person[] = [];
  let end = 0;
  for (const { 0: address, index } of text.matchAll(ADDRESS)) {
    const before = text.slice(end, index).replace(/^[>\])]/, '').replace(OPENING, '');
    // Outlook repeats the address in place of a missing name.
    if (REPEATED.test(text.slice(index + address.length))) continue;
    end = index + address.length;
    const names = splitLine(before.replace(/^[\s,;]+/, ''), ';');
    const name = names.pop() ?? '';
    // Recipients from the own organisation may come without an address.
    people.push(...names.flatMap((other) => personOf(other)), ...personOf(name, address));
  }
  const [, ...behind] = splitLine(text.slice(end), ';');
  const last = text.match(ADDRESS)?.at(-1);
  if (people.length === 0) return personOf('', last);
  return [...people, ...behind.flatMap((name) => personOf(name))];
}

function readCells(text: string, cells: readonly string[], { hasWholeNames, hasNotes, isOnlyLine }: Layout): Person[] {
  const address = addressIn(text);
  if (cells.length === 1) return personOf(cells[0] ?? '', address);
  const words = cells.filter(isWords);
  const [first = '', second = ''] = words;
  const isTabbed = text.includes('\t');
  // “Schmidt, Anna” and “Anna Schmidt, PhD”.
  const isPair = !isTabbed && words.length === 2 && text.includes(`${first}, ${second}`);
  if (address === undefined && !isSuffix(second) && words.length === cells.length) {
    const areNames = words.every((cell) => isWholeName(cell) || (isOnlyLine && UNSPACED.test(cell) && !isTabbed));
    const isEnumeration = isOnlyLine && !isTabbed && words.length > 2 && /[,;] /.test(text);
    const isOnePerson = isTabbed || (isPair && (!hasWholeNames || hasNotes));
    if (isEnumeration || (areNames && (isOnlyLine || !isOnePerson))) return words.flatMap((cell) => personOf(cell));
  }
  if (isPair && (!hasWholeNames || isSuffix(second))) return personOf(`${first}, ${second}`, address);
  return personOf(hasWholeNames ? first : `${first} ${second}`, address);
}

/** Returns `true` for a cell that may be a name or a part of one, unlike a number, a date or an address. */
function isWords(cell: string): boolean {
  return /\p{L}/u.test(cell) && !/^\S*\d/.test(cell) && addressIn(cell) === undefined;
}

function isWholeName(cell: string): boolean {
  return /[ ,]/.test(cell) || (UNSPACED.test(cell) && cell.length > 2);
}
