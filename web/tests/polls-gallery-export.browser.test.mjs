// Polls, the gallery of a chat, and exports.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join as joinPath } from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { AXE } from './axe.mjs';
import { openGroup, waitForText } from './pages.mjs';
import { button, SMALL_PHONE } from './pairs.mjs';
import { assertAccessible, join } from './people.mjs';
import { drawPicture } from './pictures.mjs';
import { closeAll, connect, itemWhen, live } from './sdkclient.mjs';
import { browser, LIMIT, server } from './world.mjs';

after(closeAll);

const MARKUP = '<img src=x onerror=alert(1)>';
const WORDS = {
  en: { info: 'Info', newPoll: 'New poll', question: 'Question', option: 'Option', send: 'Send poll', voters: '2 people have voted', close: 'Close', gallery: 'Pictures and files', files: 'Files', show: 'Show', exportChat: 'Export chat', start: 'Export', timed: '1 disappearing message is left out.' },
  de: { info: 'Info', newPoll: 'Neue Umfrage', question: 'Frage', option: 'Antwort', send: 'Senden', voters: '2 haben abgestimmt', close: 'Schließen', gallery: 'Bilder und Dateien', files: 'Dateien', show: 'Zeigen', exportChat: 'Chat exportieren', start: 'Exportieren', timed: '1 verschwindende Nachricht ist ausgelassen.' },
};
const SCREENS = [
  ['desk', 'on a desktop', {}, WORDS.en],
  ['phone', 'on a phone in German', { ...SMALL_PHONE, locale: 'de-DE' }, WORDS.de],
];

/** Returns the page of a member of the open group "Team", and the client of its owner. The browser has no dialog for saving. */
async function team(t, user, options) {
  const profile = await browser.profile(options);
  t.after(() => profile.close());
  await profile.addInitScript(`${AXE}; window.showSaveFilePicker = undefined;`);
  const page = await browser.open(profile, server, user);
  const owner = await connect(server, `${user}-owner`, 'laptop');
  await live(owner);
  const group = await owner.groups.create({ name: 'Team', members: [user], policy: ['admins_add'] });
  const send = async (fields) => (await (await owner.send({ group, ...fields })).done).sent;
  await send({ text: 'Welcome' });
  await openGroup(page, 'Team');
  return { profile, page, owner, place: { group }, send };
}

/** Sends a file, and returns its item. */
async function upload(owner, place, name, bytes, more = {}) {
  await owner.files.upload({ ...place, name, blob: new Blob([bytes], { type: more.width ? 'image/jpeg' : '' }), ...more });
  return itemWhen(owner, place, ({ file, seq }) => file?.name === name && seq !== undefined);
}

/** Unpacks a download with another program than the one that has made it, and returns the folder. */
async function unpack(t, download) {
  const folder = mkdtempSync(joinPath(tmpdir(), 'iris-export-'));
  t.after(() => rmSync(folder, { recursive: true }));
  execFileSync('python3', ['-m', 'zipfile', '-e', await download.path(), folder]);
  return folder;
}

for (const [screen, where, options, words] of SCREENS) {
  test(`people make a poll and vote in it, ${where}`, LIMIT, async (t) => {
    const user = `poll-${screen}`;
    const { page, owner, place, send } = await team(t, user, options);
    await button(page, words.newPoll).click();
    await page.getByLabel(words.question, { exact: true }).fill('Where do we have lunch on Friday?');
    for (const [at, text] of ['Canteen', 'The Italian place by the river, if it has a table', MARKUP].entries()) await page.getByLabel(`${words.option} ${at + 1}`).fill(text);
    await assertAccessible(page, `new poll ${screen}`);
    await button(page, words.send).click();
    const option = (text) => page.locator('.poll-option', { hasText: text });
    await option('Canteen').click();
    const voters = ({ poll }) => poll?.options.map((one) => one.voters.length).join('');
    const item = await itemWhen(owner, place, (one) => voters(one) === '100');
    await (await owner.react(place, item, ['👍'])).done;
    await owner.vote(place, await itemWhen(owner, place, (one) => one.reactions?.length === 2), [1]);
    await assert.rejects(owner.vote(place, item, [0, 1]), { code: 'bad_command' });
    await option('Italian').click();
    await itemWhen(owner, place, (one) => voters(one) === '020');
    await page.locator('.reaction', { hasText: '👍' }).waitFor();
    assert.equal(await page.locator('.reaction').count(), 1, 'votes are not shown as reactions');

    await send({ poll: { question: 'Which days suit you?', options: ['Monday', 'Tuesday'], multiple: true } });
    for (const day of ['Monday', 'Tuesday']) {
      await option(day).click();
      await option(day).and(page.locator('[aria-pressed=true]')).waitFor();
    }
    await itemWhen(owner, place, (one) => voters(one) === '11');
    await option('Monday').click();
    await itemWhen(owner, place, (one) => voters(one) === '01');
    await assertAccessible(page, `polls ${screen}`);
    await button(page, words.voters).click();
    await page.locator('.poll-voters').getByText(`${user}-owner`).waitFor();
    await assertAccessible(page, `voters ${screen}`);
    await button(page.getByRole('dialog'), words.close).click();

    await owner.groups.role(place.group, user, 'admin');
    await owner.groups.policy(place.group, ['admins_add', 'only_admins_write']);
    await send({ text: 'Only admins write now' });
    await waitForText(page, 'Only admins write now');
    await button(page, words.newPoll).waitFor({ state: 'detached' });
    browser.assertNoErrors();
  });

  test(`the gallery and the export of a chat have its files, and nothing deleted, ${where}`, LIMIT, async (t) => {
    const user = `keep-${screen}`;
    const { profile, page, owner, place, send } = await team(t, user, options);
    const bytes = await drawPicture(page, 320, 240, 'image/jpeg');
    const picture = { width: 320, height: 240, thumbnail: new Blob([await drawPicture(page, 160, 120, 'image/jpeg')]) };
    const pictures = [];
    for (const name of ['a.jpg', 'b.jpg', 'c.jpg', 'd.jpg', 'wrong.jpg']) pictures.push(await upload(owner, place, name, bytes, picture));
    await upload(owner, place, 'Budget for the third quarter.txt', 'figures');
    await send({ text: `**Careful** with ${MARKUP} and https://example.org` });
    await send({ poll: { question: 'Lunch?', options: ['Soup', 'Rice'] } });

    await button(page, words.info).click();
    await button(page, words.gallery).click();
    const tiles = page.locator('.gallery-pictures button');
    await tiles.nth(4).locator('img').waitFor();
    await tiles.first().click();
    await page.getByRole('dialog', { name: 'wrong.jpg' }).waitFor();
    await (await owner.delete(place, pictures[4])).done;
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    assert.equal(await tiles.count(), 4);
    await assertAccessible(page, `gallery ${screen}`);
    await page.locator('.panel .segment', { hasText: words.files }).click();
    await page.locator('.gallery-files').getByText('Budget').waitFor();
    await assertAccessible(page, `gallery files ${screen}`);
    await page.locator('.gallery-files .icon-button').click();
    await page.locator('.is-found', { hasText: 'Budget' }).waitFor();

    const other = await connect(server, user, 'other', { encryption: false });
    await live(other);
    await other.block(owner.user);
    await page.locator('.folded').first().waitFor();
    await button(page, words.info).click();
    await button(page, words.gallery).click();
    await button(page.locator('.panel'), words.show).waitFor();
    assert.equal(await tiles.count(), 0);
    await button(page.locator('.panel'), words.show).click();
    await tiles.nth(3).waitFor();
    await button(page.locator('.panel'), words.close).click();

    await (await owner.setTimer(place, 3_600)).done;
    await send({ text: 'hunter2' });
    await button(page, words.info).click();
    await assertAccessible(page, `info ${screen}`);
    await button(page, words.exportChat).click();
    await assertAccessible(page, `export ${screen}`);
    const download = page.waitForEvent('download');
    await button(page, words.start).click();
    await page.getByText(words.timed).waitFor();
    await assertAccessible(page, `exported ${screen}`);
    const folder = await unpack(t, await download);
    assert.deepEqual(readFileSync(joinPath(folder, 'chats/001-Team/files/0001-a.jpg')), bytes);
    const reader = await profile.newPage();
    await reader.goto(pathToFileURL(joinPath(folder, 'index.html')).href);
    await look(reader, `export index ${screen}`);
    await reader.getByRole('link', { name: 'Team' }).click();
    await reader.locator('img').first().evaluate((image) => image.decode());
    await look(reader, `export page ${screen}`);
    const text = await reader.innerText('main');
    assert.ok(text.includes(MARKUP) && text.includes('Budget') && !/hunter2|wrong\.jpg/.test(text), text);
    assert.equal(await reader.locator('img').count(), 4);
    browser.assertNoErrors();
  });
}

/** Checks a page of an export, which has no themes of its own, with axe. */
async function look(page, name) {
  const found = await page.evaluate(async () => (await window.axe.run(document)).violations.map(({ id }) => id));
  assert.deepEqual(found, []);
  if (process.env.IRIS_SCREENSHOTS) await page.screenshot({ path: `${process.env.IRIS_SCREENSHOTS}/${name}.png`, fullPage: true });
}

test('all own data goes into the chosen file, and without room no file stays', LIMIT, async (t) => {
  const page = await join(t, 'exporter', 'Edith Porter');
  await page.evaluate(() => {
    window.isFull = true;
    window.showSaveFilePicker = async () => {
      const file = await (await navigator.storage.getDirectory()).getFileHandle('chosen.zip', { create: true });
      const write = () => Promise.reject(new DOMException('', 'QuotaExceededError'));
      return window.isFull ? Object.assign(file, { createWritable: async () => new WritableStream({ write }) }) : file;
    };
  });
  const chosen = () => page.evaluate(async () => {
    const file = await (await navigator.storage.getDirectory()).getFileHandle('chosen.zip').catch(() => undefined);
    return file && [...new Uint8Array(await (await file.getFile()).arrayBuffer())];
  });
  await button(page, 'Settings').click();
  await button(page, 'Export my data').click();
  await button(page, 'Export').click();
  await page.getByText('There is no room for the export.').waitFor();
  await assertAccessible(page, 'export without room');
  assert.equal(await chosen(), undefined);

  await page.evaluate(() => (window.isFull = false));
  await button(page, 'Export').click();
  await page.getByText('The export is complete.').waitFor();
  const script = 'import io, json, sys, zipfile; z = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read())); print(json.dumps({n: z.read(n).decode() for n in z.namelist()}))';
  const entries = JSON.parse(execFileSync('python3', ['-c', script], { input: Buffer.from(await chosen()) }));
  assert.deepEqual(Object.keys(entries).filter((path) => path.startsWith('own-data/')).sort(), ['account', 'blocked', 'devices', 'quiet_hours', 'settings'].map((name) => `own-data/${name}.json`));
  assert.equal(JSON.parse(entries['own-data/account.json']).name, 'Edith Porter');
  assert.equal(JSON.parse(entries['export.json']).counts.gaps, 0);
});

test('the gallery shows older files on request, and a cancelled export aborts its stream', LIMIT, async (t) => {
  const { page, owner, place } = await team(t, 'many-files', {});
  for (let number = 1; number <= 63; number += 1) await upload(owner, place, `${number}.txt`, 'text');
  await page.locator('.file-card', { hasText: '63.txt' }).waitFor();
  await button(page, 'Info').click();
  await button(page, 'Pictures and files').click();
  await page.getByText('There are none among the latest messages.').waitFor();
  await page.locator('.panel .segment', { hasText: 'Files' }).click();
  const names = page.locator('.gallery-files strong');
  assert.deepEqual([await names.count(), await names.last().innerText()], [60, '4.txt']);
  await button(page, 'Show older ones').click();
  await button(page, 'Show older ones').waitFor({ state: 'detached' });
  assert.deepEqual([await names.count(), await names.last().innerText()], [63, '1.txt']);

  const ends = [];
  const stream = new WritableStream({ close: () => void ends.push('closed'), abort: () => void ends.push('aborted') });
  const controller = new AbortController();
  const onProgress = ({ counts }) => counts.files === 3 && controller.abort();
  await assert.rejects(owner.export(stream, { place, onProgress, signal: controller.signal }), { code: 'cancelled' });
  assert.deepEqual(ends, ['aborted']);
  browser.assertNoErrors();
});
