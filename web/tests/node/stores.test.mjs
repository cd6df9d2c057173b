// IndexedDB and SQLite get the same random operations, and have to give the same answers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { SETTLED_KEYS_MAX } from '../../sdk/dist/limits.js';
import { newStateDirectory, openDatabase } from '../profiles.mjs';

const SEEDS = process.env.IRIS_TEST_TIER === 'full' ? 40 : 3;
const COMMITS = 120;
const CONVERSATIONS = ['0a', '0b'];
const TEXTS = ['hello', 'Grüße 👋', 'nul \0 and half \ud83d', "'); DROP TABLE messages; --"];

/** Makes the operations of a machine. Its values come from small sets, so that they meet. */
class Operations {
  #state;
  #offset = 0;
  #number = 0;
  #unsettled = [];
  numbers = [];

  constructor(seed) {
    this.#state = seed;
  }

  below(end) {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * end);
  }

  oneOf(...values) {
    return values[this.below(values.length)];
  }

  next() {
    return this.oneOf(
      () => ({ type: 'put_keys', name: this.oneOf('a', 'b', 'c'), bytes: this.oneOf(null, '', '00ff', 'c0de') }),
      () => this.#unsent(),
      () => this.#settle(),
      () => ({ type: 'drop_settled', number: this.oneOf(0, ...this.numbers) }),
      () => ({ type: 'put_sent', event: this.#event() }),
      () => ({ type: 'put_received', offset: ++this.#offset, event: this.#event() }),
      () => ({ type: 'put_received', offset: ++this.#offset, event: this.oneOf(this.#event(), { gap: { first: 1, last: 2 } }) }),
      () => ({ type: 'put_decrypted', event: this.#event() }),
      () => ({ type: 'set_shown', offset: this.#offset - this.below(5) }),
      () => ({ type: 'set_cursor', offset: this.#offset, fingerprint: this.oneOf(null, 2 ** 32 - 1) }),
      () => (this.below(4) === 0 ? { type: 'start_over', at: ++this.#offset } : { type: 'find_kept', ...this.#name() }),
      () => ({ type: 'put_read_mark', target: this.#target(), up_to: this.below(9) }),
      () => ({ type: 'drop_read_mark', target: this.#target() }),
      () => ({ type: 'erase', messages: [{ ...this.#name(), file: this.oneOf(null, 'f1', 'f2') }] }),
      () => ({ type: 'read_messages', after: this.oneOf(null, [this.oneOf(...CONVERSATIONS), this.below(12)]), limit: 1 + this.below(5) }),
      () => ({ type: 'put_row', key: this.#key(), row: this.#key() }),
      () => ({ type: 'put_row', key: this.#key(), row: '' }),
      () => this.oneOf({ type: 'delete_row', key: this.#key() }, { type: 'delete_rows', start: this.#key(), end: this.#key() }),
      () => ({ type: 'scan', start: this.oneOf('', '01'), end: this.oneOf('0a01', 'ff'), limit: 1 + this.below(4), is_descending: this.oneOf(true, false) }),
    )();
  }

  #key() {
    return this.oneOf('01', '09', '0a', 'f0') + this.oneOf('', '00', '01', 'ff');
  }

  #target() {
    return this.oneOf({ with: 'anna' }, { group: '0b' });
  }

  #name() {
    const seq = 1 + this.below(11);
    return { conversation: this.oneOf(...CONVERSATIONS), seq, id: `id${seq + this.oneOf(0, 0, 0, this.below(50))}`, from: this.oneOf('anna', 'anna', 'ben') };
  }

  #event() {
    const { from, ...name } = this.#name();
    if (this.below(6) === 0) return { member: { ...name, group: name.conversation, by: from, change: 'joined', user: from, sent_at: 1 } };
    const more = this.oneOf({}, { encrypted: true }, { encrypted: true }, { hidden: true, raw: '00' }, { unreadable: 'waiting' }, { expires_at: 1 });
    return { message: { ...name, from, text: this.oneOf(...TEXTS), sent_at: 1, ...more } };
  }

  #unsent() {
    this.#number += this.oneOf(1, 1, SETTLED_KEYS_MAX / 2);
    const number = this.#number;
    this.#unsettled.push(number);
    this.numbers.push(number);
    return { type: 'put_unsent', unsent: { number, to: 'anna', text: this.oneOf(...TEXTS), id: null, id_given: false, ref: { key: `key${number}` } } };
  }

  #settle() {
    const [number] = this.#unsettled.splice(this.below(this.#unsettled.length), 1);
    if (number === undefined) return this.#unsent();
    return { type: 'settle', settled: { number, event: { [this.oneOf('sent', 'accepted', 'error')]: { ref: { key: `key${number}` } } } } };
  }
}

/** Returns a call that is not the machine's. */
function otherCall(random) {
  const id = random.oneOf('f1', 'f2');
  const part = random.below(2);
  const number = random.oneOf(0, ...random.numbers);
  const bytes = Uint8Array.of(random.below(256), 0);
  return random.oneOf(
    ({ files }) => files.putPart(id, part, bytes, 'strict'),
    ({ files }) => files.putPart(id, 1 - part, bytes, 'relaxed'),
    async ({ files }) => (await files.uploads()).length < 2 && files.putUpload({ file: { id }, order: await files.nextOrder() }),
    ({ files }) => files.finishUpload(id),
    ({ files }) => files.drop(id),
    (database) => database.takeFailed(number),
    (database) => database.keepUnseen({ name: 'alarm', value: { number } }),
    (database) => database.takeUnseen(),
  );
}

/** Returns all that a database can be asked. */
function contents(database, numbers) {
  const { files } = database;
  return Promise.all([
    database.restore().catch(({ code, message }) => [code, message]),
    database.restoredAt(),
    database.receivedBetween(2, 1_000),
    database.failed(),
    files.uploads(),
    ...CONVERSATIONS.flatMap((conversation) => [database.messages(conversation, Number.MAX_SAFE_INTEGER, 256), database.messages(conversation, 10, 2)]),
    ...numbers.flatMap((number) => [database.sendOf(`key${number}`), database.failedSend(number)]),
    ...['f1', 'f2'].flatMap((id) => [files.part(id, 0), files.whole({ id }, 2)]),
  ]);
}

for (let seed = 1; seed <= SEEDS; seed += 1) {
  test(`both stores agree, with the seed ${seed}`, async () => {
    const profiles = [{ indexedDB: new IDBFactory() }, { state: newStateDirectory() }];
    const open = () => Promise.all(profiles.map((profile) => openDatabase(profile, 'bot', 'one')));
    let databases = await open();
    const agree = async (call) => {
      const [browser, node] = await Promise.all(databases.map(call));
      assert.deepEqual(node, browser);
    };
    const random = new Operations(seed);
    await agree((database) => contents(database, []));
    for (let commit = 1; commit <= COMMITS; commit += 1) {
      const operations = Array.from({ length: 1 + random.below(4) }, () => random.next());
      await agree((database) => database.apply(operations));
      await agree(otherCall(random));
      if (commit % 40 === 0) {
        for (const database of databases) database.close();
        databases = await open();
      }
      if (commit % 4 === 0) await agree((database) => contents(database, random.numbers));
    }
    for (const database of databases) database.close();
  });
}

test('a commit that fails changes nothing', async () => {
  for (const profile of [{ indexedDB: new IDBFactory() }, { state: newStateDirectory() }]) {
    const database = await openDatabase(profile, 'bot', 'one');
    await database.restore();
    const cursor = (offset) => ({ type: 'set_cursor', offset, fingerprint: null });
    await database.apply([cursor(1)]);
    await assert.rejects(database.apply([cursor(2), { type: 'put_sent', event: { message: { conversation: null, seq: 1, from: 'anna' } } }]));
    assert.equal((await database.restore()).cursor, 1);
    database.close();
  }
});
