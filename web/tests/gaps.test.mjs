// The web client and messages that the server's disk has lost.
import assert from 'node:assert/strict';
import { beforeEach, mock, test } from 'node:test';
import { LossyHistory } from './lossyhistory.mjs';
import { model } from './model.mjs';

const { Chat } = await model('chat');
const { Pages } = await model('pages');
const LIMIT = { timeout: 20_000 };

let failures;
beforeEach(() => {
  failures = [];
});

/** A chat with bob whose history is `server`'s. */
function chatOf(server) {
  const chat = new Chat('bob', undefined);
  chat.lastSeq.value = server.last;
  return { chat, pages: new Pages(server, (error) => failures.push(error.code)) };
}

const seqsOf = ({ timeline }) => timeline.entries.map(({ seq }) => seq);
const range = (first, last) => Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => first + at);
/** The messages before which the page says that some are lost. */
const marksOf = ({ timeline }) => seqsOf({ timeline }).filter((seq) => timeline.isAfterLoss(seq));

test('messages that arrive behind a lost one are shown after a moment', LIMIT, async () => {
  const server = new LossyHistory(10);
  const { chat, pages } = chatOf(server);
  await pages.load(chat, 0);
  // The history has lost 13, too, but it has arrived here.
  server.last = 14;
  server.lost = new Set([11, 13]);
  mock.timers.enable({ apis: ['setTimeout'] });
  for (const seq of [12, 13, 14]) {
    chat.add(server.entry(seq), false);
    pages.mendHoles(chat);
  }
  assert.deepEqual(seqsOf(chat), range(1, 10));
  mock.timers.tick(2_000);
  mock.timers.reset();
  while (chat.timeline.hasHole) await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(seqsOf(chat), [...range(1, 10), 12, 13, 14]);
  assert.deepEqual(marksOf(chat), [12]);
  assert.deepEqual(failures, []);
  chat.add(server.entry(15), false);
  assert.equal(chat.timeline.last, 15);
});

test('scrolling passes lost parts, and leaves out nothing else', LIMIT, async () => {
  const lost = [1, 2, ...range(40, 40), ...range(130, 349), 351, ...range(500, 507)];
  const server = new LossyHistory(700, lost);
  const expected = range(1, 700).filter((seq) => !server.lost.has(seq));
  const marks = [3, 41, 350, 352, 508];

  const up = chatOf(server);
  await up.pages.load(up.chat, 0);
  while (!up.chat.timeline.atStart) await up.pages.older(up.chat);
  assert.deepEqual(seqsOf(up.chat), expected);
  assert.deepEqual(marksOf(up.chat), marks);

  const down = chatOf(server);
  await down.pages.load(down.chat, 1);
  while (!down.chat.timeline.atEnd) await down.pages.newer(down.chat);
  assert.deepEqual(seqsOf(down.chat), expected);
  assert.deepEqual(marksOf(down.chat), marks);
  assert.deepEqual(failures, []);
  for (const seq of [3, 41, 352, 700]) assert.equal(down.chat.timeline.entries[down.chat.timeline.indexOf(seq)].seq, seq);
});

test('the line of the unread stands before the first that can be shown', LIMIT, async () => {
  const { chat, pages } = chatOf(new LossyHistory(20, [1, 12, 13, 20]));
  const { timeline } = chat;
  await pages.load(chat, 0);
  assert.equal(timeline.readable(1), 1, 'what lies before the loaded part may be readable');
  while (!timeline.atStart) await pages.older(chat);
  assert.deepEqual([0, 1, 2, 12, 14, 20].map((seq) => timeline.readable(seq)), [0, 2, 2, 14, 14, 0]);
});

test('a lost newest message is asked for once', LIMIT, async () => {
  const server = new LossyHistory(20, [19, 20]);
  const { chat, pages } = chatOf(server);
  await pages.load(chat, 0);
  assert.deepEqual(seqsOf(chat), range(1, 18));
  assert.ok(chat.timeline.endsWithLoss);
  assert.equal(chat.timeline.last, chat.lastSeq.value, 'nothing is left to ask for');
  chat.add(server.entry(21), false);
  assert.deepEqual(seqsOf(chat), [...range(1, 18), 21]);
  assert.deepEqual(marksOf(chat), [21]);
  assert.ok(!chat.timeline.endsWithLoss);
  assert.deepEqual(failures, []);
});

test('a chat that is opened before the list has come shows what its history still has', LIMIT, async () => {
  const server = new LossyHistory(20, [20]);
  server.conversations = async () => [{ with: 'carol', seq: 99 }, { with: 'bob', seq: 20 }];
  const { chat, pages } = chatOf(server);
  chat.lastSeq.value = 0;
  await pages.load(chat, 0);
  assert.deepEqual(seqsOf(chat), range(1, 19));
  assert.deepEqual(failures, []);
});

test('older messages that come after another part was loaded are dropped', LIMIT, async () => {
  const server = new LossyHistory(500);
  const { chat, pages } = chatOf(server);
  await pages.load(chat, 100);
  const older = pages.older(chat);
  const newer = pages.newer(chat);
  chat.timeline.clear();
  await Promise.all([older, newer]);
  assert.deepEqual(seqsOf(chat), []);
});

test('a history that is refused everywhere is told', LIMIT, async () => {
  const server = new LossyHistory(20);
  const { chat, pages } = chatOf(server);
  await pages.load(chat, 0);
  server.page = async () => {
    throw Object.assign(new Error('refused'), { code: 'data_corrupt' });
  };
  chat.lastSeq.value = 30;
  await pages.newer(chat);
  assert.deepEqual(failures, ['data_corrupt']);
  assert.deepEqual(seqsOf(chat), range(1, 20));
});

test('after a gap in the inbox the open chat shows the newest messages', LIMIT, async () => {
  const server = new LossyHistory(10);
  const { app, tell } = await appOf(server);
  const chat = app.chatWith('bob');
  app.openChat(chat);
  while (chat.timeline.last < 10) await new Promise((resolve) => setImmediate(resolve));
  server.last = 12;
  server.lost = new Set([11]);
  tell('gap', { first: 11, last: 11 });
  while (chat.timeline.last < 12) await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(seqsOf(chat), [12]);
  await app.pages.older(chat);
  assert.deepEqual(seqsOf(chat), [...range(1, 10), 12]);
  assert.deepEqual(marksOf(chat), [12]);
});

/** The whole model of the page, with an SDK that knows one chat. `tell` makes an event of the SDK. */
async function appOf(server) {
  const handlers = new Map();
  const nothing = async () => [];
  const flags = { muted: false, pinned: false, archived: false, blocked: false, standing: 'member' };
  const iris = {
    state: { status: 'live', reason: null, leads: true, encryption: null },
    on: (name, handler) => handlers.set(name, handler),
    onNotice: (name, handler) => handlers.set(name, handler),
    encryption: { isOn: true },
    load: { level: 0, busy: false },
    page: (of, question) => server.page(of, question),
    conversations: async () => {
      const { seq, from, sent_at, text } = server.entry(server.last);
      return [{ with: 'bob', conversation: 'c', seq, read: seq, unread: 0, last: { from, sent_at, text }, ...flags }];
    },
    outbox: nothing,
    losses: async () => ({ lost: [], brought_back: [] }),
    replaceFormerDevices: nothing,
    presence: { watch: nothing },
  };
  const profile = { listen: () => undefined, preferences: async () => ({}), marks: nothing, drafts: nothing, warnings: nothing, invitationKey: async () => undefined };
  const listen = () => undefined;
  Object.assign(globalThis, {
    addEventListener: listen,
    document: { addEventListener: listen, visibilityState: 'visible', hasFocus: () => true },
    location: { protocol: 'http:', host: 'localhost' },
    history: { state: null, pushState: listen, replaceState: listen },
    sdk: { Iris: { connect: async () => iris }, IrisError: Error },
  });
  const { App } = await model('app');
  const app = await App.start({ user: 'alice', device: 'one', token: '' }, profile);
  return { app, tell: (name, fields) => handlers.get(name)(fields) };
}
