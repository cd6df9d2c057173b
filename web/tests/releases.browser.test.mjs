// The web client with the storage that earlier releases have left in a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { link } from './browser.mjs';
import { deviceOf, fixture, releases } from './fixtures.mjs';
import { createGroup, FIELD, openChat, say, waitForKeys } from './pages.mjs';
import { connect, live, next } from './sdkclient.mjs';
import { dumpStorage, loadStorage } from './storage.mjs';
import { browser, LIMIT, server } from './world.mjs';

const OFFER = '[aria-label="Offer of encryption"]';

/** Returns a page of the server's origin that runs no script of its own, in a new profile with this storage. */
async function pageWith(t, dump) {
  const profile = await browser.profile();
  t.after(() => profile.close());
  await profile.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  const page = await profile.newPage();
  await page.goto(`${server.origin}/empty`);
  await page.evaluate(loadStorage, dump);
  return page;
}

const signIn = (page, token) => page.goto(link(server.origin, 'alice', token));

for (const release of releases) {
  test(`${release}: unsent messages, the draft and the theme are there without a connection`, LIMIT, async (t) => {
    const page = await pageWith(t, fixture(release));
    await page.routeWebSocket(/\/ws$/, (socket) => socket.close());
    await signIn(page, await server.token('alice'));
    await page.click('.chat-row:has-text("Draft: half a sentence")');
    await page.waitForSelector('.chat-row-preview:has-text("written offline")');
    assert.equal(await page.inputValue(FIELD), 'half a sentence');
    assert.equal(await page.getAttribute('html', 'data-theme'), 'dark');
    assert.equal(await page.locator(OFFER).count(), release === '0.1' ? 1 : 0);
  });
}

test('a browser of 0.1 writes plain text, also under a new device name, until its user turns encryption on', LIMIT, async (t) => {
  const dump = fixture('0.1');
  // The server would refuse the id of the first message once the fixture is old enough.
  deviceOf(dump, 'alice').database.stores.unsent.rows.shift();
  const bob = await connect(server, 'bob', 'phone');
  t.after(() => bob.close(0));
  await live(bob);
  const page = await pageWith(t, dump);
  const plain = next(bob, 'message');
  await signIn(page, server.deviceToken('alice', 'renamed'));
  assert.deepEqual([(await plain).text, (await plain).encrypted], ['written offline', undefined]);

  const other = await page.context().newPage();
  await signIn(other, server.deviceToken('alice', 'renamed'));
  await other.waitForSelector(OFFER);
  await page.bringToFront();
  await page.click(`${OFFER} >> text=Turn on encryption`);
  await Promise.all([page.waitForEvent('load'), other.waitForEvent('load'), page.click('.dialog-buttons >> text=Turn on')]);
  await Promise.all([page, other].map(waitForKeys));
  assert.equal(await other.locator(OFFER).count(), 0);
  await openChat(page, 'bob');
  const secret = next(bob, 'message');
  await say(page, 'from now on');
  assert.deepEqual([(await secret).text, (await secret).encrypted], ['from now on', true]);
});

test('a group with a member whose client does not encrypt waits for the choice of the writer', LIMIT, async (t) => {
  const old = await connect(server, 'olga', 'bot', { encryption: false });
  t.after(() => old.close(0));
  await live(old);
  const profile = await browser.profile();
  t.after(() => profile.close());
  const page = await browser.open(profile, server, 'nina');
  const CANNOT_READ = 'olga cannot read encrypted messages';
  for (const [choice, wanted] of [['Send without encryption', 'at five'], ['Encrypt without them', undefined]]) {
    await createGroup(page, choice.split(' ')[0], ['olga']);
    const arrived = next(old, 'message');
    await say(page, 'at five');
    await page.waitForSelector(`.is-wait:has-text("${CANNOT_READ}")`);
    await page.click(`.is-wait >> text=${choice}`);
    assert.equal((await arrived).text, wanted);
  }
  await page.waitForSelector(`.about-keys:has-text("${CANNOT_READ}")`);
});

test('the conversion waits for a tab that keeps the storage open, and the new tab leads although that one has the lock', LIMIT, async (t) => {
  const dump = fixture('0.1');
  const old = await pageWith(t, dump);
  await old.evaluate(async (name) => {
    await new Promise((held) => navigator.locks.request(name, () => new Promise(() => held())));
    const channel = new BroadcastChannel(name);
    window.asked = new Promise((resolve) => channel.addEventListener('message', ({ data }) => resolve(data.given.name)));
    const opening = indexedDB.open('iris-app');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    window.profile = opening.result;
  }, deviceOf(dump, 'alice').name);
  const page = await old.context().newPage();
  await page.routeWebSocket(/\/ws$/, (socket) => socket.close());
  await signIn(page, await server.token('alice'));
  await page.waitForSelector('text=Close its other tabs');
  await old.evaluate(() => window.profile.close());
  await openChat(page, 'carol');
  await say(page, 'stored by the new tab');
  await page.waitForSelector('.chat-row-preview:has-text("stored by the new tab")');
  assert.equal(await old.evaluate(() => window.asked), 'read');
});

test('the storage of a newer version is left as it is, and the page says so', LIMIT, async (t) => {
  for (const nameIn of [() => 'iris-app', (dump) => deviceOf(dump, 'alice').name]) {
    const dump = fixture('0.2');
    const name = nameIn(dump);
    dump.databases[name].layout = 1_000;
    const page = await pageWith(t, dump);
    const before = await page.evaluate(dumpStorage);
    await signIn(page, await server.token('alice'));
    await page.waitForSelector('text=This browser has used another version of Iris');
    assert.deepEqual((await page.evaluate(dumpStorage)).databases[name], before.databases[name]);
  }
});
