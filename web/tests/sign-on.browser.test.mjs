// Single sign-on in a real browser, against a real provider. With IRIS_SCREENSHOTS, pictures of the pages go into that folder.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { AXE, faults } from './axe.mjs';
import { addAuthenticator } from './browser.mjs';
import { Browser, FIELD, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { TestProvider } from './provider.mjs';
import { clockAhead } from './server.mjs';

const LIMIT = { timeout: 180_000 };
const PASSWORD = 'green tea at five';
const BUTTON = 'button:text-is("Sign in with Example Org")';
const HOUR_S = 3_600;

const browser = await Browser.start();
after(() => browser.close());

/** @type {(t: object, more?: string) => Promise<TestProvider>} */
async function startProvider(t, more) {
  const provider = await TestProvider.start(more);
  t.after(() => provider.stop());
  provider.users.set('1001', { preferred_username: 'Anna', name: 'Anna Schmidt', groups: ['staff', 'iris-admins'] });
  provider.users.set('1002', { preferred_username: 'ben', name: 'Ben Weber' });
  return provider;
}

/** @type {(t: object, url: string) => Promise<object>} Opens a page in a new browser profile. An exception in it fails the test. */
async function visit(t, url) {
  const profile = await browser.profile({ ignoreHTTPSErrors: true });
  await profile.addInitScript(AXE);
  const page = await profile.newPage();
  const errors = [];
  page.on('pageerror', (error) => errors.push(error.message));
  t.after(() => profile.close().then(() => assert.deepEqual(errors, [])));
  await page.goto(url);
  return page;
}

/** @type {(page: object, subject: string) => Promise<void>} Fills in the provider's form. An empty subject cancels. */
async function authenticate(page, subject) {
  await page.fill('[name=login]', subject);
  await page.click('button', { noWaitAfter: true });
}

/** @type {(t: object, url: string, subject: string) => Promise<object>} */
async function signIn(t, url, subject) {
  const page = await visit(t, url);
  await page.click(BUTTON);
  await authenticate(page, subject);
  return page;
}

/** @type {(page: object, name: string) => Promise<void>} Checks that a page is accessible, and takes its picture if that is wanted. */
async function inspect(page, name) {
  assert.equal((await faults(page, name)).join('\n'), '');
  if (process.env.IRIS_SCREENSHOTS) await page.screenshot({ path: `${process.env.IRIS_SCREENSHOTS}/${name}.png`, animations: 'disabled' });
}

/** @type {(provider: TestProvider, hours: number, more: string) => Promise<void>} */
async function restartAfter(provider, hours, more) {
  Object.assign(provider.server.environment, clockAhead(hours * HOUR_S));
  await provider.restartServer(more);
}

/** @type {(page: object, user: string) => Promise<string>} Renews the token as the page does. Returns `renewed`, or the refusal. */
function renew(page, user) {
  return page.evaluate(async (body) => {
    const answer = await fetch('/api/v1/token', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
    return answer.ok ? 'renewed' : (await answer.json()).code;
  }, JSON.stringify({ user }));
}

test('the five lines of the manual sign an invited person in, who is out two days after being deleted', LIMIT, async (t) => {
  const provider = await startProvider(t);
  const page = await visit(t, await provider.server.admin('invite', '--user', 'b.weber', '--name', 'Ben Weber'));
  await page.waitForSelector(BUTTON);
  await inspect(page, 'invitation');
  await page.click(BUTTON);
  await authenticate(page, '1002');
  await waitForKeys(page);
  assert.equal(page.url(), `${provider.origin}/`, 'the code does not stay in the address');
  await page.waitForSelector('text=Signing in with Example Org does not bring them back');
  await inspect(page, 'first-sign-in');
  await page.click('[aria-label="New chat"]');
  await page.fill('.dialog [aria-label="Name of a person"]', 'b.weber');
  await page.keyboard.press('Enter');
  await page.fill(FIELD, 'A note to myself');
  await page.keyboard.press('Enter');
  await waitForTicks(page, 'sent', 1);
  const device = (await provider.server.admin('devices', '--user', 'b.weber')).split(' ')[0];

  // The refresh token changes with each use, so the second day shows that the new one was stored.
  await page.goto(`${provider.origin}/api/v2/openapi.json`);
  for (const hours of [25, 50]) {
    await restartAfter(provider, hours);
    assert.equal(await renew(page, 'b.weber'), 'renewed');
  }
  const claims = provider.users.get('1002');
  provider.users.delete('1002');
  await restartAfter(provider, 75);
  await page.goto(provider.origin);
  await page.waitForSelector('text=Sign in again to go on');
  await inspect(page, 'signed-out');

  // The provider has the user again. Its clock was never shifted, so the server's goes back.
  provider.users.set('1002', claims);
  await restartAfter(provider, 0);
  await page.click(BUTTON);
  await waitForKeys(page);
  await page.click('.chat-row');
  await waitForText(page, 'A note to myself');
  const devices = await provider.server.admin('devices', '--user', 'b.weber');
  assert.deepEqual(devices.split('\n').map((line) => line.split(' ')[0]), [device]);
});

test('a new account gets a passkey that opens a second browser, and the console asks the provider again', LIMIT, async (t) => {
  const more = 'create = true\nadmins = "iris-admins"';
  const provider = await startProvider(t, more);
  const anna = await visit(t, provider.origin);
  await anna.waitForSelector(BUTTON);
  await inspect(anna, 'sign-in');
  await anna.click(BUTTON);
  await authenticate(anna, '1001');
  await waitForKeys(anna);
  await addAuthenticator(anna);
  await anna.click('.offer button:text-is("Add a passkey")');
  await anna.waitForSelector('.offer:has-text("Example Org")', { state: 'detached' });
  await anna.click('[aria-label="Settings"]');
  await anna.waitForSelector('text=Passkey 1');
  await anna.locator('text=Your access here ends with your account there').scrollIntoViewIfNeeded();
  await inspect(anna, 'settings');

  const second = await signIn(t, provider.origin, '1001');
  await second.waitForSelector('h1:text-is("Approve this browser")');
  await second.waitForSelector('button:text-is("Use your passkey")');

  // A code signs in without making the session fresh.
  const post = (page, path, body) =>
    page.evaluate(([path, body]) => fetch(`/api/v1/${path}`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body }).then((answer) => answer.json()), [path, JSON.stringify(body)]);
  const { code } = await post(anna, 'device-code', { user: 'anna' });
  const third = await visit(t, provider.origin);
  assert.equal((await post(third, 'sign-in/code', { user: 'anna', device: 'third', code })).role, 'administrator');
  await third.goto(`${provider.origin}/console.html#users/anna`);
  const confirmAs = async (subject) => {
    const [opened] = await Promise.all([third.context().waitForEvent('page'), third.click('button:text-is("Confirm with Example Org")')]);
    await authenticate(opened, subject);
    return opened;
  };
  await third.waitForSelector('text=Confirm that it is you');
  await inspect(third, 'reauthentication');
  const cancelled = await confirmAs('');
  await cancelled.waitForSelector('text=has not confirmed you');
  await cancelled.close();
  const confirmed = await confirmAs('1001');
  await third.waitForSelector('text=Signs in with Example Org or 1 passkey');
  if (!confirmed.isClosed()) await confirmed.waitForEvent('close');
  await inspect(third, 'console');
});

test('an account is connected in the settings, and then only the provider signs in', LIMIT, async (t) => {
  const provider = await startProvider(t, 'create = true');
  const ben = await visit(t, await provider.server.admin('invite', '--user', 'ben'));
  await ben.fill('[name=password]', PASSWORD);
  await ben.keyboard.press('Enter');
  await waitForKeys(ben);
  const other = await signIn(t, provider.origin, '1002');
  await other.waitForSelector('text=Your user name is taken here');
  await inspect(other, 'name-taken');

  await ben.click('[aria-label="Settings"]');
  await ben.click('button:has-text("Connect Example Org")');
  await authenticate(ben, '1002');
  await ben.waitForSelector('text=Your account is connected');

  await provider.restartServer('only = true');
  await other.click('text=Back to Iris');
  await other.waitForSelector('text=Sign in as an owner');
  assert.equal(await other.locator('[name=password]').count(), 0);
  await inspect(other, 'only');
  await other.click('text=Sign in as an owner');
  await other.fill('[name=user]', 'ben');
  await other.fill('[name=password]', PASSWORD);
  await other.keyboard.press('Enter');
  await other.waitForSelector('[role=alert]:has-text("Use your organisation’s sign-in")');
  // The password signs in no more, but still opens the history.
  await other.click(BUTTON);
  await other.click('button:text-is("Use your password")');
  await other.fill('.dialog [name=password]', PASSWORD);
  await other.keyboard.press('Enter');
  await waitForKeys(other);
});
