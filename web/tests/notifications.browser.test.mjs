// Notifications in a real browser, from the offer to the click. Chromium can subscribe only at Google's push service, so its
// `PushManager` is replaced by one for the service of the tests, and what that service decrypts is handed to the service worker.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { AXE, faults } from './axe.mjs';
import { launch } from './browser.mjs';
import { choose } from './hands.mjs';
import { Browser, openChat, say, texts, waitForText, waitForTicks } from './pages.mjs';
import { PushService } from './pushservice.mjs';
import { closeAll, connect, giveKeys, itemWhen, live } from './sdkclient.mjs';

const LIMIT = { timeout: 120_000 };
const service = await PushService.start();
const [server, others] = await Promise.all([service.startServer(), Browser.start()]);
const directory = mkdtempSync(join(tmpdir(), 'iris-profile-'));
const profile = await launch(directory);

after(async () => {
  await closeAll();
  await Promise.all([profile.close(), others.close(), server.stop()]);
  service.close();
  rmSync(directory, { recursive: true, force: true });
});

/** Runs in a page or in the service worker, and makes the browser subscribe with `given`. */
function replacePushManager(given) {
  PushManager.prototype.getSubscription = async () => null;
  PushManager.prototype.subscribe = async ({ applicationServerKey }) => {
    const key = btoa(String.fromCharCode(...applicationServerKey)).replaceAll('+', '-').replaceAll('/', '_').replace('=', '');
    if (key !== given.key) throw new Error('not the key of the server');
    return { toJSON: () => given };
  };
}

async function newSubscription() {
  const options = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{}' };
  const device = service.subscribe((await (await fetch(`${server.origin}/api/v1/notifications/key`, options)).json()).key);
  return [device, { endpoint: device.endpoint, keys: device.keys, key: device.key }];
}

async function joinAs(context, user) {
  const page = await context.newPage();
  await page.goto(await server.admin('invite', '--user', user));
  await page.fill('[name=password]', 'green tea at five');
  await page.keyboard.press('Enter');
  await page.waitForSelector('.sidebar');
  return page;
}

/** Presses Tab until the element has the focus, and then `key`. */
async function press(page, selector, key = 'Enter') {
  const element = page.locator(selector);
  for (let presses = 0; !(await element.evaluate((one) => one === document.activeElement)); presses += 1) {
    assert.ok(presses < 40, `the keyboard does not reach ${selector}`);
    await page.keyboard.press('Tab');
  }
  await page.keyboard.press(key);
}

/**
 * Runs `cause`, and waits until `scope`, a page or the service worker, has shown a notification. Looking earlier would lose it,
 * because Chromium deletes the notifications that it does not find on the screen whenever they are listed.
 */
async function showing(scope, cause) {
  await scope.evaluate(() => {
    const { prototype } = ServiceWorkerRegistration;
    const { showNotification } = prototype;
    self.shown = new Promise((resolve) => {
      prototype.showNotification = function (...given) {
        prototype.showNotification = showNotification;
        return showNotification.apply(this, given).then(resolve);
      };
    });
  });
  await cause();
  await scope.evaluate(() => self.shown);
}

/** Waits until the notifications that are shown are these, each as title and body. */
async function waitForShown(worker, expected) {
  const read = () => self.registration.getNotifications().then((all) => all.map(({ title, body }) => `${title}: ${body}`).sort());
  let shown;
  for (const end = Date.now() + 20_000; Date.now() < end && String(shown) !== String(expected); ) shown = await worker.evaluate(read);
  assert.deepEqual(shown, expected);
}

/** Runs in the service worker, and stops the timers after which it gives up, so that a slow machine changes nothing. */
function stopDeadlines() {
  self.realTimeout ??= setTimeout;
  self.setTimeout = (call, ms) => ([500, 1_000, 4_000].includes(ms) && String(call).includes('native') ? 0 : self.realTimeout(call, ms));
}

/** Returns the service worker of a profile, and a function that hands it what the push service has got. */
async function workerOf(context, origin) {
  const control = await context.newCDPSession(context.pages()[0]);
  const registered = new Promise((resolve) => control.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [one] }) => one && resolve(one)));
  await control.send('ServiceWorker.enable');
  const { registrationId } = await registered;
  const worker = context.serviceWorkers()[0] ?? (await context.waitForEvent('serviceworker'));
  await worker.evaluate(stopDeadlines);
  return [worker, ({ text }) => control.send('ServiceWorker.deliverPushMessage', { origin, registrationId, data: text })];
}

/** Returns a function that names the step that a test begins, or none at its end. A failure prints the step, because a time-out has no stack. */
function followSteps(t) {
  let current;
  t.after(() => current && console.error(`"${t.name}" has failed at the step: ${current}`));
  return (step) => {
    current = step;
  };
}

test('a closed page is notified, from the offer to the click', LIMIT, async () => {
  const [device, given] = await newSubscription();
  await profile.addInitScript(AXE);
  await profile.addInitScript(replacePushManager, given);
  const anna = await joinAs(profile, 'anna');
  const { origin } = new URL(anna.url());
  const [worker, deliver] = await workerOf(profile, origin);
  assert.deepEqual(await (await profile.newCDPSession(anna)).send('Page.getInstallabilityErrors'), { installabilityErrors: [] });

  const ben = await others.open(await others.profile(), server, 'ben');
  await openChat(ben, 'anna');
  assert.equal(await anna.locator('.offer').count(), 0, 'nobody is asked before a message has come');
  await say(ben, 'one');
  await anna.waitForSelector('.offer');
  assert.deepEqual(await faults(anna, 'offer'), []);
  await profile.grantPermissions(['notifications']);
  await press(anna, 'button:has-text("Notify me")');
  await press(anna, '[aria-label="Settings"]');
  await anna.waitForSelector('text=Also when this page is closed');
  await press(anna, 'button:has-text("Send a test")');
  await anna.waitForSelector('[role=status] p:has-text("This browser"):has-text("Sent.")');
  assert.deepEqual(await faults(anna, 'test'), []);
  await showing(worker, () => device.next().then(deliver));
  const tested = 'Iris: This is a test. Notifications work on this device.';
  await waitForShown(worker, [tested]);
  await anna.keyboard.press('Escape');

  // The open page shows the text by itself. A click opens the chat, and reading it takes the notification back.
  await showing(anna, () => say(ben, 'two'));
  await waitForShown(worker, [tested, 'ben: two']);
  const click = async () => {
    const notification = (await self.registration.getNotifications()).find(({ title }) => title === 'ben');
    // Only a real click may bring a page to the front or open one.
    WindowClient.prototype.focus = async () => undefined;
    const opened = [];
    Clients.prototype.openWindow = async (address) => opened.push(address);
    await new Promise((waitUntil) => self.dispatchEvent(Object.assign(new NotificationEvent('notificationclick', { notification }), { waitUntil })));
    return opened;
  };
  assert.deepEqual(await worker.evaluate(click), []);
  await waitForText(anna, 'two');
  await anna.keyboard.press('Escape');
  const setFocus = (hasFocus) => {
    document.hasFocus = () => hasFocus;
    dispatchEvent(new Event(hasFocus ? 'focus' : 'blur'));
  };
  await anna.evaluate(setFocus, false);
  await showing(anna, () => say(ben, 'three'));
  await waitForShown(worker, [tested, 'ben: three']);
  const isHeard = async () => (await self.registration.getNotifications()).find(({ title }) => title === 'ben').renotify;
  assert.ok(await worker.evaluate(isHeard), 'a page in the background is heard, also if it replaces a notification');
  await anna.evaluate(setFocus, true);
  await anna.click('.chat-row');
  await waitForTicks(ben, 'read', 3);
  await waitForShown(worker, [tested]);

  // The browser changes its subscription while no page is open.
  await anna.close();
  const [renewed, next] = await newSubscription();
  await worker.evaluate(replacePushManager, next);
  await worker.evaluate(() => new Promise((waitUntil) => self.dispatchEvent(Object.assign(new Event('pushsubscriptionchange'), { waitUntil }))));
  await say(ben, 'four');
  await showing(worker, () => renewed.next().then(deliver));
  await waitForShown(worker, [tested, 'ben: four']);

  // A deletion takes its text from the screen, too. The message before it comes back without a sound.
  await say(ben, 'a password');
  await showing(worker, () => renewed.next().then(deliver));
  await waitForShown(worker, [tested, 'ben: a password']);
  await choose(ben, 'a password', 'Delete for everybody');
  await ben.click('dialog[open] .button-danger');
  await showing(worker, () => renewed.next().then(deliver));
  await waitForShown(worker, [tested, 'ben: four']);
  assert.equal(await worker.evaluate(isHeard), false);
  const [address] = await worker.evaluate(click);
  const opened = await profile.newPage();
  await opened.goto(origin + address);
  await waitForText(opened, 'four');
  assert.equal(device.received.length, 1);
});

test('the service worker reads like one more tab, and gives way to a page', { timeout: 300_000 }, async (t) => {
  const step = followSteps(t);
  step('erin switches notifications on');
  const folder = mkdtempSync(join(tmpdir(), 'iris-profile-'));
  const context = await launch(folder);
  t.after(() => context.close().then(() => rmSync(folder, { recursive: true, force: true })));
  const [, given] = await newSubscription();
  await context.addInitScript(replacePushManager, given);
  await context.grantPermissions(['notifications']);
  let page = await joinAs(context, 'erin');
  const { origin } = new URL(page.url());
  const [worker, deliver] = await workerOf(context, origin);
  await page.click('[aria-label="Settings"]');
  await page.getByRole('switch', { name: 'Notifications' }).check();
  await page.waitForSelector('text=Also when this page is closed');
  await page.keyboard.press('Escape');

  step('finn and gus connect');
  const finn = await connect(server, 'finn', 'phone');
  await Promise.all([live(finn), giveKeys(server, 'gus')]);
  const alarms = [];
  finn.on('alarm', (alarm) => void alarms.push(alarm));
  step('finn creates the group');
  const group = await finn.groups.create({ name: 'Tea', members: ['erin', 'gus'], policy: ['admins_add'] });
  const send = async (text) => {
    step(`finn sends "${text}"`);
    return (await (await finn.send({ group, text })).done).sent;
  };
  // The server's own pushes are 5 seconds apart. The first test shows that they have this form.
  const push = () => deliver({ text: JSON.stringify({ user: 'erin', conversation: group, unread: 1, from: 'finn', name: 'finn', group: 'Tea' }) });
  const notified = async (text, expected) => {
    const sent = await send(text);
    step(`the worker notifies of "${text}"`);
    await showing(worker, push);
    await waitForShown(worker, [expected]);
    return { from: 'finn', id: sent.id };
  };
  await send('hello');
  step('erin reads, and writes offline');
  await page.click('.chat-row:has-text("hello")');
  await waitForText(page, 'hello');
  await server.kill();
  await page.close();
  page = await context.newPage();
  await page.goto(origin);
  await page.click('.chat-row:has-text("Tea")');
  await waitForText(page, 'hello');
  await say(page, 'written offline');
  await waitForText(page, 'written offline');
  await page.close();
  await server.start();

  // A removal makes the group change its keys.
  step('finn removes gus');
  await finn.groups.remove(group, 'gus');
  await notified('after the **re-key**', 'Tea, finn: after the re-key');

  // The worker has stored a message, has sent the outbox, and holds the lock, while it waits for a name.
  await send('meanwhile');
  step('the worker asks for a name');
  await worker.evaluate(() => {
    self.realFetch = fetch;
    self.asks = new Promise((asks) => {
      self.fetch = (...given) => (String(given[0]).includes('profiles') ? new Promise((resolve) => asks((self.go = resolve) && true)) : self.realFetch(...given));
    });
  });
  await push();
  await worker.evaluate(() => self.asks);
  step('finn gets "written offline"');
  await itemWhen(finn, { group }, ({ text }) => text === 'written offline');
  step('a page takes over, and finn gets "from the page"');
  page = await context.newPage();
  await page.goto(origin);
  await page.click('.chat-row:has-text("Tea")');
  await say(page, 'from the page');
  await itemWhen(finn, { group }, ({ text }) => text === 'from the page');
  await waitForText(page, 'from the page');
  assert.deepEqual((await texts(page)).sort(), ['after the re-key', 'from the page', 'hello', 'meanwhile', 'written offline']);
  assert.deepEqual(alarms, []);
  step('the worker notifies after it has given way');
  await showing(worker, () => worker.evaluate(() => self.go(Response.error(), Object.assign(self, { fetch: self.realFetch }))));

  // A page that leads answers the worker, and takes the notification back with its message.
  await page.keyboard.press('Escape');
  const secret = await notified('a secret', 'Tea, finn: a secret');
  step('the page takes the notification back');
  await finn.delete({ group }, secret);
  await waitForShown(worker, []);
  await page.close();

  await finn.setTimer({ group }, 3600);
  await send('disappears');
  step('the worker notifies of "disappears"');
  await showing(worker, push);
  const [body] = await worker.evaluate(async () => (await self.registration.getNotifications()).map((one) => one.body));
  assert.match(body, /^\d+ new messages$/);

  // Without a token the worker gives up, by its real clock.
  await worker.evaluate(() => Object.assign(self, { setTimeout: self.realTimeout, fetch: () => new Promise(() => undefined) }) && true);
  await notified('not the older text', 'Tea: New message from finn');
  step(undefined);
});

/** Opens a whole browser for a new user who has switched notifications on, with a group "Tea" in which `sender` writes. */
async function subscribed(t, user, sender) {
  const folder = mkdtempSync(join(tmpdir(), 'iris-profile-'));
  const context = await launch(folder);
  t.after(() => context.close().then(() => rmSync(folder, { recursive: true, force: true })));
  const [, given] = await newSubscription();
  await context.addInitScript(AXE);
  await context.addInitScript(replacePushManager, given);
  await context.grantPermissions(['notifications']);
  const page = await joinAs(context, user);
  const { origin } = new URL(page.url());
  const [worker, deliver] = await workerOf(context, origin);
  await page.click('[aria-label="Settings"]');
  await page.getByRole('switch', { name: 'Notifications' }).check();
  await page.waitForSelector('text=Also when this page is closed');
  await page.keyboard.press('Escape');
  const writer = await connect(server, sender, 'phone');
  await live(writer);
  const group = await writer.groups.create({ name: 'Tea', members: [user], policy: ['admins_add'] });
  const send = async (text) => ({ from: sender, id: (await (await writer.send({ group, text })).done).sent.id });
  await send('hello');
  await page.click('.chat-row:has-text("hello")');
  await waitForText(page, 'hello');
  await waitForShown(worker, []);
  // The server's own pushes are 5 seconds apart. The first test and `notifications.test.mjs` show that they have this form.
  const push = (more) => showing(worker, () => deliver({ text: JSON.stringify({ user, conversation: group, unread: 1, ...more }) }));
  const reopen = async () => {
    const opened = await context.newPage();
    await opened.goto(origin);
    return opened;
  };
  return { page, worker, writer, group, send, push, reopen };
}

test('a notification shows as much as the user has chosen, and no deleted text', { timeout: 300_000 }, async (t) => {
  const { worker, writer, group, send, push, reopen, page: first } = await subscribed(t, 'hana', 'ivan');
  const names = { from: 'ivan', name: 'ivan', group: 'Tea' };
  const isSilent = () => worker.evaluate(async () => (await self.registration.getNotifications())[0].silent);
  const remove = async (message) => (await writer.delete({ group }, message)).done;
  await first.close();

  const secret = await send('**the code** is 1234');
  await push(names);
  await waitForShown(worker, ['Tea, ivan: the code is 1234']);
  await remove(secret);
  await push({ ...names, deleted: true });
  await waitForShown(worker, ['Tea, ivan: A message was deleted']);
  assert.equal(await isSilent(), true);

  // A message that comes with a deletion is heard, because the server does not announce what the device has.
  await remove(await send('a mistake'));
  await send('the correction');
  await push({ ...names, deleted: true });
  await waitForShown(worker, ['Tea, ivan: the correction']);
  assert.ok(!(await isSilent()));

  /** Reads the chat, and chooses what notifications show. Returns the page, and what it has told the server. */
  const choosing = async (label) => {
    const page = await reopen();
    await page.click('.chat-row:has-text("Tea")');
    await waitForShown(worker, []);
    await page.keyboard.press('Escape');
    await page.click('[aria-label="Settings"]');
    await page.waitForSelector('text=Also when this page is closed');
    const hides = label === 'Nothing';
    const told = page.waitForResponse((answer) => answer.url().endsWith('/subscribe') && answer.request().postDataJSON().hide_names === hides);
    await page.getByLabel('Notifications show').selectOption({ label });
    assert.ok((await told).ok());
    assert.deepEqual(await faults(page, label), []);
    await page.keyboard.press('Escape');
    return page;
  };
  let page = await choosing('Sender');
  await showing(page, () => send('one'));
  await waitForShown(worker, ['Tea, ivan: New message']);
  await showing(page, () => send('two'));
  await waitForShown(worker, ['Tea, ivan: 2 new messages']);
  await page.close();
  const third = await send('three');
  await push({ ...names, unread: 3 });
  await waitForShown(worker, ['Tea: 3 new messages, the last from ivan']);
  await remove(third);
  await push({ ...names, unread: 3, deleted: true });
  await waitForShown(worker, ['Tea: 3 new messages, the last from ivan']);
  assert.equal(await isSilent(), true);

  page = await choosing('Nothing');
  await showing(page, () => send('four'));
  await waitForShown(worker, ['Iris: New message']);
  await page.close();
  await send('five');
  await push({ unread: 2 });
  await waitForShown(worker, ['Iris: 2 new messages']);
});

test('a mention gets through a mute, until the user switches that off', { timeout: 300_000 }, async (t) => {
  const { page, worker, writer, send, reopen } = await subscribed(t, 'jana', 'karl');
  const mentions = page.getByRole('switch', { name: 'Notify me of mentions' });
  const openInfo = async (tab) => {
    await tab.click('.chat-row:has-text("Tea")');
    await tab.click('[aria-label="Info"]');
  };
  const leave = async () => {
    for (const key of ['Escape', 'Escape']) await page.keyboard.press(key);
    await page.waitForSelector('.composer', { state: 'detached' });
  };
  await page.click('[aria-label="Info"]');
  await page.getByRole('switch', { name: 'Mute' }).waitFor();
  assert.equal(await mentions.count(), 0, 'a chat that is not muted has no such switch');
  await page.getByRole('switch', { name: 'Mute' }).click();
  assert.ok(await mentions.isChecked());
  assert.deepEqual(await faults(page, 'muted'), []);
  await leave();
  await showing(page, async () => {
    await send('**tea** for @jana');
    await send('and for all');
  });
  await page.waitForSelector('.chat-row:has-text("and for all")');
  await waitForShown(worker, ['Tea, karl: tea for @jana']);

  await openInfo(page);
  await waitForShown(worker, []);
  await mentions.click();
  // Another tab learns of it only from the server.
  const other = await reopen();
  await openInfo(other);
  await other.getByRole('switch', { name: 'Notify me of mentions', checked: false }).waitFor();
  await other.close();
  await leave();
  await showing(page, async () => {
    await send('@jana again');
    await writer.send({ to: 'jana', text: 'elsewhere' });
  });
  await waitForShown(worker, ['karl: elsewhere']);
  assert.match(await page.title(), /^\(1\)/, 'the title counts only the other chat');
});

test('an open page shows no notification during a pause, not even of a mention, and none afterwards', { timeout: 300_000 }, async (t) => {
  const { page, worker, writer, send } = await subscribed(t, 'lena', 'milo');
  const pause = async (seconds) => {
    await page.click('[aria-label="Settings"]');
    await page.getByLabel('Pause notifications').selectOption(seconds);
    await page.locator('.quiet-banner').waitFor({ state: seconds === '0' ? 'detached' : 'attached' });
    await page.click('.panel [aria-label="Close"]');
  };
  await page.keyboard.press('Escape');
  await page.waitForSelector('.composer', { state: 'detached' });
  await pause('3600');
  await send('@lena now');
  await page.waitForSelector('.chat-row:has-text("now") .badge-mention');
  await pause('0');
  await showing(page, () => writer.send({ to: 'lena', text: 'later' }));
  await waitForShown(worker, ['milo: later']);
});

test('an iPhone is told to add the page to its Home Screen', LIMIT, async () => {
  const iphone = await others.profile({ viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true });
  await iphone.addInitScript(() => {
    delete window.Notification;
    navigator.standalone = false;
  });
  const [page, sender] = [await joinAs(iphone, 'carl'), await others.open(await others.profile(), server, 'dora')];
  await openChat(sender, 'carl');
  await say(sender, 'hello');
  await page.click('.offer:has-text("Add to Home Screen") button:text-is("Close")');
  await page.waitForSelector('.offer', { state: 'detached' });
  await page.click('[aria-label="Settings"]');
  await page.waitForSelector('.setting:has-text("Add to Home Screen") input:disabled');
});
