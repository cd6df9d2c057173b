// A device of the Rust SDK: `iris chat --json` as a child process.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { join } from 'node:path';
import { EventQueue } from './eventqueue.mjs';
import { BINARY } from './server.mjs';

export class RustDevice {
  #child;
  /** A device that was revoked ends by itself. */
  #exit;
  #events = new EventQueue();

  static async start(server, user, name, ...more) {
    const device = new RustDevice();
    const state = join(server.directory, `state-${user}-${name}`);
    const options = ['chat', '--json', '--as', user, '--device', name, '--dir', server.directory, '--state', state, ...more];
    device.#child = spawn(BINARY, options, { stdio: ['pipe', 'pipe', 'ignore'] });
    device.#exit = new Promise((resolve) => device.#child.once('exit', resolve));
    createInterface({ input: device.#child.stdout }).on('line', (line) => {
      const [[event, fields]] = Object.entries(JSON.parse(line));
      device.#events.push(event, fields);
    });
    await device.#events.next('synced');
    return device;
  }

  command(command) {
    this.#child.stdin.write(`${JSON.stringify(command)}\n`);
  }

  next(event) {
    return this.#events.next(event);
  }

  describe() {
    return this.#events.describe();
  }

  /** Returns the most resident memory that it has had. */
  peakMebibytes() {
    return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${this.#child.pid}/status`, 'utf8'))[1]) / 1_024;
  }

  /** Lets it finish what it has begun, and end. */
  quit() {
    this.#child.stdin.end();
    return this.#exit;
  }

  stop() {
    this.#child.kill('SIGKILL');
    return this.#exit;
  }
}
