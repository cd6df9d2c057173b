// The first morning in real browsers: links from the console, their keys, and what happens to a link on its way.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeGroup, say, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { PASSWORD, assertAccessible, enter, join, visit } from './people.mjs';
import { LIMIT, server } from './world.mjs';

/** Returns a list that gets all that the page sends to the server from now on. */
function record(page) {
  const sent = [];
  page.on('request', (request) => sent.push(Buffer.from(`${request.url()} ${request.postData()}`)));
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(Buffer.from(payload))));
  return sent;
}

/** Checks that the key of a link is in none of the buffers, as text or as bytes. */
function assertKeyUnsent(address, sent) {
  const key = address.split('&key=')[1];
  const bits = [...key].map((letter) => '0123456789ABCDEFGHJKMNPQRSTVWXYZ'.indexOf(letter).toString(2).padStart(5, '0')).join('');
  const bytes = Buffer.from(bits.match(/.{8}/g).map((byte) => Number.parseInt(byte, 2)));
  assert.ok(sent.length > 0 && bytes.length === 32);
  for (const form of [key.slice(0, 12), key.slice(-12), bytes, bytes.toString('base64')]) assert.ok(!Buffer.concat(sent).includes(form));
}

async function openConsole(page, place) {
  await page.goto(new URL(`/console.html#${place}`, page.url()).href);
}

async function invite(page, name) {
  await openConsole(page, 'invite');
  await page.fill('textarea', name);
  await page.click('button:has-text("Check the list")');
  await page.click('button:has-text("Make the links")');
  return page.inputValue(`[aria-label="Link for ${name}"]`);
}

/** Creates a group with one other member. Enter would choose nobody until the directory has answered. */
async function createGroup(page, title, name) {
  await describeGroup(page, title, []);
  await page.fill('[aria-label="Add people"]', name);
  await page.click(`.pick:has-text("${name}")`);
  await page.click('text=Create group');
  await page.locator('.bar h2', { hasText: title }).waitFor();
}

const keptLinks = (page) => page.evaluate(() => Object.values(localStorage).filter((value) => value.includes('&key=')));

test('a link from the console opens the welcome, also if a mail has broken it and its page is loaded again', LIMIT, async (t) => {
  const olga = await join(t, 'olga', 'Olga', '--role', 'owner');
  const sentByOlga = record(olga);
  const address = await invite(olga, 'Ben');
  await olga.goto(new URL('/', address).href);
  await waitForKeys(olga);
  await createGroup(olga, 'Everybody', 'Ben');
  await say(olga, 'Welcome!');
  await waitForTicks(olga, 'sent', 1);
  await openConsole(olga, 'users/ben');

  const ben = await visit(t, 'about:blank');
  const sentByBen = record(ben);
  await ben.goto(address.replace(/#.*/, (fragment) => `${fragment.replace(/.{17}/g, '$&%0D%0A%3E%20')}.`));
  await ben.waitForSelector('text=Welcome, Ben');
  assert.equal(new URL(ben.url()).hash, '');
  await ben.reload();
  await enter(ben, '[name=password]', PASSWORD);
  await ben.click('.chat-row:has-text("Everybody")');
  await waitForText(ben, 'Welcome!');
  await ben.reload();
  await waitForKeys(ben);
  assertKeyUnsent(address, [...sentByOlga, ...sentByBen]);

  assert.equal((await keptLinks(olga)).length, 1);
  await olga.reload();
  await olga.waitForFunction(() => !Object.values(localStorage).some((value) => value.includes('&key=')));
});

test('"Send again" keeps the link, "Replace" ends it, and a link without its end says so', LIMIT, async (t) => {
  const page = await join(t, 'oskar', 'Oskar', '--role', 'owner');
  const sent = record(page);
  const first = await invite(page, 'Clara');
  await openConsole(page, 'users/clara');
  await page.reload();
  await page.click('button:has-text("Send again")');
  assert.equal(await page.inputValue('[aria-label="Link"]'), first);
  await page.press('dialog[open]', 'Escape');
  await page.click('main button:has-text("Replace")');
  await page.waitForSelector('dialog[open]:has-text("only once their author or another member is online")');
  await page.click('dialog[open] button:has-text("Replace the link")');
  const second = await page.inputValue('[aria-label="Link"]');
  assert.notEqual(second.split('&key=')[1], first.split('&key=')[1]);
  for (const address of [first, second]) assertKeyUnsent(address, sent);

  const clara = await visit(t, first);
  await clara.click('button:has-text("Go on")');
  await clara.waitForSelector('text=Welcome to Iris');
  await clara.goto(second.slice(0, -9));
  await clara.waitForSelector('text=The end of this link is missing');
  await assertAccessible(clara, 'incomplete link');
  await clara.goto(second);
  await clara.waitForSelector('text=Welcome, Clara');

  await server.admin('invite', '--user', 'clara');
  await page.press('dialog[open]', 'Escape');
  await page.click('button:has-text("Send again")');
  await page.waitForSelector('text=was used or replaced meanwhile');
  assert.deepEqual(await keptLinks(page), []);
});

test('a writer gets the grey line if somebody arrives with another invitation key than the one that was written to', LIMIT, async (t) => {
  const page = await join(t, 'otto', 'Otto');
  await server.admin('invite', '--user', 'dana', '--name', 'Dana');
  await createGroup(page, 'Office', 'Dana');
  await say(page, 'Welcome!');
  await waitForTicks(page, 'sent', 1);
  const dana = await join(t, 'dana', 'Dana');
  const line = page.locator('.about-keys:not(.is-alarm)', { hasText: 'Dana’s keys have changed' });
  await line.waitFor();
  await dana.click('.chat-row:has-text("Office")');
  await waitForText(dana, 'Welcome!');
  await page.reload();
  await line.waitFor();
  assert.equal(await page.locator('.about-keys').count(), 1);
});
