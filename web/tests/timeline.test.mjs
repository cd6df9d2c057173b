// Timelines, changes of messages and search, with the SDK in Node against the real server.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { after, test } from 'node:test';
import { isStored, newProfile } from './profiles.mjs';
import { closeAll, connect, itemsWhen, itemWhen, live, next } from './sdkclient.mjs';
import { Server } from './server.mjs';
import { dumpStorage } from './storage.mjs';

const LIMIT = { timeout: 60_000 };
const OFFLINE = { token: () => Promise.reject(new Error('offline')) };
const server = await Server.start();

after(async () => {
  await closeAll();
  await server.stop();
});

/** Connects two users. Returns each client with its profile, and with the place of their chat. */
async function pair(one, other) {
  const join = async (user, partner) => {
    const profile = newProfile();
    const iris = await connect(server, user, 'phone', profile);
    await live(iris);
    return { iris, profile, place: { with: partner } };
  };
  return Promise.all([join(one, other), join(other, one)]);
}

async function sent(sending) {
  const outcome = await (await sending).done;
  assert.ok(outcome.sent, JSON.stringify(outcome));
  return outcome.sent;
}

async function hitsOf(iris, text, options) {
  const found = [];
  for await (const { hits } of iris.search(text, options)) found.push(...hits.map(({ item }) => item.text));
  return found;
}

test('replies, reactions, edits and deletions reach both timelines, and released events see only messages', LIMIT, async () => {
  const [ann, bob] = await pair('a1', 'b1');
  const events = [];
  bob.iris.on('message', ({ text }) => void events.push(text));
  for (const name of ['edited', 'deleted']) bob.iris.onNotice(name, () => events.push(name));
  await sent(ann.iris.send({ to: 'b1', text: 'the **password** is hunter2, @b1' }));
  const first = await itemWhen(bob.iris, bob.place, ({ seq }) => seq === 1);
  assert.deepEqual(first.pieces.filter((piece) => piece.bold || piece.mention), [{ text: 'password', bold: true }, { text: '@b1', mention: 'b1' }]);

  const replied = next(ann.iris, 'message');
  await sent(bob.iris.send({ to: 'a1', text: 'wrong chat', reply_to: first }));
  assert.deepEqual([(await replied).text, (await replied).reply_to], ['wrong chat', { from: 'a1', id: first.id }]);
  await sent(bob.iris.react(bob.place, first, ['😱']));
  await sent(ann.iris.edit(ann.place, first, 'it is hunter3'));
  for (const { iris, place } of [ann, bob]) {
    const [message, reply] = await itemsWhen(iris, place, ([one]) => one.edited && one.reactions.length > 0);
    assert.deepEqual([message.text, message.reactions], ['it is hunter3', [{ emoji: '😱', users: ['b1'] }]]);
    assert.deepEqual([reply.reply_to.text, reply.reply_to.edited, reply.reply_to.key], ['it is hunter3', true, message.key]);
  }
  const stored = await bob.iris.stored(first.conversation);
  assert.deepEqual(stored.map(({ text, edited, mentions }) => [text, edited, mentions]), [['it is hunter3', true, undefined], ['wrong chat', undefined, undefined]]);
  assert.equal((await bob.iris.conversations())[0].last.text, 'wrong chat');
  assert.ok(await isStored(bob.profile, 'hunter3'));

  // The notice comes before the device has erased the message.
  const storedAtNotice = new Promise((resolve) => bob.iris.onNotice('deleted', () => resolve(bob.iris.stored(first.conversation, first.seq + 1))));
  await sent(ann.iris.delete(ann.place, first));
  assert.deepEqual(await storedAtNotice, []);
  await sent(ann.iris.send({ to: 'b1', text: 'sorry' }));
  for (const { iris, place, profile } of [ann, bob]) {
    const [gone, reply] = await itemsWhen(iris, place, (items) => items.length === 3 && items[0].type === 'deleted');
    assert.deepEqual([gone.by, reply.reply_to.state, reply.reply_to.text], ['a1', 'deleted', undefined]);
    assert.deepEqual((await iris.page(place)).entries.map(({ text }) => text), ['wrong chat', 'sorry']);
    await iris.close();
    assert.equal(await isStored(profile, 'hunter'), false);
  }
  assert.deepEqual(events, [first.text, 'edited', 'deleted', 'sorry']);
});

test('the list of conversations has the latest text of the last message', LIMIT, async () => {
  const [ann, bob] = await pair('a9', 'b9');
  const preview = async () => (await bob.iris.conversations())[0].last.text;
  const { id } = await sent(ann.iris.send({ to: 'b9', text: 'at five' }));
  const edited = new Promise((resolve) => bob.iris.notices.on('edited', resolve));
  await sent(ann.iris.edit(ann.place, { from: 'a9', id }, 'at six'));
  await edited;
  assert.equal(await preview(), 'at six');
  const deleted = new Promise((resolve) => bob.iris.onNotice('deleted', resolve));
  await sent(ann.iris.delete(ann.place, { from: 'a9', id }));
  await deleted;
  assert.doesNotMatch((await preview()) ?? '', /five|six/);
});

test('a timer gives later messages an end, and bad changes are refused with a reason', LIMIT, async () => {
  const [ann, bob] = await pair('a2', 'b2');
  await assert.rejects(ann.iris.setTimer(ann.place, 5), { code: 'invalid_timer', message: /1 hour/ });
  await sent(ann.iris.setTimer(ann.place, 3600));
  const { sent_at, id } = await sent(ann.iris.send({ to: 'b2', text: 'soon gone' }));
  const [timer, message] = await itemsWhen(bob.iris, bob.place, (items) => items.length === 2);
  assert.deepEqual([timer.type, timer.seconds, message.expires_at], ['timer', 3600, sent_at + 3_600_000]);
  assert.equal((await bob.iris.items(bob.place)).timer, 3600);

  await assert.rejects(bob.iris.react(bob.place, message, ['']), { code: 'invalid_reaction' });
  const { error } = await (await bob.iris.react(bob.place, { from: 'b2', id }, ['👍'])).done;
  assert.equal(error.name, 'unknown_message');
  assert.deepEqual((await bob.iris.outbox()).map(({ command, emoji, failed }) => [command, emoji, failed.name]), [['react', ['👍'], 'unknown_message']]);
  await bob.iris.flag({ to: 'a2' }, { mute: true, mute_mentions: true });
  assert.equal((await bob.iris.conversations())[0].mentions_muted, true);
});

test('without a connection chats are read, searched and written, and the changes go out later', LIMIT, async () => {
  const [ann, bob] = await pair('a3', 'b3');
  for (const text of ['Crème brûlée', '東京で会いましょう']) await sent(bob.iris.send({ to: 'a3', text }));
  await itemsWhen(ann.iris, ann.place, (items) => items.length === 2);
  await ann.iris.close();

  let iris = await connect(server, 'a3', 'phone', { ...ann.profile, ...OFFLINE });
  assert.deepEqual((await iris.chats()).map((chat) => [chat.with, chat.last.text]), [['b3', '東京で会いましょう']]);
  assert.deepEqual([await hitsOf(iris, 'CREME'), await hitsOf(iris, '東京', { place: ann.place })], [['Crème brûlée'], ['東京で会いましょう']]);
  await iris.send({ to: 'b3', text: 'tpyo' });
  const unsent = await itemWhen(iris, ann.place, ({ sending }) => sending === 'waiting');
  await iris.edit(ann.place, unsent, 'typo');
  await iris.send({ to: 'b3', text: 'see above', reply_to: unsent });
  await itemWhen(iris, ann.place, ({ text }) => text === 'typo');
  assert.deepEqual((await iris.outbox()).map(({ command, text }) => [command, text]), [[undefined, 'tpyo'], ['edit', 'typo'], [undefined, 'see above']]);
  await iris.close(0);

  iris = await connect(server, 'a3', 'phone', { ...ann.profile });
  const reply = await itemWhen(bob.iris, bob.place, ({ text }) => text === 'see above');
  assert.equal(reply.reply_to.text, 'typo');
  assert.equal((await itemWhen(iris, ann.place, ({ seq }) => seq === 3)).key, unsent.key);
});

test('a window moves through a history that a new device fetches', LIMIT, async () => {
  const [ann] = await pair('a4', 'b4');
  const sendings = [];
  for (let number = 1; number <= 30; number += 1) sendings.push(await ann.iris.send({ to: 'b4', text: `line ${number}` }));
  const [first] = await Promise.all(sendings.map(sent));
  await ann.iris.close();
  const iris = await connect(server, 'a4', 'laptop', { fetchHistory: true });
  const timeline = iris.timeline(ann.place, { limit: 10 });
  const seqs = () => timeline.state.items.map(({ seq }) => seq);
  // The inbox arrives in parts, and the window follows the end of each.
  const isComplete = (items) => items.length === 10 && items.at(-1).seq === 30 && items.every(({ text }) => text);
  await new Promise((resolve) => timeline.subscribe(({ items }) => isComplete(items) && resolve()));
  assert.deepEqual([seqs()[0], timeline.state.has_older, timeline.state.has_newer], [21, true, false]);
  const kept = timeline.state.items[0];
  await timeline.older();
  assert.ok(seqs()[0] < 21 && timeline.state.has_newer && timeline.state.items.includes(kept));
  assert.equal(await timeline.jump({ from: 'a4', id: first.id }), timeline.state.items[0].key);
  assert.deepEqual([seqs()[0], timeline.state.has_older], [1, false]);
  await timeline.latest();
  assert.equal(seqs().at(-1), 30);
  timeline.close();
  assert.deepEqual(await hitsOf(iris, 'line 2', { limit: 3 }), ['line 29', 'line 28', 'line 27']);
});

test('a client in the background takes no event from the application, and creates no database', LIMIT, async () => {
  const [ann, bob] = await pair('a5', 'b5');
  await ann.iris.close();
  await sent(bob.iris.send({ to: 'a5', text: 'while closed' }));
  const background = await connect(server, 'a5', 'phone', { ...ann.profile, background: true });
  assert.equal((await next(background, 'message')).text, 'while closed');
  await background.close();
  const iris = await connect(server, 'a5', 'phone', { ...ann.profile, ...OFFLINE });
  assert.equal((await next(iris, 'message')).text, 'while closed');

  const profile = newProfile();
  await assert.rejects(connect(server, 'a5', 'phone', { ...profile, background: true }), { code: 'unsupported' });
  if (profile.state) assert.equal(existsSync(profile.state), false);
  else assert.deepEqual((await dumpStorage(profile.indexedDB)).databases, {});
});
