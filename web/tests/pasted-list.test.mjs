// The reading of lists that people paste into “Invite people”.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { model } from './model.mjs';

const { readPastedList, LIST_CHARACTERS_MAX, PEOPLE_MAX } = await model('pasted-list');
const names = (text) => readPastedList(text).people.map(({ name }) => name);

/** Returns a function that gives numbers below its argument, the same ones for the same seed. */
function numbers(seed) {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

test('lists of mail programs, spreadsheets and documents give the same two people', () => {
  const lists = [
    'Anna Schmidt\r\n\r\n  Ben\u00a0Weber ',
    'Anna Schmidt, Ben Weber',
    'Schmidt, Anna\nWeber, Ben',
    'Schmidt, Anna; Weber, Ben',
    '1. Anna Schmidt\n2) Ben Weber',
    '• Anna Schmidt\n- Ben Weber',
    '\ufeff\u202aAnna Schmidt\u202c\n\u200bBen Weber',
    'Anna Schmidt <a@example.org>\nBen Weber <b@example.org>',
    'To: "Schmidt, Anna" <a@example.org>, \'Ben Weber\' <b@example.org>,\nCc: Anna Schmidt <A@example.org>',
    'Schmidt, Anna <a@example.org>; Weber, Ben <b@example.org>;',
    'Anna Schmidt; Ben Weber <b@example.org>',
    'Anna Schmidt <a@example.org>; Ben Weber',
    'Anna Schmidt\n <a@example.org>, Ben Weber [mailto:b@example.org]',
    'Anna Schmidt <a@example.org<mailto:a@example.org>>; Ben Weber (b@example.org)',
    'Anna Schmidt - a@example.org\nBen Weber b@example.org',
    "anna.schmidt@example.org, 'ben_weber@example.org' <ben_weber@example.org>",
    'Name\nAnna Schmidt\nBen Weber',
    'Name:\nSchmidt, Anna\nWeber, Ben',
    'Anna\tSchmidt\nBen\tWeber',
    'Anna,Schmidt\nBen,Weber',
    '17\tAnna\tSchmidt\tSales\ta@example.org\n18\tBen\tWeber\tHuman Resources\tb@example.org',
    'Anna Schmidt\tHuman Resources\nBen Weber\tField Sales',
    'a@example.org;Anna Schmidt\nb@example.org;Ben Weber',
    'Anna Schmidt, Sales\nBen Weber, Support',
    'Staff\n\nNr.;Name;Vorname;E-Mail\n1;Schmidt;Anna;a@example.org\n;;;\n2;Weber;Ben;',
    'sep=,\n"Last name","First name","Notes"\n"Schmidt","Anna","says ""hi"",\ntwice"\n"Weber","Ben",""',
    'Фамилия\tИмя\nSchmidt\tAnna\nФамилия\tИмя\nWeber\tBen',
    'Anna Schmidt\tStaff\nBen Weber\tManager',
    'Anna,Schmidt,Member\nBen,Weber,Member',
    'Anna Schmidt, Sales\nBen Weber, Human Resources',
    'ID\tEmployee\tTeam\n1\tAnna Schmidt\tSales\n2\tBen Weber\tSales',
    'Name of participant;E-mail\nAnna Schmidt;a@example.org\nBen Weber;b@example.org',
    'User name\tE-mail\nAnna Schmidt\ta@example.org\nBen Weber\tb@example.org',
    'Name\nAnna Schmidt\n\nName\nBen Weber',
    'anna.schmidt@example.org\tben.weber@example.org',
    'a@example.org (Anna Schmidt), b@example.org (Weber, Ben)',
    'Anna Schmidt, a@example.org (work)\nBen Weber, b@example.org (home)',
    'a@example.org Anna Schmidt\nb@example.org - Ben Weber',
    'Anna Schmidt <安娜@例子.example>, Ben Weber ＜b＠example.org＞',
    'From: Anna Schmidt <a@example.org>\nSent: Monday, 3 March\nTo: Ben Weber <b@example.org>\nSubject: Lunch',
    'To: Anna Schmidt <a@example.org>, Ben\r\n Weber <b@example.org>',
    '| Team | Full name |\n|---|---|\n| Sales | Anna Schmidt |\n| Sales | Ben Weber |',
  ];
  for (const list of lists) assert.deepEqual(names(list), ['Anna Schmidt', 'Ben Weber'], list);
});

test('names keep their script, their joiners and their suffixes', () => {
  const kept = ['李明', 'علی\u200cرضا محمدی', 'Иван Петров', 'Sam Smith, Jr.', "Seán O'Brien (IT)", 'Robert "Bob" Lee', 'Worker 7', 'Madonna'];
  assert.deepEqual(names(kept.join('\n')), kept);
  assert.deepEqual(names('李明、王芳，张伟'), ['李明', '王芳', '张伟']);
  assert.deepEqual(names('姓\t名\n山田\t太郎'), ['山田太郎']);
  assert.deepEqual(names('Anna, Ben, Carla'), ['Anna', 'Ben', 'Carla']);
});

test('nobody is lost as a header or as the second name of a line', () => {
  assert.deepEqual(names('Person 1\nPerson 2'), ['Person 1', 'Person 2']);
  assert.deepEqual(names('Anna Schmidt, Ben Weber\nCarla Rossi, Dora Klein'), ['Anna Schmidt', 'Ben Weber', 'Carla Rossi', 'Dora Klein']);
});

test('names in the source of a mail are decoded', () => {
  const source = '=?iso-8859-1?Q?M=FCller=2C_Jos=E9?= <j@example.org>, =?utf-8?B?5p2O?=\r\n =?utf-8?B?5piO?= <l@example.org>';
  assert.deepEqual(names(source), ['José Müller', '李明']);
  assert.deepEqual(names('=?none?Q?A?=\n=?utf-8?B?A?='), ['=?none?Q?A?=', '=?utf-8?B?A?=']);
});

test('a list chooses user names, and says which lines it leaves out', () => {
  assert.deepEqual(readPastedList('Anna Schmidt (anna)\n李明 <Ming.Li@example.org>\nBen Weber <bw@example.org>').people, [
    { name: 'Anna Schmidt', user: 'anna' },
    { name: '李明', user: 'ming.li', address: 'Ming.Li@example.org' },
    { name: 'Ben Weber', address: 'bw@example.org' },
  ]);
  const long = 'a'.repeat(121);
  assert.deepEqual(readPastedList(`Our team\nName,Login\nAnna Schmidt,AS\n12,\n${long},`), {
    people: [{ name: 'Anna Schmidt', user: 'as' }],
    leftOut: ['Our team', 'Name,Login', '12', long],
  });
});

test('seeded lists are read back in every layout', () => {
  const GIVEN = ['Anna', 'José', 'Иван', 'محمد', 'Σοφία', 'प्रिया', 'Jean-Luc'];
  const FAMILY = ['Schmidt', "O'Brien", 'Петров', 'علي', 'Nguyễn', 'van der Berg'];
  const layouts = [
    { row: ({ given, family }) => `${given} ${family}` },
    { row: ({ given, family, address }) => `${given} ${family} <${address}>`, between: ', ' },
    { row: ({ given, family, address }) => `"${family}, ${given}" <${address}>`, between: ', ' },
    { row: ({ given, family, address }) => `${family}, ${given} <${address}>`, between: '; ' },
    { row: ({ given, family, address }) => [given, family, address].join('\t') },
    { header: 'E-mail;Surname;Given name', row: ({ given, family, address }) => [address, family, given].join(';') },
    { header: '"Team","Display Name"', row: ({ given, family }) => `"A, ""B""","${given} ${family}"` },
  ];
  for (let seed = 1; seed <= 700; seed += 1) {
    const below = numbers(seed);
    const pick = (choices) => choices[below(choices.length)];
    const people = Array.from({ length: 1 + below(8) }, (_, at) => ({ given: pick(GIVEN), family: pick(FAMILY), address: `p${at}@example.org` }));
    const end = pick(['\n', '\r\n', '\r', ' \n\n']);
    const { header, row, between = end } = layouts[seed % layouts.length];
    const text = `${pick(['', '\ufeff', end])}${header ? header + end : ''}${people.map(row).join(between)}${pick(['', end])}`;
    assert.deepEqual(names(text.normalize(pick(['NFC', 'NFD']))), people.map(({ given, family }) => `${given} ${family}`), `seed ${seed}: ${text}`);
  }
});

test('no text gives a name that is empty, long, an address or not plain text', () => {
  const PIECES = [...'\t\n\r,;|"\'<>()[]\\@. :\0\ud83d\u202e\u200b李', 'Anna', 'Name', 'E-mail', 'a@b.org', 'mailto:', '=?utf-8?q?=00', '?=', 'x'.repeat(70)];
  for (let seed = 1; seed <= 1_500; seed += 1) {
    const below = numbers(seed);
    const text = Array.from({ length: below(40) }, () => PIECES[below(PIECES.length)]).join('');
    for (const name of names(text)) {
      const isPlain = name !== '' && name.length <= 120 && name === name.trim() && !/[\p{Cc}\p{Cs}]|a@b\.org/u.test(name);
      assert.ok(isPlain, `seed ${seed}: ${JSON.stringify(name)}`);
    }
  }
});

test('a list is read up to its limits, whatever it repeats, and is refused beyond them', { timeout: 60_000 }, () => {
  assert.equal(names('Anna Schmidt\n'.repeat(PEOPLE_MAX)).length, PEOPLE_MAX);
  assert.equal(readPastedList('Anna Schmidt\n'.repeat(PEOPLE_MAX + 1)), undefined);
  assert.equal(readPastedList(' '.repeat(LIST_CHARACTERS_MAX + 1)), undefined);
  for (const piece of ['a', '"', '",', ' ;', '(', 'a@', 'a\n<', 'a@b.org ', '=?utf-8?q?a?= ']) {
    const list = readPastedList(piece.repeat(Math.floor(LIST_CHARACTERS_MAX / piece.length)));
    assert.ok(list === undefined || list.people.length <= PEOPLE_MAX, piece);
  }
});
