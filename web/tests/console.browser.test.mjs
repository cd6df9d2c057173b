// The console in a real browser, with the keyboard alone, and with axe on every page and dialog.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { addAuthenticator, link } from './browser.mjs';
import { FIELD, openChat, say, texts, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { PASSWORD, PHONE, assertAccessible, enter, join, visit } from './people.mjs';
import { Server, clockAhead, recoveryKey } from './server.mjs';
import { LIMIT, server } from './world.mjs';

const button = (name) => `main button:has-text("${name}")`;
const inDialog = (name) => `dialog[open] button:has-text("${name}")`;

async function open(page, place, heading) {
  await page.goto(new URL(`/console.html#${place}`, page.url()).href);
  await page.waitForSelector(`h1:has-text("${heading}")`);
}

/** Presses a button, then the one with `verb` in the dialog that it opens, and waits for the text `done`. */
async function confirm(page, name, verb, done) {
  await enter(page, button(name));
  await enter(page, inDialog(verb));
  await page.waitForSelector(`text=${done}`);
}

/** Sends a request from the page, and returns the answer. */
function post(page, path, body) {
  const send = ([url, text]) => fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: text }).then((answer) => answer.json());
  return page.evaluate(send, [`/api/v1/${path}`, JSON.stringify(body)]);
}

/** Signs another browser in with a code from `page`. Such a session has given no password. */
async function withCode(t, page, user, options) {
  const { code } = await post(page, 'device-code', { user });
  const other = await visit(t, new URL(`/#code=${user}:${code}`, page.url()).href, options);
  await other.click('text=Sign in on this device');
  await other.waitForSelector('.approval-code');
  return other;
}

/** Signs in after all tokens were revoked. For a few seconds the server refuses that, and says for how long. */
async function signInAgain(page) {
  const [answer] = await Promise.all([page.waitForResponse('**/api/v1/sign-in/*'), enter(page, '[name=password]', PASSWORD)]);
  if (answer.status() === 503) {
    await page.waitForTimeout((await answer.json()).retry_after_ms);
    await enter(page, '[name=password]', PASSWORD);
  }
  await page.waitForSelector('.sidebar');
}

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), enter(page, button(name))]);
  return readFileSync(await download.path(), 'utf8').trim().split('\r\n');
}

test('a new owner is led to invite people, whose links work, and who get no console', LIMIT, async (t) => {
  const page = await join(t, 'olga', 'Olga Berg', '--role', 'owner');
  await page.waitForSelector('a:has-text("Invite people")');
  await assertAccessible(page, 'chats of a new owner');
  await enter(page, 'a:has-text("Invite people")');
  const many = Array.from({ length: 52 }, (_, at) => `Worker ${at}`);
  await page.fill('textarea', ['José Müller', '', '=Ina (ina)', 'Olga Other (olga)', 'José Müller', ...many].join('\n'));
  await enter(page, button('Check the list'));
  await page.waitForSelector('h2:focus:has-text("54 accounts will be made")');
  await enter(page, button('Make the links'));
  await page.waitForSelector('text=54 links are made');
  assert.deepEqual(await page.locator('.guest strong').allTextContents(), ['Olga Other', 'José Müller'], 'only the refused people are left');
  await page.waitForSelector('.guest:has-text("The user name olga is taken by Olga Berg")');
  const address = await page.inputValue('[aria-label="Link for José Müller"]');
  const rows = await saved(page, 'Save as CSV');
  assert.equal(rows[1], `"José Müller","jose.muller","${address}"`);
  assert.match(rows[2], /^"'=Ina","ina",/, 'a name is no formula');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.keyboard.press('Shift+Tab');
  await enter(page, button('Copy all'));
  await page.waitForSelector('text=Copied');
  assert.ok((await page.evaluate(() => navigator.clipboard.readText())).startsWith(`José Müller\tjose.muller\t${address}\n`));

  await open(page, 'users', 'Users');
  await enter(page, '[aria-label="Search users"]', 'work');
  await page.waitForSelector('li:first-child > a.row:has-text("Worker 0")');
  await page.click(button('Show more'));
  await page.waitForFunction(() => document.querySelectorAll('a.row').length === 52);

  const jose = await visit(t, address);
  const asked = jose.waitForResponse('**/api/v1/account');
  await enter(jose, '[name=password]', PASSWORD);
  await asked;
  await jose.waitForSelector('text=No chats yet');
  assert.equal(await jose.locator('a[href*=console]').count(), 0);
  assert.ok(!(await jose.evaluate(() => performance.getEntries().some(({ name }) => name.includes('console')))));
  await open(jose, '', 'This page is for administrators');
  await assertAccessible(jose, 'no role');
  for (const path of ['overview', 'back-up']) assert.equal((await post(jose, `admin/${path}`, { user: 'jose.muller' })).code, 'not_allowed');
  await (await visit(t, jose.url())).waitForSelector('text=Sign in first');
});

test('a lost device, a role, a recovery and a leaver, and the audit log has them all', LIMIT, async (t) => {
  const [page, paul] = [await join(t, 'oskar', 'Oskar', '--role', 'owner'), await join(t, 'paul', 'Paul Lenz')];
  const phone = await withCode(t, paul, 'paul', { userAgent: 'Mozilla/5.0 (Android 16; Mobile; rv:150.0) Gecko/150.0 Firefox/150.0' });
  const hasLabel = async () => (await post(page, 'admin/user', { user: 'oskar', target: 'paul' })).devices.some(({ label }) => label === 'Firefox on Android');
  while (!(await hasLabel())) await page.evaluate(() => new Promise(requestAnimationFrame));
  const body = JSON.stringify({ user: 'paul', device: 'stolen', password: PASSWORD });
  await fetch(`${server.origin}/api/v1/sign-in/password`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  await enter(page, 'a:has-text("Console")');
  await enter(page, 'nav a:has-text("Users")');
  await enter(page, '[aria-label="Search users"]', 'len');
  await page.waitForFunction(() => document.querySelectorAll('a.row').length === 1);
  await enter(page, 'a.row:has-text("Paul Lenz")');
  await enter(page, '[aria-label="Sign out Firefox on Android"]');
  await page.waitForSelector('dialog[open]');
  await assertAccessible(page, 'confirmation');
  await enter(page, inDialog('Cancel'));
  await page.waitForSelector('[aria-label="Sign out Firefox on Android"]:focus');
  await page.keyboard.press('Enter');
  await enter(page, inDialog('Sign out this device'));
  await phone.waitForSelector('text=This browser was signed out');
  await page.waitForSelector('dialog', { state: 'detached' });
  await enter(page, '[aria-label="Lost or stolen: stolen"]');
  await enter(page, inDialog('Revoke as lost or stolen'));
  await page.waitForSelector('text=The device is locked out');

  await confirm(page, 'Make administrator', 'Change the role', 'The role is changed');
  await open(paul, 'users/oskar', 'Oskar');
  await paul.waitForSelector('text=Only an owner can change');
  assert.equal(await paul.locator('main button').count(), 0);
  await confirm(page, 'Sign out everywhere', 'Sign out everywhere', 'All devices are signed out');
  await enter(paul, 'nav a:has-text("Overview")');
  await paul.waitForSelector('[role=alert]:has-text("The session has ended")');
  await assertAccessible(paul, 'refusal');

  await confirm(page, 'Make a recovery link', 'Make the link', 'The link is made');
  await assertAccessible(page, 'recovery link');
  await paul.goto(await page.inputValue('[aria-label="Link"]'));
  await paul.waitForSelector('text=Welcome back, Paul Lenz');
  await assertAccessible(paul, 'recovery');
  await signInAgain(paul);
  await page.keyboard.press('Escape');
  await confirm(page, 'Suspend', 'Suspend', 'Paul Lenz is suspended');
  await paul.waitForSelector('text=Your account is suspended');
  await enter(page, button('Erase'));
  await enter(page, '[name=word]', 'paul');
  await page.waitForSelector('dialog [role=alert]:has-text("30 days")');
  await assertAccessible(page, 'erasure');
  await page.keyboard.press('Escape');
  await confirm(page, 'Resume', 'Resume', 'Paul Lenz can sign in again');
  await signInAgain(paul);

  await enter(page, 'a:has-text("Changes of this account")');
  await page.waitForSelector('td:has-text("A command")');
  await enter(page, '[name=actor]', 'oskar');
  await page.waitForSelector('td:has-text("A command")', { state: 'detached' });
  const actions = (await saved(page, 'Save as CSV')).slice(1).map((row) => row.split(',').slice(3, 5).join(' ').replaceAll('"', ''));
  assert.deepEqual(actions, ['resume', 'erase', 'suspend', 'recover', 'sign-out', 'role', 'revoke-device', 'retire-device'].map((action) => `${action} paul`));
  assert.equal(await page.locator('tbody tr').count(), actions.length);
});

test('a session without a recent proof is asked for the password or a passkey', LIMIT, async (t) => {
  const first = await join(t, 'rita', 'Rita', '--role', 'administrator');
  const page = await withCode(t, first, 'rita');
  await enter(page, 'a:has-text("Console")');
  await enter(page, 'dialog [name=password]', 'not her password');
  await page.waitForSelector('dialog [role=alert]:has-text("wrong")');
  await assertAccessible(page, 'proof');
  await page.keyboard.press('Escape');
  await enter(page, button('Try again'));
  await enter(page, 'dialog [name=password]', PASSWORD);
  await page.waitForSelector('text=Iris is running');

  const third = await withCode(t, first, 'rita');
  await addAuthenticator(third);
  // The console needs no approval, but the settings are behind it.
  await first.click('text=Type its code');
  await enter(first, '[name=code]', await third.textContent('.approval-code'));
  await third.waitForSelector('.sidebar');
  await first.waitForSelector('.toast:has-text("The new device can read")');
  assert.equal(await first.locator('.new-device').count(), 0, 'an approved device is no news');
  await enter(third, '[aria-label="Settings"]');
  await enter(third, button('Add a passkey'));
  await enter(third, 'dialog [name=password]', PASSWORD);
  await third.waitForSelector('text=Passkey 1');
  await enter(third, button('Change the password'));
  await third.waitForSelector('dialog[open]');
  await assertAccessible(third, 'new password');
  await enter(third, 'dialog [name=password]', 'black coffee at nine');
  await first.waitForSelector('text=You were signed out');
  await enter(first, '[name=password]', 'black coffee at nine');
  await first.waitForSelector('.sidebar');

  // The browser with the passkey gets a session that has given no proof.
  const { code } = await post(first, 'device-code', { user: 'rita' });
  await post(third, 'sign-in/code', { user: 'rita', device: 'fourth', code });
  await enter(third, 'button:text-is("Devices")');
  await enter(third, button('Add a device'));
  await enter(third, inDialog('Confirm with a passkey'));
  await third.waitForSelector('text=within 10 minutes');
  await third.keyboard.press('Escape');
  await enter(third, '[aria-label="Settings"]');
  await enter(third, '[aria-label="Remove passkey 1"]');
  await enter(third, inDialog('Remove the passkey'));
  await third.waitForSelector('text=Passkey 1', { state: 'detached' });
});

test('the overview counts, names a problem with its remedy, and backs up on request', LIMIT, async (t) => {
  const own = await Server.start((directory) => `[backup]\ndirectory = "${directory}/backups"`);
  t.after(() => own.stop());
  const chat = await visit(t, await own.admin('invite', '--user', 'sven', '--role', 'owner'));
  await enter(chat, '[name=password]', PASSWORD);
  await enter(chat, '[aria-label="New chat"]');
  await enter(chat, '[aria-label="Name of a person"]', 'sven');
  for (const text of ['one', 'two']) await enter(chat, FIELD, text);
  await waitForTicks(chat, 'sent', 2);
  await withCode(t, chat, 'sven');
  const page = await chat.context().newPage();
  await page.goto(new URL('/console.html', chat.url()).href);
  for (const text of ['1 person is online', '2 devices are connected', '2 messages in the last minute']) await page.waitForSelector(`li:has-text("${text}")`);
  await page.waitForSelector('.problem:has-text("The last backup has failed: there is no directory"):has(code:text("iris doctor"))');
  mkdirSync(`${own.directory}/backups`);
  await enter(page, button('Back up now'));
  await page.waitForSelector('text=The last one was made just now');
  assert.equal(await page.locator('.problem:has-text("backup")').count(), 0);
  await enter(page, button('Back up now'));
  await page.waitForSelector('[role=alert]:has-text("15 minutes")');
  assert.equal(readdirSync(`${own.directory}/backups`).filter((name) => /^\d{4}-/.test(name)).length, 1);
});

test('a limit is changed, and set back to its default', LIMIT, async (t) => {
  const page = await join(t, 'tara', 'Tara', '--role', 'administrator');
  const limit = async () => (await post(page, 'admin/settings', { user: 'tara' })).limits.find(({ key }) => key === 'group_members');
  await open(page, 'limits', 'Limits');
  await enter(page, '[name=group_members]', '7');
  await page.waitForSelector('text=Saved');
  assert.equal((await limit()).value, 7);
  await page.reload();
  assert.equal(await page.inputValue('[name=group_members]'), '7');
  await page.fill('[name=group_members]', '');
  await enter(page, '[name=name]', 'Example Org');
  await page.waitForSelector('text=Saved');
  assert.equal((await limit()).is_set, false);
  await (await visit(t, new URL('/', page.url()).href)).waitForSelector('text=Sign in to Example Org');
  await (await visit(t, await server.admin('invite', '--user', 'tim'))).waitForSelector('text=Choose how you sign in to Example Org');
});

test('a retention is set after a warning, and lengthened and lifted without one', LIMIT, async (t) => {
  const page = await join(t, 'rhea', 'Rhea', '--role', 'administrator');
  const type = (days) => page.fill('[name=retention_days]', days).then(() => page.press('[name=retention_days]', 'Enter'));
  const saving = async (work) => {
    const [answer] = await Promise.all([page.waitForResponse('**/admin/settings/change'), work()]);
    return (await answer.json()).retention_days;
  };
  await open(page, 'limits', 'Limits');
  await type('365');
  await page.waitForSelector('dialog[open]:has-text("Remove messages after 365 days?")');
  await assertAccessible(page, 'warning about a retention');
  await enter(page, inDialog('Cancel'));
  assert.equal((await post(page, 'admin/settings', { user: 'rhea' })).retention_days, null);
  await type('365');
  assert.equal(await saving(() => enter(page, inDialog('Remove them'))), 365);
  for (const [before, days] of [['365', '400'], ['400', '']]) {
    await page.reload();
    assert.equal(await page.inputValue('[name=retention_days]'), before);
    assert.equal(await saving(() => type(days)), Number(days) || null);
  }
});

test('the quotas for files refuse a file with their reason, and hold up no text', LIMIT, async (t) => {
  const page = await join(t, 'quinn', 'Quinn', '--role', 'administrator');
  await join(t, 'quirin', 'Quirin');
  const chat = await page.context().newPage();
  await chat.goto(page.url());
  await openChat(chat, 'quirin');
  await open(page, 'limits', 'Limits');
  const setLimits = async (user, conversation) => {
    await page.reload();
    await page.getByLabel('Uploads a day, in MiB').fill(user);
    await page.getByLabel('Files of a chat, in MiB').fill(conversation);
    await enter(page, button('Save'));
    await page.waitForSelector('text=Saved');
  };
  const attach = async (name) => {
    await chat.setInputFiles('.composer input[type=file]', { name, mimeType: 'text/plain', buffer: Buffer.alloc(1_500_000, name) });
    await chat.getByRole('textbox', { name: 'Caption' }).press('Enter');
  };
  await setLimits('', '1');
  await attach('first.txt');
  await chat.waitForSelector('text=This chat has no room for more files');
  await setLimits('1', '');
  await attach('second.txt');
  await chat.waitForSelector('text=more than you may still send today');
  await say(chat, 'a text');
  await waitForTicks(chat, 'sent', 1);
  await setLimits('', '');
  await attach('third.txt');
  await waitForText(chat, 'third.txt');
  await waitForTicks(chat, 'sent', 2);
});

test('after a retention, a new device shows one line for the messages that the server has removed', LIMIT, async (t) => {
  const own = await Server.start();
  t.after(() => own.stop());
  const openAs = async (user, now) => {
    const page = await visit(t, 'about:blank');
    await page.clock.setSystemTime(now);
    await page.goto(link(own.origin, user, await own.token(user), recoveryKey(user)));
    await waitForKeys(page);
    return page;
  };
  const [alice, bob] = [await openAs('alice', Date.now()), await openAs('bob', Date.now())];
  await openChat(alice, 'bob');
  for (const text of ['old one', 'old two', 'old three']) await say(alice, text);
  await waitForTicks(alice, 'delivered', 3);
  await Promise.all([alice.close(), bob.close(), own.kill()]);

  const seconds = 31 * 86_400;
  own.environment = clockAhead(seconds);
  await own.start();
  await own.admin('settings', '--set', 'retention_days=30');
  const page = await openAs('bob', Date.now() + seconds * 1000);
  await page.click('.chat-row:has-text("alice")');
  await page.waitForSelector('.change:has-text("Messages removed on the server")');
  await say(page, 'a new one');
  await waitForTicks(page, 'sent', 1);
  assert.equal(await page.locator('.change:has-text("Messages removed on the server")').count(), 1);
  assert.deepEqual(await texts(page), ['a new one']);
  await assertAccessible(page, 'removed messages');
});

test('a group whose suspended owner a restore has brought back gets another', LIMIT, async (t) => {
  const own = await Server.start();
  t.after(() => own.stop());
  const [page, bob] = [await visit(t, await own.admin('invite', '--user', 'uta', '--role', 'owner')), await visit(t, link(own.origin, 'bob', await own.token('bob')))];
  await enter(page, '[name=password]', PASSWORD);
  await enter(bob, '[aria-label="New chat"]');
  await enter(bob, inDialog('New group'));
  for (const user of ['alice', 'uta']) await enter(bob, '[aria-label="Add people"]', user);
  await enter(bob, '[aria-label="Name of the group"]', 'Chess');
  await page.waitForSelector('.chat-row:has-text("Chess")');
  await own.command('backup', '--to', `${own.directory}/backups`);
  await own.admin('suspend', '--user', 'bob');
  await own.kill();
  rmSync(`${own.directory}/data`, { recursive: true });
  await own.command('restore', `${own.directory}/backups`);
  await own.start();

  await open(page, 'groups', 'Groups');
  await page.waitForSelector('text=3 members. Its owner, bob, cannot sign in.');
  await assertAccessible(page, 'groups');
  await enter(page, button('Choose an owner'));
  await page.waitForSelector('select');
  await assertAccessible(page, 'new owner');
  await page.locator('select').press('ArrowDown');
  await enter(page, inDialog('Make owner'));
  await page.waitForSelector('text=Every group has an owner');
  await page.waitForSelector('h1:focus');
  assert.match(await own.admin('audit', '--action', 'group-owner'), /done +group-owner uta .* by uta /);
});

for (const [device, options] of Object.entries({ desktop: {}, phone: PHONE })) {
  test(`no page of the console has a fault that axe finds, or is wider than the screen: ${device}`, LIMIT, async (t) => {
    const page = await visit(t, await server.admin('invite', '--user', device, '--role', 'owner'), options);
    await enter(page, '[name=password]', PASSWORD);
    await enter(page, 'a:has-text("Invite people")');
    await page.fill('textarea', `Maximiliane Wolkenstein-Rodenegg on a ${device}`);
    await enter(page, button('Check the list'));
    await page.waitForSelector('.guest');
    await assertAccessible(page, `${device}, preview`);
    await enter(page, button('Make the links'));
    await page.waitForSelector('table');
    await server.admin('invite', '--user', 'alice');
    const pages = { invite: 'table', overview: '.problem', users: 'a.row', 'users/alice': 'text=Suspension', secrets: '.empty, .rows', groups: '.empty', limits: 'form', audit: 'table' };
    for (const [place, content] of Object.entries(pages)) {
      await open(page, place, '');
      await page.waitForSelector(content);
      await assertAccessible(page, `${device}, ${place}`);
      assert.ok(await page.$eval('main', (main) => main.scrollWidth <= main.clientWidth), place);
    }
  });
}

test('an administrator sees whose files take the room, and frees it, but not that of an owner', LIMIT, async (t) => {
  const owner = await join(t, 'frieda', 'Frieda Lang', '--role', 'owner');
  const page = await join(t, 'fabian', 'Fabian Roth', '--role', 'administrator');
  for (const [sender, to, bytes] of [[owner, 'fabian', 9_000], [page, 'frieda', 3_000_000]]) {
    await openChat(sender, to);
    await sender.setInputFiles('.composer input[type=file]', { name: `for-${to}.bin`, mimeType: 'application/octet-stream', buffer: Buffer.alloc(bytes) });
    await sender.getByRole('textbox', { name: 'Caption' }).press('Enter');
  }
  await page.getByRole('button', { name: 'Save for-fabian.bin' }).waitFor();
  await owner.getByRole('button', { name: 'Save for-frieda.bin' }).waitFor();
  await open(page, 'files', 'Files');
  await page.waitForSelector('.row:first-child:has-text("Fabian Roth"):has-text("MiB in 1 file")');
  await assertAccessible(page, 'files');
  await page.selectOption('main select', '30');
  await page.waitForSelector('text=There are no such files');
  await page.selectOption('main select', '0');
  assert.equal((await post(page, 'admin/files/remove', { user: 'fabian', target: 'frieda', before: Date.now() })).code, 'owners_only');
  await enter(page, '[aria-label="Remove the files of fabian"]');
  await page.waitForSelector('dialog[open]:has-text("MiB in 1 file")');
  await assertAccessible(page, 'removal of files');
  await enter(page, '[name=word]', 'fabian');
  await page.waitForSelector('text=Removed:');
  await page.waitForSelector('main:has(.row:has-text("Frieda Lang")):not(:has(.row:has-text("Fabian Roth")))');
  await owner.getByRole('button', { name: 'Save for-frieda.bin' }).click();
  await owner.waitForSelector('text=This file is no longer on the server');
  await open(page, 'audit/fabian', 'Audit log');
  await page.waitForSelector('tbody :text("Removal of files")');
});
