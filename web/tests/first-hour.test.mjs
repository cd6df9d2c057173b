// What the SDK does for an app that names no device and keeps its users' recovery keys.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { IDBFactory } from 'fake-indexeddb';
import { Iris, newRecoveryKey } from '../sdk/dist/index.js';
import { closeAll, connect, live, next, reach } from './sdkclient.mjs';
import { Server } from './server.mjs';

const LIMIT = { timeout: 60_000 };
let server;

before(async () => {
  server = await Server.start();
});
after(async () => {
  await closeAll();
  await server.stop();
});

function unnamed(user, indexedDB, more = {}) {
  return connect(server, user, undefined, { indexedDB, token: (device) => server.deviceToken(user, device), ...more });
}

test('a browser keeps the device name that the SDK has made, until it is forgotten', LIMIT, async () => {
  const profile = new IDBFactory();
  const first = await unnamed('anna', profile);
  await live(first);
  await first.close();
  const again = await unnamed('anna', profile);
  await live(again);
  assert.deepEqual((await again.devices.list()).map(({ device }) => device), [first.device]);
  await again.close();
  await Iris.forget('anna', again.device, profile);
  assert.deepEqual(await profile.databases(), []);
  const tabs = await Promise.all([unnamed('anna', profile), unnamed('anna', profile)]);
  assert.notEqual(tabs[0].device, first.device);
  assert.equal(tabs[0].device, tabs[1].device);
  await closeAll();
});

test('the token function of a named device gets no argument, as in all releases', LIMIT, async () => {
  const token = (user) => server.deviceToken(user ?? 'ben', 'one');
  const state = await reach(await connect(server, 'ben', 'one', { token }), ({ status, reason }) => status === 'live' || reason);
  assert.equal(state.reason, null);
});

test('with a new recovery key, a second browser works at once', LIMIT, async () => {
  const encryption = { recoveryKey: newRecoveryKey() };
  assert.notEqual(encryption.recoveryKey, newRecoveryKey());
  const first = await unnamed('cleo', new IDBFactory(), { encryption });
  await reach(first, (state) => state.encryption?.has_recovery_key);
  const second = await unnamed('cleo', new IDBFactory(), { encryption });
  await reach(second, (state) => state.encryption?.status === 'ready');
  const received = next(second, 'message');
  await (await connect(server, 'dan', 'phone')).send({ to: 'cleo', text: 'hello' });
  assert.equal((await received).text, 'hello');
});
