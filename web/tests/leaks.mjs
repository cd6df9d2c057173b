// Searches what a server has received, logged, stored and kept in memory for secrets.
import { closeSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { join } from 'node:path';

const BASE32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const PAGE_BYTES = 4_096;
const PIECE_BYTES = 256 * PAGE_BYTES;

export class Leaks {
  /** The bytes of each secret, by its name. */
  #secrets = new Map();
  #received = [];

  /** Adds a text that the server must never have. */
  forbid(name, text) {
    this.#secrets.set(name, Buffer.from(text));
  }

  /** Adds bytes that the server must never have, also in the forms that JSON would give them. */
  forbidBytes(name, bytes) {
    this.#secrets.set(name, bytes);
    for (const encoding of ['base64url', 'base64', 'hex']) this.forbid(`${name} as ${encoding}`, bytes.toString(encoding));
  }

  /** Returns `true` if a secret of this name is searched for. */
  has(name) {
    return this.#secrets.has(name);
  }

  /** Adds the secret of an invitation link, as text and as bytes. */
  forbidKeyOf(name, link) {
    const key = new URLSearchParams(new URL(link).hash.slice(1)).get('key');
    if (key === null) throw new Error(`${name} has no key`);
    const bits = [...key].map((letter) => BASE32.indexOf(letter).toString(2).padStart(5, '0')).join('');
    this.forbid(name, key);
    this.forbidBytes(`${name}, decoded`, Buffer.from(bits.match(/.{8}/g).map((byte) => Number.parseInt(byte, 2))));
  }

  /** Records all that a page sends. */
  tap(page) {
    page.on('request', (request) => {
      // A browser keeps the fragment to itself.
      const head = `${request.url().split('#')[0]} ${JSON.stringify(request.headers())}`;
      this.#received.push(Buffer.from(head), request.postDataBuffer() ?? Buffer.alloc(0));
    });
    page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => this.#received.push(Buffer.from(payload))));
  }

  /**
   * Returns the secrets that were found, each with the place. The data on disk are encrypted with the master key, so the memory
   * of the running server stands for them. `control` is a text that the server does have, and shows that the search works.
   */
  find({ pid, log, directory }, control) {
    const received = Buffer.concat(this.#received);
    const places = { received, 'received, decoded': decodeRuns(received), memory: memoryOf(pid), log: Buffer.from(log), files: filesIn(directory) };
    for (const place of ['received', 'memory']) {
      if (!places[place].includes(control)) throw new Error(`the search does not find "${control}" in: ${place}`);
    }
    return Object.entries(places).flatMap(([place, bytes]) =>
      [...this.#secrets].filter(([, secret]) => bytes.includes(secret)).map(([name]) => `${name} is in: ${place}`),
    );
  }
}

/** Returns the decoded bytes of all runs that look like Base64 or hexadecimal digits. */
function decodeRuns(bytes) {
  const text = bytes.toString('latin1');
  const decode = (pattern, encoding) => (text.match(pattern) ?? []).map((run) => Buffer.from(run, encoding));
  return Buffer.concat([...decode(/[\w+/-]{12,}/g, 'base64'), ...decode(/[0-9a-f]{16,}/gi, 'hex')]);
}

/** Returns the contents of all files below a directory. */
function filesIn(directory) {
  const read = (entry) => (entry.isDirectory() ? filesIn : readFileSync)(join(directory, entry.name));
  return Buffer.concat(readdirSync(directory, { withFileTypes: true }).filter((entry) => !entry.isSocket()).map(read));
}

/** Returns the writable memory of a child process, without its empty parts. */
function memoryOf(pid) {
  const file = openSync(`/proc/${pid}/mem`, 'r');
  const zeros = Buffer.alloc(PAGE_BYTES);
  const piece = Buffer.alloc(PIECE_BYTES);
  const pages = [];
  for (const [, from, to] of readFileSync(`/proc/${pid}/maps`, 'utf8').matchAll(/^(\w+)-(\w+) rw/gm)) {
    const end = Number.parseInt(to, 16);
    for (let at = Number.parseInt(from, 16); at < end; at += PIECE_BYTES) {
      const length = readMapped(file, piece, Math.min(PIECE_BYTES, end - at), at);
      for (let offset = 0; offset < length; offset += PAGE_BYTES) {
        const page = piece.subarray(offset, offset + PAGE_BYTES);
        if (!page.equals(zeros)) pages.push(Buffer.from(page));
      }
    }
  }
  closeSync(file);
  return Buffer.concat(pages);
}

/** Returns the number of bytes read. The process runs on, and may have unmapped them. */
function readMapped(file, piece, length, at) {
  try {
    return readSync(file, piece, 0, length, at);
  } catch (error) {
    if (error.code === 'EIO') return 0;
    throw error;
  }
}
