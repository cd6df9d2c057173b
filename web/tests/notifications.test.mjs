// Notifications of the real server, as a push service gets them. The tests wait for the server's pauses at the same time.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect as connectTo } from 'node:net';
import { pipeline } from 'node:stream';
import { after, describe, test } from 'node:test';
import { PushService } from './pushservice.mjs';
import { closeAll, connect, live } from './sdkclient.mjs';

const LIMIT = { timeout: 90_000 };
/** It stands for a password, from which the server would have to derive it with much processor time. */
const SIGN_IN_SECRET = 'A'.repeat(43);
const CANARY = 'the salaries are in the drawer';
/** The server's pause after a notification, and its wait for a sender's name, after which it shows the user name. */
const INTERVAL_MS = 5_000;
const SENDER_NAME_MS_MAX = 2_000;

/** A server with its push service. `IRIS_TEST_CORES=2` makes the first one a cluster on PostgreSQL. */
class World {
  #clients = [];
  #joins = [];

  static async start(options) {
    const world = new World();
    world.service = await PushService.start();
    world.server = await world.service.startServer(options);
    return world;
  }

  async stop() {
    await Promise.all(this.#clients.map((client) => client.close(0)));
    this.service.close();
    await this.server.stop();
  }

  async post(path, session, body = {}) {
    const response = await fetch(`${this.server.origin}/api/v1/${path}`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${session?.secret}` },
      body: JSON.stringify({ user: session?.user, ...body }),
    });
    return response.json();
  }

  /**
   * Makes an account, and returns a session for each device. It also waits for the accounts of the other tests, so that no timer
   * of the server runs while their sign-ins take the processor.
   */
  async join(user, ...devices) {
    const joined = this.#signUp(user, devices);
    this.#joins.push(joined);
    await joined;
    await Promise.allSettled(this.#joins);
    return joined;
  }

  async #signUp(user, devices) {
    const link = (await this.server.admin('invite', '--user', user, '--name', `Dr ${user}`)).split('#link=')[1];
    const sessions = [];
    for (const device of devices) {
      sessions.push(await this.post(`sign-in/${sessions.length === 0 ? 'link' : 'password'}`, undefined, { user, link, device, sign_in_secret: SIGN_IN_SECRET }));
    }
    return sessions;
  }

  async subscribe(session, more = {}) {
    const device = this.service.subscribe((await this.post('notifications/key')).key);
    const { endpoint, keys, key } = device;
    assert.deepEqual(await this.post('notifications/subscribe', session, { endpoint, keys, key, ...more }), {});
    return device;
  }

  /** Runs a test, and returns the result of each device by its name. */
  async results(session) {
    const { devices } = await this.post('notifications/test', session);
    return Object.fromEntries(devices.map(({ device, result }) => [device, result]));
  }

  /** Connects the device of a session, or a user without an account. */
  async connect(who) {
    const { user, device, token } = who.token ? who : { user: who, device: 'd', token: this.server.deviceToken(who, 'd') };
    // Most recipients here never connect, and so have no keys. `notifications.browser.test.mjs` has encrypted messages.
    const client = await connect(this.server, user, device, { token: () => token, encryption: false });
    this.#clients.push(client);
    await live(client);
    return client;
  }
}

async function send(client, target) {
  const { sent } = await (await client.send({ ...target, text: CANARY })).done;
  return sent;
}

const nextMessage = (client) => new Promise((resolve) => client.on('message', resolve));

const cores = process.env.IRIS_TEST_CORES;
const world = await World.start(cores ? { more: ['--cluster', cores] } : {});
after(() => closeAll().then(() => world.stop()));

describe('notifications', { concurrency: true }, () => {
  test('reach a user who has only tokens, until the token is revoked', LIMIT, async () => {
    const token = await world.server.deviceToken('customer', 'phone');
    const holder = { user: 'customer', device: 'phone', token, secret: token };
    await (await world.connect(holder)).close(0);
    const phone = await world.subscribe(holder);
    await send(await world.connect('shop'), { to: 'customer' });
    assert.equal((await phone.next()).content.from, 'shop');

    await world.server.admin('revoke', '--token', token);
    assert.equal((await world.post('notifications/test', holder)).code, 'no_session');
    const next = { user: 'customer', secret: await world.server.deviceToken('customer', 'phone') };
    assert.deepEqual(await world.results(next), { phone: 'not_subscribed' });
  });

  test('tell sender, chat and count but no text, five seconds apart, and hide names on request', LIMIT, async () => {
    const [[phone, tablet], [ben]] = await Promise.all([world.join('anna', 'phone', 'tablet'), world.join('ben', 'laptop')]);
    const [named, hidden] = [await world.subscribe(phone), await world.subscribe(tablet, { hide_names: true })];
    const sender = await world.connect(ben);
    const begun = Date.now();
    const { conversation } = await send(sender, { to: 'anna' });
    const first = await named.next();
    const earliest = (notification) => begun + INTERVAL_MS * named.received.indexOf(notification);
    const nameIn = (one) => (one.content.name === 'ben' && one.at - earliest(one) >= SENDER_NAME_MS_MAX ? 'ben' : 'Dr ben');
    assert.deepEqual(first.content, { user: 'anna', conversation, unread: 1, from: 'ben', name: nameIn(first) });
    assert.equal(first.headers.ttl, '259200');
    const nameless = await hidden.next();
    assert.deepEqual([nameless.content, nameless.bytes], [{ user: 'anna', conversation, unread: 1 }, first.bytes]);
    assert.equal(first.contact, 'https://example.com', 'the server has no public name');

    await Promise.all([1, 2, 3].map(() => send(sender, { to: 'anna' })));
    const group = await sender.groups.create({ name: 'Budget', members: ['anna'], policy: ['admins_add'] });
    await send(sender, { group });
    // Each chat is told once, and once more only for a pause that has ended before the last message.
    const pauses = Math.floor((Date.now() - begun) / INTERVAL_MS);
    let last = await named.next();
    const second = last;
    while (last.content.conversation !== group || last.content.unread < 2) last = await named.next();
    assert.ok(named.received.length <= 3 + pauses);
    const [ofChat, ofGroup] = [conversation, group].map((id) => named.received.filter(({ content }) => content.conversation === id));
    assert.deepEqual([ofChat.at(-1).content.unread, second.headers.authorization], [4, first.headers.authorization]);
    assert.deepEqual(last.content, { user: 'anna', conversation: group, unread: 2, from: 'ben', name: nameIn(last), group: 'Budget' });
    assert.deepEqual([first, second, ofGroup[0]].map(({ headers }) => 'topic' in headers), [false, true, false]);
    assert.notEqual((await hidden.next()).headers.topic, second.headers.topic);
    assert.ok(named.received.every((one) => one.at >= earliest(one)));
    assert.ok(named.received.some(({ content }) => content.name === 'Dr ben'));
    assert.ok(!JSON.stringify([named.received, hidden.received]).includes(CANARY));
  });

  test('tell of a notice that a webhook has posted, without its text', LIMIT, async () => {
    const [phone] = await world.join('nora', 'phone');
    const [device, admin] = [await world.subscribe(phone), await world.connect('to-nora')];
    const group = await admin.groups.create({ name: 'Alerts', members: ['nora'], policy: ['admins_add'] });
    assert.equal((await device.next()).content.from, 'to-nora');
    const { pathname } = new URL(await admin.webhooks.add(group, 'CI'));
    const response = await fetch(world.server.origin + pathname, { method: 'POST', body: JSON.stringify({ text: CANARY }) });
    assert.equal(await response.text(), 'ok');
    const { content, text } = await device.next();
    assert.deepEqual([content.conversation, content.from, content.name, content.group], [group, '+webhook', 'Webhook', 'Alerts']);
    assert.ok(!text.includes(CANARY));
  });

  // Chats are told in the order of their messages. So the last one shows that those before it have caused nothing.
  test('wait for a device in use, and leave out that device and chats that are muted or read there', LIMIT, async () => {
    const [phone, laptop] = await world.join('carl', 'phone', 'laptop');
    const [away, inUse] = [await world.subscribe(phone), await world.subscribe(laptop)];
    const [carl, muted, read, last] = await Promise.all([laptop, 'muted', 'read', 'last'].map((who) => world.connect(who)));
    await send(carl, { to: 'muted' });
    await carl.flag({ to: 'muted' }, { mute: true });
    await Promise.all([nextMessage(carl), send(muted, { to: 'carl' })]);
    await Promise.all([nextMessage(carl), send(read, { to: 'carl' })]);
    await carl.read({ to: 'read' }, 1);
    const begun = Date.now();
    await send(last, { to: 'carl' });
    const { content, at } = await away.next();
    assert.deepEqual([content.from, at - begun >= 10_000], ['last', true]);
    await world.results(laptop);
    assert.deepEqual(inUse.received.map((one) => one.content), [{ user: 'carl', test: true }]);
  });

  test('end with a sign-out, a revocation, and a subscription that its service has ended', LIMIT, async () => {
    const sessions = await world.join('dora', 'kept', 'out', 'revoked', 'gone');
    const [kept, out, revoked, gone] = await Promise.all(sessions.map((session) => world.subscribe(session)));
    await world.post('sign-out', sessions[1]);
    await world.server.admin('revoke', '--user', 'dora', '--device', 'revoked');
    gone.status = 410;
    const sender = await world.connect('to-dora');
    await send(sender, { to: 'dora' });
    await Promise.all([kept.next(), gone.next()]);
    await send(sender, { to: 'dora' });
    await kept.next();
    assert.deepEqual(await world.results(sessions[0]), { kept: 'sent', gone: 'not_subscribed' });
    assert.deepEqual([out, revoked, gone].map(({ received }) => received.length), [0, 0, 1]);
    assert.equal((await world.post('notifications/test', sessions[1])).code, 'no_session');
  });

  test('are repeated when a busy service asks for it, unless the device has signed out', LIMIT, async () => {
    const sessions = await world.join('jana', 'busy', 'out', 'refused', 'failing');
    const [busy, out, refused, failing] = await Promise.all(sessions.map((session) => world.subscribe(session)));
    Object.assign(busy, { status: 429, headers: { 'Retry-After': '12' } });
    Object.assign(out, { status: 503, headers: { 'Retry-After': '6' } });
    refused.status = 400;
    failing.status = 502;
    const sender = await world.connect('to-jana');
    await send(sender, { to: 'jana' });
    const [first] = await Promise.all([busy, out, refused, failing].map((device) => device.next()));
    await world.post('sign-out', sessions[1]);
    assert.equal((await failing.next()).content.unread, 1);
    busy.status = 201;
    await send(sender, { to: 'jana' });
    const second = await busy.next();
    assert.deepEqual([second.content.unread, second.at - first.at >= 12_000], [2, true]);
    assert.deepEqual([out.received.length, refused.received.map(({ content }) => content.unread)], [1, [1, 2]]);
  });

  test('go by the status of an answer whose body is cut short', LIMIT, async () => {
    const sessions = await world.join('lena', 'taken', 'gone');
    const [taken, gone] = await Promise.all(sessions.map((session) => world.subscribe(session)));
    const headers = { 'Content-Length': '9', Connection: 'close' };
    Object.assign(taken, { status: 201, headers });
    Object.assign(gone, { status: 410, headers });
    assert.deepEqual(await world.results(sessions[0]), { taken: 'sent', gone: 'gone' });
  });

  test('go to no private address and follow no redirect', LIMIT, async () => {
    const inside = await PushService.start();
    const [address, name, local, port, redirected, unknown] = await world.join('emil', 'address', 'name', 'local', 'port', 'redirected', 'unknown');
    await world.subscribe(address, { endpoint: 'https://[::ffff:127.0.0.1]/a' });
    await world.subscribe(name, { endpoint: 'https://localhost/a' });
    await world.subscribe(local, { endpoint: `https://127.0.0.1:${inside.port}/a` });
    await world.subscribe(port, { endpoint: 'https://push.invalid:8443/a' });
    const target = world.service.subscribe('');
    Object.assign(await world.subscribe(redirected), { status: 307, headers: { Location: target.endpoint } });
    (await world.subscribe(unknown)).status = 404;
    const results = await world.results(name);
    inside.close();
    const no = 'not_allowed';
    assert.deepEqual(results, { address: no, name: no, local: no, port: no, redirected: 'refused', unknown: 'gone' });
    assert.deepEqual([inside.connections, target.received], [0, []]);
    const { endpoint, keys, key } = await world.subscribe(name);
    for (const wrong of [{ endpoint: 'http://example.org/a' }, { keys: { ...keys, auth: 'AA' } }, { keys: { ...keys, p256dh: keys.auth } }, { key: keys.p256dh }]) {
      assert.equal((await world.post('notifications/subscribe', name, { endpoint, keys, key, ...wrong })).code, 'bad_request');
    }
  });

  test('of others do not wait for a service that never answers', LIMIT, async () => {
    const [[fred], [gina]] = await Promise.all([world.join('fred', 'phone'), world.join('gina', 'phone')]);
    const [silent, other, sender] = [await world.subscribe(fred), await world.subscribe(gina), await world.connect('to-gina')];
    silent.status = undefined;
    const tests = Array.from({ length: 40 }, () => world.results(fred));
    await silent.next();
    await send(sender, { to: 'gina' });
    await other.next();
    assert.equal(silent.abandoned, 0);
    const results = (await Promise.all(tests)).map(({ phone }) => phone);
    assert.deepEqual([results.filter((one) => one === 'unreachable').length, results.filter((one) => one === 'dropped').length], [4, 36]);
  });
});

// These start servers of their own, which would take the processor from the tests above.
describe('notifications of another server', { concurrency: true }, () => {
  test('reach a service with TLS 1.2 through a proxy, with the configured contact', LIMIT, async (t) => {
    const tunnels = [];
    const proxy = createServer().on('connect', ({ url }, near) => {
      tunnels.push(url);
      near.write('HTTP/1.1 200 Connection established\r\n\r\n');
      pipeline(near, connectTo(own.service.port, '127.0.0.1'), near, () => undefined);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const environment = { HTTPS_PROXY: `127.0.0.1:${proxy.address().port}`, no_proxy: 'example.org' };
    const own = await World.start({ environment, maxVersion: 'TLSv1.2', settings: 'contact = "mailto:it@example.org"' });
    t.after(() => own.stop().then(() => proxy.close()));
    const [phone, local] = await own.join('karl', 'phone', 'local');
    const device = await own.subscribe(phone);
    await own.subscribe(local, { endpoint: 'https://localhost/a' });
    assert.deepEqual(await own.results(phone), { phone: 'sent', local: 'not_allowed' });
    assert.deepEqual([tunnels, device.received[0].contact], [[`127.0.0.1:${own.service.port}`], 'mailto:it@example.org']);
  });

  test('outlive a kill and a new token secret, are counted, and can be switched off', LIMIT, async (t) => {
    const own = await World.start();
    t.after(() => own.stop());
    const [phone] = await own.join('hans', 'phone');
    const device = await own.subscribe(phone);
    const restart = async (file, text, flag) => {
      await own.server.kill();
      writeFileSync(file, text, { flag });
      await own.server.start();
    };
    await restart(own.server.ready.secret_file, randomBytes(32).toString('hex'), 'w');
    assert.notEqual((await own.post('notifications/key')).key, device.key);
    const sender = await own.connect('ida');
    await send(sender, { to: 'hans' });
    assert.equal((await device.next()).content.from, 'ida');
    device.status = 500;
    assert.deepEqual(await own.results(phone), { phone: 'refused' });
    const metrics = await (await fetch(`http://${own.server.ready.admin_address}/metrics`)).text();
    assert.match(metrics, /^iris_notifications_total\{result="sent"\} 1$/m);
    assert.match(metrics, /^iris_notifications_total\{result="refused"\} 1$/m);

    await restart(`${own.server.directory}/overrides.toml`, 'enabled = false\n', 'a');
    await send(sender, { to: 'hans' });
    assert.deepEqual([await own.post('notifications/key'), await own.results(phone)], [{ key: null }, { phone: 'not_allowed' }]);
    assert.equal(device.received.length, 2);
  });
});
