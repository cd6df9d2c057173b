// Rules of the web client that need no page.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { wellFormed } from '../sdk/dist/text.js';
import { model } from './model.mjs';

test('a stored name cannot reverse the text around it, and keeps its joiners', async () => {
  const { harmless } = await model('hidden');
  assert.equal(harmless('a\u202Eb\u2028c\u2067 👩\u200D💻'), 'ab c 👩\u200D💻');
});

test('addresses end where people mean them to', async () => {
  const { partsOf } = await model('links');
  const cases = {
    'see https://en.wikipedia.org/wiki/Rust_(programming_language)': 'https://en.wikipedia.org/wiki/Rust_(programming_language)',
    '(see https://example.org/a)': 'https://example.org/a',
    '(see https://example.org/a_(b).)': 'https://example.org/a_(b)',
    'really https://example.org/?q=1?!': 'https://example.org/?q=1',
    '<https://example.org/b>': 'https://example.org/b',
    '"https://example.org/b", he said': 'https://example.org/b',
    'https://example.org/a_(b)_c, and more': 'https://example.org/a_(b)_c',
    '**https://example.org/bold**': 'https://example.org/bold',
    '[https://example.org/list[0]]': 'https://example.org/list[0]',
    'https://example.org/straße/東京。': 'https://example.org/straße/東京',
    '（https://example.org/wide）': 'https://example.org/wide',
    'HTTPS://EXAMPLE.ORG/': 'HTTPS://EXAMPLE.ORG/',
    'https://example.org/a\u202Efdp.exe': 'https://example.org/a',
    'https:// and http://': undefined,
    'javascript:alert(1)': undefined,
  };
  for (const [text, address] of Object.entries(cases)) {
    const parts = partsOf(text);
    assert.equal(parts.map((part) => part.text).join(''), text, 'nothing is left out');
    assert.equal(parts.find(({ isLink }) => isLink)?.text, address, text);
  }
});

test('long runs of brackets cost no time', async () => {
  const { partsOf } = await model('links');
  const before = process.cpuUsage();
  partsOf(`https://example.org/${')'.repeat(32_000)}`);
  assert.ok(process.cpuUsage(before).user < 500_000);
});

test('typed names find the person who is meant', async () => {
  const { findPerson } = await model('names');
  const known = ['bob', 'Carol', 'max', 'Max'];
  const found = (typed) => findPerson(typed, known);
  for (const typed of ['bob', 'Bob', 'BOB', ' bob ', '\u200Bbob\u00A0', 'ｂｏｂ', '@bob', '@Bob']) {
    assert.deepEqual(found(typed), { is: 'known', user: 'bob' }, JSON.stringify(typed));
  }
  assert.deepEqual(found('carol'), { is: 'known', user: 'Carol' });
  assert.deepEqual(found('Max'), { is: 'known', user: 'Max' });
  assert.deepEqual(found('MAX'), { is: 'ambiguous', users: ['max', 'Max'] });
  assert.deepEqual(found('Dora'), { is: 'unknown', user: 'Dora' });
  assert.deepEqual(found(' \u200B'), { is: 'nothing' });
  for (const typed of ['Jörg', 'a b c'.replaceAll(' ', ','), 'x'.repeat(65)]) assert.deepEqual(found(typed), { is: 'invalid' });
});

test('every refusal has a sentence for people', async () => {
  const { explain, explainCode } = await model('errors');
  const catalogue = readFileSync(new URL('../../crates/types/src/error.rs', import.meta.url), 'utf8');
  const names = [...catalogue.matchAll(/^ {4}\d{3} \w+ "(\w+)" (?:retry|final),$/gm)].map(([, name]) => name);
  assert.ok(names.length >= 35);
  const local = readFileSync(new URL('../sdk/src/error.ts', import.meta.url), 'utf8').matchAll(/^ {2}\| '(\w+)'/gm);
  const unknown = explainCode('no such word');
  for (const name of [...names, ...[...local].map(([, code]) => code)]) {
    const sentence = explainCode(name);
    assert.notEqual(sentence, unknown, name);
    assert.match(sentence, /^[A-Z].*[.+-]$/, name);
    assert.doesNotMatch(sentence, /[a-z]_[a-z]/, 'no word of the protocol');
  }
  const error = console.error;
  console.error = () => undefined;
  assert.equal(explain(new TypeError("Cannot read properties of undefined (reading 'open')")), unknown);
  console.error = error;
});

test('a token says whom and which device it is for', async () => {
  const { claimsOf } = await model('signin');
  const token = (claims) => `e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.x`;
  assert.deepEqual(claimsOf(token({ sub: 'alice', dev: 'laptop' })), { subject: 'alice', device: 'laptop' });
  assert.deepEqual(claimsOf(token({ sub: 'alice' })), { subject: 'alice' });
  assert.deepEqual(claimsOf(token({ sub: 'alice', dev: 'no such name' })), { subject: 'alice' });
  assert.deepEqual(claimsOf('nonsense'), {});
});

test('the colours of people can be read on white, and white on them', () => {
  const styles = readFileSync(new URL('../app/src/style/tokens.css', import.meta.url), 'utf8');
  const colours = [...styles.matchAll(/^\.(?:colour|ink)-\d+ \{ (?:background|--tone): #(\w{6}); \}$/gm)].map(([, colour]) => colour);
  assert.equal(colours.length, 24);
  // As WCAG 2.2 defines luminance and contrast.
  const linear = (part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4);
  for (const colour of colours) {
    const [red, green, blue] = [0, 2, 4].map((at) => linear(Number.parseInt(colour.slice(at, at + 2), 16) / 255));
    const contrast = 1.05 / (0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05);
    assert.ok(contrast >= 4.5, `#${colour}: ${contrast.toFixed(2)}`);
  }
});

test('half an emoji becomes a replacement character, whole ones stay', () => {
  assert.equal(wellFormed('cut \ud83d'), 'cut \uFFFD');
  assert.equal(wellFormed('\ude00 front'), '\uFFFD front');
  assert.equal(wellFormed('\ud83d\ud83d\ude00\ude00'), '\uFFFD😀\uFFFD');
  assert.equal(wellFormed('👩‍👩‍👧 fine'), '👩‍👩‍👧 fine');
});

test('an unread message is news, also if the list of chats has named it first', async () => {
  const { Chat } = await model('chat');
  const chat = new Chat('bob', undefined);
  chat.take({ conversation: 'c', with: 'bob', seq: 3, read: 1, unread: 2, last: { from: 'bob', text: 'third' } });
  assert.deepEqual([1, 2, 3, 4].map((seq) => chat.isNews(seq)), [false, true, true, true]);
});
