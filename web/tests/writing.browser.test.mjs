// What people type, paste and correct arrives as they mean it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FIELD, openChat, say, texts, waitForText, waitForTicks } from './pages.mjs';
import { giveKeys } from './sdkclient.mjs';
import { LIMIT, browser, server } from './world.mjs';

const PERSON = '[aria-label="Name of a person"]';

test('a name with another capital finds the person; an unknown one is said to be so', LIMIT, async () => {
  const profile = await browser.profile();
  const [alice, bob] = [await browser.open(profile, server, 'alice'), await browser.open(profile, server, 'bob')];
  await openChat(bob, 'alice');
  await say(bob, 'Hi');
  await alice.bringToFront();
  await alice.waitForSelector('.chat-row:has-text("Hi")');
  await alice.click('[aria-label="New chat"]');
  await alice.fill(PERSON, ' Bob');
  await alice.press(PERSON, 'Enter');
  await alice.waitForSelector('.bar h2:text-is("bob")');
  // The same where people are brought into groups.
  await alice.click('[aria-label="New chat"]');
  await alice.click('.dialog >> text=New group');
  await alice.fill('[aria-label="Add people"]', 'BOB');
  await alice.press('[aria-label="Add people"]', 'Enter');
  await alice.waitForSelector('.chip:has-text("bob")');
  await alice.fill('[aria-label="Add people"]', 'Stranger');
  await alice.waitForSelector('.dialog .hint:has-text("You do not know anybody called Stranger yet")');
  await alice.click('.dialog [aria-label="Close"]');
  await alice.click('[aria-label="New chat"]');
  await alice.fill(PERSON, 'Stranger');
  await alice.press(PERSON, 'Enter');
  await alice.waitForSelector('.beginning:has-text("You do not know anybody called Stranger yet")');
  browser.assertNoErrors();
  await profile.close();
});

test('keys that an input method takes do nothing on the page', LIMIT, async () => {
  const profile = await browser.profile();
  const page = await browser.open(profile, server, 'alice2');
  await openChat(page, 'bob2');
  const press = (selector, key, isComposing) =>
    page.$eval(selector, (field, init) => field.dispatchEvent(new KeyboardEvent('keydown', init)), {
      key,
      isComposing,
      // Safari reports the Enter that ends a composition with this code only.
      keyCode: isComposing ? 0 : 229,
      bubbles: true,
      cancelable: true,
    });
  await page.fill(FIELD, 'にほん');
  for (const isComposing of [true, false]) {
    await press(FIELD, 'Enter', isComposing);
    await press(FIELD, 'Escape', isComposing);
    await press('.search input', 'ArrowDown', isComposing);
  }
  assert.equal(await page.inputValue(FIELD), 'にほん');
  assert.ok(await page.$eval(FIELD, (field) => field === document.activeElement));
  await page.click('[aria-label="New chat"]');
  await page.click('.dialog >> text=New group');
  await page.fill('[aria-label="Add people"]', 'carol2');
  await press('[aria-label="Add people"]', 'Enter', false);
  assert.equal(await page.locator('.chip').count(), 0);
  await page.press('[aria-label="Add people"]', 'Enter');
  await page.waitForSelector('.chip');
  browser.assertNoErrors();
  await profile.close();
});

test('texts arrive as they were pasted, and half an emoji does not hold them up', LIMIT, async () => {
  const profile = await browser.profile();
  const [alice, bob] = [await browser.open(profile, server, 'alice3'), await browser.open(profile, server, 'bob3')];
  await openChat(bob, 'alice3');
  await openChat(alice, 'bob3');
  const code = '    if ready:\n\tstart()\n    done()  ';
  await say(alice, code);
  await alice.$eval(FIELD, (field) => {
    field.value = 'cut \ud83d';
    field.dispatchEvent(new Event('input', { bubbles: true }));
  });
  await alice.press(FIELD, 'Enter');
  await waitForTicks(alice, 'delivered', 2);
  await waitForText(bob, 'cut');
  for (const page of [alice, bob]) assert.deepEqual(await texts(page), [code, 'cut \uFFFD']);
  browser.assertNoErrors();
  await profile.close();
});

test('a draft is the same in all tabs, and gone from all once it is sent', LIMIT, async () => {
  const profile = await browser.profile();
  await giveKeys(server, 'bob4');
  const one = await browser.open(profile, server, 'alice4');
  await openChat(one, 'bob4');
  await one.fill(FIELD, 'see you at eight');
  const two = await browser.open(profile, server, 'alice4');
  await openChat(two, 'bob4');
  const isDraft = (text) => two.waitForFunction(([field, wanted]) => document.querySelector(field).value === wanted, [FIELD, text]);
  await isDraft('see you at eight');
  await one.bringToFront();
  await one.fill(FIELD, 'see you at nine');
  await isDraft('see you at nine');
  await one.press(FIELD, 'Enter');
  await waitForText(two, 'see you at nine');
  await isDraft('');
  // The other tab writes, too; what was there last is there after a reload.
  await two.fill(FIELD, 'x');
  await two.fill(FIELD, 'no, ten');
  await one.close();
  await two.reload();
  await two.waitForSelector(FIELD);
  await waitForText(two, 'see you at nine');
  assert.equal(await two.inputValue(FIELD), 'no, ten');
  await two.fill(FIELD, '');
  await two.reload();
  await two.waitForSelector(FIELD);
  assert.equal(await two.inputValue(FIELD), '');
  browser.assertNoErrors();
  await profile.close();
});

test('a message that the server queues is shown as queued, also after a reload', LIMIT, async () => {
  const profile = await browser.profile();
  const [SEND_BATCH, QUEUED] = [0x20, 0x9f];
  // The real server queues nothing yet, so the test answers the send in its place.
  await profile.routeWebSocket(/\/ws$/, (page) => {
    const real = page.connectToServer();
    page.onMessage((bytes) => {
      for (let at = 0, end; at < bytes.length; at = end) {
        end = at + 3 + bytes.readUInt16BE(at + 1);
        if (bytes[at] === SEND_BATCH) page.send(Buffer.concat([Buffer.from([QUEUED, 0, 20]), bytes.subarray(at + 5, at + 25)]));
        else real.send(bytes.subarray(at, end));
      }
    });
  });
  await giveKeys(server, 'far-away');
  const page = await browser.open(profile, server, 'alice-queued');
  await openChat(page, 'far-away');
  await say(page, 'over the ocean');
  await page.waitForSelector('.message .ticks-queued[aria-label="Queued"]');
  await page.reload();
  await page.waitForSelector('.chat-row .ticks-queued');
  assert.equal(await page.locator('.ticks-sent').count(), 0);
  browser.assertNoErrors();
  await profile.close();
});
