// Notifications and subscriptions in browsers that differ from Chromium.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { IDBFactory } from 'fake-indexeddb';
import { model } from './model.mjs';

const { isHeard, showInstead, subscribe, withText } = await model('notices');

test('a browser that ignores tags shows one notification for each chat, and a quiet one makes no second sound', async () => {
  let shown = [];
  const worker = {
    getNotifications: async () => shown,
    showNotification: async (_, options) => {
      const notification = { ...options, close: () => (shown = shown.filter((other) => other !== notification)) };
      shown = [...shown, notification];
    },
  };
  const show = (conversation, body, quiet) => showInstead(worker, { title: 'Ben', body, about: { user: 'anna', conversation } }, quiet);
  for (const [conversation, body, quiet] of [['a', 'one'], ['b', 'two'], ['a', 'three'], ['b', 'four', true]]) await show(conversation, body, quiet);
  assert.deepEqual(shown.map(({ body, silent }) => [body, silent]), [['three', undefined], ['four', true]]);
  worker.getNotifications = () => Promise.reject(new Error('refused'));
  await show('a', 'five');
  assert.equal(shown.at(-1).body, 'five');
});

test('only a mention gets through a mute, unless that is muted, too', () => {
  const chats = [{ muted: false }, { muted: true }, { muted: true, mentions_muted: true }];
  const heard = (message) => chats.map((chat) => isHeard(chat, message, 'anna'));
  assert.deepEqual([{}, { mentions: ['ben'] }, { mentions: ['anna'] }].map(heard), [[true, false, false], [true, false, false], [true, true, false]]);
});

test('a timer hides the text, and a retention does not', () => {
  const shows = (days, timer, more) => withText({ item: { type: 'message', sent_at: 5, expires_at: days && 5 + days * 86_400_000, ...more }, timer }) !== undefined;
  assert.deepEqual([shows(undefined, null), shows(30, null), shows(365, null), shows(undefined, 3600)], [true, true, true, true]);
  assert.deepEqual([shows(28, null), shows(90, 90 * 86_400), shows(undefined, null, { doubtful: true })], [false, false, false]);
});

test('a subscription that the server has lost is replaced for all users of the browser, and never registered again', async () => {
  const stored = new Map();
  const registered = [];
  let refusal;
  globalThis.fetch = async (url, { body }) => {
    const { user, endpoint } = JSON.parse(body);
    if (refusal && url.endsWith('/find')) return Response.json({ code: refusal }, { status: 503 });
    if (url.endsWith('/subscribe')) {
      stored.set(user, endpoint);
      registered.push(endpoint);
    }
    return Response.json({ key: 'AQID', found: stored.get(user) === endpoint });
  };
  globalThis.indexedDB = new IDBFactory();
  const opening = indexedDB.open('iris-app');
  opening.onupgradeneeded = () => {
    const [sessions, preferences] = ['sessions', 'preferences'].map((name) => opening.result.createObjectStore(name));
    for (const user of ['anna', 'ben', 'carl']) {
      sessions.put({ user, device: 'web' }, user);
      preferences.put({ notifications: user !== 'carl' }, user);
    }
  };
  let current = null;
  let made = 0;
  const pushManager = {
    getSubscription: async () => current,
    subscribe: async (options) => {
      made += 1;
      const endpoint = `https://push.example.org/${made}`;
      current = { options, endpoint, toJSON: () => ({ endpoint }), unsubscribe: async () => (current = null) };
      return current;
    },
  };
  for (const user of ['anna', 'ben', 'anna']) await subscribe({ pushManager }, user, false);
  assert.equal(made, 1);

  // The push service has answered 410 for a message to anna.
  stored.delete('anna');
  registered.length = 0;
  refusal = 'busy';
  await assert.rejects(subscribe({ pushManager }, 'anna', false), { code: 'busy' });
  refusal = undefined;
  for (const user of ['anna', 'ben', 'anna']) await subscribe({ pushManager }, user, false);
  assert.deepEqual([...new Set(registered)], ['https://push.example.org/2']);
  assert.deepEqual([...stored.keys()].sort(), ['anna', 'ben']);
  refusal = 'upgrading';
  assert.ok(await subscribe({ pushManager }, 'anna', false));
  assert.equal(made, 2);
});
