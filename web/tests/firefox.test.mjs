// The first days of three people in Debian's Firefox, driven by WebDriver BiDi. Nobody meets a question about keys.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import puppeteer from 'puppeteer-core';
import { drawPicture } from './pictures.mjs';
import { Server } from './server.mjs';

const FIREFOX = process.env.FIREFOX ?? '/usr/bin/firefox-esr';
const PASSWORD = 'green tea at five';
const FIELD = '.composer textarea';
/** Warnings, questions about keys, and messages that wait. */
const TROUBLE = '.approval, .notice, .is-alarm, .bubble-doubt, .is-wait, .failure, .lock-open';

function startFirefox() {
  // Firefox asks no service of its makers.
  const network = { 'network.dns.forceResolve': '127.0.0.1', 'network.proxy.type': 0 };
  const microphone = { 'media.navigator.streams.fake': true, 'media.navigator.permission.disabled': true };
  const extraPrefsFirefox = { ...network, ...microphone };
  return puppeteer.launch({ browser: 'firefox', executablePath: FIREFOX, extraPrefsFirefox });
}

/** A browser profile with one page. */
class Device {
  static async open(firefox, url, errors) {
    const device = new Device();
    device.profile = await firefox.createBrowserContext();
    device.page = await device.profile.newPage();
    device.page.on('pageerror', (error) => errors.push(error.message));
    await device.page.setViewport({ width: 1180, height: 760 });
    await device.page.goto(url);
    return device;
  }

  /** Returns the first element of `selector` that contains `text`, as soon as there is one. */
  async find(selector, text = '') {
    // Firefox draws a tab in the background ever more rarely, and a click waits for a drawing.
    await this.page.bringToFront();
    const search = (wanted, part) => [...document.querySelectorAll(wanted)].find((one) => one.textContent.includes(part));
    return this.page.waitForFunction(search, { polling: 100 }, selector, text).catch(async (cause) => {
      throw new Error(`no ${selector} with "${text}" in: ${await this.page.$eval('body', (body) => body.textContent)}`, { cause });
    });
  }

  async press(selector, text) {
    await (await this.find(selector, text)).click();
  }

  async type(selector, text) {
    await (await this.find(selector)).type(text);
  }

  async givePassword() {
    await this.type('[name=password]', PASSWORD);
    await this.page.keyboard.press('Enter');
    await this.find('.sidebar:not(:has(.banner .spinner))');
    return this;
  }

  async signIn(user) {
    await this.type('[name=user]', user);
    return this.givePassword();
  }

  async createGroup(title, names) {
    await this.press('[aria-label="New chat"]');
    await this.press('.dialog button', 'New group');
    await this.type('[aria-label="Name of the group"]', title);
    for (const name of names) {
      await this.type('[aria-label="Add people"]', name);
      await this.press('.pick', name);
    }
    await this.press('.dialog button', 'Create group');
    await this.find('.bar h2', title);
  }

  async write(text) {
    await this.type(FIELD, text);
    await this.page.keyboard.press('Enter');
    await this.find('.message.is-own:not(.is-waiting)', text);
  }

  /** Chooses an entry of the menu of the message with a text. */
  async choose(text, entry) {
    await (await this.find('.bubble-text', text)).click({ button: 'right' });
    await this.press('.menu button', entry);
  }

  /** Opens a chat, and checks that it has exactly these messages and nothing to worry about. */
  async reads(chat, expected) {
    await this.press('.chat-row', chat);
    for (const text of expected) await this.find('.bubble-text', text);
    assert.equal((await this.page.$$('.bubble')).length, expected.length);
    assert.deepEqual(await this.page.$$eval('.bubble-text', (all) => all.map((one) => one.textContent)), expected);
    assert.deepEqual(await this.page.$$eval(TROUBLE, (all) => all.map((one) => one.textContent)), []);
  }

  /** Deletes the site's storage as a cleaner does, and leaves its cookie. */
  async clearStorage() {
    const { origin } = new URL(this.page.url());
    await this.page.goto(`${origin}/assets/icon.svg`);
    await this.page.evaluate(async () => {
      sessionStorage.clear();
      localStorage.clear();
      const remove = ({ name }) => new Promise((resolve) => indexedDB.deleteDatabase(name).addEventListener('success', resolve));
      await Promise.all((await indexedDB.databases()).map(remove));
    });
    await this.page.goto(origin);
  }
}

/** The first device replies, edits, reacts, deletes and searches, and the second one sees it. */
async function usesRichMessages(device, other) {
  const { keyboard } = device.page;
  await other.press('.chat-row', 'Office');
  await device.choose('Me, too', 'Reply');
  await keyboard.type('**Good**, @do');
  await device.find('[role=option]', 'Dora');
  for (const key of ['Enter', 'Enter']) await keyboard.press(key);
  await other.find('.bubble:has(.quote):has(strong) .mention', '@Dora');
  await keyboard.press('ArrowUp');
  await device.find('.composer-subject', 'Edit');
  await keyboard.type('and Emil\n');
  await other.find('.bubble:has(.bubble-edited)', 'Good, @Dora and Emil');
  await device.choose('Me, too', '👍');
  await other.find('.reaction', '👍');
  await device.choose('Glad to be here', 'Delete for everybody');
  await device.press('dialog .button-danger');
  await other.find('.bubble-deleted', 'Anna deleted this message');
  await other.type('.search input', 'welcome');
  await other.press('.hit', 'Welcome, everybody');
  await other.find('.is-found', 'Welcome, everybody');
}

/** The first device sends a picture and a voice note, which the browser itself has to encode, and the second one decodes the picture. */
async function sendsFiles(device, other, directory) {
  const path = join(directory, 'plan.png');
  writeFileSync(path, await drawPicture(device.page, 300, 120, 'image/png'));
  await (await device.find('.composer input[type=file]')).uploadFile(path);
  await device.type('[aria-label=Caption]', 'The plan\n');
  const picture = await other.find('.picture:not(.is-preview) img');
  assert.equal(await picture.evaluate((image) => image.decode().then(() => image.naturalWidth)), 300);
  await device.press('[aria-label="Record a voice message"]');
  await device.page.waitForFunction(() => /[1-9]/.test(document.querySelector('[role=timer]')?.textContent), { polling: 100 });
  await device.page.keyboard.press('Enter');
  await other.find('.voice-note');
}

test('in Firefox, invited people read what was written before they came, also after losing their storage', { timeout: 300_000 }, async (t) => {
  const server = await Server.start();
  t.after(() => server.stop());
  const firefox = await startFirefox();
  t.after(() => firefox.close());
  const errors = [];
  const open = (url) => Device.open(firefox, url, errors);
  const invite = (name) => server.admin('invite', '--user', name.toLowerCase(), '--name', name);
  const links = { anna: await invite('Anna'), emil: await invite('Emil'), dora: await invite('Dora') };

  const anna = await (await open(links.anna)).givePassword();
  await anna.createGroup('Office', ['Emil', 'Dora']);
  await anna.write('Welcome, everybody');
  await anna.profile.close();

  const emil = await (await open(links.emil)).givePassword();
  await emil.reads('Office', ['Welcome, everybody']);
  await emil.write('Glad to be here');
  const history = ['Welcome, everybody', 'Glad to be here'];
  await emil.clearStorage();
  await (await emil.signIn('emil')).reads('Office', history);
  await emil.profile.close();

  const dora = await (await open(links.dora)).givePassword();
  await dora.reads('Office', history);
  await dora.write('Me, too');
  await dora.profile.close();

  const annaAgain = await (await open(new URL(links.anna).origin)).signIn('anna');
  await annaAgain.reads('Office', [...history, 'Me, too']);
  const doraAgain = await (await open(new URL(links.anna).origin)).signIn('dora');
  await usesRichMessages(annaAgain, doraAgain);
  await sendsFiles(annaAgain, doraAgain, server.directory);
  assert.deepEqual(errors, []);
});
