// Recovery of the history by a password or passkey, in a real browser.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { addAuthenticator } from './browser.mjs';
import { FIELD, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { assertAccessible, enter, join, PASSWORD, signIn, visit } from './people.mjs';
import { Server } from './server.mjs';
import { LIMIT, server } from './world.mjs';

const NOTE = 'The door code is 4711';
const NEW_PASSWORD = 'black coffee at nine';
const NOTICE = '[aria-label="Protection of your messages"]';

const press = (page, name) => page.getByRole('button', { name }).last().click();
const addressOf = (page) => new URL('/', page.url()).href;

async function writeNote(page, user) {
  await page.click('[aria-label="New chat"]');
  await enter(page, '[aria-label="Name of a person"]', user);
  await page.fill(FIELD, NOTE);
  await page.press(FIELD, 'Enter');
  await waitForTicks(page, 'sent', 1);
}

async function readNote(page) {
  await page.click('.chat-row');
  await waitForText(page, NOTE);
  assert.equal(await page.locator(NOTICE).count(), 0);
}

async function showKey(page, opener = 'Make a recovery key') {
  await press(page, opener);
  await press(page, /^Show the (new )?key/);
  const key = await page.textContent('.recovery-key');
  await press(page, 'I have written it down');
  return key;
}

/** Returns a list that gets all that a page sends from now on. */
function record(page) {
  const sent = [];
  page.on('request', (request) => sent.push(Buffer.from(`${request.url()} ${request.postData()}`)));
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(Buffer.from(payload))));
  return sent;
}

/** Asserts that the server has not received a secret, and so cannot have stored it. */
function assertUnseen(sent, secret) {
  const bytes = Buffer.from(secret);
  assert.ok(sent.length > 0 && bytes.length > 0);
  for (const form of [bytes, bytes.toString('hex'), bytes.toString('base64url'), bytes.toString('base64')]) assert.ok(!Buffer.concat(sent).includes(form));
}

/** Deletes all that the browser has of the page, but not its passkeys. */
async function wipe(page) {
  const { origin } = new URL(page.url());
  await page.goto(`${origin}/assets/icon.svg`);
  const protocol = await page.context().newCDPSession(page);
  await protocol.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
  await page.goto(origin);
}

test('the password brings the history back, and never reaches the server', LIMIT, async (t) => {
  const [typed, retyped] = [' cafe\u0301 au lait \uff142 ', ' caf\u00e9 au lait 42 '];
  const page = await visit(t, await server.admin('invite', '--user', 'anna'));
  const sent = record(page);
  await enter(page, '[name=password]', 'Password1234');
  await page.waitForSelector('[role=alert]:has-text("too easy to guess")');
  await enter(page, '[name=password]', typed);
  await writeNote(page, 'anna');
  await wipe(page);
  await page.fill('[name=user]', 'Anna');
  await enter(page, '[name=password]', retyped.trim());
  await page.waitForSelector('[role=alert]:has-text("password is wrong")');
  await enter(page, '[name=password]', retyped);
  await readNote(page);

  await page.reload();
  await page.click('[aria-label="Settings"]');
  await press(page, 'Make a recovery key');
  await press(page, 'Show the new key');
  await enter(page, 'dialog [name=password]', typed);
  const key = await page.textContent('.recovery-key');
  for (const secret of ['Password1234', 'au lait', key]) assertUnseen(sent, secret);
  const body = JSON.stringify({ user: 'anna', device: 'script', password: typed });
  const answer = await fetch(`${server.origin}/api/v1/sign-in/password`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  assert.equal(answer.status, 200, 'the server derives the same secret for a script');
});

test('a passkey brings the history back, and its PRF output never reaches the server', LIMIT, async (t) => {
  const page = await visit(t, await server.admin('invite', '--user', 'ben'));
  const sent = record(page);
  await addAuthenticator(page);
  await press(page, 'Use a passkey');
  await writeNote(page, 'ben');
  await wipe(page);
  await press(page, 'Sign in with a passkey');
  await readNote(page);
  const output = await page.evaluate(async () => {
    const extensions = { prf: { eval: { first: new TextEncoder().encode('iris recovery wrap') } } };
    const given = await navigator.credentials.get({ publicKey: { challenge: new Uint8Array(16), userVerification: 'required', extensions } });
    return [...new Uint8Array(given.getClientExtensionResults().prf.results.first)];
  });
  assertUnseen(sent, output);

  await page.click('[aria-label="Settings"]');
  await page.waitForSelector('.setting:has-text("Passkey 1"):has-text("Used in Chrome on Linux")');
  await press(page, 'Describe passkey 1');
  await assertAccessible(page, 'label of a passkey');
  await enter(page, 'dialog [name=label]', 'Blue key on my key ring');
  await page.waitForSelector('.setting:has-text("Blue key on my key ring")');
});

test('a passkey without PRF leads to a password, and the console tells who has no recovery', LIMIT, async (t) => {
  const page = await visit(t, await server.admin('invite', '--user', 'cleo', '--role', 'owner'));
  await addAuthenticator(page, { hasPrf: false });
  await press(page, 'Use a passkey');
  await writeNote(page, 'cleo');
  await page.waitForSelector(`${NOTICE}:has-text("Your passkey cannot")`);
  await assertAccessible(page, 'notice');
  const administration = await page.context().newPage();
  await administration.goto(`${await page.getByRole('link', { name: 'Console' }).evaluate(({ href }) => href)}#users/cleo`);
  await administration.waitForSelector('.tag:has-text("No recovery")');
  await page.bringToFront();
  await press(page, 'Choose a password');
  await enter(page, 'dialog [name=password]', PASSWORD);
  await page.waitForSelector('dialog', { state: 'detached' });
  await administration.reload();
  await administration.waitForSelector('text=the password brings the messages back');
  await readNote(await signIn(t, addressOf(page), 'cleo'));
});

test('after a forgotten password, a remaining device gives the new one the history', LIMIT, async (t) => {
  const laptop = await join(t, 'dora', 'Dora');
  await writeNote(laptop, 'dora');
  const stored = [];
  await laptop.exposeFunction('noteStored', (text) => stored.push(text));
  await laptop.addInitScript(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      globalThis.noteStored(value);
      setItem.call(this, key, value);
    };
  });
  const phone = await visit(t, await server.admin('recover', '--user', 'dora'));
  await phone.waitForSelector('text=they are gone for good');
  await assertAccessible(phone, 'recovery link');
  await enter(phone, '[name=password]', NEW_PASSWORD);
  await phone.waitForSelector('.approval-code');
  await laptop.waitForSelector('text=You were signed out');
  await enter(laptop, '[name=password]', NEW_PASSWORD);
  await readNote(phone);
  assert.deepEqual(new Set(stored), new Set(['dora', 'true']), 'no key passes through the storage');
});

test('a leaked password ends the recovery key, and the new password has the next', LIMIT, async (t) => {
  const page = await join(t, 'emil', 'Emil');
  await writeNote(page, 'emil');
  await page.click('[aria-label="Settings"]');
  const exposed = await showKey(page);
  await press(page, 'Change the password');
  await page.getByLabel('Somebody else may know the old one').check();
  await enter(page, 'dialog [name=password]', NEW_PASSWORD);
  await page.waitForSelector('text=If you lose all your devices');
  assert.notEqual(await showKey(page), exposed);
  await readNote(await signIn(t, addressOf(page), 'emil', NEW_PASSWORD));
});

test('a browser tells of a device that the password has let in while it was closed, until that is revoked', LIMIT, async (t) => {
  const page = await join(t, 'nora', 'Nora');
  await writeNote(page, 'nora');
  const address = addressOf(page);
  await page.goto('about:blank');
  const intruder = await signIn(t, address, 'nora');
  await readNote(intruder);
  assert.equal(await intruder.locator('.new-device').count(), 0);

  await page.goto(address);
  await page.waitForSelector('.new-device:has-text("“Chrome on Linux” has signed in as you, and can read all your messages")');
  await assertAccessible(page, 'new device');
  await page.reload();
  await press(page, 'That was not me');
  await page.locator('.device', { hasNotText: 'This browser' }).getByLabel(/^Revoke /).click();
  await press(page, 'Revoke as lost or stolen');
  await page.waitForSelector('.new-device', { state: 'detached' });
});

// Four browsers derive a key from the password, twice as many as in the other tests.
test('a person can do without the wrap of the password', { timeout: 2 * LIMIT.timeout }, async (t) => {
  const page = await join(t, 'finn', 'Finn');
  await writeNote(page, 'finn');
  await page.click('[aria-label="Settings"]');
  const exposed = await showKey(page);
  await page.click('button:text-is("Devices")');
  await page.getByLabel('My password brings my messages back').click();
  await press(page, 'Show the new key');
  const key = await page.textContent('.recovery-key');
  await press(page, 'I have written it down');
  const other = await signIn(t, addressOf(page), 'finn');
  await enter(other, '[name=key]', exposed);
  await other.waitForSelector('[role=alert]:has-text("not your recovery key")');
  await enter(other, '[name=key]', key);
  await readNote(other);

  // The server now denies the choice, and says that nobody has the key.
  const change = async (body) => {
    const post = (path, fields) => fetch(`/api/v1/${path}`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ user: 'finn', ...fields }) });
    const { version } = (await (await post('account')).json()).recovery;
    return (await (await post('account/recovery', { version, ...body })).json()).recovery;
  };
  const denied = await other.evaluate(change, { refuses_password: false, written: false });
  assert.deepEqual([denied.refuses_password, denied.written, denied.wrapped], [false, false, []]);
  await server.admin('revoke', '--user', 'finn');
  await page.waitForSelector('text=You were signed out');
  await enter(page, '[name=password]', PASSWORD);
  await page.waitForSelector('.sidebar');
  const third = await signIn(t, addressOf(page), 'finn');
  await enter(third, '[name=key]', key);
  await third.click('[aria-label="Settings"]');
  await third.click('button:text-is("Devices")');
  const allows = third.getByLabel('My password brings my messages back');
  await allows.click();
  assert.deepEqual((await third.evaluate(change, {})).wrapped, []);

  await enter(third, 'dialog [name=current]', key);
  await third.waitForSelector('text=Sign in on a new device with your password');
  await readNote(await signIn(t, addressOf(page), 'finn'));
});

test('a password of 0.2 is sent once, and an organisation can forbid its wrap', LIMIT, async (t) => {
  const old = new Server();
  t.after(() => old.stop());
  const archive = new URL('../../releases/0.2/server/stopped.tar.gz', import.meta.url).pathname;
  execFileSync('tar', ['--no-same-owner', '-xzf', archive, '-C', old.directory]);
  const files = { 'master.key': '0123456789abcdef'.repeat(4), 'tokens.secret': '0123456789abcdefghijklmnopqrstuv', 'overrides.toml': '[worker]\nvnodes = 8' };
  for (const [name, text] of Object.entries(files)) writeFileSync(`${old.directory}/${name}`, text, { mode: 0o600 });
  old.more = ['--overrides', `${old.directory}/overrides.toml`];
  await old.start();
  const password = 'the password of a fixture';
  const page = await visit(t, old.origin);
  const sent = record(page);
  await page.fill('[name=user]', 'alice');
  await enter(page, '[name=password]', `not ${password}`);
  await page.waitForSelector('[role=alert]:has-text("password is wrong")');
  assertUnseen(sent, password);
  await enter(page, '[name=password]', password);
  await page.waitForSelector('.sidebar, main.approval');
  await wipe(page);
  await page.fill('[name=user]', 'alice');
  await enter(page, '[name=password]', password);
  await page.waitForSelector('.sidebar, main.approval');
  assert.equal(sent.filter((bytes) => bytes.includes(password)).length, 1);
  await old.admin('revoke', '--user', 'alice');
  await page.waitForSelector('text=You were signed out');
  sent.length = 0;
  // A server that has kept the hash of 0.2 could answer any proof of it, so the page makes none.
  await page.route('**/sign-in/password', (route) => route.fulfill({ status: 409, json: { code: 'old_password' } }), { times: 1 });
  await enter(page, '[name=password]', password);
  await page.waitForSelector('[role=alert]:has-text("password is wrong")');
  await enter(page, '[name=password]', password);
  await page.waitForSelector('.sidebar, main.approval');
  for (const text of [password, 'old_hash_proof']) assertUnseen(sent, text);

  await old.admin('settings', '--set', 'password_recovery=off');
  const invited = await visit(t, await old.admin('invite', '--user', 'zoe'));
  await enter(invited, '[name=password]', PASSWORD);
  await waitForKeys(invited);
  await invited.waitForSelector(`${NOTICE} >> text=Make a recovery key`);
  await showKey(invited);
  await invited.waitForSelector(NOTICE, { state: 'detached' });
});
