// The SDK against a scripted server that queues messages, which the real server does not do yet.
import assert from 'node:assert/strict';
import { on, once } from 'node:events';
import { test } from 'node:test';
import { WebSocketServer } from 'ws';
import { Iris } from '../sdk/dist/index.js';
import { newProfile } from './profiles.mjs';

const LIMIT = { timeout: 60_000 };
const [SYNC, SEND_MESSAGE] = [0x03, 0x05];
const CONVERSATION = Buffer.alloc(16, 7);

const number = (bytes, value) => Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex');

function frame(opcode, ...fields) {
  const payload = Buffer.concat(fields);
  return Buffer.concat([number(1, opcode), number(2, payload.length), payload]);
}

/** Yields opcode and payload of each frame that a client sends. */
async function* framesOf(messages) {
  for await (let [bytes] of messages) {
    for (let end; bytes.length > 0; bytes = bytes.subarray(end)) {
      end = 3 + bytes.readUInt16BE(1);
      yield [bytes[0], bytes.subarray(3, end)];
    }
  }
}

/** Starts a client, and answers its login and its sync in version 1 with an empty inbox. */
async function connect(context, profile) {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  await once(server, 'listening');
  context.after(() => {
    server.clients.forEach((socket) => socket.terminate());
    server.close();
  });
  const accepted = new Promise((resolve) => server.on('connection', (socket) => resolve([socket, on(socket, 'message')])));
  const url = `ws://127.0.0.1:${server.address().port}/ws`;
  // The scripted server knows nothing of keys.
  const iris = await Iris.connect({ url, user: 'alice', device: 'phone', token: () => 't', encryption: false, ...profile });
  const [socket, messages] = await accepted;
  const frames = framesOf(messages);
  /** Returns the payload of the next frame with this opcode. A message must not come unexpectedly. */
  const expect = async (wanted) => {
    for (;;) {
      const [opcode, payload] = (await frames.next()).value;
      if (opcode === wanted) return payload;
      assert.notEqual(opcode, SEND_MESSAGE);
    }
  };
  const limits = [number(4, 32_768), number(2, 1_024), number(2, 1_024), number(4, 4_096), number(4, 262_144), number(4, 30_000)];
  socket.send(frame(0x81, number(1, 1), number(4, 0)));
  socket.send(frame(0x82, number(8, 0), number(8, 0), number(8, Date.now()), ...limits));
  socket.send(frame(0x88, (await expect(SYNC)).subarray(0, 4), number(8, 0), number(8, 0), number(1, 1)));
  return { iris, expect, say: (...parts) => socket.send(frame(...parts)) };
}

const next = (iris, name) => new Promise((resolve) => iris.on(name, resolve));

test('queued messages stay in the outbox over a restart, until their entries settle them', LIMIT, async (context) => {
  const profile = newProfile();
  const first = await connect(context, profile);
  const ids = [];
  for (const text of ['one', 'two']) {
    const queued = next(first.iris, 'queued');
    const { number: sending } = await first.iris.send({ group: CONVERSATION.toString('hex'), text });
    const payload = await first.expect(SEND_MESSAGE);
    first.say(0x9f, payload.subarray(0, 20));
    assert.deepEqual(await queued, { number: sending });
    ids.push(payload.subarray(4, 20));
  }
  assert.equal(await first.iris.close(0), 2);

  const { iris, expect, say } = await connect(context, profile);
  // A new connection repeats them, because their region may have lost them.
  for (const id of ids) {
    const queued = next(iris, 'queued');
    const payload = await expect(SEND_MESSAGE);
    assert.deepEqual(payload.subarray(4, 20), id);
    say(0x9f, payload.subarray(0, 20));
    await queued;
  }
  const states = async () => (await iris.outbox()).map(({ text, queued, failed }) => [text, queued, failed?.name]);
  assert.deepEqual(await states(), [['one', true, undefined], ['two', true, undefined]]);
  const [sent, failed] = [next(iris, 'sent'), next(iris, 'error')];
  say(0xb3, number(8, 1), ids[0], CONVERSATION, number(8, 9), number(8, 1_234));
  say(0xb4, number(8, 2), ids[1], number(2, 306));
  assert.deepEqual([(await sent).number, (await sent).seq, (await failed).number], [1, 9, 2]);
  assert.deepEqual(await states(), [['two', false, 'expired']]);
  await iris.close(0);
});

test('a best-effort message ends as accepted, and a guaranteed one names its durability', LIMIT, async (context) => {
  const { iris, expect, say } = await connect(context, newProfile());
  const sent = [];
  iris.on('sent', (event) => void sent.push(event.number));
  const loose = await iris.send({ to: 'bob', text: 'maybe', durability: 'best_effort', ref: 5 });
  let payload = await expect(SEND_MESSAGE);
  assert.deepEqual([...payload.subarray(-4)], [1, 0, 1, 1]);
  say(0x9e, payload.subarray(0, 20));
  assert.equal((await loose.done).accepted.ref, 5);

  const firm = await iris.send({ to: 'bob', text: 'surely', durability: 'guaranteed' });
  payload = await expect(SEND_MESSAGE);
  assert.deepEqual([...payload.subarray(-4)], [1, 0, 1, 2]);
  say(0x84, payload.subarray(0, 20), CONVERSATION, number(8, 2), number(8, 1_234), number(8, 0), payload.subarray(-4));
  assert.equal((await firm.done).sent.durability, 'guaranteed');
  assert.deepEqual([sent, await iris.outbox()], [[firm.number], []]);
  await iris.close(0);
});
