// The SDK opens the databases of all releases whole, and leaves alone those that it does not know. No server runs.
import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { IDBFactory, IDBObjectStore } from 'fake-indexeddb';
import { BrowserDatabase } from '../sdk/dist/browser-database.js';
import { Iris } from '../sdk/dist/index.js';
import { CONVERSION_ROWS_MAX } from '../sdk/dist/limits.js';
import { deviceOf, fixture, laterReleases, releases, rowsOf } from './fixtures.mjs';
import { next } from './sdkclient.mjs';
import { dumpStorage, loadStorage } from './storage.mjs';

const LIMIT = { timeout: 60_000 };

/** Returns a browser profile with the database of one user. */
async function profileOf(dump, user) {
  const { name, device, database } = deviceOf(dump, user);
  const indexedDB = new IDBFactory();
  await loadStorage({ databases: { [name]: database }, localStorage: {} }, indexedDB);
  return { indexedDB, user, device };
}

/** Starts a client that never gets a connection. */
async function open(t, profile, more = {}) {
  const token = () => Promise.reject(new Error('offline'));
  const iris = await Iris.connect({ ...profile, url: 'ws://127.0.0.1/ws', token, locks: null, ...more });
  t.after(() => iris.close(0));
  return iris;
}

const line = (entry) => ('change' in entry ? `${entry.by} ${entry.change} ${entry.name ?? entry.user}` : `${entry.from}: ${entry.text ?? entry.bytes}`);

async function storedLines(iris, dump) {
  const conversations = new Set(rowsOf(dump, iris.user, 'messages').map(({ conversation }) => conversation));
  return (await Promise.all([...conversations].map((conversation) => iris.stored(conversation)))).flat().map(line).sort();
}

test('there are fixtures', () => {
  assert.deepEqual(releases.slice(0, 3), ['0.1', '0.2', '0.3']);
});

for (const release of releases) {
  test(`${release}: outbox, messages, cursor and keys are kept`, LIMIT, async (t) => {
    const dump = fixture(release);
    const profile = await profileOf(dump, 'alice');
    const database = await BrowserDatabase.open(profile.indexedDB, 'alice', profile.device);
    const { unsent, cursor, targets, keys } = await database.restore();
    const { stores } = deviceOf(dump, 'alice').database;
    const before = rowsOf(dump, 'alice', 'unsent');
    assert.equal(typeof before[0].id, 'string');
    assert.deepEqual(unsent.map(({ id }) => id), [before[0].id, null]);
    assert.equal(cursor, new Map(stores.counters.rows).get('cursor'));
    assert.deepEqual(targets.flatMap(([, target]) => Object.keys(target)).sort(), ['group', 'with']);
    assert.equal(keys.length, stores.keys?.rows.length ?? 0);
    assert.equal((await database.sendOf(unsent[0].ref.key)).number, 2);
    database.close();

    const iris = await open(t, profile);
    assert.deepEqual((await iris.outbox()).map(({ to, text }) => [to, text]), [['bob', 'on its way'], ['bob', 'written offline']]);
    const lines = ['alice: hello bob', 'bob created Tea', 'bob renamed Tea 🍵', 'bob role alice', 'bob: Grüße 👋\nsecond line', 'bob: at five'];
    assert.deepEqual(await storedLines(iris, dump), lines);
    const chats = await Promise.all((await iris.chats()).map(async (chat) => (await iris.items(chat)).items));
    const itemLines = chats.flat().map((item) => line({ ...item, by: item.from }));
    assert.deepEqual(itemLines.sort(), [...lines, 'alice: on its way', 'alice: written offline'].sort());
    assert.equal((await iris.send({ to: 'bob', text: 'new' })).number, 4);
    assert.equal(iris.encryption.isOn, release !== '0.1');
    if (iris.encryption.isOn) assert.equal((await iris.encryption.summary()).status, 'ready');
  });

  test(`${release}: a failed send and a read mark are kept`, LIMIT, async (t) => {
    const profile = await profileOf(fixture(release), 'bob');
    const database = await BrowserDatabase.open(profile.indexedDB, 'bob', profile.device);
    assert.deepEqual((await database.restore()).read_marks, [[{ with: 'alice' }, 1]]);
    database.close();
    const iris = await open(t, profile);
    const [{ number, text, ref, failed }] = await iris.outbox();
    assert.deepEqual([text, ref, failed.name, failed.retry_after_ms], ['to no group', 'mine', 'not_member', 0]);
    assert.equal(await iris.resend(number), 6);
  });

  test(`${release}: events that the application had not processed come again`, LIMIT, async (t) => {
    const iris = await open(t, await profileOf(fixture(release), 'carol'));
    const lines = [];
    for (const name of ['message', 'member']) iris.on(name, (entry) => void lines.push(line(entry)));
    const [sent, state, settings, receipt] = await Promise.all(['sent', 'conversation', 'settings', 'receipt'].map((name) => next(iris, name)));
    assert.deepEqual(lines, ['bob: not processed', 'bob created Tea', 'bob role alice', 'bob renamed Tea 🍵', 'bob: at five', 'bob: 00ff']);
    assert.deepEqual([sent.to, sent.seq, state.pinned, settings.typing, receipt.user, receipt.delivered], ['bob', 3, true, false, 'bob', 3]);
  });
}

// These releases have an earlier layout.
for (const release of ['0.1', '0.2']) {
  test(`${release}: a client in the background leaves the database as it is`, LIMIT, async (t) => {
    const profile = await profileOf(fixture(release), 'alice');
    const before = await dumpStorage(profile.indexedDB);
    await assert.rejects(open(t, profile, { background: true }), { code: 'unsupported' });
    assert.deepEqual(await dumpStorage(profile.indexedDB), before);
  });
}

for (const release of laterReleases) {
  test(`${release}: edits, reactions, deletions, the timer, a file and an unfinished upload are kept`, LIMIT, async (t) => {
    const iris = await open(t, await profileOf(fixture(release), 'dave'));
    const [{ group }] = await iris.chats();
    const { items, timer } = await iris.items({ group });
    assert.deepEqual(items.map(({ text, type }) => text ?? type), ['change', 'at five', 'deleted', 'the menu', 'timer']);
    const [, first, , menu] = items;
    assert.deepEqual([first.edited, first.reactions, menu.reply_to.text, timer], [true, [{ emoji: '👍', users: ['dave'] }], 'at five', 3_600]);
    assert.equal(await (await iris.files.download({ group }, menu)).text(), 'Sencha');
    assert.deepEqual((await iris.files.uploads()).map(({ name, error }) => [name, error]), [['plan.txt', undefined]]);
  });
}

test('a device of 0.1 writes plain text until it is once told to encrypt', LIMIT, async (t) => {
  const profile = await profileOf(fixture('0.1'), 'alice');
  const isOn = [];
  for (const more of [{}, {}, { encryption: {} }, {}]) {
    const iris = await open(t, profile, more);
    isOn.push(iris.encryption.isOn);
    await iris.close(0);
  }
  assert.deepEqual(isOn, [false, false, true, true]);
});

test('the rarer rows of 0.1 are converted too', LIMIT, async (t) => {
  const dump = fixture('0.1');
  const { stores } = deviceOf(dump, 'carol').database;
  const [[, first]] = stores.messages.rows.filter(([, { offset }]) => offset === 1);
  const group = 'cd'.repeat(16);
  const many = Array.from({ length: CONVERSION_ROWS_MAX }, (_, at) => ({ ...first, conversation: group, with: null, seq: at + 1, offset: undefined }));
  stores.messages.rows.push(...many.map((row) => [[group, row.seq], row]));
  // Applications could use any kind. This one would now pass for a decrypted text.
  first.body = { kind: 254, base64: '/w==' };
  stores.unsent.rows.push([2, { number: 2, to: { user: 'bob' }, body: first.body, id: null, idGiven: false, reference: '{"key":"k"}' }]);
  const receipt = { type: 'groupReceipt', group, seq: 4, delivered: 2, read: 1, members: 2, everybody: { delivered: 4, read: 0 }, at: 1 };
  stores.waiting.rows.push([20, { offset: 20, first: 15 }], [21, { offset: 21, item: receipt }]);
  stores.counters.rows = [['cursor', 21], ['lastNumber', 2]];

  const iris = await open(t, await profileOf(dump, 'carol'));
  const [message, error, gap, told] = await Promise.all(['message', 'error', 'gap', 'group_receipt'].map((name) => next(iris, name)));
  assert.deepEqual([message.kind, message.bytes, message.encrypted], [238, 'ff', undefined]);
  assert.deepEqual([error.number, error.name, (await iris.outbox()).map(({ bytes }) => bytes)], [2, 'invalid_body', ['ff']]);
  assert.deepEqual([gap, told.conversation, told.everybody], [{ first: 15, last: 20 }, group, receipt.everybody]);
  const stored = await iris.stored(group, undefined, Number.MAX_SAFE_INTEGER);
  assert.equal(stored.filter((entry) => entry.text === 'not processed' && entry.group === group).length, many.length);
});

test('a conversion that ends at any write changes nothing, and the next start completes it', LIMIT, async (t) => {
  const profile = await profileOf(fixture('0.1'), 'carol');
  const before = await dumpStorage(profile.indexedDB);
  const { put } = IDBObjectStore.prototype;
  let writesLeft;
  const mocked = t.mock.method(IDBObjectStore.prototype, 'put', function (...row) {
    if (writesLeft-- === 0) this.transaction.abort();
    return put.apply(this, row);
  });
  let ends = 0;
  for (; ; ends += 1) {
    writesLeft = ends;
    const opened = await BrowserDatabase.open(profile.indexedDB, 'carol', profile.device).catch((error) => error);
    if (opened instanceof BrowserDatabase) {
      opened.close();
      break;
    }
    assert.equal(opened.code, 'database_failed');
    assert.deepEqual(await dumpStorage(profile.indexedDB), before);
  }
  mocked.mock.restore();
  assert.ok(ends > 20, `only ${ends} writes`);
  assert.equal((await next(await open(t, profile), 'message')).text, 'not processed');
});

test('a damaged row and an unknown layout are refused, and nothing is deleted', LIMIT, async (t) => {
  const cases = [
    [({ stores }) => delete stores.unsent.rows[1][1].to, { code: 'database_failed', message: /layout 1/ }],
    [(database) => Object.assign(database, { layout: 2 }), { code: 'unsupported', message: /not released/ }],
    [(database) => Object.assign(database, { layout: 1_000 }), { code: 'unsupported', message: /newer version/ }],
  ];
  for (const [change, error] of cases) {
    const dump = fixture('0.1');
    change(deviceOf(dump, 'alice').database);
    const profile = await profileOf(dump, 'alice');
    const before = await dumpStorage(profile.indexedDB);
    await assert.rejects(open(t, profile), error);
    assert.deepEqual(await dumpStorage(profile.indexedDB), before);
  }
});
