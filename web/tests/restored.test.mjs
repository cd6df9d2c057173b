// The local database recognises the messages that it had before the server was restored.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { IDBFactory } from 'fake-indexeddb';
import { applyOne, STORES, skipFormer } from '../sdk/dist/stores.js';
import { WaitingRows } from '../sdk/dist/waiting.js';

const KEY_PATHS = { messages: ['conversation', 'seq'], waiting: 'offset' };

function open() {
  const request = new IDBFactory().open('test');
  request.onupgradeneeded = () => {
    for (const name of STORES) request.result.createObjectStore(name, { keyPath: KEY_PATHS[name] });
  };
  return new Promise((resolve) => {
    request.onsuccess = () => resolve(request.result);
  });
}

function write(engine, work) {
  const transaction = engine.transaction(STORES, 'readwrite');
  work(transaction);
  return new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(transaction.error);
  });
}

test('a message from before a restore is recognised by its conversation, id and author', async () => {
  const engine = await open();
  const message = { conversation: 'tea', seq: 2, id: 'one', from: 'bob', text: 'hi', sent_at: 1 };
  const member = { conversation: 'tea', seq: 1, id: 'two', by: 'bob', change: 'joined', user: 'bob', sent_at: 1 };
  await write(engine, (transaction) => {
    transaction.objectStore('messages').put(message);
    transaction.objectStore('messages').put(member);
    transaction.objectStore('former').put(true, 'stored by 0.2');
    applyOne(transaction, new WaitingRows(transaction), { type: 'start_over', at: 9 });
  });
  const cases = [
    [{ message }, true],
    [{ member }, true],
    [{ message: { ...message, id: 'stored by 0.2' } }, true],
    [{ message: { ...message, from: 'carol' } }, false],
    [{ message: { ...message, conversation: 'coffee' } }, false],
    [{ member: { ...member, by: 'carol' } }, false],
  ];
  for (const [event, isRepeat] of cases) {
    const repeated = [];
    await write(engine, (transaction) => skipFormer(transaction, new WaitingRows(transaction), { offset: 10, event }, repeated));
    assert.deepEqual(repeated, isRepeat ? [10] : [], JSON.stringify(event));
  }
});
