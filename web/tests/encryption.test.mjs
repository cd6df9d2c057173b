// The keys of the SDK in its local database, and its methods for encryption, in Node against the real server.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { IDBFactory } from 'fake-indexeddb';
import { BrowserDatabase } from '../sdk/dist/browser-database.js';
import { newProfile, ONLY_INDEXED_DB } from './profiles.mjs';
import { closeAll, connect, giveKeys, live, next, reach } from './sdkclient.mjs';
import { recoveryKey, Server } from './server.mjs';

const LIMIT = { timeout: 60_000 };
const server = await Server.start();
after(() => closeAll().then(() => server.stop()));

const result = (request) => new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));
const putKeys = (name, bytes) => ({ type: 'put_keys', name, bytes });
const setCursor = (offset) => ({ type: 'set_cursor', offset, fingerprint: null });
const waiting = (iris) => reach(iris, ({ encryption }) => encryption?.status === 'waiting_for_approval');

test('a database of the former layout keeps its rows, and takes keys, which it encrypts', ONLY_INDEXED_DB, async () => {
  const factory = new IDBFactory();
  const opening = factory.open('iris:alice:web', 3);
  opening.onupgradeneeded = () => {
    for (const name of ['unsent', 'settled', 'messages', 'former', 'targets', 'readMarks', 'waiting', 'failed', 'sends']) opening.result.createObjectStore(name);
    opening.result.createObjectStore('counters').put(41, 'cursor');
  };
  (await result(opening)).close();
  const database = await BrowserDatabase.open(factory, 'alice', 'web');
  assert.equal((await database.restore()).cursor, 41);
  const secret = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  await database.apply([putKeys('a', '00'), putKeys('gone', '01'), putKeys('a', secret.toString('hex'))]);
  await database.apply([putKeys('gone', null)]);
  assert.deepEqual((await (await BrowserDatabase.open(factory, 'alice', 'web')).restore()).keys, [['a', secret.toString('hex')]]);

  const transaction = (await result(factory.open('iris:alice:web'))).transaction(['keys', 'counters']);
  const [row, key] = await Promise.all([result(transaction.objectStore('keys').get('a')), result(transaction.objectStore('counters').get('storageKey'))]);
  assert.deepEqual([row.ciphertext.byteLength, Buffer.from(row.ciphertext).includes(secret.subarray(0, 8)), key.extractable], [256 + 16, false, false]);
});

test('a former leader stores nothing', ONLY_INDEXED_DB, async () => {
  const factory = new IDBFactory();
  const [former, leader] = [await BrowserDatabase.open(factory, 'alice', 'web'), await BrowserDatabase.open(factory, 'alice', 'web')];
  await former.restore();
  await former.apply([putKeys('sender', '01'), setCursor(1)]);
  await leader.restore();
  await assert.rejects(former.apply([putKeys('sender', '02'), setCursor(2)]), { code: 'replaced' });
  const { keys, cursor } = await leader.restore();
  assert.deepEqual([keys, cursor], [[['sender', '01']], 1]);
});

test('the list of conversations has the start of an encrypted text on both sides', LIMIT, async () => {
  const [alice, bob] = [await connect(server, 'a9', 'web'), await connect(server, 'b9', 'web')];
  const arrived = next(bob, 'message');
  await (await alice.send({ to: 'b9', text: `x${'👋'.repeat(50)}` })).done;
  assert.equal((await arrived).encrypted, true);
  for (const iris of [alice, bob]) {
    const [{ last }] = await iris.conversations();
    assert.deepEqual([last.from, last.text, last.kind], ['a9', `x${'👋'.repeat(39)}`, undefined]);
  }
  await Promise.all([alice.close(), bob.close()]);
});

test('a tab that wakes after another has taken over stops, and sends nothing', { ...LIMIT, ...ONLY_INDEXED_DB }, async () => {
  const indexedDB = new IDBFactory();
  const [alice, bob] = [await connect(server, 'a1', 'web', { indexedDB }), await connect(server, 'b1', 'web')];
  await (await alice.send({ to: 'b1', text: 'one' })).done;
  await (await BrowserDatabase.open(indexedDB, 'a1', 'web')).restore();
  await assert.rejects(alice.send({ to: 'b1', text: 'late' }));
  assert.equal((await reach(alice, ({ status }) => status === 'stopped')).reason.code, 'replaced');
  assert.deepEqual((await bob.page({ with: 'a1' })).entries.map(({ text }) => text), ['one']);
  await Promise.all([alice.close(), bob.close()]);
});

test('a further device is approved by its code, and safety numbers agree', LIMIT, async () => {
  const [phone, bob] = [await connect(server, 'a2', 'phone', { encryption: {} }), await connect(server, 'b2', 'phone')];
  await (await phone.send({ to: 'b2', text: 'before' })).done;
  const asked = next(phone, 'approval_requested');
  const laptop = await connect(server, 'a2', 'laptop', { encryption: {} });
  const { code, approvers } = (await waiting(laptop)).encryption;
  assert.deepEqual([approvers, await asked], [['phone'], { device: 'laptop' }]);
  await assert.rejects(phone.encryption.approve('0000-0000-0000'), { code: 'wrong_code' });
  await phone.encryption.approve(code);
  await live(laptop);
  assert.deepEqual((await laptop.page({ with: 'b2' })).entries.map(({ text, encrypted }) => [text, encrypted]), [['before', true]]);
  const [mine, theirs] = [await laptop.encryption.contact('b2'), await bob.encryption.contact('a2')];
  assert.deepEqual([mine.safety_number, theirs.devices.sort()], [theirs.safety_number, ['laptop', 'phone']]);
  await laptop.encryption.setCompared(mine, true);
  assert.equal((await laptop.encryption.contact('b2')).trust, 'compared');
  assert.deepEqual(await laptop.encryption.summary(), { status: 'ready', has_recovery_key: false, undecrypted: 0 });
  await Promise.all([phone, laptop, bob].map((iris) => iris.close()));
});

test('plain text is sent only by choice', LIMIT, async () => {
  const [alice, plain] = [await connect(server, 'a3', 'web'), await connect(server, 'b3', 'web', { encryption: false })];
  const [waits, arrived] = [next(alice, 'send_waits'), next(plain, 'message')];
  const { number } = await alice.send({ to: 'b3', text: 'in the open' });
  assert.deepEqual([(await waits).name, (await waits).outbox_number], ['no_keys', number]);
  await live(alice);
  assert.deepEqual((await alice.encryption.waits()).map(({ name }) => name), ['no_keys']);
  await alice.encryption.allowPlain({ with: 'b3' }, true);
  assert.deepEqual([(await arrived).text, (await arrived).encrypted, plain.state.encryption], ['in the open', undefined, null]);
  await Promise.all([alice.close(), plain.close()]);
});

test('a new device reads a message while neither its author nor another device is online', LIMIT, async () => {
  await giveKeys(server, 'b5');
  const alice = await connect(server, 'a5', 'web');
  await (await alice.send({ to: 'b5', text: 'for the other device' })).done;
  await alice.close();
  const bob = await connect(server, 'b5', 'new');
  assert.deepEqual([(await next(bob, 'message')).text, (await bob.encryption.summary()).undecrypted], ['for the other device', 0]);
  await bob.close();
});

test('a message that waits for its keys is replaced, also in the local database', LIMIT, async () => {
  const profile = newProfile();
  // A user without the key backup gets no box.
  const encryption = { recoveryKey: recoveryKey('b4'), keyBackup: false };
  const first = await connect(server, 'b4', 'offline', { encryption });
  await live(first);
  await first.close(30_000);
  let alice = await connect(server, 'a4', 'web', profile);
  await (await alice.send({ to: 'b4', text: 'for the other device' })).done;
  await alice.close();
  // No device that has the keys is online.
  const bob = await connect(server, 'b4', 'new', { encryption });
  const message = await next(bob, 'message');
  assert.deepEqual([message.unreadable, (await bob.encryption.summary()).undecrypted], ['waiting', 1]);
  const decrypted = next(bob, 'decrypted');
  alice = await connect(server, 'a4', 'web', profile);
  assert.deepEqual([(await decrypted).seq, (await decrypted).text], [1, 'for the other device']);
  assert.deepEqual((await bob.stored(message.conversation)).map(({ text }) => text), ['for the other device']);
  await Promise.all([alice.close(), bob.close()]);
});
