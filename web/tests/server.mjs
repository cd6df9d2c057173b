// The real server, started by the tests in a directory of its own.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { createHash, createHmac, randomUUID } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, watch, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { reservePort } from './ports.mjs';

export const BINARY = process.env.IRIS_BINARY ?? new URL('../../target/release/iris', import.meta.url).pathname;
const START_MS_MAX = 30_000;

/** Returns the recovery key with which the tests approve a user's further devices. */
export function recoveryKey(user) {
  return `${createHash('sha256').update(user).digest('hex').slice(0, 51)}0`;
}

/** Returns the environment variables that put the clock of a process ahead. */
export function clockAhead(seconds) {
  const library = readdirSync('/usr/lib')
    .map((folder) => `/usr/lib/${folder}/faketime/libfaketimeMT.so.1`)
    .find((file) => existsSync(file));
  assert.ok(library, 'libfaketime is missing: sudo apt-get install --yes libfaketime');
  return { LD_PRELOAD: library, FAKETIME: `+${seconds}`, FAKETIME_DONT_FAKE_MONOTONIC: '1', NO_FAKE_STAT: '1' };
}

export class Server {
  #child;
  #endWithUs = () => this.#child.kill('SIGKILL');
  directory = mkdtempSync(join(tmpdir(), 'iris-web-'));
  ready;

  /** The program. Tests of upgrades begin with that of a release. */
  binary = BINARY;
  /** Further arguments of `iris dev`. */
  more = [];
  /** Further environment variables. */
  environment = {};

  /** `overrides` returns settings as TOML, given the server's directory. */
  static async start(overrides) {
    const server = new Server();
    if (overrides) {
      server.more = ['--overrides', join(server.directory, 'overrides.toml')];
      writeFileSync(server.more[1], overrides(server.directory));
    }
    await server.start();
    return server;
  }

  /** Starts it, or starts it again where it was. */
  async start() {
    const reserved = async () => `127.0.0.1:${await reservePort()}`;
    const { address = await reserved(), web_address = await reserved(), web_https_address = await reserved() } = this.ready ?? {};
    const ports = ['--listen', address, '--web-listen', web_https_address, '--http-port', web_address.split(':').at(-1)];
    this.#child = spawn(this.binary, ['dev', '--dir', this.directory, ...ports, ...this.more], { stdio: ['ignore', 'ignore', 'inherit'], env: { ...process.env, ...this.environment } });
    process.on('exit', this.#endWithUs);
    this.#child.once('exit', () => process.off('exit', this.#endWithUs));
    this.ready = await this.#announced();
    return this.ready;
  }

  /** Keeps its connections open, and answers nothing any more. */
  freeze() {
    this.#child.kill('SIGSTOP');
  }

  /** As a power cut would. */
  async kill() {
    const exited = new Promise((resolve) => this.#child.once('exit', resolve));
    this.#child.kill('SIGKILL');
    await exited;
    rmSync(join(this.directory, 'ready.json'), { force: true });
  }

  async stop() {
    if (this.#child.exitCode === null && this.#child.signalCode === null) await this.kill();
    rmSync(this.directory, { recursive: true, force: true });
  }

  get origin() {
    return `http://${this.ready.web_address}`;
  }

  get socket() {
    return `ws://${this.ready.web_address}/ws`;
  }

  async token(user, seconds = 3600) {
    return this.command('token', '--user', user, '--seconds', String(seconds));
  }

  /** Runs `iris admin`, and returns what it prints. */
  admin(...words) {
    return this.command('admin', ...words);
  }

  /** Runs a command of `iris` for this server, and returns what it prints. */
  async command(...words) {
    const { stdout } = await promisify(execFile)(this.binary, [...words, '--dir', this.directory], { env: { ...process.env, ...this.environment } });
    return stdout.trim();
  }

  /** A token for one device, as any JWT library of a back-end makes it. */
  deviceToken(user, device, seconds = 3600) {
    const now = Math.floor(Date.now() / 1000);
    const part = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
    const claims = { sub: user, dev: device, iat: now, exp: now + seconds, jti: randomUUID() };
    const signed = `${part({ alg: 'HS256', typ: 'JWT' })}.${part(claims)}`;
    const secret = readFileSync(this.ready.secret_file, 'utf8').trim();
    return `${signed}.${createHmac('sha256', secret).update(signed).digest('base64url')}`;
  }

  #announced() {
    const file = join(this.directory, 'ready.json');
    return new Promise((resolve, reject) => {
      const look = () => {
        if (!existsSync(file)) return false;
        // Written beside its place and renamed: whoever sees it sees all of it.
        resolve(JSON.parse(readFileSync(file, 'utf8')));
        watcher.close();
        clearTimeout(limit);
        return true;
      };
      const watcher = watch(this.directory, look);
      const limit = setTimeout(() => {
        watcher.close();
        reject(new Error('the server does not start'));
      }, START_MS_MAX);
      this.#child.once('exit', (code) => reject(new Error(`the server ended with ${code}`)));
      look();
    });
  }
}
