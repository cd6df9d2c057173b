// The habits that people bring from other messengers, in a real browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addAuthenticator } from './browser.mjs';
import { FIELD, createGroup, openChat, say, texts, waitForKeys, waitForText } from './pages.mjs';
import { PHONE, assertAccessible, enter, join, visit } from './people.mjs';
import { LIMIT, browser, server } from './world.mjs';

const inDialog = (name) => `dialog[open] button:text-is("${name}")`;

function post(page, path, body) {
  const send = ([url, text]) => fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: text }).then((answer) => answer.json());
  return page.evaluate(send, [`/api/v1/${path}`, JSON.stringify(body)]);
}

test('a chat follows the keyboard, the own message and the clock', LIMIT, async (t) => {
  const profile = await browser.profile({ viewport: { width: 900, height: 420 } });
  t.after(() => profile.close());
  await profile.clock.install();
  const page = await browser.open(profile, server, 'alice');
  await openChat(page, 'bob');
  const long = 'line\n'.repeat(40).trim();
  await say(page, long);
  await page.waitForSelector('[data-seq]');

  await page.fill(FIELD, 'Thanks ');
  // The list of emoji arrives only after Enter, as on a slow network.
  await page.evaluate(() => {
    const ask = window.fetch;
    const released = new Promise((resolve) => {
      window.releaseEmoji = resolve;
    });
    window.fetch = (url, options) => (String(url).includes('emoji-') ? released.then(() => ask(url, options)) : ask(url, options));
  });
  await enter(page, 'button[aria-label="Emoji"]');
  await page.waitForSelector('[aria-label="Search emoji"]:focus');
  await page.keyboard.type('heart');
  await page.keyboard.press('Enter');
  await page.evaluate(() => window.releaseEmoji());
  await page.waitForSelector('.emoji:first-child:focus');
  await page.keyboard.press('ArrowRight');
  const emoji = await page.textContent('.emoji:focus');
  await page.keyboard.press('Enter');
  await page.waitForSelector(`${FIELD}:focus`);
  assert.equal(await page.inputValue(FIELD), `Thanks ${emoji}`);
  assert.deepEqual(await texts(page), [long]);

  await page.$eval('.timeline', (box) => box.scrollTo(0, 500));
  await page.waitForSelector('.to-end');
  assert.ok(await page.$eval('.day', (day) => day.getBoundingClientRect().bottom < day.closest('.timeline').getBoundingClientRect().top), 'the date covers no text');
  await page.keyboard.press('Enter');
  await waitForText(page, 'Thanks');
  await page.waitForFunction(() => [...document.querySelectorAll('.message')].at(-1).getBoundingClientRect().bottom < innerHeight);

  await page.waitForSelector('.message:not(.is-waiting):has-text("Thanks")');
  await page.clock.fastForward('24:00:00');
  await page.waitForSelector('.day:has-text("Yesterday")');
  await page.waitForSelector('.chat-row-time:text-is("Yesterday")');
});

test('a pasted list is corrected before anything is made, survives a reload, and becomes a group of everybody', LIMIT, async (t) => {
  const page = await join(t, 'olga', 'Olga Berg', '--role', 'owner');
  await page.goto(new URL('/console.html#invite', page.url()).href);
  await page.fill('[name=names]', 'Name\tE-mail\nИван Петров\t\n李明\tming@example.org\nOlga\to@example.org\nEv\u202eil\t\nPrinter\t');
  await page.click('button:has-text("Check the list")');
  await page.waitForSelector('h2:text-is("3 accounts will be made")');
  assert.equal((await post(page, 'admin/user', { user: 'olga', target: 'ivan.petrov' })).code, 'no_account');
  await page.waitForSelector('.guest:has-text("hides or reverses text")');
  await page.click('[aria-label="Leave out Printer"]');
  await page.click('[aria-label="Correct Olga"]');
  await assertAccessible(page, 'correction');
  await enter(page, 'dialog [name=user]', 'Olga2');
  await page.waitForSelector('.guest:has-text("olga2")');
  await page.reload();
  await page.click('button:has-text("Make the links")');
  await page.waitForSelector('text=3 links are made');
  const link = await page.inputValue('[aria-label="Link for 李明"]');
  assert.match(link, /#link=ming:/);
  await page.reload();
  assert.equal(await page.inputValue('[aria-label="Link for 李明"]'), link);

  await page.click('a:has-text("Chats")');
  await waitForKeys(page);
  await page.click('[aria-label="New chat"]');
  await page.waitForSelector('.pick:has-text("Иван Петров")');
  await page.click('.dialog >> text=New group');
  await page.fill('[aria-label="Name of the group"]', 'All of us');
  await page.press('[aria-label="Add people"]', 'Enter');
  await page.click('.pick:has-text("Everybody")');
  await page.waitForSelector('.chip:has-text("李明")');
  await assertAccessible(page, 'everybody');
  const { users } = await post(page, 'users/list', { user: 'olga' });
  await page.click('text=Create group');
  await page.waitForSelector(`.bar-status:text-is("${users.length} members")`);

  // A group that exists offers everybody, too, and asks first.
  await createGroup(page, 'Latecomers', []);
  await page.click('[aria-label="Info"]');
  await page.waitForSelector('[aria-label="Members"] h3:text-is("1 member")');
  await page.focus('[aria-label="Name of a person to bring in"]');
  await page.click('.pick:has-text("Everybody")');
  await page.waitForSelector(`dialog[open] p:has-text("${users.length - 1} people are not in this group")`);
  assert.equal(await page.locator('.member').count(), 1);
  await page.click(inDialog('Add everybody'));
  await page.waitForSelector(`[aria-label="Members"] h3:text-is("${users.length} members")`);
  await page.waitForSelector('.pick:has-text("Everybody")', { state: 'detached' });
});

test('description and permissions of a group change, and nothing that cannot be undone takes one click', LIMIT, async (t) => {
  const profile = await browser.profile();
  t.after(() => profile.close());
  const owner = await browser.open(profile, server, 'dora');
  const member = await browser.open(profile, server, 'emil');
  await createGroup(owner, 'Garden', ['emil']);
  await say(owner, 'Before Fritz');
  await member.click('.chat-row:has-text("Garden")');
  await member.waitForSelector('.bar-status:text-is("2 members")');
  await owner.click('[aria-label="Info"]');
  await owner.click('text=Add a description');
  await owner.fill('dialog [name=description]', 'Roses\nand tulips');
  await owner.click(inDialog('Save'));
  await owner.click('summary:text-is("Permissions")');
  for (const label of ['New members see older messages', 'Only admins write']) await owner.getByLabel(label).check();
  await member.waitForSelector('text=Only admins write in this group.');

  const newcomer = await browser.open(profile, server, 'fritz');
  await enter(owner, '[aria-label="Name of a person to bring in"]', 'fritz');
  await owner.waitForSelector('.bar-status:text-is("3 members")');
  await newcomer.click('.chat-row:has-text("Garden")');
  await waitForText(newcomer, 'Before Fritz');

  for (const choice of ['owner', 'remove']) {
    await owner.selectOption('[aria-label="Role of emil"]', choice);
    await owner.click(inDialog('Cancel'));
    assert.equal(await owner.inputValue('[aria-label="Role of emil"]'), 'member');
  }
  await member.click('[aria-label="Info"]');
  await member.waitForSelector('.group-description:has-text("and tulips")');
  await member.click('text=Leave group');
  await member.click(inDialog('Cancel'));
  assert.equal(await member.locator('.change:has-text("left")').count(), 0);
  await member.click('text=Leave group');
  await member.click(inDialog('Leave'));
  await owner.waitForSelector('.bar-status:text-is("2 members")');
  browser.assertNoErrors();
});

test('names change in Settings and in the console, and colleagues see a suspension', LIMIT, async (t) => {
  const owner = await join(t, 'gina', 'Gina', '--role', 'owner');
  const page = await join(t, 'hans', 'Hans');
  await page.click('[aria-label="Settings"]');
  await page.click('text=Change your name');
  await enter(page, 'dialog [name=name]', 'Ha\u202ens');
  await page.waitForSelector('[role=alert]:has-text("hides or reverses text")');
  await assertAccessible(page, 'name');
  await enter(page, 'dialog [name=name]', 'Hans Meier');
  await page.waitForSelector('.person-card strong:has-text("Hans Meier")');

  await owner.goto(new URL('/console.html#users/hans', owner.url()).href);
  await owner.waitForSelector('h1:text-is("Hans Meier")');
  await owner.click('text=Change the name');
  await enter(owner, 'dialog [name=name]', 'Hans Maier');
  await owner.waitForSelector('h1:text-is("Hans Maier")');

  await owner.click('a:has-text("Chats")');
  await waitForKeys(owner);
  await openChat(owner, 'hans');
  await say(owner, 'Hello');
  await page.click('.chat-row');
  await say(page, 'Hello, too');
  await owner.waitForSelector('.bar-status.is-online');
  await server.admin('suspend', '--user', 'hans');
  await owner.waitForSelector('.bar-status:text-is("account suspended")');
});

test('links survive a reload, and a passkey of a password manager signs in without naming its user', LIMIT, async (t) => {
  const page = await visit(t, await server.admin('invite', '--user', 'ines.roth', '--name', 'Ines'));
  await addAuthenticator(page);
  await page.addInitScript(() => {
    for (const method of ['getPublicKey', 'getPublicKeyAlgorithm', 'getAuthenticatorData']) delete AuthenticatorAttestationResponse.prototype[method];
    delete PublicKeyCredential.prototype.getClientExtensionResults;
  });
  await page.waitForSelector('text=Welcome, Ines');
  await page.reload();
  await page.click('text=Use a passkey');
  await waitForKeys(page);

  const { code } = await post(page, 'device-code', { user: 'ines.roth' });
  const phone = await visit(t, new URL(`/#code=ines.roth:${code}`, page.url()).href, PHONE);
  await phone.waitForSelector('text=Sign in as ines.roth?');
  await phone.reload();
  await phone.click('text=Sign in on this device');
  await phone.waitForSelector('.approval-code');
  await phone.reload();
  await phone.waitForSelector('.approval-code');

  await page.context().clearCookies();
  await page.reload();
  const [asked] = await Promise.all([page.waitForRequest('**/passkey-user'), page.click('text=Sign in with a passkey')]);
  assert.ok(!Buffer.from(asked.postDataJSON().user_handle, 'base64url').includes('ines.roth'));
  await page.waitForSelector('.sidebar');
});
