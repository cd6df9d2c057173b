// Several tabs of one browser profile share one connection; the SDK alone, on a page without anything else.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { LIMIT, browser, server } from './world.mjs';

const TYPES = { js: 'text/javascript', mjs: 'text/javascript', wasm: 'application/wasm', json: 'application/json' };
const ROOTS = { sdk: '../sdk/dist/', vectors: '../../target/web/vectors/', docs: '../../docs/', tests: './' };
// A page of the server without a script of its own.
const PAGE = () => `${server.origin}/assets/iris.webmanifest`;

/** A browser profile for which the files of the SDK lie beside the server's own, as they are, without a bundler. */
async function profile() {
  const context = await browser.profile();
  await context.route(`${server.origin}/files/**`, async (route) => {
    const [, , root, ...rest] = new URL(route.request().url()).pathname.split('/');
    // The server has users' files below the same path.
    if (!ROOTS[root]) return route.fallback();
    const name = rest.join('/');
    const body = await readFile(new URL(`${ROOTS[root]}${name}`, import.meta.url));
    return route.fulfill({ contentType: TYPES[name.split('.').at(-1)], body });
  });
  return context;
}

/** A tab that has the SDK connected and notes all it is told. */
async function tab(context, user, device, more = {}) {
  const page = await context.newPage();
  await page.goto(PAGE());
  await page.evaluate(
    async ([url, user, device, token, more]) => {
      const { Iris } = await import('/files/sdk/index.js');
      window.told = [];
      window.iris = await Iris.connect({ url, user, device, token: () => token, ...more });
      for (const name of ['message', 'sent', 'stored', 'state']) {
        window.iris.on(name, (value) => window.told.push({ name, value }));
      }
    },
    [server.socket, user, device, await server.token(user), more],
  );
  await page.waitForFunction(() => window.iris.state.status === 'live');
  return page;
}

const leads = (page) => page.evaluate(() => window.iris.state.leads);
const numbers = (page, name) =>
  page.evaluate((wanted) => window.told.filter((event) => event.name === wanted).map(({ value }) => value.seq), name);
const send = (page, to, text) => page.evaluate(([to, text]) => window.iris.send({ to, text }).then(({ done }) => done).then(({ sent }) => sent), [to, text]);

test('the vectors of the protocol hold in the browser', LIMIT, async () => {
  const context = await profile();
  const page = await context.newPage();
  await page.goto(PAGE());
  const count = await page.evaluate(async () => {
    const module = await import('/files/vectors/iris_client_web.js');
    await module.default({ module_or_path: '/files/vectors/iris_client_web_bg.wasm' });
    const vectors = await (await fetch('/files/docs/protocol-vectors.json')).json();
    const { runVectors } = await import('/files/tests/vectors.mjs');
    return runVectors(module, vectors);
  });
  assert.ok(count > 40);
  await context.close();
});

test('one tab leads, all are told everything once, and a closed leader is replaced', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  const tabs = [];
  for (let at = 0; at < 3; at += 1) tabs.push(await tab(mine, 'tabs-alice', 'web'));
  const bob = await tab(theirs, 'tabs-bob', 'web');
  assert.deepEqual(await Promise.all(tabs.map(leads)), [true, false, false]);
  const devices = await tabs[2].evaluate(() => window.iris.devices.list());
  assert.deepEqual(devices.map(({ device, online }) => [device, online]), [['web', true]]);

  for (let at = 1; at <= 5; at += 1) await send(bob, 'tabs-alice', `m${at}`);
  for (const page of tabs) await page.waitForFunction(() => window.told.filter(({ name }) => name === 'message').length === 5);
  for (const page of tabs) assert.deepEqual(await numbers(page, 'message'), [1, 2, 3, 4, 5]);
  // A tab that does not lead sends; every tab hears of it, once.
  const outcome = await send(tabs[1], 'tabs-bob', 'from a follower');
  assert.equal(outcome.seq, 6);
  for (const page of tabs) {
    await page.waitForFunction(() => window.told.some(({ name }) => name === 'sent'));
    assert.deepEqual(await numbers(page, 'sent'), [6]);
  }

  // The leader goes while messages come and others send.
  const coming = Promise.all(Array.from({ length: 30 }, (_, at) => send(bob, 'tabs-alice', `during ${at}`)));
  const going = Promise.all(Array.from({ length: 20 }, (_, at) => send(tabs[1], 'tabs-bob', `leaving ${at}`)));
  await tabs[0].close();
  const outcomes = (await Promise.all([coming, going])).flat().map(({ seq }) => seq).sort((one, other) => one - other);
  assert.deepEqual(outcomes, Array.from({ length: 50 }, (_, at) => at + 7), 'nothing is lost or doubled');
  const rest = tabs.slice(1);
  for (const page of rest) {
    await page.waitForFunction(() => window.told.filter(({ name }) => name === 'message').length >= 35);
    const told = await numbers(page, 'message');
    assert.deepEqual(told, [...new Set(told)].sort((one, other) => one - other), 'once, ascending');
    assert.equal(told.length, 35);
    const sent = await numbers(page, 'sent');
    assert.equal(sent.length, new Set(sent).size);
    assert.equal(sent.length, 21);
  }
  assert.deepEqual((await Promise.all(rest.map(leads))).filter(Boolean).length, 1);
  const texts = await bob.evaluate(() => window.told.filter(({ name }) => name === 'message').map(({ value }) => value.text));
  assert.equal(texts.length, 21);
  assert.equal(new Set(texts).size, 21);
  await Promise.all([mine.close(), theirs.close()]);
});

test('the last tab goes in the middle of sending, and the next one sends the rest', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  const bob = await tab(theirs, 'last-bob', 'web');
  const first = await tab(mine, 'last-alice', 'web');
  await server.kill();
  await first.waitForFunction(() => window.iris.state.status === 'connecting');
  await first.evaluate(() => Promise.all(Array.from({ length: 10 }, (_, at) => window.iris.send({ to: 'last-bob', text: `kept ${at}` }))));
  await first.close();
  await server.start();
  const second = await tab(mine, 'last-alice', 'web');
  await second.waitForFunction(() => window.told.filter(({ name }) => name === 'sent').length === 10);
  assert.deepEqual(await second.evaluate(() => window.iris.outbox()), []);
  await bob.waitForFunction(() => window.told.filter(({ name }) => name === 'message').length === 10);
  const texts = await bob.evaluate(() => window.told.filter(({ name }) => name === 'message').map(({ value }) => value.text));
  assert.deepEqual(texts, Array.from({ length: 10 }, (_, at) => `kept ${at}`));
  await Promise.all([mine.close(), theirs.close()]);
});

test('a tab that follows has timeline, search and files, and goes on with its upload when the leader is closed', LIMIT, async () => {
  const context = await profile();
  await tab(context, 'tove', 'web');
  const leader = await tab(context, 'sven', 'web');
  const follower = await tab(context, 'sven', 'web');
  await follower.evaluate(() => window.iris.timeline({ with: 'tove' }).subscribe(({ items }) => Object.assign(window, { items })) && true);
  await send(leader, 'tove', 'Crème brûlée');
  await follower.waitForFunction(() => window.items[0]?.seq === 1);
  const firstHit = () => window.iris.search('CREME').next().then(({ value }) => value.hits[0].item.text);
  assert.equal(await follower.evaluate(firstHit), 'Crème brûlée');

  const held = new Promise((resolve) => leader.route(/\/files\/[0-9a-f]{32}\/0$/, resolve));
  await follower.evaluate(() => window.iris.files.upload({ to: 'tove', name: 'a.txt', blob: new Blob(['the bytes']) }));
  await held;
  await leader.close();
  await follower.waitForFunction(() => window.items[1]?.seq === 2);
  const text = await follower.evaluate(async () => (await window.iris.files.download({ with: 'tove' }, window.items[1])).text());
  assert.deepEqual([text, await follower.evaluate(() => window.items.length)], ['the bytes', 2]);
  await context.close();
});

test('a client in the background lets a waiting tab lead, and leads when the last tab is closed', LIMIT, async () => {
  const context = await profile();
  const first = await tab(context, 'ulla', 'web');
  const background = await tab(context, 'ulla', 'web', { background: true });
  const second = await tab(context, 'ulla', 'web');
  const leadsLive = () => window.iris.state.leads && window.iris.state.status === 'live';
  await first.close();
  await second.waitForFunction(leadsLive);
  await background.waitForFunction(() => !window.iris.state.leads);
  await second.close();
  await background.waitForFunction(leadsLive);
  await context.close();
});

test('a client in the background waits for the lock of a closed tab, and passes its calls on when it gives way', LIMIT, async () => {
  const context = await profile();
  const page = await tab(context, 'vera', 'web');
  await page.evaluate(async (url) => {
    const { Iris } = await import('/files/sdk/index.js');
    await window.iris.close();
    // A closed page answers nothing, and keeps its lock until the browser has cleaned up.
    const release = await new Promise((held) => navigator.locks.request('iris:vera:web', () => new Promise(held)));
    // Without a token, only another tab can answer.
    window.iris = await Iris.connect({ url, user: 'vera', device: 'web', token: () => new Promise(() => undefined), background: true });
    window.devices = window.iris.devices.list();
    // The answer shows that the browser has seen the client's request.
    await navigator.locks.query();
    release();
  }, server.socket);
  await page.waitForFunction(() => window.iris.state.leads);
  await tab(context, 'vera', 'web');
  const devices = await page.evaluate(() => window.devices);
  assert.deepEqual(devices.map(({ device }) => device), ['web']);
  await context.close();
});

test('a tab that joins a leader with a slow handler gets the later messages', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  const leader = await tab(mine, 'wanda', 'web');
  const writer = await tab(theirs, 'xaver', 'web');
  await leader.evaluate(() => {
    const handled = new Promise((resolve) => Object.assign(window, { endHandler: resolve }));
    window.iris.on('message', () => handled);
    window.iris.timeline({ with: 'xaver' }).subscribe(({ items }) => Object.assign(window, { items }));
  });
  for (const text of ['one', 'two']) await send(writer, 'wanda', text);
  await leader.waitForFunction(() => window.items.some(({ text }) => text === 'two'));
  // The leader's offset includes the second message, whose event the new tab therefore has to skip.
  const follower = await tab(mine, 'wanda', 'web');
  await leader.evaluate(() => window.endHandler());
  await send(writer, 'wanda', 'three');
  await follower.waitForFunction(() => window.told.some(({ name }) => name === 'message'));
  assert.deepEqual(await numbers(follower, 'message'), [3]);
  await Promise.all([mine.close(), theirs.close()]);
});

const hasTold = (page, count) => page.waitForFunction((least) => window.told.filter(({ name }) => name === 'message').length >= least, count);

test('a tab takes over from a frozen leader, which follows when it wakes, and nothing is lost or doubled', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  const older = await tab(mine, 'yara', 'web');
  const writer = await tab(theirs, 'zeno', 'web');
  await send(writer, 'yara', 'before');
  await hasTold(older, 1);
  const newer = await tab(mine, 'yara', 'web');
  const protocol = await mine.newCDPSession(older);
  await protocol.send('Debugger.enable');
  // A paused page runs nothing and keeps its lock, like a frozen one.
  const paused = new Promise((resolve) => protocol.once('Debugger.paused', resolve));
  await protocol.send('Runtime.evaluate', { expression: 'requestIdleCallback(() => { debugger; })' });
  await paused;
  await send(writer, 'yara', 'during');
  assert.equal((await send(newer, 'zeno', 'answer')).seq, 3);
  await protocol.send('Debugger.disable');
  await older.waitForFunction(() => !window.iris.state.leads && window.iris.state.status === 'live');
  assert.equal((await send(older, 'zeno', 'awake')).seq, 4);
  await send(writer, 'yara', 'after');
  await Promise.all([hasTold(older, 3), hasTold(newer, 2), hasTold(writer, 2)]);
  assert.deepEqual(await Promise.all([older, newer, writer].map((page) => numbers(page, 'message'))), [[1, 2, 5], [2, 5], [3, 4]]);
  await Promise.all([mine.close(), theirs.close()]);
});

test('a tab that has only listened gets the messages of a new tab that takes the lock away', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  const first = await tab(mine, 'enno', 'web');
  const hidden = await tab(mine, 'enno', 'web');
  const writer = await tab(theirs, 'fiona', 'web');
  // A hidden tab does not ask for signs of life.
  await hidden.evaluate(() => Object.defineProperty(document, 'visibilityState', { value: 'hidden' }) && true);
  await first.evaluate(() => document.dispatchEvent(new Event('freeze')));
  const newest = await tab(mine, 'enno', 'web');
  assert.equal(await leads(newest), true);
  await send(writer, 'enno', 'for all tabs');
  await hasTold(hidden, 1);
  await Promise.all([mine.close(), theirs.close()]);
});

test('a frozen leader gets the messages of a new tab that has never heard of it', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  const older = await tab(mine, 'gero', 'web');
  const writer = await tab(theirs, 'hanna', 'web');
  // A frozen page neither speaks nor asks for the lock again.
  await older.evaluate(() => {
    const resumed = new Promise((resolve) => document.addEventListener('resume', resolve));
    for (const [owner, name] of [[BroadcastChannel.prototype, 'postMessage'], [LockManager.prototype, 'request']]) {
      const original = owner[name];
      owner[name] = function (...given) {
        return resumed.then(() => original.apply(this, given));
      };
    }
    document.dispatchEvent(new Event('freeze'));
  });
  const newer = await tab(mine, 'gero', 'web');
  await send(writer, 'gero', 'during');
  await hasTold(newer, 1);
  await older.evaluate(() => document.dispatchEvent(new Event('resume')));
  await hasTold(older, 1);
  await Promise.all([mine.close(), theirs.close()]);
});

test('a leader that the browser freezes inside a transaction neither answers nor blocks the next tab', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  const older = await tab(mine, 'cleo', 'web');
  const writer = await tab(theirs, 'dario', 'web');
  await send(writer, 'cleo', 'before');
  await hasTold(older, 1);
  // A frozen page still gets messages of other tabs, while its transactions stand still. This one is kept open by reading on.
  await older.evaluate(() => {
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...given) {
      const begun = transaction.apply(this, given);
      if (begun.mode !== 'readwrite') return begun;
      IDBDatabase.prototype.transaction = transaction;
      const readOn = () => begun.objectStore('counters').count().addEventListener('success', readOn);
      readOn();
      setTimeout(() => (window.isFrozen = document.dispatchEvent(new Event('freeze'))));
      return begun;
    };
  });
  await send(writer, 'cleo', 'during');
  await older.waitForFunction(() => window.isFrozen);
  const newer = await tab(mine, 'cleo', 'web');
  assert.equal(await leads(newer), true);
  await hasTold(newer, 1);
  await older.evaluate(() => document.dispatchEvent(new Event('resume')));
  assert.equal((await send(older, 'dario', 'awake')).seq, 3);
  await send(writer, 'cleo', 'after');
  await Promise.all([hasTold(older, 3), hasTold(newer, 2)]);
  assert.deepEqual(await Promise.all([older, newer].map((page) => numbers(page, 'message'))), [[1, 2, 4], [2, 4]]);
  await Promise.all([mine.close(), theirs.close()]);
});

/** Lets `dropConnections` close the page's databases, as WebKit does without its storage process. Runs in the page. */
function keepConnections() {
  const connections = [];
  const { open } = IDBFactory.prototype;
  IDBFactory.prototype.open = function (...given) {
    const request = open.apply(this, given);
    request.addEventListener('success', () => connections.push(request.result));
    return request;
  };
  window.dropConnections = (isTold) => {
    for (const connection of connections.splice(0)) {
      connection.close();
      if (isTold) connection.dispatchEvent(new Event('close'));
    }
  };
}

test('tabs go on after the browser has dropped their databases, and stop if those are deleted', LIMIT, async () => {
  const [mine, theirs] = [await profile(), await profile()];
  await mine.addInitScript(keepConnections);
  const pages = [await tab(mine, 'ada', 'web'), await tab(mine, 'ada', 'web')];
  const writer = await tab(theirs, 'ben', 'web');
  // Without the event, the leader learns of it from a write that fails.
  for (const [round, isTold] of [true, false].entries()) {
    await pages[0].evaluate((told) => window.dropConnections(told), isTold);
    await pages[1].evaluate(() => window.dropConnections(true));
    await send(writer, 'ada', 'question');
    for (const page of pages) await hasTold(page, round + 1);
    await send(pages[0], 'ben', 'answer');
  }
  for (const page of pages) assert.deepEqual(await numbers(page, 'message'), [1, 3]);
  await pages[0].evaluate(() => void indexedDB.deleteDatabase('iris:ada:web'));
  await send(writer, 'ada', 'too late');
  await pages[0].waitForFunction(() => window.iris.state.reason?.code === 'database_failed');
  assert.deepEqual(await pages[0].evaluate(() => indexedDB.databases()), []);
  await Promise.all([mine.close(), theirs.close()]);
});
