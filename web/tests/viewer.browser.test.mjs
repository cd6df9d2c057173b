// Pictures and videos as people send and see them: their size, albums, the viewer, and forwarding.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { choose, menuEntry } from './hands.mjs';
import { FIELD, say } from './pages.mjs';
import { button, deskAndPhone, PICKER, sendFiles, touch } from './pairs.mjs';
import { assertAccessible } from './people.mjs';
import { drawPicture, recordVideo, video } from './pictures.mjs';
import { LIMIT, browser } from './world.mjs';

const LARGE = '.viewer img';

async function picture(page, name, width, height) {
  const mimeType = name.endsWith('.jpg') ? 'image/jpeg' : `image/${name.split('.').at(-1)}`;
  return { name, mimeType, buffer: await drawPicture(page, width, height, mimeType) };
}

const opener = (page, name) => page.getByLabel(`Open the picture ${name}`);
const player = (page, name) => page.getByRole('button', { name: `Play the video ${name}` });
const sizeOf = (page, name) => opener(page, name).locator('img').evaluate((image) => image.decode().then(() => [image.naturalWidth, image.naturalHeight]));
const shows = (page, name) => page.getByRole('dialog', { name }).locator('img').waitFor();
const isWide = (page, least, most = least) => page.waitForFunction(([one, from, to]) => {
  const width = Math.round(document.querySelector(one)?.getBoundingClientRect().width);
  return width >= from && width <= to;
}, [LARGE, least, most]);

test('a photo is sent smaller unless it is wanted in full, and a screenshot keeps its pixels', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'size');
  const cases = [
    ['photo.jpg', [4_000, 3_000], [2_048, 1_536]],
    ['full.jpg', [4_000, 3_000], [4_000, 3_000], 'Full quality'],
    ['page.jpg', [1_080, 9_000], [1_080, 9_000]],
    ['page.png', [1_280, 12_000], [1_280, 12_000]],
    ['sticker.webp', [512, 512], [512, 512]],
    ['lines.png', [640, 48], [640, 48]],
  ];
  for (const [name, given, sent, setting] of cases) {
    await sendFiles(desk, await picture(desk, name, ...given), { setting, caption: name });
    assert.deepEqual(await sizeOf(phone, name), sent, name);
  }
  const { width, height } = await opener(phone, 'lines.png').boundingBox();
  assert.ok(width > 6 * height, 'a flat picture is not cropped');
  await assertAccessible(phone, 'pictures on a phone');
  await opener(phone, 'page.png').tap();
  await isWide(phone, 360);
  await button(phone.locator('.viewer'), 'Close').tap();
  await phone.setInputFiles(PICKER, await picture(desk, 'photo.jpg', 800, 600));
  await phone.getByLabel('Full quality').waitFor();
  await assertAccessible(phone, 'the dialog for a photo');
  browser.assertNoErrors();
});

test('photos form an album, through which the viewer goes by keys and by fingers', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'album');
  const names = ['a.jpg', 'b.jpg', 'c.jpg'];
  await sendFiles(desk, await Promise.all(names.map((name) => picture(desk, name, 2_000, 1_500))), { caption: 'The site' });
  for (const page of [desk, phone]) {
    await opener(page, 'c.jpg').waitFor();
    assert.equal(await page.locator('.album .picture').count(), 3);
    assert.equal(await page.innerText('.album-caption'), 'The site');
  }
  await assertAccessible(phone, 'an album on a phone');

  await opener(desk, 'a.jpg').press('Enter');
  await isWide(desk, 700, 1_000);
  await assertAccessible(desk, 'the viewer on a desktop');
  await desk.keyboard.press('ArrowRight');
  await shows(desk, 'b.jpg');
  for (const key of ['+', '+']) await desk.keyboard.press(key);
  await isWide(desk, 1_800, 2_400);
  const left = () => desk.locator(LARGE).boundingBox().then(({ x }) => x);
  const before = await left();
  await desk.keyboard.press('ArrowLeft');
  assert.equal(Math.round((await left()) - before), 120, 'the key moves an enlarged picture');
  await desk.keyboard.press('Escape');
  await desk.waitForSelector('.picture:focus');
  await assertAccessible(desk, 'an album on a desktop');

  await opener(phone, 'a.jpg').tap();
  await isWide(phone, 360);
  await assertAccessible(phone, 'the viewer on a phone');
  await touch(phone, [[280, 300]], [[200, 300]], [[100, 305]]);
  await shows(phone, 'b.jpg');
  await touch(phone, [[150, 300], [210, 300]], [[120, 300], [240, 300]], [[90, 300], [270, 300]]);
  await isWide(phone, 1_070, 1_090);
  await phone.touchscreen.tap(180, 300);
  await isWide(phone, 360);
  await phone.goBack();
  await phone.waitForSelector('.viewer', { state: 'detached' });
  assert.ok(await phone.isVisible(FIELD), 'Back closes only the viewer');

  await opener(phone, 'b.jpg').tap();
  await shows(phone, 'b.jpg');
  await opener(desk, 'b.jpg').click({ button: 'right' });
  await menuEntry(desk, 'Delete for everybody').click();
  await desk.click('dialog .button-danger');
  await phone.waitForSelector('.viewer', { state: 'detached' });
  assert.equal(await phone.locator('.picture').count(), 2);
  browser.assertNoErrors();
});

test('a video has a poster and plays in the chat, and one that cannot be played says so', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'video');
  await sendFiles(desk, { name: 'tour.webm', mimeType: 'video/webm', buffer: await recordVideo(desk) });
  await sendFiles(desk, { name: 'other.mp4', mimeType: 'video/mp4', buffer: video() });
  await player(phone, 'tour.webm').locator('img').waitFor();
  await player(phone, 'other.mp4').waitFor();
  await assertAccessible(phone, 'videos on a phone');
  await player(phone, 'other.mp4').tap();
  await phone.getByText('cannot play the format of this video').waitFor();
  await player(phone, 'tour.webm').tap();
  await phone.waitForFunction(() => document.querySelector('video')?.ended);
  await player(desk, 'tour.webm').press('Enter');
  await desk.waitForFunction(() => document.activeElement.videoWidth === 320);
  await assertAccessible(desk, 'a video on a desktop');
  browser.assertNoErrors();
});

test('a forwarded text or file is marked, and a caption can be taken away', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'mark');
  await say(desk, 'The news');
  await sendFiles(desk, await picture(desk, 'plan.png', 300, 200), { caption: 'The plan' });
  for (const [at, text] of ['The news', 'The plan'].entries()) {
    await choose(desk, text, 'Forward');
    await desk.getByRole('checkbox').check();
    await button(desk, 'Forward').click();
    await phone.locator('.bubble-forwarded').nth(at).waitFor();
  }
  await assertAccessible(phone, 'forwarded messages');
  await choose(desk, 'The plan', 'Edit');
  await say(desk, '');
  await phone.locator('.bubble:has(.bubble-forwarded):has(.picture):has(.bubble-edited):not(:has(.bubble-text))').waitFor();
  browser.assertNoErrors();
});
