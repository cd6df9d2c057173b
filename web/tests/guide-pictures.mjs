// Pictures for the guide in `docs/use/`, of the real server with people who have accounts. `cargo xtask screenshots` runs this, too.
import { mkdirSync } from 'node:fs';
import { launch } from './browser.mjs';
import { describeGroup, openChat, say, waitForKeys, waitForText } from './pages.mjs';
import { Server } from './server.mjs';

const OUT = new URL('../../docs/screenshots/', import.meta.url).pathname;
const PASSWORD = 'green tea at five';
const DESKTOP = { viewport: { width: 1200, height: 760 } };
const PHONE = {
  viewport: { width: 390, height: 700 },
  isMobile: true,
  hasTouch: true,
  userAgent: 'Mozilla/5.0 (Android 14; Mobile; rv:130.0) Gecko/130.0 Firefox/130.0',
};

mkdirSync(OUT, { recursive: true });
const server = await Server.start();
const browser = await launch();

/** Opens an address in a new browser profile. */
async function visit(url, device) {
  const context = await browser.newContext({ reducedMotion: 'reduce', colorScheme: 'light', ...device });
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

function invite(user, name) {
  return server.admin('invite', '--user', user, '--name', name);
}

/** Submits the password on the page of an invitation or on the sign-in page, and waits for the chats. */
async function givePassword(page) {
  await page.fill('[name=password]', PASSWORD);
  await page.press('[name=password]', 'Enter');
  await waitForKeys(page);
  return page;
}

function press(page, name) {
  return page.getByRole('button', { name }).last().click();
}

/** Saves a picture of one element. */
async function picture(page, selector, name) {
  await page.bringToFront();
  await page.mouse.move(5, 5);
  await page.locator(selector).screenshot({ path: `${OUT}guide-${name}.png`, animations: 'disabled' });
  console.log(`docs/screenshots/guide-${name}.png`);
}

/** Saves a picture of the side panel, which is as high as the window. */
async function pictureOfPanel(page, height, name) {
  await page.setViewportSize({ ...DESKTOP.viewport, height });
  await picture(page, '.panel', name);
  await page.setViewportSize(DESKTOP.viewport);
}

const ben = await visit(await invite('ben', 'Ben Weber'), PHONE);
await ben.waitForSelector('text=Welcome, Ben');
await picture(ben, 'main.screen', 'invitation');
await givePassword(ben);
await givePassword(await visit(await invite('carla', 'Carla Rossi'), DESKTOP));
await invite('david', 'David Okafor');
const anna = await givePassword(await visit(await invite('anna', 'Anna Schmidt'), DESKTOP));

await anna.click('[aria-label="Settings"]');
await press(anna, 'Make a recovery key');
await press(anna, 'Show the new key');
await anna.waitForSelector('.recovery-key');
await picture(anna, 'dialog[open]', 'recovery-key');
await press(anna, 'I have written it down');

await anna.click('[aria-label="Devices"]');
await anna.click('text=Add a device');
await anna.waitForSelector('.qr');
await picture(anna, 'dialog[open]', 'add-device');
await anna.click('.dialog [aria-label="Close"]');
await anna.click('.panel [aria-label="Close"]');

await describeGroup(anna, 'Summer party', []);
for (const name of ['Ben Weber', 'Carla Rossi']) await anna.click(`.dialog .pick:has-text("${name}")`);
await picture(anna, 'dialog[open]', 'new-group');
await anna.click('text=Create group');
await anna.waitForSelector('.bar h2:has-text("Summer party")');
await say(anna, 'Saturday at six, in the garden');
await ben.click('.chat-row:has-text("Summer party")');
await waitForText(ben, 'Saturday at six');
await anna.click('[aria-label="Info"]');
await anna.waitForSelector('.member-role');
await pictureOfPanel(anna, 1320, 'group-details');
await anna.click('.panel [aria-label="Close"]');

await openChat(anna, 'Ben Weber');
await anna.waitForSelector('.bar h2:has-text("Ben Weber")');
await say(anna, 'Could you bring the chairs?');
await ben.click('[aria-label="All chats"]');
await ben.click('.chat-row:has-text("chairs")');
await say(ben, 'Of course');
await waitForText(anna, 'Of course');
await anna.click('[aria-label="Info"]');
await anna.waitForSelector('text=Block Ben Weber');
await pictureOfPanel(anna, 820, 'blocking');
await anna.click('.lock');
await anna.waitForSelector('.safety-number');
await pictureOfPanel(anna, 760, 'safety-number');

const phone = await visit(new URL('/', anna.url()).href, PHONE);
await phone.fill('[name=user]', 'anna');
await givePassword(phone);
await phone.click('.chat-row:has-text("Summer party")');
await waitForText(phone, 'Saturday at six');
await anna.click('[aria-label="Devices"]');
await anna.click('[aria-label="Revoke Firefox on Android"]');
await anna.waitForSelector('text=Revoke as lost or stolen');
await pictureOfPanel(anna, 900, 'devices');

const recovery = await visit(await server.admin('recover', '--user', 'anna'), { ...PHONE, viewport: { width: 390, height: 840 } });
await recovery.waitForSelector('text=they are gone for good');
await picture(recovery, 'main.screen', 'recovery-link');

await browser.close();
await server.stop();
