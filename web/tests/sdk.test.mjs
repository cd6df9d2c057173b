// The SDK in Node against the real server.
import assert from 'node:assert/strict';
import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { newProfile } from './profiles.mjs';
import { closeAll, connect, giveKeys, live, next } from './sdkclient.mjs';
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

function device(user, name, profile = newProfile(), more = {}) {
  return connect(server, user, name, { ...profile, ...more });
}

test('a message travels, is sent once, and reaches the other devices of both', LIMIT, async () => {
  const [phone, laptop, bob] = await Promise.all([device('a1', 'phone'), device('a1', 'laptop'), device('b1', 'phone')]);
  await Promise.all([phone, laptop, bob].map(live));
  const arrived = next(bob, 'message');
  const copied = next(laptop, 'message');
  const { done, number } = await phone.send({ to: 'b1', text: 'Grüße 👋', ref: { any: ['value'] } });
  assert.equal(number, 1);
  const { sent } = await done;
  assert.deepEqual([sent.number, sent.to, sent.ref], [1, 'b1', { any: ['value'] }]);
  const message = await arrived;
  assert.deepEqual([message.from, message.seq, message.text], ['a1', 1, 'Grüße 👋']);
  assert.equal(message.conversation, sent.conversation);
  assert.deepEqual([(await copied).from, (await copied).to], ['a1', 'b1']);
  assert.deepEqual(await phone.outbox(), []);
  assert.deepEqual((await phone.stored(message.conversation)).map((stored) => stored.seq), [1]);
  await Promise.all([phone, laptop, bob].map((iris) => iris.close()));
});

test('sends and messages survive a restart of the device and of the server', LIMIT, async () => {
  const [aliceProfile, bobProfile] = [newProfile(), newProfile()];
  let bob = await device('b2', 'phone', bobProfile);
  await live(bob);
  await bob.close();
  await server.kill();
  let alice = await device('a2', 'phone', aliceProfile);
  for (const text of ['one', 'two', 'three']) await alice.send({ to: 'b2', text });
  assert.equal((await alice.outbox()).length, 3);
  assert.equal(await alice.close(0), 3);
  await server.start();
  alice = await device('a2', 'phone', aliceProfile);
  const sent = [];
  await new Promise((resolve) => alice.on('sent', ({ seq }) => sent.push(seq) === 3 && resolve()));
  assert.deepEqual(sent, [1, 2, 3]);
  bob = await device('b2', 'phone', bobProfile);
  const texts = [];
  for await (const event of bob.events()) {
    if (event.name === 'message') texts.push(event.value.text);
    if (texts.length === 3) break;
  }
  assert.deepEqual(texts, ['one', 'two', 'three']);
  await Promise.all([alice.close(), bob.close()]);
  // Everything was taken: nothing comes again.
  bob = await device('b2', 'phone', bobProfile);
  bob.on('message', () => assert.fail('a message came twice'));
  await live(bob);
  await bob.close();
});

test('a message that no handler was done with comes again', LIMIT, async () => {
  const profile = newProfile();
  const alice = await device('a3', 'phone');
  let bob = await device('b3', 'phone', profile);
  const stuck = new Promise((resolve) => bob.on('message', () => (resolve(), new Promise(() => undefined))));
  await (await alice.send({ to: 'b3', text: 'again' })).done;
  await stuck;
  await bob.close(0);
  bob = await device('b3', 'phone', profile);
  assert.equal((await next(bob, 'message')).text, 'again');
  await Promise.all([alice.close(), bob.close()]);
});

test('a message is answered once, also if it comes again or another device answers it too', LIMIT, async () => {
  const profile = newProfile();
  const alice = await device('a9', 'phone');
  let bot = await device('b9', 'one', profile);
  await live(bot);
  const stuck = new Promise((resolve) => bot.on('message', async (message) => {
    resolve([message, await bot.answer(message, 'first')]);
    await new Promise(() => undefined);
  }));
  await alice.send({ to: 'b9', text: 'question' });
  const [question, first] = await stuck;
  await bot.close(0);
  bot = await device('b9', 'one', profile);
  const again = await next(bot, 'message');
  const repeated = [await bot.answer(again, 'another text'), await bot.answer(again, 'a third')];
  assert.deepEqual(repeated.map(({ number }) => number), [first.number, first.number]);
  const outcomes = await Promise.all(repeated.map(({ done }) => done));
  assert.deepEqual(outcomes.map(({ sent }) => sent.seq), [2, 2]);

  const other = await device('b9', 'two');
  assert.equal((await (await other.answer(question, 'first')).done).sent.seq, 2);
  await (await bot.answer(again, 'second part', 1)).done;
  assert.deepEqual((await alice.page({ with: 'b9' })).entries.map(({ text }) => text), ['question', 'first', 'second part']);
  await Promise.all([alice, bot, other].map((iris) => iris.close()));
});

test('history pages in both directions and ends', LIMIT, async () => {
  await giveKeys(server, 'b4');
  const alice = await device('a4', 'phone');
  const sends = await Promise.all(Array.from({ length: 600 }, (_, at) => alice.send({ to: 'b4', text: `m${at + 1}` })));
  await Promise.all(sends.map(({ done }) => done));
  const backwards = [];
  for await (const page of alice.history({ with: 'b4' })) backwards.unshift(...page.entries);
  assert.deepEqual(backwards.map(({ text }) => text), Array.from({ length: 600 }, (_, at) => `m${at + 1}`));
  const forwards = [];
  for await (const page of alice.history({ with: 'b4' }, { after: 100, limit: 300 })) forwards.push(...page.entries.map(({ seq }) => seq));
  assert.deepEqual([forwards.length, forwards[0], forwards.at(-1)], [300, 101, 400]);
  const page = await alice.page({ with: 'b4' }, { before: 11, limit: 10 });
  assert.deepEqual([page.entries.length, page.more], [10, false]);
  assert.deepEqual((await alice.page({ with: 'nobody4' })).entries, []);
  assert.deepEqual((await alice.conversations()).map((item) => [item.with, item.seq]), [['b4', 600]]);
  await alice.close();
});

test('devices are listed, renamed and revoked', LIMIT, async () => {
  const [phone, laptop] = await Promise.all([device('a5', 'phone'), device('a5', 'laptop')]);
  await Promise.all([phone, laptop].map(live));
  await phone.devices.rename('laptop', 'Work laptop');
  const list = await phone.devices.list();
  assert.deepEqual(list.map((item) => [item.device, item.label, item.online]).sort(), [['laptop', 'Work laptop', true], ['phone', null, true]]);
  const stopped = next(laptop, 'state', ({ status }) => status === 'stopped');
  await phone.devices.revoke('laptop');
  assert.equal((await stopped).reason.code, 'device_revoked');
  await assert.rejects(laptop.devices.list(), { code: 'device_revoked' });
  await assert.rejects(phone.devices.rename('nobody', 'x'), { code: 'unknown_device' });
  await Promise.all([phone.close(), laptop.close()]);
});

test('what breaks a rule is refused and changes nothing', LIMIT, async () => {
  const alice = await device('a6', 'phone');
  await assert.rejects(alice.send({ to: 'no such name', text: 'x' }), { code: 'bad_command' });
  await assert.rejects(alice.send({ to: 'b6' }), { code: 'bad_command' });
  await assert.rejects(alice.send({ to: 'b6', text: '' }), { code: 'invalid_body' });
  await assert.rejects(alice.send({ to: 'b6', text: 'x'.repeat(32_769) }), { code: 'invalid_body' });
  await assert.rejects(alice.send({ to: 'b6', text: 'x', ref: 'r'.repeat(901) }), { code: 'bad_command' });
  await assert.rejects(alice.page({ with: 'b6' }, { limit: 0 }), { code: 'bad_command' });
  assert.deepEqual(await alice.outbox(), []);
  await alice.close();
});

test('a token that is refused stops the client and says why', LIMIT, async () => {
  const alice = await device('a7', 'phone', newProfile(), { token: () => 'nonsense' });
  const { reason } = await next(alice, 'state', ({ status }) => status === 'stopped');
  assert.equal(reason.code, 'bad_token');
  assert.match(reason.message, /name its device/);
  await alice.close();
});

test('a client goes on, and says so once, when the server is put back to an earlier state', LIMIT, async () => {
  const [data, copy] = ['data', 'copy'].map((name) => join(server.directory, name));
  const profile = newProfile();
  const alice = await device('a8', 'phone');
  let bob = await device('b8', 'phone', profile);
  const told = [];
  const listen = () => {
    bob.on('message', ({ text }) => void told.push(text));
    bob.on('restored', () => void told.push('restored'));
  };
  listen();
  const say = async (text) => {
    const arrived = next(bob, 'message', (message) => message.text === text);
    await (await alice.send({ to: 'b8', text })).done;
    await arrived;
  };
  await say('kept');
  await server.kill();
  cpSync(data, copy, { recursive: true });
  await server.start();
  await say('lost 1');
  await say('lost 2');
  await server.kill();
  rmSync(data, { recursive: true });
  renameSync(copy, data);
  await server.start();
  for (const text of ['new 1', 'new 2', 'new 3']) await say(text);
  const wanted = ['kept', 'lost 1', 'lost 2', 'restored', 'new 1', 'new 2', 'new 3'];
  assert.deepEqual(told, wanted);
  await bob.close();
  bob = await device('b8', 'phone', profile);
  listen();
  await say('new 4');
  assert.deepEqual(told, [...wanted, 'new 4']);
  assert.deepEqual((await bob.page({ with: 'a8' })).entries.map(({ text }) => text), ['kept', 'lost 1', 'lost 2', 'new 1', 'new 2', 'new 3', 'new 4']);
  assert.deepEqual(await alice.losses(), { lost: [], brought_back: [] });
  await Promise.all([alice.close(), bob.close()]);
});
