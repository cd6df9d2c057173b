// The strength and the salt of passwords in a real browser, and the credentials that the pages of releases have made.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addAuthenticator } from './browser.mjs';
import { FIELD, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { assertAccessible, enter, PASSWORD, signIn, visit } from './people.mjs';
import { BINARY, Server } from './server.mjs';
import { LIMIT, server } from './world.mjs';

const NOTE = 'The door code is 4711';
/** The rules of the releases accept it, and so does the server from a program. */
const WEAK = 'Schmetterling1';
const SUGGESTION = '[aria-label="Your password"]';
const RELEASES = { 0.2: 'IRIS_RELEASE_0_2', 0.3: 'IRIS_PREVIOUS' };

/** @type {(of: Server, path: string, body: object) => Promise<object>} Sends a request as a program does. */
async function post(of, path, body) {
  const response = await fetch(`${of.origin}/api/v1/${path}`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
  return response.json();
}

/** @type {(page: object, user: string) => Promise<void>} */
async function writeNote(page, user) {
  await waitForKeys(page);
  await page.click('[aria-label="New chat"]');
  await enter(page, '[aria-label="Name of a person"]', user);
  await page.fill(FIELD, NOTE);
  await page.press(FIELD, 'Enter');
  await waitForTicks(page, 'sent', 1);
}

/** @type {(page: object) => Promise<void>} */
async function readNote(page) {
  await page.click('.chat-row');
  await waitForText(page, NOTE);
}

/** @type {(page: object, origin: string) => Promise<void>} Deletes all that the browser has of the page, but not its passkeys. */
async function wipe(page, origin) {
  await page.goto('about:blank');
  const protocol = await page.context().newCDPSession(page);
  await protocol.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
  await page.context().clearCookies();
  await page.goto(origin);
}

test('a new password has to be hard to guess, is salted, and still signs a program in', LIMIT, async (t) => {
  await server.admin('settings', '--set', 'name=Quorvex Zylatrim');
  const page = await visit(t, 'about:blank');
  const requests = [];
  page.on('request', (request) => requests.push(request));
  const isDictionary = (request) => request.url().endsWith('/strength.js');
  await page.goto(await server.admin('invite', '--user', 'anna', '--name', 'Anna Wrzesniewska'));
  await page.waitForSelector('[name=password]');
  assert.ok(!requests.some(isDictionary));
  for (const weak of [WEAK, 'Wrzesniewska2027', 'quorvexzylatrim!']) {
    await enter(page, '[name=password]', 'short');
    await page.waitForSelector('[role=alert]:has-text("12 to 256 characters")');
    await enter(page, '[name=password]', weak);
    await page.waitForSelector('[role=alert]:has-text("too easy to guess")');
  }
  await enter(page, '[name=password]', PASSWORD);
  await writeNote(page, 'anna');
  const chosen = requests.find((request) => request.url().endsWith('/sign-in/link')).postDataJSON();
  assert.equal(chosen.sign_in_secret, undefined);
  assert.equal(chosen.name_salt, (await post(server, 'password-salt', { user: 'anna' })).name_salt);
  assert.equal((await post(server, 'sign-in/password', { user: 'anna', device: 'script', password: PASSWORD })).salted, true);
  await readNote(await signIn(t, new URL('/', page.url()).href, 'Anna'));
});

test('a weak password that exists gets one suggestion', LIMIT, async (t) => {
  const link = await server.admin('invite', '--user', 'ben');
  await post(server, 'sign-in/link', { link: link.split('#link=')[1], device: 'script', password: WEAK });
  const page = await signIn(t, new URL(link).origin, 'ben', WEAK);
  await page.waitForSelector(SUGGESTION);
  await writeNote(page, 'ben');
  await assertAccessible(page, 'weak password');
  await page.click(`${SUGGESTION} >> text=Change the password`);
  await enter(page, 'dialog [name=password]', PASSWORD);
  await page.waitForSelector('text=The password is set');
  assert.equal(await page.locator(SUGGESTION).count(), 0);
  await readNote(await signIn(t, new URL(link).origin, 'ben'));
});

for (const [release, variable] of Object.entries(RELEASES)) {
  test(`a password, a passkey and a recovery key from the page of ${release} go on working`, LIMIT, async (t) => {
    assert.ok(process.env[variable], `set ${variable} to the binary of ${release}, or run cargo xtask test --full`);
    const old = new Server();
    old.binary = process.env[variable];
    t.after(() => old.stop());
    await old.start();
    const [carl, dora] = [await visit(t, await old.admin('invite', '--user', 'carl')), await visit(t, await old.admin('invite', '--user', 'dora'))];
    const { origin } = new URL(carl.url());
    await enter(carl, '[name=password]', WEAK);
    await writeNote(carl, 'carl');
    await carl.click('[aria-label="Settings"]');
    await carl.getByRole('button', { name: 'Make a recovery key' }).last().click();
    await carl.getByRole('button', { name: /^Show the (new )?key/ }).click();
    const key = await carl.textContent('.recovery-key');
    await addAuthenticator(dora);
    await dora.click('button:has-text("Use a passkey")');
    await writeNote(dora, 'dora');
    await Promise.all([carl.goto('about:blank'), dora.goto('about:blank'), old.kill()]);
    old.binary = BINARY;
    await old.start();

    // Release 0.2 had no wraps, so its password and passkey only sign in.
    const hasWraps = release !== '0.2';
    await wipe(dora, origin);
    await dora.click('button:has-text("Sign in with a passkey")');
    await (hasWraps ? readNote(dora) : dora.waitForSelector('main.approval'));
    const byPassword = await signIn(t, origin, 'carl', WEAK);
    await (hasWraps ? readNote(byPassword) : byPassword.waitForSelector('main.approval'));
    const byKey = await visit(t, `${origin}/#${new URLSearchParams({ user: 'carl', token: await old.token('carl') })}`);
    await enter(byKey, '[name=key]', key);
    await readNote(byKey);
  });
}
