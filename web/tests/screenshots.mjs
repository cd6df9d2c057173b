// `cargo xtask screenshots`: pictures of the web client for the README and the guide, of the real server with people who chat.
// They are meant to have the font Inter: `apt install fonts-inter`.
import { mkdirSync } from 'node:fs';
import { launch, link } from './browser.mjs';
import { choose } from './hands.mjs';
import { openChat, openGroup, say, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { Server, recoveryKey } from './server.mjs';

const OUT = new URL('../../docs/screenshots/', import.meta.url).pathname;
const DESKTOP = { width: 1200, height: 760 };
const PHONE = { width: 390, height: 780 };

mkdirSync(OUT, { recursive: true });
const server = await Server.start((directory) => {
  mkdirSync(`${directory}/backups`);
  return `[backup]\ndirectory = "${directory}/backups"`;
});
const browser = await launch();

async function open(user, options = {}) {
  const context = await browser.newContext({ viewport: DESKTOP, deviceScaleFactor: 1.5, reducedMotion: 'reduce', ...options });
  const page = await context.newPage();
  await page.goto(link(server.origin, user, await server.token(user), recoveryKey(user)));
  await waitForKeys(page);
  return page;
}

/** Returns a picture of an evening in a garden, as PNG. Runs in the page. */
async function drawGarden() {
  const canvas = new OffscreenCanvas(960, 480);
  const context = canvas.getContext('2d');
  const disc = (colour, x, y, width, height = width) => {
    context.fillStyle = colour;
    context.beginPath();
    context.ellipse(x, y, width, height, 0, 0, 2 * Math.PI);
    context.fill();
  };
  const sky = context.createLinearGradient(0, 0, 0, 400);
  for (const [at, colour] of ['#4b4aa8', '#d9788f', '#ffcf8a'].entries()) sky.addColorStop(at / 2, colour);
  disc(sky, 480, 240, 900);
  disc('#fff1c9', 640, 330, 64);
  disc('#4f7d6b', 180, 500, 520, 190);
  disc('#2f5d50', 820, 540, 600, 180);
  for (let x = 30; x < 960; x += 60) disc('#ffe9a8', x, 40 + 90 * Math.sin((x / 960) * Math.PI), 9);
  return [...new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer())];
}

/** Returns a drawn face with these colours, as PNG. Runs in the page. */
async function drawFace([ground, hair, skin, shirt, hairLength]) {
  const canvas = new OffscreenCanvas(256, 256);
  const context = canvas.getContext('2d');
  const discs = [[ground, 128, 128, 200, 200], [hair, 128, 96 + hairLength, 66, 60 + hairLength], [shirt, 128, 268, 100, 84], [skin, 128, 122, 52, 58], [hair, 116, 70, 52, 24], ['#2b2433', 108, 122, 5, 6], ['#2b2433', 148, 122, 5, 6], ['#a8524f', 128, 152, 14, 5]];
  for (const [colour, ...place] of discs) {
    context.fillStyle = colour;
    context.beginPath();
    context.ellipse(...place, 0, 0, 2 * Math.PI);
    context.fill();
  }
  return [...new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer())];
}

/** Chooses a picture in the panel that is open: the settings, or the details of a group. */
async function addPicture(page, bytes) {
  await page.getByRole('button', { name: 'Add a picture' }).click();
  await page.setInputFiles('dialog [type=file]', { name: 'picture.png', mimeType: 'image/png', buffer: Buffer.from(bytes) });
  await page.getByAltText('The new picture').waitFor();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.waitForSelector('dialog', { state: 'detached' });
}

async function picture(page, name) {
  await page.bringToFront();
  await page.mouse.move(5, 5);
  await page.screenshot({ path: `${OUT}${name}.png`, animations: 'disabled' });
  console.log(`docs/screenshots/${name}.png`);
}

const alice = await open('alice', { colorScheme: 'light' });
const [bob, carol, maria, tom] = [await open('bob'), await open('carol'), await open('maria'), await open('tom.keller')];

for (const [user, name] of [['maria', 'Maria Santos'], ['tom.keller', 'Tom Keller']]) await server.admin('invite', '--user', user, '--name', name);
for (const [page, look] of [
  [bob, ['#bfe3dc', '#4a3226', '#e9b893', '#2f6f8f', 0]],
  [carol, ['#f7dcb4', '#1f1a22', '#9c6644', '#c8553d', 12]],
  [maria, ['#d9d3f7', '#b5562f', '#f3cdb0', '#3f7d58', 36]],
]) {
  await page.bringToFront();
  await page.getByLabel('Settings', { exact: true }).click();
  await addPicture(page, await page.evaluate(drawFace, look));
  await page.getByLabel('Close', { exact: true }).click();
}

await openChat(maria, 'alice');
await say(maria, 'The invoice is paid, thank you!');
await openChat(tom, 'alice');
await say(tom, 'See you on Monday then');
await openChat(carol, 'alice');
await say(carol, 'Could you look at my draft when you have a minute?');
await say(carol, 'No hurry');

await openChat(alice, 'bob');
await say(alice, 'Morning! Did the migration go through last night?');
await openChat(bob, 'alice');
await waitForText(bob, 'Morning!');
await say(bob, 'It did. I killed the server twice on purpose. **Not a single message** was lost or doubled.');
await say(bob, 'The check afterwards:\n```\n$ iris doctor\n```');
await waitForText(alice, 'Not a single message');
await choose(alice, 'Not a single message', '❤️');
await choose(alice, 'Not a single message', 'Reply');
await say(alice, 'That is exactly what I wanted to hear.');
await say(alice, 'I will write it up for the others: https://wiki.example.org/migration');
await waitForText(bob, 'I will write it up');
await choose(bob, 'I will write it up', '👍');
await bob.setInputFiles('.composer input[type=file]', { name: 'Migration notes.txt', mimeType: 'text/plain', buffer: Buffer.alloc(48_000, 'notes ') });
await bob.getByLabel('Caption').fill('Take what you need');
await bob.keyboard.press('Enter');
await waitForText(alice, 'Take what you need');
await waitForTicks(alice, 'read', 3);
await picture(alice, 'chat-light');

await alice.click('[aria-label="New chat"]');
await alice.click('.dialog >> text=New group');
await alice.fill('[aria-label="Name of the group"]', 'Summer party');
for (const name of ['bob', 'carol', 'maria']) {
  await alice.fill('[aria-label="Add people"]', name);
  await alice.press('[aria-label="Add people"]', 'Enter');
}
await alice.getByRole('switch', { name: 'Open to all colleagues' }).click();
await alice.click('text=Create group');
await waitForText(alice, 'I have opened this group');
await alice.click('[aria-label="Info"]');
await addPicture(alice, await alice.evaluate(drawGarden));
await alice.setInputFiles('.composer input[type=file]', { name: 'garden.png', mimeType: 'image/png', buffer: Buffer.from(await alice.evaluate(drawGarden)) });
await alice.getByLabel('Caption').fill('**Saturday at six**, in the garden. Who brings what?');
await alice.keyboard.press('Enter');
for (const [page, text] of [
  [bob, 'Bread and three salads'],
  [carol, 'I bring the cake 🎂'],
  [maria, 'Drinks are on me. @alice do we have enough chairs?'],
]) {
  await openGroup(page, 'Summer party');
  await waitForText(page, 'Who brings what?');
  await choose(page, 'Who brings what?', '❤️');
  await say(page, text);
  await waitForText(alice, text.split(' @')[0]);
}
await choose(alice, 'Who brings what?', 'Pin for everybody');
await choose(alice, 'Drinks are on me', 'Reply');
await say(alice, 'Perfect. I will see to chairs and lights.');
for (const page of [bob, carol, maria]) {
  await page.bringToFront();
  await waitForText(page, 'chairs and lights');
}
await alice.bringToFront();
await waitForTicks(alice, 'read', 3);
await alice.waitForSelector('.pin-line');
await alice.waitForSelector('.toast', { state: 'detached' });
await alice.emulateMedia({ colorScheme: 'dark' });
await picture(alice, 'group-dark');

const phone = await open('alice', { viewport: PHONE, colorScheme: 'light', isMobile: true, hasTouch: true, deviceScaleFactor: 2 });
for (const text of ['chairs and lights', 'Take what you need', 'No hurry', 'Monday', 'invoice']) await phone.waitForSelector(`.chat-row:has-text("${text}")`);
await picture(phone, 'phone-list-light');
await phone.emulateMedia({ colorScheme: 'dark' });
await openChat(phone, 'bob');
await phone.locator('.message .ticks-read').first().waitFor();
await picture(phone, 'phone-chat-dark');

const owner = await (await browser.newContext({ viewport: DESKTOP, deviceScaleFactor: 1.5, reducedMotion: 'reduce' })).newPage();
await owner.goto(await server.admin('invite', '--user', 'anna', '--name', 'Anna Schmidt', '--role', 'owner'));
await owner.fill('[name=password]', 'green tea at five');
await owner.click('text=Use this password');
await owner.click('a:has-text("Console")');
await owner.waitForSelector('text=Iris is running');
await picture(owner, 'console-light');

await browser.close();
await server.stop();

await import('./guide-pictures.mjs');
