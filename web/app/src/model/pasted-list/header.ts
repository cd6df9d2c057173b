/** Tables whose header says what each column has. */

import { splitLine } from './cells.js';
import { addressIn, joinName, type Person, personOf } from './person.js';

type Column = 'name' | 'given' | 'family' | 'address' | 'user';

export interface Header {
  /** The number of its line, from 0. */
  line: number;
  separator: string;
  /** The content of each column, if it is of use. */
  columns: (Column | undefined)[];
}

const SEPARATORS = ['\t', ';', ',', '|'];
/** Lines with text in which a header is looked for. Titles may stand above it. */
const HEADER_LINES_MAX = 8;

/** Words for people. They are titles, but also the roles in a table without a header. */
const PEOPLE = new Set(
  (
    'employee employees person people colleague colleagues member members staff contact participant participants attendee attendees student students ' +
    'recipient recipients mitarbeiter mitarbeiterin teilnehmer'
  ).split(' '),
);

/** The titles of columns, as {@link fold} returns them. A word that also means a part of the name counts as `name`. */
const TITLES: Record<Column, string> = {
  name:
    'name names fullname displayname namen anzeigename vollstandigername ' +
    'nom noms nomcomplet nombre nombres nombrecompleto nome nomecompleto naam navn namn nimi ' +
    'imieinazwisko jmeno adsoyad adısoyadı hoten hovaten nama имя фио імя піб ονομα ονοματεπωνυμο الاسم اسم الاسمالكامل نام שם שםמלא नाम ชื่อ 姓名 名字 氏名 名前 이름 성명',
  given: 'first firstname givenname forename vorname prenom voornaam fornavn fornamn etunimi imie ad adı الاسمالاول שםפרטי 名',
  family:
    'last lastname surname familyname nachname familienname nomdefamille apellido apellidos cognome sobrenome apelido achternaam etternavn efternavn efternamn ' +
    'sukunimi nazwisko prijmeni soyad soyadı фамилия прізвище επωνυμο اسمالعائلة نامخانوادگی שםמשפחה นามสกุล 姓 성',
  address:
    'email emails mail emailaddress emailaddresses mailaddress emailadresse emailvalue primaryemail workemail courriel adresseemail correo correoelectronico ' +
    'epost почта электроннаяпочта البريدالالكتروني 邮箱 电子邮件 電子郵件 メール メールアドレス 이메일',
  user: 'user users username usernames login benutzername логин 用户名',
};

const COLUMNS = new Map(
  Object.entries(TITLES).flatMap(([column, titles]) => titles.split(' ').map((title) => [fold(title), column as Column] as const)),
);

/** Returns the first line that has the title of a column of names or addresses. */
export function findHeader(text: string): Header | undefined {
  const filled = [...text.split('\n').entries()].filter(([, content]) => /\p{L}/u.test(content));
  let single: Header | undefined;
  for (const [line, content] of filled.slice(0, HEADER_LINES_MAX)) {
    // A line with an address names somebody, and so is below any header.
    if (addressIn(content) !== undefined) break;
    const candidates = SEPARATORS.map((separator) => ({ line, separator, columns: splitLine(content, separator).map(columnOf) }));
    const [best] = candidates.sort((one, other) => known(other) - known(one));
    if (!best || !isHeader(best, splitLine(content, best.separator))) continue;
    if (best.columns.length > 1 && (known(best) > 1 || !single)) return best;
    // A title such as “Staff” may stand above the real header.
    single ??= best;
  }
  return single;
}

/** Returns `true` if a line has the title of a column of names or addresses, and is not a person with a role such as “Staff”. */
function isHeader({ columns }: Header, cells: readonly string[]): boolean {
  const [at, other] = columns.flatMap((column, place) => (column === undefined || (column === 'user' && columns.length > 1) ? [] : [place]));
  if (at === undefined) return false;
  if (other !== undefined || !PEOPLE.has(fold(cells[at] ?? ''))) return true;
  const before = cells.slice(0, at).join(' ');
  return (before.match(/\p{L}{3,}/gu) ?? []).length < 2;
}

/** Returns the person in a row below the header. */
export function readRow({ columns }: Header, cells: readonly string[]): Person[] {
  // Tables that were pasted one after the other repeat the header.
  if (columns.every((column, at) => column === undefined || column === columnOf(cells[at] ?? ''))) return [];
  const cell = (column: Column) => cells.find((text, at) => columns[at] === column && text !== '') ?? '';
  const address = addressIn(cell('address')) ?? addressIn(cells.join(' '));
  // Some programs call the whole name “User name”.
  const user = cell('user');
  return user.includes(' ') ? personOf(nameOf(columns, cell) || user, address) : personOf(nameOf(columns, cell), address, user);
}

function nameOf(columns: Header['columns'], cell: (column: Column) => string): string {
  const hasGiven = columns.includes('given');
  const hasFamily = columns.includes('family');
  if (hasGiven === hasFamily) return cell('name') || joinName(cell('given'), cell('family'));
  // Beside one part, “Name” is the other one, unless it has both.
  const part = cell(hasGiven ? 'given' : 'family');
  const name = cell('name');
  if (name !== part && ` ${name} `.includes(` ${part} `)) return name;
  return hasGiven ? joinName(part, name) : joinName(name, part);
}

function known({ columns }: Header): number {
  return columns.filter((column) => column !== undefined).length;
}

function columnOf(cell: string): Column | undefined {
  const title = fold(cell.replace(/[([][^()[\]]{0,40}[)\]]/g, ''));
  const isAboutPeople = PEOPLE.has(title.replace(/^nameof(?:the)?|(?:full)?names?$/, ''));
  const column = isAboutPeople ? 'name' : COLUMNS.get(title);
  // “E-mail 1” is a title, but “Person 1” and “User 1” are names.
  return (isAboutPeople || column === 'user') && /\d/.test(cell) ? undefined : column;
}

/** Returns the letters of a title, small and without accents. */
function fold(title: string): string {
  return title.normalize('NFKD').toLowerCase().replace(/\P{L}/gu, '');
}
