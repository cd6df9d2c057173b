// The time limits of one request for a file, with a made-up clock and network.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { request } from '../sdk/dist/files/request.js';

const PART_BYTES = 2 ** 20;
/** Two requests share a line of 64 kbit/s. */
const BYTES_PER_SECOND = 4_000;

/** Starts a request. Returns its state, and a function that lets seconds pass. */
function begin(t, body, fetch) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  let now = 0;
  t.mock.method(performance, 'now', () => now);
  const state = { bytes: 0, isAborted: false };
  const watched = (url, init) => {
    init.signal.addEventListener('abort', () => Object.assign(state, { isAborted: true }));
    return fetch(url, init);
  };
  const progress = (bytes) => Object.assign(state, { bytes });
  state.result = request({ url: 'https://iris.example/files/1/0', ticket: 't', body, signal: new AbortController().signal, progress }, fetch && watched);
  const pass = async (seconds) => {
    await setImmediate();
    now += seconds * 1_000;
    t.mock.timers.tick(seconds * 1_000);
  };
  return [state, pass];
}

test('a download takes as long as it makes progress, and ends a minute after the last', async (t) => {
  let line;
  const body = new ReadableStream({ start: (controller) => { line = controller; } });
  const [state, pass] = begin(t, undefined, async () => new Response(body));
  for (let seconds = 0; seconds < 240; seconds += 10) {
    line.enqueue(new Uint8Array(10 * BYTES_PER_SECOND));
    await pass(10);
  }
  await pass(49);
  assert.deepEqual([state.bytes, state.isAborted], [240 * BYTES_PER_SECOND, false]);
  await pass(1);
  assert.ok(state.isAborted);
});

test('an upload whose progress is unknown has the time of a slow line', async (t) => {
  const [state, pass] = begin(t, new Uint8Array(PART_BYTES), () => new Promise(() => undefined));
  await pass(Math.ceil(PART_BYTES / BYTES_PER_SECOND));
  assert.ok(!state.isAborted);
  await pass(150);
  assert.ok(state.isAborted);
});

test('an upload in a browser ends a minute after the line could have taken its bytes', async (t) => {
  const sent = [];
  globalThis.XMLHttpRequest = class {
    upload = {};
    status = 0;
    open() {}
    setRequestHeader() {}
    send() {
      sent.push(this);
    }
    abort() {
      this.onloadend();
    }
  };
  t.after(() => delete globalThis.XMLHttpRequest);
  const [state, pass] = begin(t, new Uint8Array(PART_BYTES), undefined);
  const failed = assert.rejects(state.result, TypeError).then(() => Object.assign(state, { isAborted: true }));
  sent[0].upload.onprogress({ loaded: 300_000 });
  await pass(159);
  await pass(0);
  assert.deepEqual([state.bytes, state.isAborted], [300_000, false]);
  await pass(1);
  await failed;
});
