// Accounts in a real browser, with the keyboard alone: links, passwords, passkeys, sessions, and the search for colleagues.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addAuthenticator } from './browser.mjs';
import { FIELD, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { PASSWORD, PHONE, assertAccessible, enter, join, visit } from './people.mjs';
import { LIMIT, server } from './world.mjs';

/** Signs out of a browser whose keys have a wrap, so that nothing is asked. */
async function signOut(page) {
  await enter(page, '[aria-label="Settings"]');
  await enter(page, 'button:has-text("Sign out of this browser")');
  await page.waitForSelector('text=Welcome to Iris');
}

test('an invited person chooses a password, finds a colleague by name, and stays signed in', LIMIT, async (t) => {
  const ben = await join(t, 'b.weber', 'Ben Weber');
  const link = await server.admin('invite', '--user', 'anna+x', '--name', 'Anna Schmidt');
  const anna = await visit(t, link, PHONE);
  await enter(anna, '[name=password]', 'too short');
  await anna.waitForSelector('[role=alert]:has-text("12 to 256 characters")');
  assert.equal(await anna.textContent('h1'), 'Welcome, Anna Schmidt');
  assert.ok(!anna.url().includes('#'), 'the secret does not stay in the address');
  await assertAccessible(anna, 'invitation');
  await enter(anna, '[name=password]', PASSWORD);
  await enter(anna, '[aria-label="New chat"]');
  await enter(anna, '[aria-label="Name of a person"]', 'bne');
  await anna.waitForSelector('text=Nobody here has such a name');
  await anna.keyboard.press('Control+a');
  await anna.keyboard.type('web');
  await anna.waitForSelector('text=Found: Ben Weber');
  await assertAccessible(anna, 'search');
  await anna.keyboard.press('Enter');
  await anna.fill(FIELD, 'Hello, Ben');
  await enter(anna, 'button[aria-label="Send"]');
  await enter(ben, '.chat-row:has-text("Anna Schmidt")');
  await waitForText(ben, 'Hello, Ben');
  assert.equal(await anna.evaluate(() => document.cookie), '', 'scripts cannot read the secret');

  // A browser has deleted everything but the cookie.
  const origin = new URL(link).origin;
  const later = await visit(t, 'about:blank', { storageState: { cookies: await anna.context().cookies(), origins: [] } });
  await anna.close();
  await later.goto(origin);
  await enter(later, '[name=user]', 'anna+x');
  await enter(later, '[name=password]', PASSWORD);
  await later.waitForSelector('.chat-row:has-text("Ben Weber")');
  assert.equal((await server.admin('devices', '--user', 'anna+x')).split('\n').length, 2, 'it is a new device');
  // Nothing is asked, because the password brings the messages back.
  await enter(later, '[aria-label="Settings"]');
  await enter(later, 'button:has-text("Sign out of this browser")');
  await later.waitForSelector('text=Welcome to Iris');
  assert.deepEqual(await later.context().cookies(), []);
  await later.goto(link);
  await later.waitForSelector('text=This link does not work any more');
  await assertAccessible(later, 'used link');
  await enter(later, 'button:has-text("Go on")');
  await enter(later, '[name=user]', 'anna+x');
  await enter(later, '[name=password]', 'not her password');
  await later.waitForSelector('[role=alert]:has-text("password is wrong")');
  await assertAccessible(later, 'sign-in');
  await enter(later, '[name=password]', PASSWORD);
  await later.waitForSelector('.chat-row:has-text("Ben Weber")');
});

test('a name that is entered before the directory has answered opens its chat', LIMIT, async (t) => {
  const page = await join(t, 'hasty', 'Hasty');
  await server.admin('invite', '--user', 'late', '--name', 'Late Comer');
  let answer;
  const isAllowed = new Promise((resolve) => (answer = resolve));
  await page.route('**/api/v1/users/*', (route) => isAllowed.then(() => route.continue()));
  await page.click('[aria-label="New chat"]');
  await enter(page, '.dialog [aria-label="Name of a person"]', 'late');
  answer();
  await page.waitForSelector(FIELD);
  await page.waitForSelector('main :text("Late Comer")');
});

test('an open page replaces its expired token by itself', LIMIT, async (t) => {
  const page = await join(t, 'carl', 'Carl');
  const [device] = (await server.admin('devices', '--user', 'carl')).split(' ');
  // The first token lasts three seconds, although the page believes in twelve hours.
  await page.route('**/api/v1/token', (route) => route.fulfill({ json: { device, token: server.deviceToken('carl', device, 3), expires_in_s: 43_200 } }), { times: 1 });
  // The second token can come before the reload has ended.
  let tokens = 0;
  const isSecondToken = (response) => response.url().endsWith('/api/v1/token') && ++tokens === 2;
  const [renewed] = await Promise.all([page.waitForResponse(isSecondToken), page.reload()]);
  assert.equal((await renewed.json()).device, device);
  await enter(page, '[aria-label="New chat"]');
  await enter(page, '[aria-label="Name of a person"]', 'carl');
  await enter(page, FIELD, 'Still here');
  await waitForTicks(page, 'sent', 1);
});

test('a passkey is made with a link, signs in again, and ends with a recovery', LIMIT, async (t) => {
  const page = await visit(t, await server.admin('invite', '--user', 'dora'));
  await addAuthenticator(page);
  await enter(page, 'button:has-text("Use a passkey")');
  await signOut(page);
  const sent = page.waitForRequest('**/api/v1/sign-in/passkey');
  await enter(page, 'button:has-text("Sign in with a passkey")');
  await waitForKeys(page);
  const replay = (body) => fetch('/api/v1/sign-in/passkey', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body }).then((answer) => answer.json());
  assert.equal((await page.evaluate(replay, (await sent).postData())).code, 'wrong_passkey', 'a signature works once');

  const other = await visit(t, await server.admin('recover', '--user', 'dora'));
  await other.waitForSelector('text=Welcome back, dora');
  await enter(other, '[name=password]', PASSWORD);
  await page.waitForSelector('text=You were signed out');
  await enter(page, 'button:has-text("Sign in with a passkey")');
  await page.waitForSelector('[role=alert]:has-text("This passkey is not accepted")');
  await assertAccessible(page, 'signed out');
});

test('a suspended person is out at once, and a browser that was revoked while closed deletes its messages', LIMIT, async (t) => {
  const page = await join(t, 'emil', 'Emil');
  await enter(page, '[aria-label="Settings"]');
  await enter(page, 'button:text-is("Devices")');
  await enter(page, 'button:has-text("Add a device")');
  await page.waitForSelector('text=within 10 minutes');
  await assertAccessible(page, 'code');
  await server.admin('suspend', '--user', 'emil');
  await page.waitForSelector('h1:text-is("Your account is suspended")');
  assert.equal(await page.locator('text=Sign in again to go on').count(), 0);
  await enter(page, '[name=password]', PASSWORD);
  await page.waitForSelector('[role=alert]:has-text("suspended")');
  await server.admin('resume', '--user', 'emil');
  await enter(page, '[name=password]', PASSWORD);
  await page.waitForSelector('.sidebar');
  const [origin, [device]] = [new URL(page.url()).origin, (await server.admin('devices', '--user', 'emil')).split(' ')];
  await page.goto('about:blank');
  await server.admin('revoke', '--user', 'emil', '--device', device);
  await page.goto(origin);
  await page.waitForSelector('text=This browser was signed out');
  await page.waitForFunction(async (name) => !(await indexedDB.databases()).some((one) => one.name.includes(name)), device);
});
