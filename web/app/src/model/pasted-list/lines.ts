/** Lists without a header: each line has a name, several names, the recipients of a mail, or the cells of one person. */

import { splitLine } from './cells.js';
import { ADDRESS, addressIn, isSuffix, type Person, personOf, type Reading, UNSPACED } from './person.js';

/** The field of a mail, or the bullet or number of a list. */
const LEAD = /^(?:(?:to|cc|bcc|from|an|von|kopie|à|de|para|aan|кому|копия|收件人|抄送|宛先) ?[:：]|[-*•·–>] |\d{1,4}[.)] )/i;
/** The end of the text before an address in brackets, or before one that has only a label. */
const OPENING = /(?:[<[(](?:mailto:)?|mailto:| [-–—] |:) ?$/i;
/** The link that Outlook puts behind an address in a quoted mail. */
const LINK = /(@[^\s<>@]{1,255})<mailto:[^<>]{1,320}>/g;
/** Commas and semicolons of other scripts. */
const COMMAS = /[，、،]/g;
const SEMICOLONS = /[；؛]/g;

export function readLines(lines: readonly string[]): Reading[] {
  const filled = unfold(lines.filter((line) => line.trim() !== ''));
  const rows = filled.map((line) => {
    const text = line.trim().replace(LEAD, '').replace(LINK, '$1').replace(COMMAS, ', ').replace(SEMICOLONS, ';');
    return { line, text, cells: cellsOf(text) };
  });
  // One column has whole names, or two have their parts. Most rows tell which.
  const tables = rows.map(({ cells }) => cells.filter(isWords)).filter((cells) => cells.length > 1);
  const hasWholeNames = 2 * tables.filter(([first = '']) => isWholeName(first)).length > tables.length;
  return rows.map(({ line, text, cells }) => {
    const people = isRecipients(text, cells) ? readRecipients(text) : readCells(text, cells, hasWholeNames, rows.length === 1);
    return { line, people };
  });
}

/** Joins the lines that a mail program has broken between a name and its address. */
function unfold(lines: readonly string[]): string[] {
  const joined: string[] = [];
  for (const [at, line] of lines.entries()) {
    const isContinued = line.trimStart().startsWith('<') && !/[>,;]$/.test(lines[at - 1]?.trimEnd() ?? '>');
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
  return first !== undefined && (!cells.includes(first) || (second !== undefined && !text.includes('\t')));
}

function readRecipients(text: string): Person[] {
  const people: Person[] = [];
  let end = 0;
  for (const { 0: address, index } of text.matchAll(ADDRESS)) {
    const before = text.slice(end, index).replace(/^[>\])]/, '').replace(OPENING, '');
    // Outlook repeats the address in place of a missing name.
    if (/^["']? ?[<[(]/.test(text.slice(index + address.length, index + address.length + 3))) continue;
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

function readCells(text: string, cells: readonly string[], hasWholeNames: boolean, isOnlyLine: boolean): Person[] {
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
    if (isEnumeration || (areNames && (isOnlyLine || (!isTabbed && !isPair)))) return words.flatMap((cell) => personOf(cell));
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
