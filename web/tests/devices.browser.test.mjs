// A person's devices in real browsers: copied cookies, "Add a device", and the ways to remove one.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import jsQR from 'jsqr';
import { openChat, say, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { assertAccessible, enter, join, PASSWORD, PHONE, visit } from './people.mjs';
import { LIMIT, server } from './world.mjs';

const ANDROID = { ...PHONE, userAgent: 'Mozilla/5.0 (Android 14; Mobile; rv:130.0) Gecko/130.0 Firefox/130.0' };

/** Invites somebody, who writes a note to themselves. */
async function withNote(t, user) {
  const page = await join(t, user, user);
  await openChat(page, user);
  await say(page, 'The door code is 4711');
  await waitForTicks(page, 'sent', 1);
  return page;
}

async function readsNote(page) {
  await page.click('.chat-row');
  await waitForText(page, 'The door code is 4711');
}

async function devicesOf(user) {
  return (await server.admin('devices', '--user', user)).split('\n').map((line) => line.split(' ')[0]);
}

async function addDevice(page) {
  await page.click('[aria-label="Devices"]');
  await page.click('text=Add a device');
}

/** Returns the text that a camera reads from a picture of the QR code. */
async function scan(page) {
  const picture = (await page.locator('.qr').screenshot()).toString('base64');
  const { pixels, width, height } = await page.evaluate(async (base64) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]));
    const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
    canvas.drawImage(image, 0, 0);
    return { pixels: canvas.getImageData(0, 0, image.width, image.height).data.join(), width: image.width, height: image.height };
  }, picture);
  return jsQR(Uint8ClampedArray.from(pixels.split(',')), width, height, { inversionAttempts: 'dontInvert' }).data;
}

async function typeCode(t, user, code) {
  const page = await visit(t, server.origin, ANDROID);
  await page.click('text=Use a code from another device');
  await page.fill('[name=user]', user);
  await enter(page, '[name=code]', code);
  return page;
}

test('a copied cookie neither uses nor ends its device', LIMIT, async (t) => {
  const safari = await withNote(t, 'anna');
  const [first] = await devicesOf('anna');
  const app = await visit(t, 'about:blank', { storageState: { cookies: await safari.context().cookies(), origins: [] } });
  const asked = [];
  app.on('request', (request) => asked.push(new URL(request.url()).pathname));
  await app.goto(safari.url());
  assert.equal((await app.context().cookies(app.url())).length, 1);
  await app.waitForSelector('text=Welcome to Iris');
  assert.ok(!asked.includes('/api/v1/token'));
  await enter(app, '[name=user]', 'anna');
  await enter(app, '[name=password]', PASSWORD);
  await app.waitForSelector('.approval-code, .chat-row');
  assert.equal((await devicesOf('anna')).length, 2);
  if (await app.locator('.chat-row').count()) await app.click('[aria-label="Settings"]');
  await app.click('text=Sign out of this browser');
  await app.waitForSelector('text=Welcome to Iris');
  assert.deepEqual(await devicesOf('anna'), [first]);
  await safari.waitForSelector('.notice', { state: 'detached' });
  await safari.reload();
  await waitForKeys(safari);
  await say(safari, 'Still here');
  await waitForTicks(safari, 'sent', 2);
});

test('a phone scans the QR code, and reads the history after its own code is typed', LIMIT, async (t) => {
  const laptop = await withNote(t, 'ben+x');
  await laptop.emulateMedia({ colorScheme: 'dark' });
  await addDevice(laptop);
  const link = await scan(laptop);
  await assertAccessible(laptop, 'QR code');
  const phone = await visit(t, link, ANDROID);
  await phone.waitForSelector('text=Sign in as ben+x?');
  assert.ok(!phone.url().includes('#'), 'the code does not stay in the address');
  assert.equal((await devicesOf('ben+x')).length, 1, 'opening the link signs nobody in');
  await assertAccessible(phone, 'scanned code');
  await phone.tap('text=Sign in on this device');
  await phone.waitForSelector('text=Iris is open on: Chrome on Linux');
  await enter(laptop, '.dialog [name=code]', await phone.textContent('.approval-code'));
  await laptop.waitForSelector('.dialog', { state: 'detached' });
  await readsNote(phone);

  const stranger = await visit(t, link);
  await stranger.click('text=Sign in on this device');
  await stranger.waitForSelector('[role=alert]:has-text("code")');
  await phone.goto(link);
  await phone.tap('text=Sign in on this device');
  await waitForKeys(phone);
  assert.equal((await devicesOf('ben+x')).length, 2, 'a browser that is signed in keeps its device');

  await laptop.click('[aria-label="Revoke Firefox on Android"]');
  await laptop.waitForSelector('.device-choice:has-text("Nobody else notices") >> text=Revoke for ever');
  await assertAccessible(laptop, 'ways to remove a device');
  await laptop.click('.device-choice:has-text("everybody sees a mark") >> text=Revoke as lost or stolen');
  await phone.waitForSelector('text=This browser was signed out');
});

test('the sign-in page takes the code, and a device that was signed out is not named', LIMIT, async (t) => {
  const laptop = await withNote(t, 'cara');
  await addDevice(laptop);
  const phone = await typeCode(t, 'Cara', (await laptop.textContent('.sign-in-code')).toUpperCase());
  await phone.waitForSelector('text=Iris is open on: Chrome on Linux');

  const next = await visit(t, await server.admin('recover', '--user', 'cara'));
  await enter(next, '[name=password]', PASSWORD);
  await laptop.waitForSelector('text=You were signed out');
  await next.waitForSelector('.approval-code');
  await assertAccessible(next, 'approval');
  assert.doesNotMatch(await next.innerText('main'), /Chrome on Linux|web-/);
});

test('a device that a new password has signed out is marked, and can still be revoked as lost', LIMIT, async (t) => {
  const laptop = await withNote(t, 'cleo');
  const phone = await visit(t, laptop.url(), ANDROID);
  await phone.fill('[name=user]', 'cleo');
  await enter(phone, '[name=password]', PASSWORD);
  await readsNote(phone);
  await phone.close();
  await laptop.click('[aria-label="Settings"]');
  await laptop.click('text=Change the password');
  await enter(laptop, 'dialog [name=password]', 'black coffee at nine');
  await laptop.waitForSelector('dialog', { state: 'detached' });
  await laptop.click('[aria-label="Devices"]');
  await laptop.waitForSelector('.device:has-text("Firefox on Android"):has-text("Signed out.")');
  assert.equal(await laptop.locator('.device:has-text("Signed out.")').count(), 1);
  await laptop.click('[aria-label="Revoke Firefox on Android"]');
  await laptop.waitForSelector('text=Revoke as lost or stolen');
});

test('a browser whose storage is deleted under the open page signs in as a new device', LIMIT, async (t) => {
  const page = await withNote(t, 'dirk');
  await (await page.context().newCDPSession(page)).send('Storage.clearDataForOrigin', { origin: new URL(page.url()).origin, storageTypes: 'indexeddb' });
  await say(page, 'Into the void');
  await page.click('.notice >> text=Load again');
  await page.waitForSelector('text=Welcome to Iris');
});
