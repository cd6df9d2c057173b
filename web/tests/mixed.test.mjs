// The SDK with a server or a recipient that cannot encrypt: it says why, and writes plain text only when it is told to.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { WebSocket } from 'ws';
import { closeAll, connect, live, next, reach } from './sdkclient.mjs';
import { Server } from './server.mjs';

const LIMIT = { timeout: 60_000 };
/** The frame Refused with `unknown_opcode`, without its last byte, which names the opcode. */
const UNKNOWN_OPCODE = Buffer.from('83001700000000006500000000000000000000000000010001', 'hex');
const server = await Server.start();
after(() => closeAll().then(() => server.stop()));

/** A connection on which the server knows only the requests of release 0.1. */
class OldServerSocket extends WebSocket {
  send(frames) {
    for (let rest = Buffer.from(frames), end; rest.length > 0; rest = rest.subarray(end)) {
      const [opcode] = rest;
      end = 3 + rest.readUInt16BE(1);
      if (opcode <= 0x18 || opcode === 0x20) super.send(rest.subarray(0, end));
      else setImmediate(() => this.emit('message', Uint8Array.of(...UNKNOWN_OPCODE, opcode).buffer, true));
    }
  }
}

async function start(t, user, more) {
  const iris = await connect(server, user, 'web', more);
  t.after(() => iris.close(0));
  await live(iris);
  return iris;
}

test('a server that cannot encrypt is reported, and gets plain text only with consent', LIMIT, async (t) => {
  const bob = await start(t, 'b1', { encryption: false });
  const alice = await start(t, 'a1', { openSocket: (url) => new OldServerSocket(url) });
  assert.match((await reach(alice, ({ reason }) => reason?.code === 'unknown_opcode')).reason.message, /too old/);
  const waits = next(alice, 'send_waits');
  await alice.send({ to: 'b1', text: 'secret' });
  assert.deepEqual([(await waits).name, (await waits).old_server], ['no_keys', true]);
  assert.deepEqual(await alice.encryption.waits(), [await waits]);
  assert.deepEqual((await bob.page({ with: 'a1' })).entries, []);
  const arrived = next(bob, 'message');
  await alice.encryption.allowPlain({ with: 'b1' }, true);
  assert.equal((await arrived).text, 'secret');
});

test('a member who cannot decrypt is named in a notice, which is no event', LIMIT, async (t) => {
  const [alice, bob] = [await start(t, 'a2', { waitForOldClients: true }), await start(t, 'b2', { encryption: false })];
  const notice = new Promise((resolve) => alice.onNotice('cannot_read', resolve));
  const names = (async () => {
    const seen = [];
    for await (const { name } of alice.events()) if (seen.push(name) && name === 'sent') return seen;
  })();
  const waits = next(alice, 'send_waits');
  const group = await alice.groups.create({ name: 'Tea', members: ['b2'], policy: ['admins_add'] });
  await alice.send({ group, text: 'at five' });
  assert.deepEqual([(await notice).group, (await notice).users, (await notice).encrypted, (await waits).user], [group, ['b2'], false, 'b2']);
  const arrived = next(bob, 'message');
  await alice.encryption.allowPlain({ group }, true);
  assert.equal((await arrived).text, 'at five');
  assert.equal((await names).includes('cannot_read'), false);
});

test('a program that has not asked to wait is told of such a member, and its message leaves encrypted', LIMIT, async (t) => {
  const alice = await start(t, 'a3');
  await start(t, 'b3', { encryption: false });
  const notice = new Promise((resolve) => alice.onNotice('cannot_read', resolve));
  const group = await alice.groups.create({ name: 'Tea', members: ['b3'], policy: ['admins_add'] });
  const sent = next(alice, 'sent');
  await alice.send({ group, text: 'at five' });
  await sent;
  assert.deepEqual([(await notice).users, (await notice).encrypted], [['b3'], true]);
});
