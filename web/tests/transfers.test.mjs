// Uploads and downloads, with the SDK in Node against the real server.
import assert from 'node:assert/strict';
import { createCipheriv } from 'node:crypto';
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { COPIES_BYTES_MAX } from '../sdk/dist/limits.js';
import { newProfile, openDatabase } from './profiles.mjs';
import { closeAll, connect, itemWhen, live, next } from './sdkclient.mjs';
import { Server } from './server.mjs';

const LIMIT = { timeout: 60_000 };
const PNG = Buffer.from('89504e470d0a1a0a0000000d', 'hex');
/** Enough for three parts, each different. */
const BYTES = createCipheriv('aes-128-ctr', Buffer.alloc(16), Buffer.alloc(16)).update(Buffer.alloc(2_200_000));
const server = await Server.start();

after(async () => {
  await closeAll();
  await server.stop();
});

async function device(user, more = {}) {
  const iris = await connect(server, user, 'phone', more);
  await live(iris);
  return iris;
}

/** Returns a `fetch` that notes the parts that it puts, and stops before one of them until `go` is called. */
function holding(part) {
  const gate = { put: [] };
  const opened = new Promise((resolve) => Object.assign(gate, { go: resolve }));
  gate.reached = new Promise((resolve) => {
    gate.fetch = async (url, request) => {
      if (request.method !== 'PUT') return fetch(url, request);
      if (url.endsWith(`/${part}`)) await Promise.all([resolve(), opened]);
      gate.put.push(Number(url.split('/').at(-1)));
      return fetch(url, request);
    };
  });
  return gate;
}

const transfer = (iris, state) => new Promise((resolve) => iris.onNotice('transfer', (one) => one.state === state && resolve(one)));
const fileOf = (iris, user, name) => itemWhen(iris, { with: user }, ({ file, seq }) => seq && file?.name === name);
const bytesOf = async (blob) => Buffer.from(await blob.arrayBuffer());

/** Reads a copy of a state directory, because its client holds the lock. */
async function hasCopy(profile, user, id) {
  const seen = profile.state ? newProfile() : profile;
  if (profile.state) {
    mkdirSync(seen.state, { mode: 0o700 });
    cpSync(profile.state, seen.state, { recursive: true });
  }
  const database = await openDatabase(seen, user, 'phone');
  const part = await database.files.part(id, 0);
  database.close();
  return part !== undefined;
}

test('an upload gives its `ref` back with the result', LIMIT, async () => {
  const [ann] = await Promise.all([device('a0'), device('b0')]);
  const sent = next(ann, 'sent');
  await ann.files.upload({ to: 'b0', name: 'plan', blob: new Blob(['plan']), ref: { order: 7 } });
  assert.deepEqual((await sent).ref, { order: 7 });
});

test('only pictures and sounds get their type, and the copies go with the message', LIMIT, async () => {
  const profiles = [newProfile(), newProfile()];
  const [ann, bob] = await Promise.all(['a1', 'b1'].map((user, at) => device(user, profiles[at])));
  const cases = [
    ['../a.png', PNG, 'text/html', 'a.png', 'image/png'],
    ['b.svg', '<svg onload="alert(1)"/>', 'image/svg+xml', 'b.svg', 'application/octet-stream'],
    ['c.png', '<html>', 'image/png', 'c.png', 'application/octet-stream'],
    ['d.m4a', 'sound', 'audio/mp4', 'd.m4a', 'audio/mp4'],
    ['empty', '', '', 'empty', 'application/octet-stream'],
  ];
  const first = next(bob, 'message');
  for (const [name, bytes, type] of cases) await ann.files.upload({ to: 'b1', name, blob: new Blob([bytes], { type }), thumbnail: new Blob([bytes]) });
  assert.equal((await first).text, 'a.png', 'released code gets the name');
  for (const [at, [, bytes, , name, type]] of cases.entries()) {
    const item = await fileOf(bob, 'a1', name);
    const blob = await bob.files.download({ with: 'a1' }, item);
    assert.deepEqual([item.seq, blob.type, await bytesOf(blob)], [at + 1, type, Buffer.from(bytes)]);
    assert.equal(bob.files.thumbnail(item.file)?.type, at === 0 ? 'image/png' : undefined);
  }

  const item = await fileOf(bob, 'a1', 'a.png');
  const copies = () => Promise.all(['a1', 'b1'].map((user, at) => hasCopy(profiles[at], user, item.file.id)));
  assert.deepEqual(await copies(), [true, true]);
  await (await ann.delete({ with: 'b1' }, item)).done;
  await Promise.all([[ann, 'b1'], [bob, 'a1']].map(([iris, user]) => itemWhen(iris, { with: user }, ({ type }) => type === 'deleted')));
  assert.deepEqual(await copies(), [false, false]);
  await assert.rejects(bob.files.download({ with: 'a1' }, item), { code: 'file_gone' });
});

test('an upload goes on after its client and the server were killed, and holds up no text', LIMIT, async () => {
  const profile = newProfile();
  const [first, second] = [holding(1), holding(2)];
  let [ann, bob] = await Promise.all([device('a2', { ...profile, fetch: first.fetch }), device('b2')]);
  await ann.files.upload({ to: 'b2', name: 'large', text: 'the plan', blob: new Blob([BYTES]) });
  await first.reached;
  assert.equal((await (await ann.send({ to: 'b2', text: 'a text' })).done).sent.seq, 1);
  await ann.close(0);

  ann = await device('a2', { ...profile, fetch: second.fetch });
  await second.reached;
  assert.deepEqual((await ann.files.uploads()).map(({ name, state }) => [name, state]), [['large', 'running']]);
  await server.kill();
  const waits = transfer(ann, 'waiting');
  second.go();
  await waits;
  await server.start();

  const item = await fileOf(bob, 'a2', 'large');
  assert.deepEqual([item.text, first.put, [...new Set(second.put)]], ['the plan', [0], [1, 2]]);
  const progress = [];
  const blob = await bob.files.download({ with: 'a2' }, item, { onProgress: (done) => progress.push(done) });
  assert.ok((await bytesOf(blob)).equals(BYTES));
  assert.deepEqual([progress.length, progress.at(-1), await ann.files.uploads()], [3, BYTES.length, []]);
});

// Three clients run, and the server is backed up and restored.
test('uploads that a restore has dropped are sent again from the local copy', { timeout: 2 * LIMIT.timeout }, async () => {
  const gate = holding(1);
  let lists = 0;
  // The second list confirms the whole upload. Its answer comes only after the restore.
  const confirming = async (url, request) => {
    const response = await fetch(url, request);
    if (request.method !== 'GET' || ++lists !== 2) return response;
    const body = await response.text();
    await restore();
    return new Response(body);
  };
  const [ann, bob, cem] = await Promise.all([device('a6', { fetch: gate.fetch }), device('b6'), device('c6', { fetch: confirming })]);
  for (const iris of [ann, cem]) await (await iris.send({ to: 'b6', text: 'a file follows' })).done;
  const backups = join(server.directory, 'backups');
  await server.command('backup', '--to', backups);
  const restore = async () => {
    await server.kill();
    rmSync(join(server.directory, 'data'), { recursive: true });
    await server.command('restore', backups);
    await server.start();
  };
  await ann.files.upload({ to: 'b6', name: 'unfinished', blob: new Blob([BYTES]) });
  await gate.reached;
  const failed = next(cem, 'error');
  await cem.files.upload({ to: 'b6', name: 'complete', text: 'the plan', blob: new Blob([BYTES]) });
  const { name, number } = await failed;
  assert.equal(name, 'upload_gone');
  gate.go();
  assert.ok((await (await cem.send({ to: 'b6', text: 'a text' })).done).sent);
  assert.equal(await cem.resend(number), null);

  for (const [user, name, text] of [['a6', 'unfinished', ''], ['c6', 'complete', 'the plan']]) {
    const item = await fileOf(bob, user, name);
    assert.equal(item.text, text);
    assert.ok((await bytesOf(await bob.files.download({ with: user }, item))).equals(BYTES));
  }
  assert.deepEqual((await cem.outbox()).filter(({ failed }) => failed), []);
});

test('a cancelled upload leaves nothing, and one that is too large or has too long a caption never begins', LIMIT, async () => {
  const [profile, gate] = [newProfile(), holding(1)];
  const [ann, bob] = await Promise.all([device('a3', { ...profile, fetch: gate.fetch }), device('b3')]);
  const { id } = await ann.files.upload({ to: 'b3', name: 'unwanted', blob: new Blob([BYTES]) });
  await ann.files.upload({ to: 'b3', name: 'wanted', blob: new Blob(['x']) });
  await gate.reached;
  await ann.files.cancel(id);
  assert.equal((await fileOf(bob, 'a3', 'wanted')).seq, 1);
  assert.equal(await hasCopy(profile, 'a3', id), false);
  await assert.rejects(ann.files.upload({ to: 'b3', blob: { size: 100 * 2 ** 20 + 1 } }), { code: 'file_too_large', message: /100 MiB/ });
  await assert.rejects(ann.files.upload({ to: 'b3', blob: new Blob(['x']), text: 'x'.repeat(40_000) }), { code: 'invalid_body' });
  assert.deepEqual(await ann.files.uploads(), []);
});

test('a refused upload stays until it is resumed, and swapped or cut parts are never handed out', LIMIT, async () => {
  let isFull = true;
  let damage;
  const full = () => Response.json({ error: 'disk_full', message: 'the disk is full' }, { status: 507 });
  const ann = await device('a4', { fetch: async (url, request) => (isFull ? full() : fetch(url, request)) });
  const bob = await device('b4', { fetch: (url, request) => (damage ?? fetch)(url, request) });
  const failed = transfer(ann, 'failed');
  const { id } = await ann.files.upload({ to: 'b4', name: 'large', blob: new Blob([BYTES]) });
  assert.equal((await failed).error.code, 'disk_full');
  isFull = false;
  await ann.files.resume(id);

  const item = await fileOf(bob, 'a4', 'large');
  const swapped = (url, request) => fetch(url.replace(/\/0$/, '/1'), request);
  const cut = async (url, request) => new Response((await (await fetch(url, request)).arrayBuffer()).slice(0, url.endsWith('/2') ? -1 : undefined));
  for (damage of [swapped, cut]) await assert.rejects(bob.files.download({ with: 'a4' }, item), { code: 'file_damaged' });
  const controller = new AbortController();
  damage = undefined;
  await assert.rejects(bob.files.download({ with: 'a4' }, item, { signal: controller.signal, onProgress: () => controller.abort() }), { code: 'cancelled' });
  const fetched = [];
  damage = (url, request) => fetched.push(url.at(-1)) && fetch(url, request);
  assert.ok((await bytesOf(await bob.files.download({ with: 'a4' }, item))).equals(BYTES));
  assert.deepEqual(fetched, ['1', '2']);
});

test('the copies that were used longest ago make room, but an unfinished upload does not', LIMIT, async (t) => {
  const database = await openDatabase(newProfile(), 'a5', 'phone');
  const { files } = database;
  let now = 0;
  t.mock.method(Date, 'now', () => ++now);
  const ids = ['upload', 'used', 'old', 'new'];
  const large = Object.defineProperty(new Uint8Array(1), 'length', { value: COPIES_BYTES_MAX / 2 });
  for (const id of ids) await files.putPart(id, 0, large, 'relaxed');
  await files.putUpload({ file: { id: 'upload' }, order: 1 });
  await files.use('used');
  const parts = await Promise.all(ids.map((id) => files.part(id, 0)));
  assert.deepEqual(ids.filter((_, at) => parts[at]), ['upload', 'used', 'new']);
  database.close();
});
