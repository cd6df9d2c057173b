// Browsers that lack something, sleep, or are used by several people.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { link } from './browser.mjs';
import { loseMessage } from './damage.mjs';
import { FIELD, openChat, say, texts, waitForText, waitForTicks } from './pages.mjs';
import { Relay } from './relay.mjs';
import { giveKeys } from './sdkclient.mjs';
import { recoveryKey } from './server.mjs';
import { LIMIT, browser, server } from './world.mjs';

const PHONE = { viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true };

test('messages are shown although notifications fail', LIMIT, async () => {
  const [own, other] = [await browser.profile(), await browser.profile()];
  // The browser gives the permission, and then refuses to show anything.
  await own.addInitScript(() => {
    window.Notification = { permission: 'granted' };
    ServiceWorkerRegistration.prototype.showNotification = () => Promise.reject(new TypeError('No permission'));
  });
  const alice = await browser.open(own, server, 'alice1');
  await alice.click('[aria-label="Settings"]');
  await alice.locator('.setting', { hasText: /^Notifications/ }).click();
  const bob = await browser.open(other, server, 'bob1');
  await openChat(bob, 'alice1');
  for (const text of ['1', '2', '3', '4', '5']) await say(bob, text);
  await alice.waitForSelector('.chat-row .badge:text-is("5")');
  await alice.waitForSelector('.setting:has-text("Notifications"):has-text("Not supported by this browser")');
  browser.assertNoErrors();
  await Promise.all([own, other].map((profile) => profile.close()));
});

test('a connection that died in silence is noticed when somebody looks', LIMIT, async () => {
  const relay = await Relay.start(Number(server.ready.web_https_address.split(':').at(-1)));
  const [own, other] = [await browser.profile({ ignoreHTTPSErrors: true }), await browser.profile()];
  const alice = await own.newPage();
  await alice.goto(link(`https://127.0.0.1:${relay.port}`, 'alice2', await server.token('alice2')));
  await alice.waitForSelector('.banner', { state: 'detached' });
  const bob = await browser.open(other, server, 'bob2');
  await openChat(bob, 'alice2');
  await say(bob, 'before');
  await alice.waitForSelector('.chat-row:has-text("before")');
  relay.freeze();
  await say(bob, 'while you slept');
  await waitForTicks(bob, 'sent', 2);
  // The page counts the time in ticks, of which a busy machine gives it fewer.
  const untilNewSocketMs = await alice.evaluate(
    () =>
      new Promise((resolve) => {
        let ms = 0;
        setInterval(() => (ms += 100), 100);
        self.WebSocket = class extends WebSocket {
          constructor(url) {
            super(url);
            resolve(ms);
          }
        };
        dispatchEvent(new Event('focus'));
      }),
  );
  // Far less than a regular sign of life takes.
  assert.ok(untilNewSocketMs < 8_000, `${untilNewSocketMs} ms`);
  await alice.waitForSelector('.chat-row:has-text("while you slept")');
  await Promise.all([own, other].map((profile) => profile.close()));
  relay.close();
});

test('a line stands for a message that the server has lost, and all others are shown', LIMIT, async () => {
  const [own, other] = [await browser.profile(), await browser.profile()];
  await giveKeys(server, 'alice-lost');
  const bob = await browser.open(other, server, 'bob-lost');
  await openChat(bob, 'alice-lost');
  for (const text of ['one', 'two', 'three', 'four', 'five']) await say(bob, text);
  await waitForTicks(bob, 'sent', 5);
  await loseMessage(own, { lost: 3, count: 5 });
  const alice = await browser.open(own, server, 'alice-lost');
  await openChat(alice, 'bob-lost');
  for (const text of ['one', 'two', 'four', 'five']) await waitForText(alice, text);
  await alice.waitForSelector('.change:has-text("Messages are missing here")');
  assert.deepEqual(await texts(alice), ['one', 'two', 'four', 'five']);
  assert.match(await alice.textContent('.change:has-text("Messages are missing here") + .message'), /^four/);
  await alice.waitForSelector('.chat-row .badge', { state: 'detached' });
  assert.equal(await alice.locator('.toast').count(), 0, 'nothing is reported as an error');
  browser.assertNoErrors();
  await Promise.all([own, other].map((profile) => profile.close()));
});

test('what is on the screen is read when the window is looked at again', LIMIT, async () => {
  const [own, other] = [await browser.profile(), await browser.profile()];
  await own.addInitScript(() => {
    window.isAway = false;
    document.hasFocus = () => !window.isAway;
  });
  const alice = await browser.open(own, server, 'alice3');
  const look = (isAway) =>
    alice.evaluate((away) => {
      window.isAway = away;
      dispatchEvent(new Event(away ? 'blur' : 'focus'));
    }, isAway);
  await openChat(alice, 'bob3');
  await look(true);
  const bob = await browser.open(other, server, 'bob3');
  await openChat(bob, 'alice3');
  await say(bob, 'are you there?');
  await alice.waitForSelector('.chat-row .badge');
  await look(false);
  await alice.waitForSelector('.chat-row .badge', { state: 'detached' });
  await waitForTicks(bob, 'read', 1);
  browser.assertNoErrors();
  await Promise.all([own, other].map((profile) => profile.close()));
});

test('the count of a group that one was removed from goes for good', LIMIT, async () => {
  const [own, other] = [await browser.profile(), await browser.profile()];
  const bob = await browser.open(other, server, 'bob4');
  await bob.click('[aria-label="New chat"]');
  await bob.click('.dialog >> text=New group');
  await bob.fill('[aria-label="Name of the group"]', 'Noise');
  await bob.fill('[aria-label="Add people"]', 'alice4');
  await bob.press('[aria-label="Add people"]', 'Enter');
  await bob.click('text=Create group');
  await bob.waitForSelector('.bar h2:has-text("Noise")');
  await say(bob, 'one');
  await bob.click('[aria-label="Info"]');
  await bob.selectOption('[aria-label="Role of alice4"]', 'remove');
  await bob.click('dialog button:text-is("Remove")');
  await bob.waitForSelector('.change:has-text("You removed alice4")');
  const alice = await browser.open(own, server, 'alice4');
  await alice.waitForSelector('.chat-row .badge');
  await alice.click('.chat-row:has-text("Noise")');
  await alice.waitForSelector('.chat-row .badge', { state: 'detached' });
  const again = await browser.profile();
  const elsewhere = await browser.open(again, server, 'alice4');
  await elsewhere.waitForSelector('.chat-row:has-text("Noise")');
  assert.equal(await elsewhere.locator('.badge').count(), 0, 'the server knows');
  await Promise.all([own, other, again].map((profile) => profile.close()));
});

test('signing out leaves nothing in the browser, and ends the other tabs', LIMIT, async () => {
  const profile = await browser.profile();
  await giveKeys(server, 'bob5');
  const [page, second] = [await browser.open(profile, server, 'alice5'), await browser.open(profile, server, 'alice5')];
  await openChat(page, 'bob5');
  await say(page, 'the code is 4711');
  await waitForTicks(page, 'sent', 1);
  await page.fill(FIELD, 'a draft for nobody else');
  await second.waitForSelector('.chat-row:has-text("a draft for nobody else")');
  await page.click('[aria-label="Settings"]');
  await page.click('text=Sign out of this browser');
  // The draft is not dropped without a question.
  await page.click('.dialog:has-text("bob5") .button-danger');
  await page.waitForSelector('text=Welcome to Iris');
  await second.waitForSelector('text=Welcome to Iris');
  const left = await page.evaluate(async () => {
    const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const found = [];
    for (const { name } of await indexedDB.databases()) {
      const engine = await done(indexedDB.open(name));
      for (const store of engine.objectStoreNames) {
        found.push(...(await done(engine.transaction(store).objectStore(store).getAll())));
      }
      engine.close();
    }
    return found;
  });
  assert.deepEqual(left, []);
  await profile.close();
});

test('messages that were not sent are not deleted without a question', LIMIT, async () => {
  const profile = await browser.profile();
  await giveKeys(server, 'bob6');
  const page = await browser.open(profile, server, 'alice6');
  await openChat(page, 'bob6');
  await page.waitForSelector('.banner', { state: 'detached' });
  await server.kill();
  await say(page, 'kept until it is sent');
  await page.waitForSelector('.ticks-waiting');
  await page.click('[aria-label="Settings"]');
  await page.click('text=Sign out of this browser');
  await page.click('.dialog >> text=Stay signed in');
  await server.start();
  await waitForTicks(page, 'sent', 1);
  await profile.close();
});

test('a link that names its device replaces the former one, and what that had not sent goes out once', LIMIT, async () => {
  const profile = await browser.profile();
  await giveKeys(server, 'bob11');
  const first = await browser.open(profile, server, 'alice11');
  await openChat(first, 'bob11');
  await first.waitForSelector('.banner', { state: 'detached' });
  await server.kill();
  await say(first, 'not sent yet');
  await first.waitForSelector('.ticks-waiting');
  await first.close();
  await server.start();
  const page = await browser.open(profile, server, 'alice11', server.deviceToken('alice11', 'laptop'));
  await openChat(page, 'bob11');
  await waitForTicks(page, 'sent', 1);
  assert.deepEqual(await texts(page), ['not sent yet']);
  await page.waitForFunction(async () => {
    const databases = (await indexedDB.databases()).map(({ name }) => name);
    return databases.sort().join() === 'iris-app,iris:alice11:laptop';
  });
  await profile.close();
});

test('the server decides about a link, whatever the clock of the device says', LIMIT, async () => {
  await giveKeys(server, 'alice7');
  for (const days of [2, -2]) {
    const profile = await browser.profile();
    await profile.addInitScript((ms) => {
      const now = Date.now.bind(Date);
      Date.now = () => now() + ms;
    }, days * 86_400_000);
    const page = await browser.open(profile, server, 'alice7');
    await page.waitForSelector('.banner', { state: 'detached' });
    await profile.close();
  }
});

test('a screen reader is told of each message once', LIMIT, async () => {
  const [own, other] = [await browser.profile(), await browser.profile()];
  const alice = await browser.open(own, server, 'alice8');
  await alice.evaluate(() => {
    window.heard = [];
    const region = document.querySelector('[aria-live="polite"]');
    const added = (changes) => changes.flatMap(({ addedNodes }) => [...addedNodes].map(({ textContent }) => textContent));
    new MutationObserver((changes) => window.heard.push(...added(changes))).observe(region, { childList: true, subtree: true });
  });
  const bob = await browser.open(other, server, 'bob8');
  await openChat(bob, 'alice8');
  const said = ['ok', 'ok', 'first', 'second', 'third'];
  for (const text of said) await say(bob, text);
  await alice.waitForFunction(() => window.heard.some((text) => text.includes('third')));
  assert.deepEqual(await alice.evaluate(() => window.heard), said.map((text) => `bob8: ${text}`));
  await Promise.all([own, other].map((profile) => profile.close()));
});

test('on a phone Back closes what was opened last, and Forward opens it again', LIMIT, async () => {
  const [own, other] = [await browser.profile(PHONE), await browser.profile()];
  const [alice, bob] = [await browser.open(own, server, 'alice9'), await browser.open(other, server, 'bob9')];
  await openChat(bob, 'alice9');
  await say(bob, 'hi');
  await waitForTicks(bob, 'sent', 1);
  await alice.tap('.chat-row');
  await alice.tap('[aria-label="Info"]');
  await alice.waitForSelector('.panel');
  await alice.goBack();
  await alice.waitForSelector('.panel', { state: 'detached' });
  await waitForText(alice, 'hi');
  await alice.goBack();
  await alice.waitForSelector('.chat-row');
  await alice.goForward();
  await waitForText(alice, 'hi');
  // A page that the phone has dropped and loads again is where it was.
  await alice.reload();
  await waitForText(alice, 'hi');
  // The page's own button leaves no entry behind.
  await alice.tap('[aria-label="All chats"]');
  await alice.waitForSelector('.chat-row');
  await alice.tap('[aria-label="New chat"]');
  await alice.goBack();
  await alice.waitForSelector('.dialog', { state: 'detached' });
  assert.equal(new URL(alice.url()).host, new URL(server.origin).host);
  browser.assertNoErrors();
  await Promise.all([own, other].map((profile) => profile.close()));
});

test('a browser that keeps nothing is told in a sentence; storage that is deleted loses no text', LIMIT, async () => {
  const bare = await browser.profile();
  await bare.addInitScript(() => Object.defineProperty(window, 'indexedDB', { value: undefined }));
  const refused = await bare.newPage();
  await refused.goto(link(server.origin, 'alice10', await server.token('alice10')));
  await refused.waitForSelector('text=Storage is switched off for this page');
  const profile = await browser.profile();
  await giveKeys(server, 'bob10');
  const page = await browser.open(profile, server, 'alice10');
  await openChat(page, 'bob10');
  await page.waitForSelector('.banner', { state: 'detached' });
  await page.evaluate(async () => {
    for (const { name } of await indexedDB.databases()) indexedDB.deleteDatabase(name);
  });
  await say(page, 'written afterwards');
  await page.waitForSelector('.notice:has-text("This browser could not keep your messages")');
  assert.equal(await page.inputValue(FIELD), 'written afterwards');
  await page.click('.notice button');
  // The keys are gone too.
  await page.fill('[name=key]', recoveryKey('alice10'));
  await page.click('text=Use the recovery key');
  await page.waitForSelector(FIELD);
  assert.equal(await page.inputValue(FIELD), 'written afterwards');
  await page.press(FIELD, 'Enter');
  await waitForTicks(page, 'sent', 1);
  assert.deepEqual(await texts(page), ['written afterwards']);
  await Promise.all([bare, profile].map((one) => one.close()));
});
