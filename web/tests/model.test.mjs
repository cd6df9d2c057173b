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

test('a letter keeps the marks of any script, and no more', async () => {
  const { drawable } = await model('hidden');
  for (const text of ['Tiếng Việt', 'שָׁלוֹם', '👩‍👩‍👧‍👦']) assert.equal(drawable(text), text);
  assert.equal(drawable(`a${'\u0301\u200d'.repeat(8_000)}b`).length, 32);
});

test('an excerpt marks each word and phrase of a search', async () => {
  const { excerptOf } = await model('excerpt');
  const marked = (text, typed) => excerptOf(text, typed).map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('');
  assert.equal(marked('The password for the\nWiFi in Łódź', 'lodz "the wifi" pas ass from:bob'), 'The [pass]word for [the WiFi] in [Łódź]');
  assert.equal(marked('I don’t know', "don't on"), 'I [don’t] know');
  assert.equal(marked(`${'word '.repeat(20)}end`, 'end'), '…word word word word [end]');
});

test('zoom keeps its point, and never leaves the picture', async () => {
  const { Zoom } = await model('zoom');
  const zoom = new Zoom({ width: 2_000, height: 1_000 }, { width: 500, height: 500 });
  assert.deepEqual(zoom.first, { scale: 0.25, x: 0, y: 125 });
  const large = zoom.scaled(zoom.first, 4, { x: 100, y: 250 });
  assert.deepEqual(large, { scale: 1, x: -300, y: -250 });
  assert.deepEqual(zoom.moved(large, { x: 9_000, y: -9_000 }), { scale: 1, x: 0, y: -500 });
  assert.deepEqual(zoom.scaled(large, 0.001, zoom.middle), zoom.whole);
  assert.deepEqual(new Zoom({ width: 1_000, height: 9_000 }, { width: 500, height: 500 }).first, { scale: 0.5, x: 0, y: 0 });
});

test('a shared address comes once, whichever fields an app has put it in', async () => {
  const { sharedOf } = await model('shared');
  const form = new FormData();
  for (const [name, value] of [['title', 'Prices '], ['text', 'See https://example.org/'], ['url', 'https://example.org/'], ['files', new File([], '')]]) form.append(name, value);
  assert.deepEqual(sharedOf(form), { text: 'Prices\nSee https://example.org/', files: [] });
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

test('a line about the settings says what is new', async () => {
  const { changeText, lastSettings } = await model('change');
  const settings = (policy, open = false) => ({ type: 'change', change: 'policy', from: 'bob', policy, open });
  const history = settings(['open_history']);
  const open = settings(['open_history'], true);
  const cases = [
    [[], history, /new members see older messages$/],
    [[settings([])], history, /new members see older messages$/],
    [[history, { type: 'message' }], history, /shared the older messages with the group$/],
    [[history], settings(['only_admins_write', 'open_history']), /changed what members may do$/],
    [[history], open, /is open to all colleagues$/],
    [[open], history, /is no longer open to all colleagues$/],
    [[history, { type: 'lost' }], history, /new members see older messages$/],
    [[history, { type: 'change', change: 'added', user: 'alice' }], history, /new members see older messages$/],
  ];
  for (const [earlier, change, words] of cases) assert.match(changeText(change, 'bob', 'alice', lastSettings(earlier, 'alice')), words);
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

test('a list of chats that was asked for before a change of a flag does not undo it', async () => {
  const { Chat } = await model('chat');
  const line = { conversation: 'c', with: 'bob', seq: 0, read: 0, unread: 0, muted: false, pinned: false, archived: false, blocked: false };
  const changes = [(chat) => chat.changeFlag(chat.muteEnd, Number.POSITIVE_INFINITY), (chat) => chat.flag({ ...line, muted: true })];
  for (const change of changes) {
    const chat = new Chat('bob', undefined);
    change(chat);
    chat.take(line);
    chat.recall(line);
    assert.equal(chat.muted.value, true);
    chat.newerFlags.clear();
    chat.take(line);
    assert.equal(chat.muted.value, false);
  }
});
