/** Makes a person of the name and the address that a list has. */

export interface Person {
  name: string;
  /** The user name, if the list chooses one. */
  user?: string;
  /** The mail address. The server never gets it. */
  address?: string;
}

/** A line of a list, and the people in it. */
export interface Reading {
  line: string;
  people: Person[];
}

/** Characters from which on a text is no name. Up to there, the server says if a name is too long. */
export const NAME_CHARACTERS_MAX = 120;
/** A mail address, with the lengths of RFC 5321. In angle brackets it may have any script, because there its ends are clear. */
export const ADDRESS =
  /(?<=<)[^\s<>@:,;"']{1,64}@[^\s<>@:,;"']{1,255}(?=>)|[\w\u00c0-\u052f][\w\u00c0-\u052f.%+'-]{0,63}@[\w\u00c0-\u052f-]{1,63}(?:\.[\w\u00c0-\u052f-]{1,63}){1,8}/g;
/** The scripts that put no space between the parts of a name. */
export const UNSPACED = /^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}ー]+$/u;

const USER_NAME = /^[a-z0-9._@+-]{1,64}$/;
/** Separators, and the invisible marks that programs put around a name. */
const AROUND = /^[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+|[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+$/g;
const QUOTED = /^["'“”„‘’«]+([^"]*?)["'“”‘’»]+$/;
/** Words that follow a whole name behind a comma. */
const SUFFIX = /^(?:jr|sr|ii|iii|iv|ph\.?d|m\.?d|mba|m\.?sc|b\.?sc|esq)\.?$/i;
const OTHER_SCRIPT = /[^\P{L}\p{sc=Latin}]/u;

export function addressIn(text: string): string | undefined {
  return text.includes('@') ? text.match(ADDRESS)?.[0] : undefined;
}

export function isSuffix(text: string): boolean {
  return SUFFIX.test(text);
}

/** Returns the person with this name, or nobody if neither the text nor the address gives a name. */
export function personOf(text: string, address?: string, chosenUser?: string): Person[] {
  const spaced = text.replace(/\s+/g, ' ');
  if (spaced.length > NAME_CHARACTERS_MAX) return [];
  const plain = spaced.replace(AROUND, '').replace(/\\(["\\])/g, '$1').replace(QUOTED, '$1').replace(AROUND, '');
  // Brackets with anything but a possible user name belong to the name.
  const [, before, inBrackets = ''] = /^(.*\S) ?\((.*)\)$/.exec(plain) ?? [];
  const hasUser = before !== undefined && USER_NAME.test(inBrackets);
  const written = givenNameFirst(hasUser ? before : plain);
  const mailbox = address?.split('@')[0] ?? '';
  const name = /\p{L}/u.test(written) && addressIn(written) === undefined ? written : nameOfMailbox(mailbox);
  if (name === '') return [];
  // People spell their names in Latin letters better than a table of letters does.
  const spelled = OTHER_SCRIPT.test(name) && USER_NAME.test(mailbox.toLowerCase()) ? mailbox : undefined;
  const user = hasUser ? inBrackets : (chosenUser?.slice(0, NAME_CHARACTERS_MAX) || spelled)?.toLowerCase();
  return [{ name, ...(user && { user }), ...(address && { address }) }];
}

/** Turns `Schmidt, Anna (Sales)` into `Anna Schmidt (Sales)`. */
function givenNameFirst(name: string): string {
  const [, family, given, note = ''] = /^([^,()]+), ?([^,()]*[^,() ])( \(.*\))?$/.exec(name) ?? [];
  return family === undefined || given === undefined || isSuffix(given) ? name : joinName(given, family.trim()) + note;
}

export function joinName(given: string, family: string): string {
  return UNSPACED.test(given) && UNSPACED.test(family) ? family + given : `${given} ${family}`.trim();
}

/** Turns `anna.schmidt` into `Anna Schmidt`. */
function nameOfMailbox(mailbox: string): string {
  const words = mailbox.replace(/\+.*/, '').replace(/[._]+/g, ' ').trim();
  return words.replace(/(?:^|[ -])[a-z]/g, (start) => start.toUpperCase());
}
