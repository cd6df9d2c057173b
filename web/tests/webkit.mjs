// Debian's WebKitGTK, which has Safari's engine, driven by WebDriver on a screen of its own.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { reservePort } from './ports.mjs';

const WAIT_MS = 60_000;
const POLL_MS = 100;
const ENTER = '\ue007';

/** Returns the first true value of a condition. WebDriver has no events to wait for. */
async function until(condition, failure) {
  for (const end = Date.now() + WAIT_MS; Date.now() < end; await setTimeout(POLL_MS)) {
    const value = await condition();
    if (value) return value;
  }
  throw new Error(await failure());
}

function browserPath() {
  const paths = readdirSync('/usr/lib').flatMap((folder) => ['4.1', '4.0'].map((version) => `/usr/lib/${folder}/webkit2gtk-${version}/MiniBrowser`));
  return paths.find(existsSync);
}

export class WebKit {
  #driver;
  #address;

  /** Starts an empty browser whose files are in `home`. Under `C.UTF-8` it reports the language "C", which is no language tag. */
  static async start(home) {
    const webkit = new WebKit();
    const port = await reservePort();
    const env = { ...process.env, HOME: home, LC_ALL: 'C.UTF-8', no_proxy: '127.0.0.1,localhost' };
    const command = ['-a', '-s', '-screen 0 1280x900x24', 'dbus-run-session', 'WebKitWebDriver', `--port=${port}`];
    webkit.#driver = spawn('xvfb-run', command, { env, detached: true, stdio: 'ignore' });
    webkit.#address = `http://127.0.0.1:${port}`;
    await until(() => webkit.#call('/status').catch(() => undefined), () => 'WebKitWebDriver does not start');
    const options = { binary: browserPath(), args: ['--automation', '--geometry=1280x860'] };
    const { sessionId } = await webkit.#call('/session', { capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } } });
    webkit.#address += `/session/${sessionId}`;
    return webkit;
  }

  async stop() {
    const exited = once(this.#driver, 'exit');
    process.kill(-this.#driver.pid);
    await exited;
  }

  go(url) {
    return this.#call('/url', { url });
  }

  reload() {
    return this.#call('/refresh', {});
  }

  /** Runs a function in the page. */
  run(work, ...args) {
    return this.#call('/execute/sync', { script: `return (${work})(...arguments)`, args });
  }

  /** Waits until a function in the page returns a true value. */
  wait(work, ...args) {
    return until(() => this.run(work, ...args), async () => `no ${args} in: ${await this.run(() => document.body.textContent)}`);
  }

  /** Waits for the first element of `selector` that contains `text`, and returns its path. */
  async find(selector, text = '') {
    const search = (wanted, part) => [...document.querySelectorAll(wanted)].find((one) => one.textContent.includes(part)) ?? null;
    return `/element/${Object.values(await this.wait(search, selector, text))[0]}`;
  }

  async click(selector, text) {
    await this.#call(`${await this.find(selector, text)}/click`, {});
  }

  async type(selector, keys) {
    await this.#call(`${await this.find(selector)}/value`, { text: keys.replaceAll('\n', ENTER) });
  }

  /** Saves a picture of the page, if IRIS_SCREENSHOTS names a directory. */
  async picture(name) {
    const directory = process.env.IRIS_SCREENSHOTS;
    if (directory) writeFileSync(`${directory}/WebKit, ${name}.png`, Buffer.from(await this.#call('/screenshot'), 'base64'));
  }

  async #call(path, body) {
    const answer = await fetch(`${this.#address}${path}`, body && { method: 'POST', body: JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  }
}
