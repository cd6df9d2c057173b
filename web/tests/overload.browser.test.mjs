// What people see of an overloaded server. With `IRIS_SCREENSHOT=FILE.png` the test saves a picture of the page.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, openChat, say, texts, waitForText, waitForTicks } from './pages.mjs';
import { Server } from './server.mjs';

const BUSY = 'text=The server is busy. Your messages will be sent.';
const ONLINE = '.bar-status.is-online';

test('a busy server is announced, and messages and presence come when it has recovered', { timeout: 180_000 }, async (t) => {
  const server = await Server.start();
  const browser = await Browser.start();
  t.after(() => browser.close().then(() => server.stop()));
  const profile = await browser.profile();
  const alice = await browser.open(profile, server, 'alice');
  const bob = await browser.open(await browser.profile(), server, 'bob');
  await openChat(alice, 'bob');
  await say(alice, 'Lunch at noon?');
  await openChat(bob, 'alice');
  await waitForText(bob, 'Lunch at noon?');
  await say(bob, 'Yes');
  await alice.waitForSelector(ONLINE);

  // At level 5 the drill refuses the messages of all users.
  await server.admin('overload', '--level', '5', '--for', '5m');
  await alice.waitForSelector(BUSY);
  await alice.waitForSelector(ONLINE, { state: 'detached' });
  await say(alice, 'I will book a table');
  await alice.waitForSelector('.message.is-waiting');
  if (process.env.IRIS_SCREENSHOT) await alice.screenshot({ path: process.env.IRIS_SCREENSHOT, animations: 'disabled' });
  const secondTab = await browser.open(profile, server, 'alice');
  await secondTab.waitForSelector(BUSY);
  await secondTab.close();
  assert.deepEqual(await texts(bob), ['Lunch at noon?', 'Yes']);

  await server.admin('overload', '--level', '0');
  await waitForText(bob, 'I will book a table');
  await waitForTicks(alice, 'sent', 2);
  await alice.waitForSelector(BUSY, { state: 'detached' });
  await alice.waitForSelector(ONLINE);
  assert.deepEqual(await texts(bob), ['Lunch at noon?', 'Yes', 'I will book a table']);
  browser.assertNoErrors();
});
