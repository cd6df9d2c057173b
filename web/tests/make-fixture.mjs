// Makes the browser fixture of a release: what its own web client and its own SDK store in Chromium.
//
//     IRIS_BINARY=RELEASE/iris node web/tests/make-fixture.mjs RELEASE/web/sdk/dist releases/0.3/browser/storage.json
//
// Alice uses the web client. Bob and Carol use the SDK in the same profile; Carol's program never finishes an event.
// From 0.3 on, Dave also edits, reacts, deletes, sets a timer and sends files. No message expires.
// `releases.test.mjs` and `releases.browser.test.mjs` expect this story of every release.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { launch, link } from './browser.mjs';
import { FIELD, openChat, say, waitForText, waitForTicks } from './pages.mjs';
import { Server } from './server.mjs';
import { dumpStorage } from './storage.mjs';

const [sdk, output] = process.argv.slice(2);
const server = await Server.start();
const browser = await launch();
const profile = await browser.newContext();
await profile.route('**/sdk/**', (route) => route.fulfill({ path: join(sdk, route.request().url().split('/sdk/')[1]) }));
// A dump needs the key under which the SDK stores its keys.
await profile.addInitScript(() => {
  const generate = crypto.subtle.generateKey.bind(crypto.subtle);
  crypto.subtle.generateKey = (algorithm, _, uses) => generate(algorithm, true, uses);
});

/** Waits until a row of a store fulfils a condition. */
async function stored(page, database, store, holds) {
  for (;;) {
    const { databases } = await page.evaluate(dumpStorage);
    const name = Object.keys(databases).find((one) => one.startsWith(database));
    if (databases[name].stores[store]?.rows.some((row) => holds(JSON.stringify(row)))) return;
  }
}

/** Opens a page in which `window.iris` is a client of the SDK. */
async function program(user) {
  const page = await profile.newPage();
  await page.goto(server.origin);
  const options = { url: server.socket, user, device: 'program', token: await server.token(user) };
  await page.evaluate(async ({ token, ...rest }) => {
    const { Iris } = await import('/sdk/index.js');
    window.iris = await Iris.connect({ ...rest, token: () => token });
  }, options);
  await page.waitForFunction(() => window.iris.state.status === 'live');
  return page;
}

const bob = await program('bob');
const carol = await program('carol');
await carol.evaluate(() => window.iris.on('message', () => new Promise(() => undefined)));
const alice = await profile.newPage();
await alice.goto(link(server.origin, 'alice', await server.token('alice')));
await alice.waitForSelector('.sidebar:not(:has(.banner .spinner))');
await alice.evaluate(() => localStorage.setItem('iris.theme', 'dark'));

await openChat(alice, 'bob');
await say(alice, 'hello bob');
await waitForTicks(alice, 'sent', 1);
await bob.evaluate(async () => {
  const send = async (message) => (await window.iris.send(message)).done;
  await send({ to: 'alice', text: 'Grüße 👋\nsecond line' });
  await send({ to: 'carol', text: 'not processed' });
  const { groups } = window.iris;
  const group = await groups.create({ name: 'Tea', members: ['alice', 'carol'], policy: ['admins_add'] });
  await groups.role(group, 'alice', 'admin');
  await groups.rename(group, 'Tea 🍵');
  await send({ group, text: 'at five' });
  // One release names the content `body`, the others `kind` and `bytes`.
  const isFirst = window.iris.encryption === undefined;
  await send({ to: 'carol', ...(isFirst ? { body: { kind: 9, base64: 'AP8=' } } : { kind: 9, bytes: '00ff' }) });
  await send({ group: 'ab'.repeat(16), text: 'to no group', [isFirst ? 'reference' : 'ref']: 'mine' });
});
await waitForText(alice, 'second line');
await carol.evaluate(async () => {
  await window.iris.flag({ to: 'bob' }, { pin: true });
  await window.iris.changeSettings({ typing: false });
  await window.iris.send({ to: 'bob', text: 'outcome not processed' });
});
await stored(carol, 'iris:carol', 'waiting', (row) => row.includes('"delivered"'));
await stored(alice, 'iris:alice', 'messages', (row) => row.includes('at five'));

const dave = await program('dave');
await dave.evaluate(async () => {
  const { iris } = window;
  const notes = { group: await iris.groups.create({ name: 'Notes', members: [] }) };
  const sent = async (sending) => ({ from: 'dave', id: (await (await sending).done).sent.id });
  const first = await sent(iris.send({ ...notes, text: 'at four' }));
  await sent(iris.edit(notes, first, 'at five'));
  await sent(iris.react(notes, first, ['👍']));
  await sent(iris.delete(notes, await sent(iris.send({ ...notes, text: 'a mistake' }))));
  const uploaded = new Promise((resolve) => iris.timeline(notes).subscribe(({ items }) => items.some(({ file, seq }) => file && seq) && resolve()));
  await iris.files.upload({ ...notes, blob: new Blob(['Sencha']), name: 'menu.txt', text: 'the menu', reply_to: first });
  await uploaded;
  await sent(iris.setTimer(notes, 3_600));
  window.notes = notes;
});

// The first message gets its id and is sent, but the server does not answer. The second one is written offline.
server.freeze();
await say(alice, 'on its way');
await stored(alice, 'iris:alice', 'unsent', (row) => row.includes('"id":"'));
await server.kill();
await alice.waitForSelector('.sidebar .banner .spinner');
await say(alice, 'written offline');
await stored(alice, 'iris:alice', 'unsent', (row) => row.includes('written offline'));
await alice.fill(FIELD, 'half a sentence');
const isDraft = (row) => row.includes('half a sentence');
const { layout } = (await alice.evaluate(dumpStorage)).databases['iris-app'];
await stored(alice, 'iris-app', layout === 1 ? 'chats' : 'drafts', isDraft);
await bob.evaluate(() => void window.iris.read({ to: 'alice' }, 1));
await stored(bob, 'iris:bob', 'readMarks', () => true);
await dave.evaluate(() => window.iris.files.upload({ ...window.notes, blob: new Blob(['Boil water']), name: 'plan.txt' }));

const dump = await alice.evaluate(dumpStorage);
// A token expires. The tests sign in with a new one, which keeps the device.
for (const [, session] of dump.databases['iris-app'].stores.sessions.rows) session.token = '';
mkdirSync(dirname(output), { recursive: true });
writeFileSync(output, `${JSON.stringify(dump, null, 1)}\n`);
await browser.close();
await server.stop();
