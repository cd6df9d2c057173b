// The web client on a phone's terms: its keyboard, Back, pages that are discarded, and sharing from other apps.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { choose, longPress, menuEntry } from './hands.mjs';
import { FIELD, say, texts, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { button, deskAndPhone, PICKER } from './pairs.mjs';
import { assertAccessible } from './people.mjs';
import { LIMIT, browser, server } from './world.mjs';

const note = (name) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) });

/** Loads a page again once its writes are done. A transaction that begins now ends after all earlier ones. */
async function reload(page) {
  await page.evaluate(async () => {
    const { result } = await new Promise((resolve) => indexedDB.open('iris-app').addEventListener('success', ({ target }) => resolve(target)));
    await new Promise((resolve) => result.transaction(['drafts', 'preferences'], 'readwrite').addEventListener('complete', resolve));
    result.close();
  });
  await page.reload();
  await waitForKeys(page);
}

test('the return key of a phone makes a new line, and an answer tells that the chat is read', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'return');
  // A page that nobody looks at marks nothing as read by itself.
  await phone.evaluate(() => {
    document.hasFocus = () => false;
    dispatchEvent(new Event('blur'));
  });
  await say(desk, 'What do we need?');
  await waitForText(phone, 'What do we need?');
  await phone.tap(FIELD);
  await phone.keyboard.type('gloves\nthe ladder');
  await button(phone, 'Send').tap();
  await waitForText(desk, 'the ladder');
  assert.deepEqual(await texts(desk), ['What do we need?', 'gloves\nthe ladder']);
  await waitForTicks(desk, 'read', 1);
});

test('a draft keeps its quote, its edit and its files over Back and a reload, and signing out asks about it', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'draft');
  await say(desk, 'Lunch at noon?');
  await longPress(phone, 'Lunch at noon?');
  await phone.goBack();
  await phone.waitForSelector('.menu', { state: 'detached' });
  await longPress(phone, 'Lunch at noon?');
  await menuEntry(phone, 'Reply').tap();
  await phone.setInputFiles(PICKER, ['menu.txt', 'prices.txt'].map(note));
  await phone.getByLabel('Caption').fill('Yes');
  await phone.goBack();
  await phone.getByText('2 files are not sent yet').waitFor();
  await reload(phone);
  await phone.getByText('2 files are not sent yet').waitFor();
  await phone.locator('.composer-subject', { hasText: 'Lunch at noon?' }).waitFor();
  await assertAccessible(phone, 'a draft with a quote and files');
  await button(phone, 'Continue').tap();
  await button(phone.getByRole('dialog'), 'Send').tap();
  await desk.locator('.bubble:has(.quote)', { hasText: /menu\.txt.*Yes/ }).waitFor();
  await waitForText(desk, 'prices.txt');
  await reload(phone);
  await waitForText(phone, 'prices.txt');
  assert.equal(await phone.locator('.put-aside, .composer-subject').count(), 0);

  await choose(desk, 'Lunch at noon?', 'Edit');
  await desk.fill(FIELD, 'Lunch at one?');
  await reload(desk);
  await desk.waitForSelector('.composer-subject');
  await desk.getByLabel('Settings').click();
  await button(desk, 'Sign out of this browser').click();
  await desk.getByText('begun to write in these chats: draft-phone').waitFor();
  await button(desk, 'Stay signed in').click();
  await desk.press(FIELD, 'Enter');
  await waitForText(phone, 'Lunch at one?');
  browser.assertNoErrors();
});

test('a quote and files that one tab has sent or discarded do not come back from another', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'tabs');
  await say(phone, 'Which one?');
  await waitForText(desk, 'Which one?');
  await choose(desk, 'Which one?', 'Reply');
  await desk.setInputFiles(PICKER, note('old.txt'));
  await desk.getByLabel('Caption').press('Escape');
  await reload(desk);
  const other = await browser.open(desk.context(), server, 'tabs-desk');
  await other.click('.chat-row');
  for (const part of ['.put-aside', '.composer-subject']) await other.waitForSelector(part);
  await desk.bringToFront();
  await desk.click('.put-aside button:last-child');
  await say(desk, 'Neither');
  for (const part of ['.put-aside', '.composer-subject']) await other.waitForSelector(part, { state: 'detached' });
  await reload(other);
  await waitForText(other, 'Neither');
  assert.equal(await other.locator('.put-aside, .composer-subject').count(), 0);
  browser.assertNoErrors();
});

test('the files of a draft can be discarded in a chat in which one can no longer write', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'closed');
  await say(desk, 'Send it now');
  await waitForText(phone, 'Send it now');
  await phone.setInputFiles(PICKER, note('contract.txt'));
  await phone.getByLabel('Caption').waitFor();
  await phone.goBack();
  await phone.getByLabel('Info', { exact: true }).tap();
  await phone.getByText('Block closed-desk').tap();
  await phone.goBack();
  await phone.waitForSelector('.composer-note');
  await assertAccessible(phone, 'files in a chat without a composer');
  assert.equal(await button(phone, 'Continue').count(), 0);
  await phone.tap('.put-aside button');
  await phone.waitForSelector('.put-aside', { state: 'detached' });
  browser.assertNoErrors();
});

test('what another app shares becomes the draft of the chosen chat, and does not pass the server', LIMIT, async (t) => {
  const [desk, phone] = await deskAndPhone(t, 'share');
  await say(desk, 'Send me the offer');
  await waitForText(phone, 'Send me the offer');
  await phone.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  const { share_target: target } = await phone.evaluate(() => fetch('/assets/iris.webmanifest').then((answer) => answer.json()));
  const action = new URL(target.action, phone.url()).href;
  // The system posts a form as the manifest describes it. The server would refuse that.
  await phone.goto('about:blank');
  await phone.setContent(`<form method="${target.method}" enctype="${target.enctype}" action="${action}">
    <input name="${target.params.url}" value="https://example.org/offer"><input type="file" name="${target.params.files[0].name}"><button>Share</button></form>`);
  await phone.setInputFiles('[type=file]', note('offer.txt'));
  await phone.click('button');
  const recipient = phone.getByRole('dialog', { name: 'Share with' }).getByRole('button', { name: 'share-desk' });
  await recipient.waitFor();
  await waitForKeys(phone);
  await assertAccessible(phone, 'sharing');
  await recipient.tap();
  await button(phone.getByRole('dialog'), 'Send').tap();
  await waitForText(desk, 'offer.txt');
  assert.equal(await phone.inputValue(FIELD), 'https://example.org/offer');
  browser.assertNoErrors();
});
