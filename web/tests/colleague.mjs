// One browser of a person in an organisation, and what the person does and sees there.
import { AXE } from './axe.mjs';
import { addAuthenticator } from './browser.mjs';
import { FIELD, waitForKeys } from './pages.mjs';

export const LAPTOP = { viewport: { width: 1180, height: 760 } };
const ANDROID = 'Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/130.0.0.0 Mobile Safari/537.36';
export const PHONE = { viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true, userAgent: ANDROID };

/** The things that nobody should meet, as selectors. */
const TROUBLE = {
  unreadable: '.bubble-other',
  warning: '.failure, .lock-open, .is-alarm, .is-wrong, .composer-note:has(button), .toast',
  question: '.approval, .notice, .offer:not([aria-label="Offer of notifications"], .new-device)',
  told: '.new-device p',
};

/** Moves the clock of a page. */
function moveClock(aheadMs) {
  const RealDate = Date;
  const now = () => RealDate.now() + aheadMs;
  globalThis.Date = new Proxy(RealDate, {
    construct: (_, given) => new RealDate(...(given.length === 0 ? [now()] : given)),
    get: (_, name) => (name === 'now' ? now : RealDate[name]),
  });
}

/** Reports all trouble that a page shows, even for a moment. Runs in the page. */
function watchScreen(kinds) {
  const reported = new Set();
  const look = () => {
    const previews = [...document.querySelectorAll('.chat-row-preview')].filter(({ textContent }) => /(?<!deleted )this message(?! was deleted)|cannot read/i.test(textContent));
    for (const [kind, selector] of Object.entries(kinds)) {
      for (const { textContent } of [...document.querySelectorAll(selector), ...(kind === 'unreadable' ? previews : [])]) {
        if (textContent !== '' && !reported.has(textContent)) globalThis.reportTrouble(kind, textContent);
        reported.add(textContent);
      }
    }
  };
  // Only what lasts until the browser next draws can be seen.
  new MutationObserver(() => requestAnimationFrame(look)).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}

/** Reports each PRF output that a passkey gives to a page. Runs in the page. */
function watchPasskeys() {
  if (!globalThis.PublicKeyCredential) return;
  const { getClientExtensionResults } = PublicKeyCredential.prototype;
  PublicKeyCredential.prototype.getClientExtensionResults = function () {
    const results = getClientExtensionResults.call(this);
    if (results.prf?.results) globalThis.reportPrfOutput([...new Uint8Array(results.prf.results.first)]);
    return results;
  };
}

/** Stands in for the system's notifications, which the headless shell lacks, and for a browser without Web Push. Runs in the page. */
function recordNotifications() {
  if (!globalThis.ServiceWorkerRegistration) return;
  globalThis.notifications = [];
  Object.defineProperty(Notification, 'permission', { value: 'granted' });
  ServiceWorkerRegistration.prototype.showNotification = async (title, { body }) => void globalThis.notifications.push(`${title}: ${body}`);
  PushManager.prototype.getSubscription = async () => null;
  PushManager.prototype.subscribe = () => Promise.reject(new Error('no push service'));
}

/** Returns all that a page shows about messages and their encryption. Runs in the page. */
function readScreen() {
  const all = (selector, read = (element) => element.textContent.trim()) => [...document.querySelectorAll(selector)].map(read);
  const textOf = (bubble) => bubble.querySelector('.bubble-text').textContent;
  const partsOf = (message) => {
    const within = (selector, read) => [...message.querySelectorAll(selector)].map((part) => `${textOf(message)} has ${read(part)}`);
    return [
      ...within('.quote-text, .mention, .reaction, .bubble-edited, .file-card strong', (part) => part.textContent),
      ...within('.bubble-text :is(strong, code, pre)', (part) => part.localName),
      ...within('.picture:has(img)', () => 'a picture'),
      ...within('.bubble-timer', () => 'a timer'),
    ];
  };
  return {
    isEncrypted: document.querySelector('.lock[aria-label="Encrypted end to end"]') !== null,
    texts: all('.message:not(.is-waiting) .bubble:has(.bubble-text)', textOf),
    marked: all('.bubble:has(.bubble-doubt)', textOf),
    parts: all('article:has(.bubble-text)', partsOf).flat(),
    deleted: all('.bubble-deleted').length,
    voiceNotes: all('.voice-note').length,
    lines: all('.about-keys').concat(all('.change[data-key]').filter((line) => /server/.test(line))),
    unsent: all('.is-waiting'),
    dialogs: all('dialog[open]'),
  };
}

export class Device {
  /** The open page. */
  page;
  /** Seconds by which the clock of the open page is ahead. */
  aheadS = 0;
  #world;
  #profile;
  /** The lines of the open page's console. */
  #logged = [];

  /**
   * `world` has the `organisation`, the `browser`, the `leaks`, and lists for the `errors` of pages and the `trouble` that they show.
   * A person without a `password` has a passkey. The pages of one who `needsAccess` can be checked with axe.
   * Those of one who `isNotified` record their notifications.
   */
  static async create(world, person, label, kind) {
    const device = new Device();
    device.person = person;
    device.name = `${person.user}'s ${label}`;
    device.#world = world;
    device.#profile = await world.browser.newContext({ ...kind, ignoreHTTPSErrors: true, reducedMotion: 'reduce' });
    await device.#profile.exposeFunction('reportTrouble', (sort, text) => world.trouble.push({ device, kind: sort, text }));
    await device.#profile.exposeFunction('reportPrfOutput', (bytes) => world.leaks.forbidBytes(`${person.name}'s PRF output`, Buffer.from(bytes)));
    await device.#profile.addInitScript(watchScreen, TROUBLE);
    await device.#profile.addInitScript(watchPasskeys);
    if (person.needsAccess) await device.#profile.addInitScript(AXE);
    if (person.isNotified) await device.#profile.addInitScript(recordNotifications);
    return device;
  }

  /** Opens an address, does the work, and closes the page, as somebody who shuts the laptop. */
  async use(work, address = this.#world.organisation.origin) {
    const { aheadS } = this.#world.organisation;
    if (!this.page || this.page.isClosed()) await this.#openPage();
    if (aheadS !== this.aheadS) await this.page.addInitScript(moveClock, (aheadS - this.aheadS) * 1_000);
    this.aheadS = aheadS;
    try {
      await this.page.goto(address);
      return await work(this);
    } catch (error) {
      const screen = (await this.page.innerText('body')).replace(/\n+/g, ' | ');
      throw new Error(`${this.name}: ${error.message}\nThe screen says:\n${screen}\nThe console says:\n${this.#logged.join('\n')}`, { cause: error });
    } finally {
      // A virtual passkey ends with its tab.
      await (this.person.password ? this.page.close() : this.page.goto('about:blank'));
    }
  }

  async #openPage() {
    this.page = await this.#profile.newPage();
    this.aheadS = 0;
    this.#logged = [];
    this.#world.leaks.tap(this.page);
    this.page.on('console', (line) => this.#logged.push(line.text()));
    this.page.on('pageerror', (error) => this.#world.errors.push(`${this.name}: ${error.message}`));
    if (!this.person.password) await addAuthenticator(this.page);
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
  async chooseCredential() {
    const { password } = this.person;
    if (password) await this.page.fill('[name=password]', password);
    await this.press(password ? 'Use this password' : 'Use a passkey');
    await this.ready();
  }

  async signIn() {
    const { user, password } = this.person;
    if (password) {
      await this.page.fill('[name=user]', user);
      await this.page.fill('[name=password]', password);
    }
    await this.press(password ? 'Sign in with the password' : 'Sign in with a passkey');
    await this.ready();
  }

  /** Signs in at the provider, from the front page or from an invitation. */
  async visitProvider() {
    await this.press('Sign in with Example Org');
    await this.page.fill('[name=login]', this.person.subject);
    await this.page.click('button', { noWaitAfter: true });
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
    await this.page.getByLabel('Name of a person', { exact: true }).fill(name);
    await this.page.locator('.pick', { hasText: name }).first().click();
  }

  async createGroup(title, names, { isOpen = false } = {}) {
    await this.showList();
    await this.page.getByLabel('New chat').first().click();
    await this.page.locator('.pick', { hasText: 'New group' }).click();
    await this.page.getByLabel('Name of the group').fill(title);
    for (const name of names) {
      await this.page.getByLabel('Add people', { exact: true }).fill(name);
      await this.page.locator('.pick', { hasText: name }).first().click();
    }
    if (isOpen) await this.page.getByRole('switch', { name: 'Open to all colleagues' }).click();
    await this.press('Create group');
    await this.page.locator('.bar h2', { hasText: title }).waitFor();
  }

  /** Writes in the open chat, and waits for the tick. */
  async write(text) {
    await this.page.fill(FIELD, text);
    await this.press('Send');
    await this.page.locator('.chat-row.is-open .chat-row-preview:has(.ticks-sent, .ticks-delivered, .ticks-read)', { hasText: text }).waitFor({ state: 'attached' });
  }

  /** Types a caption in the dialog that offers a file, and waits until it is sent. Returns the caption. */
  async sendOffered(caption) {
    await this.page.waitForSelector('[aria-label=Caption]:focus');
    await this.page.keyboard.insertText(caption);
    await this.page.keyboard.press('Enter');
    await this.page.locator('.message:not(.is-waiting)', { hasText: caption }).waitFor();
    return caption;
  }

  /** Saves a picture of the page, if IRIS_SCREENSHOTS names a directory. */
  async picture(name) {
    const directory = process.env.IRIS_SCREENSHOTS;
    const day = this.aheadS / 86_400 + 1;
    if (directory) await this.page.screenshot({ path: `${directory}/${day} ${this.name}, ${name}.png`, animations: 'disabled' });
  }

  /** Waits for a notification, and returns all that the open page has shown. */
  async notifications() {
    await this.page.waitForFunction(() => globalThis.notifications.length > 0);
    return this.page.evaluate(() => globalThis.notifications);
  }

  screen() {
    return this.page.evaluate(readScreen);
  }
}
