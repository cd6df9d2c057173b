// One browser of a person in an organisation, and what the person does and sees there.
import { FIELD, waitForKeys } from './pages.mjs';

export const LAPTOP = { viewport: { width: 1180, height: 760 } };
export const PHONE = { viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true };

/** Moves the clock of a page. */
function moveClock(aheadMs) {
  const RealDate = Date;
  const now = () => RealDate.now() + aheadMs;
  globalThis.Date = new Proxy(RealDate, {
    construct: (_, given) => new RealDate(...(given.length === 0 ? [now()] : given)),
    get: (_, name) => (name === 'now' ? now : RealDate[name]),
  });
}

/** Returns all that a page shows about messages and their encryption. Runs in the page. */
function readScreen() {
  const all = (selector, read = (element) => element.textContent.trim()) => [...document.querySelectorAll(selector)].map(read);
  const textOf = (bubble) => bubble.querySelector('.bubble-text').textContent;
  return {
    isEncrypted: document.querySelector('.lock[aria-label="Encrypted end to end"]') !== null,
    texts: all('.message:not(.is-waiting) .bubble:has(.bubble-text)', textOf),
    marked: all('.bubble:has(.bubble-doubt)', textOf),
    unreadable: [...all('.bubble-other'), ...all('.chat-row-preview').filter((text) => /this message|cannot read/i.test(text))],
    lines: all('.about-keys'),
    warnings: all('.failure, .is-waiting, .lock-open, .is-wrong, .composer-note:has(button)'),
    questions: all('.approval, .notice, dialog[open], .offer:not([aria-label="Offer of notifications"])'),
  };
}

export class Device {
  /** The open page. */
  page;
  #world;
  #profile;

  /** `world` has the `organisation`, the `browser`, the `leaks`, and a list for the `errors` of pages. */
  static async create(world, person, label, kind) {
    const device = new Device();
    device.person = person;
    device.name = `${person.user}'s ${label}`;
    device.#world = world;
    device.#profile = await world.browser.newContext({ ...kind, ignoreHTTPSErrors: true, reducedMotion: 'reduce' });
    return device;
  }

  /** Opens an address, does the work, and closes the page, as somebody who shuts the laptop. */
  async use(work, address = this.#world.organisation.origin) {
    const { organisation, leaks, errors } = this.#world;
    this.page = await this.#profile.newPage();
    leaks.tap(this.page);
    this.page.on('pageerror', (error) => errors.push(`${this.name}: ${error.message}`));
    await this.page.addInitScript(moveClock, organisation.aheadS * 1_000);
    try {
      await this.page.goto(address);
      return await work(this);
    } catch (error) {
      throw new Error(`${this.name}: ${error.message}\nThe screen says:\n${await this.page.innerText('body')}`, { cause: error });
    } finally {
      await this.page.close();
    }
  }

  /** Deletes cookies and site data, as a browser's "Clear browsing data" does. */
  async clear() {
    const page = await this.#profile.newPage();
    const protocol = await this.#profile.newCDPSession(page);
    await protocol.send('Storage.clearDataForOrigin', { origin: this.#world.organisation.origin, storageTypes: 'all' });
    await this.#profile.clearCookies();
    await page.close();
  }

  async destroy() {
    await this.#profile.close();
  }

  async press(name, role = 'button') {
    await this.page.getByRole(role, { name, exact: true }).first().click();
  }

  /** Waits until the page can encrypt, and has its list of chats. */
  async ready() {
    await waitForKeys(this.page);
    await this.page.waitForSelector('.list-skeleton', { state: 'detached' });
  }

  /** Fills in the page of an invitation or a recovery link. */
  async choosePassword() {
    await this.page.fill('[name=password]', this.person.password);
    await this.press('Use this password');
    await this.ready();
  }

  async signIn() {
    await this.page.fill('[name=user]', this.person.user);
    await this.page.fill('[name=password]', this.person.password);
    await this.press('Sign in with the password');
    await this.ready();
  }

  /** Goes back to the list of chats, which a phone shows in place of an open one. */
  async showList() {
    await this.ready();
    if (await this.page.getByLabel('All chats').isVisible()) await this.page.getByLabel('All chats').click();
  }

  async openChat(title) {
    await this.showList();
    await this.page.locator('.chat-row', { has: this.page.locator(`.chat-row-name:text-is("${title}")`) }).click();
    await this.page.locator('.bar h2', { hasText: title }).waitFor();
  }

  async beginChat(name) {
    await this.showList();
    await this.page.getByLabel('New chat').first().click();
    await this.page.getByLabel('Name of a person').fill(name);
    await this.page.locator('.pick', { hasText: name }).first().click();
  }

  async createGroup(title, names) {
    await this.showList();
    await this.page.getByLabel('New chat').first().click();
    await this.page.locator('.pick', { hasText: 'New group' }).click();
    await this.page.getByLabel('Name of the group').fill(title);
    for (const name of names) {
      await this.page.getByLabel('Add people', { exact: true }).fill(name);
      await this.page.locator('.pick', { hasText: name }).first().click();
    }
    await this.press('Create group');
    await this.page.locator('.bar h2', { hasText: title }).waitFor();
  }

  /** Writes in the open chat, and waits for the tick. */
  async write(text) {
    await this.page.fill(FIELD, text);
    await this.press('Send');
    await this.page.locator('.chat-row.is-open .chat-row-preview:has(.ticks-sent, .ticks-delivered, .ticks-read)', { hasText: text }).waitFor({ state: 'attached' });
  }

  screen() {
    return this.page.evaluate(readScreen);
  }
}
