// Pictures, files and voice notes between two browsers.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { AXE, faults } from './axe.mjs';
import { choose } from './hands.mjs';
import { FIELD, openChat, say, waitForText } from './pages.mjs';
import { LOCATION, asTurnedPhoto, commentedGif, drawPicture, video } from './pictures.mjs';
import { LIMIT, browser, server } from './world.mjs';

const PICKER = '.composer input[type=file]';
const SHOWN = '.picture:not(.is-preview) img';

/** Two people in their chat. `prepare` gets the sender's profile before it opens. */
async function pair(t, name, prepare = () => {}) {
  const pages = [];
  for (const user of [`${name}-sender`, `${name}-reader`]) {
    // A service worker would hide requests from `route`.
    const profile = await browser.profile({ serviceWorkers: 'block' });
    t.after(() => profile.close());
    await profile.addInitScript(AXE);
    if (pages.length === 0) await prepare(profile);
    pages.push(await browser.open(profile, server, user));
  }
  await openChat(pages[0], `${name}-reader`);
  await openChat(pages[1], `${name}-sender`);
  return pages;
}

async function send(page, files, { asFile = false, caption = '' } = {}) {
  await page.setInputFiles(PICKER, files);
  await page.getByLabel('Caption').fill(caption);
  if (asFile) await page.getByLabel('Send as file').check();
  await page.getByRole('textbox', { name: 'Caption' }).press('Enter');
  await page.waitForSelector('.offered', { state: 'detached' });
}

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

const saveButton = (page, name) => page.getByRole('button', { name: `Save ${name}` });

/** Returns the size of a picture in the page, and the strongest colour at its top and at its bottom. */
async function looks(image) {
  await image.decode();
  const { naturalWidth: width, naturalHeight: height } = image;
  const context = new OffscreenCanvas(width, height).getContext('2d');
  context.drawImage(image, 0, 0);
  const colour = (y) => (context.getImageData(width / 2, y, 1, 1).data[0] > 128 ? 'red' : 'blue');
  return { width, height, top: colour(5), bottom: colour(height - 5) };
}

test('a turned photo arrives upright and without its location, and as a file with all its bytes', LIMIT, async (t) => {
  const [sender, reader] = await pair(t, 'photo');
  const photo = { name: 'IMG_1.jpeg', mimeType: 'image/jpeg', buffer: asTurnedPhoto(await drawPicture(sender, 600, 400, 'image/jpeg')) };
  await send(sender, photo, { caption: 'The view' });
  await waitForText(reader, 'The view');
  assert.deepEqual(await reader.locator(SHOWN).evaluate(looks), { width: 400, height: 600, top: 'red', bottom: 'blue' });
  await reader.getByLabel('Open the picture IMG_1.jpg').click();
  const picture = await saved(reader, reader.getByRole('button', { name: 'Save', exact: true }));
  assert.equal(picture.name, 'IMG_1.jpg');
  assert.ok(!picture.bytes.includes(LOCATION) && !picture.bytes.includes('Exif'));
  await reader.keyboard.press('Escape');

  await send(sender, photo, { asFile: true });
  assert.deepEqual((await saved(reader, saveButton(reader, 'IMG_1.jpeg'))).bytes, photo.buffer);
  browser.assertNoErrors();
});

test('a file that is not drawn again loses its location, or the dialog says so', LIMIT, async (t) => {
  const [sender, reader] = await pair(t, 'place');
  const clip = { name: 'clip.mp4', mimeType: 'video/mp4', buffer: video() };
  const cut = { ...clip, name: 'cut.mp4', buffer: video().subarray(0, -1) };
  const untyped = { name: 'photo.dat', mimeType: 'text/plain', buffer: asTurnedPhoto(await drawPicture(sender, 60, 40, 'image/jpeg')) };
  await sender.setInputFiles(PICKER, [clip, cut, untyped, { name: 'dot.gif', mimeType: 'image/gif', buffer: commentedGif() }]);
  assert.equal(await sender.locator('.offered li', { hasText: 'may contain the location' }).locator('strong').textContent(), 'cut.mp4');
  assert.match(await sender.innerText('.offered-warning'), /location may stay in: .?cut\.mp4/);
  await sender.getByRole('button', { name: 'Send', exact: true }).click();
  await reader.getByLabel('Open the picture dot.gif').click();
  assert.ok(!(await saved(reader, reader.getByRole('button', { name: 'Save', exact: true }))).bytes.includes(LOCATION));
  await reader.keyboard.press('Escape');
  for (const { name, buffer } of [clip, untyped]) {
    const { bytes } = await saved(reader, saveButton(reader, name));
    assert.ok(!bytes.includes(LOCATION) && bytes.includes(buffer.subarray(-14)), name);
  }
  await send(sender, { ...clip, name: 'original.mp4' }, { asFile: true });
  assert.deepEqual((await saved(reader, saveButton(reader, 'original.mp4'))).bytes, clip.buffer);
  browser.assertNoErrors();
});

/** Lets a page read `passing` more blobs. The next reads set `isHeld`, and wait for `release`. */
function holdReads(passing) {
  const read = Blob.prototype.arrayBuffer;
  const { promise, resolve } = Promise.withResolvers();
  let reads = 0;
  Object.assign(globalThis, { isHeld: false, release: resolve });
  Blob.prototype.arrayBuffer = async function () {
    reads += 1;
    globalThis.isHeld = reads > passing;
    if (globalThis.isHeld) await promise;
    return read.call(this);
  };
  promise.then(() => Object.assign(Blob.prototype, { arrayBuffer: read }));
}

const note = (name) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) });
const named = (page, name) => page.getByRole('button', { name, exact: true });

/** Presses a button, and calls `interrupt` while the page reads the file behind the first `passing` ones. */
async function interrupted(page, name, passing, interrupt) {
  await named(page, name).waitFor();
  await page.evaluate(holdReads, passing);
  await named(page, name).click();
  await page.waitForFunction(() => globalThis.isHeld);
  await interrupt();
  await page.evaluate(() => globalThis.release());
}

/** Sends a last file, which passes no other, and returns the names of all that have arrived. */
async function arrivedFiles(sender, reader) {
  await send(sender, note('last'));
  await saveButton(reader, 'last').waitFor();
  return reader.locator('.file-card strong').allTextContents();
}

test('every way out of the dialog stops the files that have not left', LIMIT, async (t) => {
  let isHeld = true;
  const [sender, reader] = await pair(t, 'cancel', (profile) => profile.route('**/files/*/*', (route) => isHeld || route.continue()));
  const ways = [() => named(sender, 'Cancel').click(), () => named(sender, 'Close').click(), () => sender.keyboard.press('Escape'), () => sender.goBack()];
  for (const leave of ways) {
    await sender.setInputFiles(PICKER, ['uploading', 'being read', 'waiting'].map(note));
    await interrupted(sender, 'Send', 1, () => leave().then(() => sender.waitForSelector('.offered', { state: 'detached' })));
    await openChat(sender, 'cancel-reader');
    await sender.waitForSelector('.upload', { state: 'detached' });
  }
  isHeld = false;
  await sender.setInputFiles(PICKER, ['being read', 'kept', 'waiting'].map(note));
  await interrupted(sender, 'Send', 0, async () => {
    for (const name of ['being read', 'waiting']) await named(sender, `Leave out ${name}`).click();
  });
  await sender.waitForSelector('.offered', { state: 'detached' });
  assert.deepEqual(await arrivedFiles(sender, reader), ['kept', 'last']);
  browser.assertNoErrors();
});

test('a closed forwarding and a discarded voice note are not sent', LIMIT, async (t) => {
  const [sender, reader] = await pair(t, 'regret');
  await send(sender, note('plan'), { caption: 'The plan' });
  await waitForText(reader, 'The plan');
  await choose(sender, 'The plan', 'Forward');
  await sender.getByRole('checkbox').check();
  await interrupted(sender, 'Forward', 0, () => named(sender, 'Close').click().then(() => sender.waitForSelector('.forward', { state: 'detached' })));
  await named(sender, 'Record a voice message').click();
  await interrupted(sender, 'Send the voice message', 0, () => named(sender, 'Discard the recording').click());
  assert.deepEqual(await arrivedFiles(sender, reader), ['plan', 'last']);
  assert.equal(await reader.locator('.voice-note').count(), 0);
  browser.assertNoErrors();
});

test('a pasted and a dropped picture are shown first, and axe finds nothing', LIMIT, async (t) => {
  const [sender, reader] = await pair(t, 'paste');
  const bytes = [...(await drawPicture(sender, 300, 200, 'image/png'))];
  const give = (target, [event, content]) => {
    const data = new DataTransfer();
    data.items.add(new File([new Uint8Array(content)], `${event}.png`, { type: 'image/png' }));
    const options = { bubbles: true, cancelable: true };
    target.dispatchEvent(event === 'paste' ? new ClipboardEvent(event, { ...options, clipboardData: data }) : new DragEvent(event, { ...options, dataTransfer: data }));
  };
  const found = [];
  for (const event of ['paste', 'drop']) {
    await sender.locator(FIELD).evaluate(give, [event, bytes]);
    await sender.waitForSelector('.offered img');
    found.push(...(await faults(sender, 'dialog')));
    await sender.getByRole('textbox', { name: 'Caption' }).press('Enter');
    await reader.getByLabel(`Open the picture ${event}.png`).waitFor();
  }
  await send(sender, { name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('notes') });
  await saveButton(sender, 'notes.txt').waitFor();
  found.push(...(await faults(sender, 'own files')));
  await reader.getByLabel('Open the picture drop.png').click();
  found.push(...(await faults(reader, 'large picture')));
  assert.deepEqual(found, []);
});

test('SVG and HTML are only saved, whatever type they claim', LIMIT, async (t) => {
  const [sender, reader] = await pair(t, 'hostile');
  const svg = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><script>document.title="run"</script></svg>');
  const files = [
    { name: 'drawing.svg', mimeType: 'image/svg+xml', buffer: svg },
    { name: 'false.png', mimeType: 'image/png', buffer: svg },
    { name: '<img src=x>\u202egnp.html', mimeType: 'text/html', buffer: Buffer.from('<script>document.title="run"</script>') },
  ];
  await send(sender, files);
  await reader.locator('.file-card').nth(2).waitFor();
  assert.equal(await reader.locator('.timeline img').count(), 0);
  assert.doesNotMatch(await reader.innerText('.timeline'), /\u202e/);
  await reader.evaluate(() => {
    const create = URL.createObjectURL;
    globalThis.types = [];
    URL.createObjectURL = (blob) => globalThis.types.push(blob.type) && create(blob);
  });
  for (const [at, { buffer }] of files.entries()) {
    assert.deepEqual((await saved(reader, reader.locator('.file-card button').nth(at))).bytes, buffer);
  }
  assert.deepEqual(await reader.evaluate(() => globalThis.types), files.map(() => 'application/octet-stream'));
});

test('a file that is too large says so and holds up no other', LIMIT, async (t) => {
  const [sender, reader] = await pair(t, 'large');
  const folder = mkdtempSync(join(tmpdir(), 'iris-files-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const paths = ['large.bin', 'small.bin'].map((name) => join(folder, name));
  for (const path of paths) writeFileSync(path, 'x');
  truncateSync(paths[0], 100 * 2 ** 20 + 1);
  await sender.setInputFiles(PICKER, paths);
  await sender.getByRole('textbox', { name: 'Caption' }).press('Enter');
  await saveButton(reader, 'small.bin').waitFor();
  assert.match(await sender.innerText('.offered'), /large\.bin.*up to 104 MB/s);
});

test('a text passes an upload, which goes on after a reload, and another one is cancelled', LIMIT, async (t) => {
  let isHeld = true;
  // The first part arrives. Later ones get no answer.
  const hold = (route) => (isHeld && !route.request().url().endsWith('/0') ? undefined : route.continue());
  const [sender, reader] = await pair(t, 'resume', (profile) => profile.route('**/files/*/*', hold));
  const buffer = createHash('shake256', { outputLength: 3 * 2 ** 20 }).update('seed').digest();
  await send(sender, ['kept.bin', 'cancelled.bin'].map((name) => ({ name, mimeType: 'application/zip', buffer })));
  await sender.waitForFunction(() => document.querySelector('.upload progress')?.value > 0);
  assert.deepEqual(await faults(sender, 'uploads'), []);
  await say(sender, 'The text is first');
  await waitForText(reader, 'The text is first');
  await sender.getByLabel('Do not send cancelled.bin').click();
  await sender.getByLabel('Do not send cancelled.bin').waitFor({ state: 'detached' });
  isHeld = false;
  await sender.reload();
  assert.deepEqual((await saved(reader, saveButton(reader, 'kept.bin'))).bytes, buffer);
  await openChat(sender, 'resume-reader');
  await say(sender, 'The end');
  await waitForText(reader, 'The end');
  assert.equal(await reader.locator('.file-card').count(), 1);
  assert.equal(await sender.locator('.upload').count(), 0);
});

test('a browser whose canvas gives noise sends the original pixels without the location, and says so', LIMIT, async (t) => {
  const blank = () => {
    OffscreenCanvasRenderingContext2D.prototype.getImageData = (_x, _y, width, height) => new ImageData(width, height);
  };
  const [sender, reader] = await pair(t, 'noise', (profile) => profile.addInitScript(blank));
  const buffer = await drawPicture(reader, 60, 40, 'image/png');
  await sender.setInputFiles(PICKER, { name: 'screen.png', mimeType: 'image/png', buffer });
  await sender.getByText('arrives as a file to save').waitFor();
  await sender.getByRole('textbox', { name: 'Caption' }).press('Enter');
  assert.deepEqual((await saved(reader, saveButton(reader, 'screen.png'))).bytes, buffer);
  await send(sender, { name: 'photo.jpg', mimeType: 'image/jpeg', buffer: asTurnedPhoto(await drawPicture(reader, 60, 40, 'image/jpeg')) });
  assert.ok(!(await saved(reader, saveButton(reader, 'photo.jpg'))).bytes.includes(LOCATION));
});

test('a voice note is recorded by keyboard, and plays on another device', LIMIT, async (t) => {
  const [sender, reader] = await pair(t, 'voice');
  const record = async () => {
    await sender.getByLabel('Record a voice message').press('Enter');
    await sender.getByRole('timer').filter({ hasNotText: '0:00' }).waitFor();
  };
  await record();
  assert.deepEqual(await faults(sender, 'recording'), []);
  await sender.keyboard.press('Escape');
  await record();
  await sender.keyboard.press('Enter');
  await reader.getByLabel('Play the voice message').press('Enter');
  await reader.waitForFunction(() => document.querySelector('.voice-note audio')?.ended);
  assert.ok(await reader.$eval('.voice-note audio', ({ currentTime }) => currentTime > 0.2));
  assert.equal(await reader.locator('.voice-note').count(), 1);
  assert.deepEqual(await faults(reader, 'player'), []);
  browser.assertNoErrors();
});
