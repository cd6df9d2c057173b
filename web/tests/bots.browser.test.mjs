// Bots in the console, and their mark in the web client.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { link } from './browser.mjs';
import { createGroup, openChat, waitForKeys } from './pages.mjs';
import { assertAccessible, enter, join, visit } from './people.mjs';
import { LIMIT, server } from './world.mjs';

const NOTE = 'is a bot: whoever runs it reads this chat';

function request(key, method, path, body) {
  return fetch(`${server.origin}/api/v2/${path}`, { method, headers: { Authorization: `Bearer ${key}` }, body: JSON.stringify(body) });
}

async function shoot(page, name) {
  if (process.env.IRIS_SCREENSHOTS) await page.screenshot({ path: `${process.env.IRIS_SCREENSHOTS}/${name}.png`, animations: 'disabled' });
}

test('an owner makes a bot, whose key works until it is revoked, and members see its mark', LIMIT, async (t) => {
  const page = await join(t, 'olga', 'Olga Berg', '--role', 'owner');
  await page.goto(new URL('/console.html#bots', page.url()).href);
  await enter(page, 'main button:has-text("New bot")');
  await page.fill('dialog [name=name]', 'Build server');
  await page.fill('dialog [name=target]', 'ci');
  await page.click('dialog label:has-text("users:write")');
  await assertAccessible(page, 'new bot');
  await shoot(page, 'new-bot');
  await enter(page, 'dialog [name=days]', '30');
  const key = await page.inputValue('dialog [aria-label="API key"]');
  assert.deepEqual((await (await request(key, 'GET', 'me')).json()).scopes, ['chat', 'users:write']);
  assert.equal((await request(key, 'PUT', 'users/anna', { name: 'Anna' })).status, 201);
  await page.keyboard.press('Escape');

  await enter(page, 'a.row:has-text("Build server")');
  await page.waitForSelector('text=chat, users:write');
  assert.doesNotMatch(await page.textContent('main'), /link|password|Role|administrator/i);
  await assertAccessible(page, 'page of a bot');
  await shoot(page, 'bot');
  await enter(page, 'main button:has-text("Revoke")');
  await enter(page, 'dialog[open] button:has-text("Revoke the key")');
  await page.waitForSelector('.tag:has-text("Revoked")');
  assert.equal((await request(key, 'GET', 'me')).status, 401);

  await page.goto(new URL('/console.html#users/anna', page.url()).href);
  await page.waitForSelector('text=The bot ci manages Anna');
  await shoot(page, 'managed');
  await enter(page, 'main button:has-text("Take back")');
  await enter(page, 'dialog[open] button:has-text("Take back")');
  await page.waitForSelector('main button:has-text("Hand over")');

  await page.goto(new URL('/', page.url()).href);
  await waitForKeys(page);
  await createGroup(page, 'Builds', ['ci']);
  await page.waitForSelector(`text=Build server ${NOTE}`);
  await page.click('[aria-label="Info"], .bar-person');
  await page.waitForSelector('.member:has-text("Build server") .bot-mark');
  await assertAccessible(page, 'group with a bot');
  await shoot(page, 'group');

  // A user with a token gets the name and the mark, too.
  const guest = await visit(t, link(server.origin, 'guest', await server.token('guest')));
  await waitForKeys(guest);
  await openChat(guest, 'ci');
  await guest.waitForSelector(`text=Build server ${NOTE}`);
});
