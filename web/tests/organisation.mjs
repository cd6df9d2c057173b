// A server with the defaults of `iris setup`, whose clock can be moved by days.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { reservePort } from './ports.mjs';
import { BINARY, clockAhead } from './server.mjs';

const DAY_S = 86_400;

export class Organisation {
  directory = mkdtempSync(join(tmpdir(), 'iris-organisation-'));
  /** Seconds by which the clocks of server and pages are ahead. */
  aheadS = 0;
  /** All that the server has printed. */
  log = '';
  origin;
  #config = join(this.directory, 'iris.toml');
  #backups = join(this.directory, 'backups');
  #child;

  static async start() {
    const organisation = new Organisation();
    await organisation.#setUp();
    await organisation.#serve();
    return organisation;
  }

  get pid() {
    return this.#child.pid;
  }

  /** Runs a command of `iris` for this server, and returns what it prints. */
  async command(...words) {
    const { stdout } = await promisify(execFile)(BINARY, [...words, '--config', this.#config], { env: this.#environment() });
    return stdout;
  }

  /** Runs a command of `iris admin` that prints a link, and returns the link. */
  async link(...words) {
    return /https:\/\/\S+/.exec(await this.command('admin', ...words))[0];
  }

  /** Lets nights pass. Pages that are open keep their clocks, so close them first. */
  async nextDay(nights = 1) {
    await this.#end();
    this.aheadS += nights * DAY_S;
    await this.#serve();
  }

  /** Does the work while the server is down. */
  async without(work) {
    await this.#end();
    await work();
    await this.#serve();
  }

  /** Adds a section to the configuration, and starts the server again. */
  configure(section) {
    return this.without(() => appendFileSync(this.#config, `\n${section}`));
  }

  async backUp() {
    await this.command('backup', '--to', this.#backups);
  }

  /** Loses the data, and goes on with the last backup. */
  async restore() {
    await this.#end();
    rmSync(join(this.directory, 'state/data'), { recursive: true });
    await this.command('restore', this.#backups);
    await this.#serve();
  }

  async stop() {
    await this.#end();
    rmSync(this.directory, { recursive: true });
  }

  async #setUp() {
    const port = await reservePort();
    this.origin = `https://localhost:${port}`;
    const lines = [
      'name = "localhost"',
      `state_directory = "${this.directory}/state"`,
      '[own_authority]',
      `[server]\nlisten = "127.0.0.1:${port}"`,
      `[admin]\nlisten = "127.0.0.1:${await reservePort()}"`,
    ];
    writeFileSync(this.#config, lines.join('\n'));
    mkdirSync(this.#backups, { mode: 0o700 });
    await this.command('setup', 'localhost', '--own-authority');
    process.on('exit', () => this.#child?.kill('SIGKILL'));
  }

  #serve() {
    this.#child = spawn(BINARY, ['serve', '--config', this.#config], { stdio: ['ignore', 'pipe', 'pipe'], env: this.#environment() });
    this.#child.stderr.on('data', (bytes) => {
      this.log += bytes;
    });
    return new Promise((resolve, reject) => {
      let printed = '';
      this.#child.stdout.on('data', (bytes) => {
        this.log += bytes;
        printed += bytes;
        if (printed.includes('ready at')) resolve();
      });
      this.#child.once('exit', (code) => reject(new Error(`the server ended with ${code}:\n${this.log.slice(-2_000)}`)));
    });
  }

  async #end() {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    this.#child.kill('SIGTERM');
    await once(this.#child, 'exit');
  }

  #environment() {
    // The proxy of the developer's network cannot reach a provider on loopback.
    return { ...process.env, https_proxy: '', HTTPS_PROXY: '', ...(this.aheadS !== 0 && clockAhead(this.aheadS)) };
  }
}
