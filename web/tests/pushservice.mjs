// A push service for the tests. It checks signatures with Node's cryptography, and decrypts with the library http_ece.
import assert from 'node:assert/strict';
import { createECDH, createPublicKey, randomBytes, randomUUID, verify } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import ece from 'http_ece';
import { Server } from './server.mjs';

export class PushService {
  #listener = createServer((request, response) => void this.#take(request, response));
  #devices = new Map();
  /** Number of connections that anybody has opened. */
  connections = 0;

  static async start() {
    const service = new PushService();
    service.#listener.on('connection', () => (service.connections += 1));
    await once(service.#listener.listen(0, '127.0.0.1'), 'listening');
    return service;
  }

  get port() {
    return this.#listener.address().port;
  }

  /** Starts a server that may use this service, which borrows the server's certificate. */
  async startServer({ more = [], settings = '', environment = {}, maxVersion } = {}) {
    const server = new Server();
    const file = (name) => join(server.directory, name);
    const own = `own_services = ["127.0.0.1:${this.port}"]\nca_file = "${file('ca.pem')}"`;
    writeFileSync(file('overrides.toml'), `[notifications]\n${own}\n${settings}\n`);
    server.more = ['--overrides', file('overrides.toml'), '--no-accounts', ...more];
    // The proxy of the developer's network cannot reach this service.
    server.environment = { https_proxy: '', HTTPS_PROXY: '', ...environment };
    await server.start();
    this.#listener.setSecureContext({ cert: readFileSync(file('server.pem')), key: readFileSync(file('server.key')), maxVersion });
    return server;
  }

  /** Returns a new subscription that is bound to the server's `key`. */
  subscribe(key) {
    const device = new PushDevice(`https://127.0.0.1:${this.port}`, key);
    this.#devices.set(new URL(device.endpoint).pathname, device);
    return device;
  }

  close() {
    this.#listener.closeAllConnections();
    this.#listener.close();
  }

  async #take(request, response) {
    const device = this.#devices.get(request.url);
    const body = await buffer(request);
    device.take(request, body);
    if (device.status === undefined) response.on('close', () => (device.abandoned += 1));
    else response.writeHead(device.status, device.headers).end();
  }
}

class PushDevice extends EventEmitter {
  #pair = createECDH('prime256v1');
  #read = 0;
  /** The service's answer. Without a status it never answers. */
  status = 201;
  headers = {};
  /** Number of unanswered requests that the server has given up. */
  abandoned = 0;
  /** Everything that has come, decrypted. */
  received = [];

  constructor(origin, key) {
    super();
    this.origin = origin;
    this.key = key;
    this.endpoint = `${origin}/${randomUUID()}`;
    this.keys = { p256dh: this.#pair.generateKeys('base64url'), auth: randomBytes(16).toString('base64url') };
  }

  /** Returns the next notification. */
  async next() {
    while (this.received.length <= this.#read) await once(this, 'received');
    return this.received[this.#read++];
  }

  /** Checks a request. A failure is an unhandled rejection, which fails the tests. */
  take({ method, headers }, body) {
    assert.deepEqual([method, headers['content-encoding']], ['POST', 'aes128gcm']);
    assert.match(headers.topic ?? 'none', /^[\w-]{1,32}$/);
    const [, head, claims, signature, key] = /^vapid t=([\w-]+)\.([\w-]+)\.([\w-]+), k=([\w-]+)$/.exec(headers.authorization);
    assert.equal(key, this.key);
    const [x, y] = [1, 33].map((at) => Buffer.from(key, 'base64url').subarray(at, at + 32).toString('base64url'));
    const signer = { key: createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', x, y } }), dsaEncoding: 'ieee-p1363' };
    assert.ok(verify('sha256', Buffer.from(`${head}.${claims}`), signer, Buffer.from(signature, 'base64url')));
    const [{ alg }, { aud, exp, sub }] = [head, claims].map((part) => JSON.parse(Buffer.from(part, 'base64url')));
    assert.deepEqual([alg, aud], ['ES256', this.origin]);
    assert.ok(Date.now() < exp * 1000 && exp * 1000 <= Date.now() + 86_400_000);
    const text = ece.decrypt(body, { version: 'aes128gcm', privateKey: this.#pair, authSecret: this.keys.auth }).toString();
    this.received.push({ text, content: JSON.parse(text), headers, contact: sub, bytes: body.length, at: Date.now() });
    this.emit('received');
  }
}
