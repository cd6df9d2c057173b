// A person who uses the features of a conversation by keyboard alone. Each step begins where the one before it has left the focus.
import { faults } from './axe.mjs';
import { CANARY, expect, written } from './expectations.mjs';
import { chooseByKeys, message, pickByKeys, pressAt, pressOn, reach, reactByKeys, type } from './hands.mjs';
import { FIELD } from './pages.mjs';
import { pictureFile } from './pictures.mjs';

export class KeyboardUser {
  /** All that axe has found on the way. */
  faults = [];
  #device;

  constructor(device) {
    this.#device = device;
  }

  /** Opens a group, and mutes it. */
  async muteGroup({ title }) {
    const { page } = this.#device;
    await page.keyboard.press('Control+k');
    await page.keyboard.type(title);
    await page.waitForSelector('.chat-row-name:text-is("Erin")', { state: 'detached' });
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await this.#inInfo(async () => {
      await pressAt(page, page.getByRole('switch', { name: 'Mute', exact: true }), 'Space');
      await page.getByText('Although this chat is muted').waitFor();
      await this.#check('a muted chat');
    });
  }

  /** Replies, mentions, edits, reacts, deletes, forwards to the chat `direct`, speaks, and looks at the readers. */
  async talkInGroup(group, direct) {
    const { page } = this.#device;
    const { keyboard } = page;
    const welcomed = written(group, 'Welcome');
    await pressOn(page, welcomed.text, 'r');
    await keyboard.type('**Thank you**, @ali');
    await page.getByRole('option', { name: 'Alice' }).waitFor();
    await this.#check('a reply with a mention');
    await keyboard.press('Enter');
    await type(page, CANARY);
    await message(page, 'Thank you').waitFor();
    await keyboard.press('ArrowUp');
    await type(page, ' and `all`');
    expect(this.#device, group, `Thank you, @Alice ${CANARY} and all`, welcomed.text, 'strong', '@Alice', 'code', 'edited');
    await reactByKeys(page, welcomed.text, 'party popper');
    welcomed.parts.push('🎉');

    await type(page, `My password is ${CANARY}`);
    await chooseByKeys(page, 'My password', 'Delete for everybody');
    await pressAt(page, page.locator('dialog .button-danger'));
    await page.waitForSelector('article.is-deleted:focus');
    expect(this.#device, group, '').isDeleted = true;
    await keyboard.press('Escape');

    const forwarded = written(group, 'Bob is here');
    await chooseByKeys(page, forwarded.text, 'Forward');
    await pressAt(page, page.getByRole('checkbox', { name: 'Erin' }), 'Space');
    await this.#check('forwarding');
    await keyboard.press('Enter');
    await page.waitForSelector('article:focus');
    expect(this.#device, direct, forwarded.text);
    await keyboard.press('Escape');

    await pressAt(page, page.getByRole('button', { name: /^Record/ }));
    await page.getByRole('timer').filter({ hasNotText: '0:00' }).waitFor();
    await keyboard.press('Enter');
    await page.waitForSelector('.message:not(.is-waiting) .voice-note');
    expect(this.#device, group, '').isVoiceNote = true;
    await chooseByKeys(page, 'Thank you', 'Who has read it');
    await page.getByText('Read by 0 of 7').waitFor();
    await this.#check('readers');
    await keyboard.press('Escape');
  }

  /** Opens the first hit of a search, in a chat that also has the text `other`, and goes to the field. */
  async search(words, other) {
    const { page } = this.#device;
    for (const key of ['Control+k', 'Control+a']) await page.keyboard.press(key);
    await page.keyboard.type(words);
    await page.waitForSelector('.hit');
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await page.locator('.is-found:focus', { hasText: words }).waitFor();
    await page.locator('.message:not(.is-waiting)', { hasText: other }).waitFor();
    await this.#check('a hit');
    await page.keyboard.press('Escape');
  }

  async sendCodeAndPicture(chat) {
    const { page } = this.#device;
    await type(page, ['Run this:', '```', `pay --all ${CANARY}`, '```'].join('\n'));
    await page.waitForSelector('.message:not(.is-waiting) .code-block');
    expect(this.#device, chat, `Run this:\npay --all ${CANARY}`, 'pre');
    await pickByKeys(page, await pictureFile(page, 'folder.png'));
    await this.#check('a picture before it is sent');
    expect(this.#device, chat, await this.#device.sendOffered(`This folder. ${CANARY}`), 'a picture');
  }

  /** Sends one message with a timer of 8 hours. */
  async sendDisappearing(chat) {
    const { page, aheadS } = this.#device;
    const text = `The code of the safe is 4711. ${CANARY}`;
    const timer = page.getByRole('combobox', { name: 'Disappearing messages' });
    await this.#inInfo(() => pressAt(page, timer, '8'));
    await page.waitForSelector('.timer-mark');
    await type(page, text);
    await page.waitForSelector('.message:not(.is-waiting) .bubble-timer');
    expect(this.#device, chat, text, 'a timer').endsAtS = aheadS + 8 * 3_600;
    await this.#inInfo(() => pressAt(page, timer, 'O'));
    await page.waitForSelector('.timer-mark', { state: 'detached' });
  }

  /** Sends a file, and cancels its upload. The server has to be down. */
  async cancelUpload() {
    const { page } = this.#device;
    await pickByKeys(page, { name: 'wrong.txt', mimeType: 'text/plain', buffer: Buffer.from(CANARY) });
    await page.keyboard.press('Enter');
    await page.waitForSelector('.offered', { state: 'detached' });
    await this.#check('an upload without a connection');
    await pressAt(page, page.getByLabel('Do not send wrong.txt'), 'Enter', 'Shift+Tab');
    await page.waitForSelector('.upload', { state: 'detached' });
  }

  /** Leaves the settings open. */
  async switchNotificationsOn() {
    const { page } = this.#device;
    await pressAt(page, this.#button('Settings'));
    await pressAt(page, page.getByRole('switch', { name: 'Notifications' }), 'Space');
    await page.waitForSelector('option[value=text]', { state: 'attached' });
  }

  /** Chooses German in the open settings, opens a chat with an own deletion, and goes back to English. */
  async readInGerman({ title }) {
    const { page } = this.#device;
    await pressAt(page, page.getByRole('combobox', { name: 'Language' }), 'D', 'Shift+Tab');
    await pressAt(page, page.locator('html[lang=de] .chat-row', { hasText: title }));
    await page.locator('.bubble-deleted', { hasText: 'Du hast diese Nachricht gelöscht' }).waitFor();
    await pressAt(page, this.#button('Einstellungen'), 'Enter', 'Shift+Tab');
    await this.#check('German');
    await pressAt(page, page.getByRole('combobox', { name: 'Sprache' }), 'E');
    await this.#button('Settings').waitFor();
  }

  /** Goes from the field to the chat's info, does the work, and goes back. */
  async #inInfo(work) {
    const { page } = this.#device;
    await pressAt(page, this.#button('Info'), 'Enter', 'Shift+Tab');
    await work();
    await page.keyboard.press('Escape');
    await page.waitForSelector('.panel', { state: 'detached' });
    await reach(page, page.locator(FIELD));
  }

  #button(name) {
    return this.#device.page.getByRole('button', { name, exact: true });
  }

  async #check(name) {
    this.faults.push(...(await faults(this.#device.page, name)));
    await this.#device.picture(name);
  }
}
