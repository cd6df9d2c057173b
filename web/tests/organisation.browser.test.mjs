// Open and default groups, pictures and pins. With IRIS_SCREENSHOTS, pictures of the screens go into that folder.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { choose, message } from './hands.mjs';
import { createGroup, FIELD, openGroup, say, texts, waitForKeys, waitForText, waitForTicks } from './pages.mjs';
import { button, SMALL_PHONE } from './pairs.mjs';
import { assertAccessible, enter, join, PASSWORD, visit } from './people.mjs';
import { drawPicture } from './pictures.mjs';
import { TestProvider } from './provider.mjs';
import { LIMIT, server } from './world.mjs';

const GERMAN_PHONE = { ...SMALL_PHONE, locale: 'de-DE' };

/** Follows an invitation link on a phone in German. */
async function arriveOnPhone(t, link) {
  const page = await visit(t, link, GERMAN_PHONE);
  await enter(page, '[name=password]', PASSWORD);
  await page.waitForSelector('.sidebar');
  return page;
}

/** Opens the group on the screen to all colleagues. */
async function openToColleagues(page) {
  await button(page, 'Info').click();
  await page.getByRole('switch', { name: 'Open to all colleagues' }).click();
  await assertAccessible(page, 'open the group');
  await button(page, 'Open the group').click();
  await waitForText(page, 'I have opened this group. Every colleague can join it and read all its messages.');
}

/** Takes a page off the network until the returned function is called. */
async function leave(page) {
  const address = page.url();
  await page.goto('about:blank');
  return () => page.goto(address).then(() => waitForKeys(page));
}

test('an invited newcomer finds the default group with its history while everybody else is offline', LIMIT, async (t) => {
  const owner = await join(t, 'olga', 'Olga Richter', '--role', 'owner');
  await button(owner, 'Create it').waitFor();
  await assertAccessible(owner, 'offer of a default group');
  await button(owner, 'Create it').click();
  await assertAccessible(owner, 'new default group');
  await button(owner, 'Create group').click();
  await owner.getByText('Open group · 1 member').waitFor();
  await say(owner, 'The office is closed on Friday');
  await waitForTicks(owner, 'sent', 2);

  const link = await server.admin('invite', '--user', 'nina', '--name', 'Nina Vogel');
  await owner.locator('.change', { hasText: 'Nina Vogel joined' }).waitFor();
  await say(owner, 'Welcome, Nina');
  await waitForTicks(owner, 'sent', 3);
  assert.equal(await owner.locator('.change', { hasText: 'asked to join' }).count(), 0);
  await owner.getByRole('button', { name: 'Encrypted end to end' }).click();
  await owner.getByText('can join and read everything here').waitFor();
  await assertAccessible(owner, 'lock of an open group');
  await owner.goto(new URL('/console.html#groups', owner.url()).href);
  await owner.locator('.row', { hasText: 'Everybody' }).getByText('Default', { exact: true }).waitFor();
  await assertAccessible(owner, 'console groups');

  const nina = await arriveOnPhone(t, link);
  await openGroup(nina, 'Everybody');
  await waitForText(nina, 'The office is closed on Friday');
  await waitForText(nina, 'Welcome, Nina');
  await assertAccessible(nina, 'default group on a phone');

  await owner.goto(new URL('/console.html#users/nina', owner.url()).href);
  await button(owner, 'Make a guest').click();
  await owner.locator('dialog').getByRole('button', { name: 'Make a guest' }).click();
  await owner.getByText('Nina Vogel is a guest').waitFor();
  await assertAccessible(owner, 'console guest');

  await owner.goto(new URL('/console.html#invite', owner.url()).href);
  await owner.fill('[name=names]', 'Gary');
  await button(owner, 'Check the list').click();
  await owner.getByRole('switch', { name: 'Invite as guests' }).check();
  await assertAccessible(owner, 'invitation of a guest');
  await button(owner, 'Make the links').click();
  await owner.getByRole('textbox', { name: 'Link for Gary' }).waitFor();
  await owner.goto(new URL('/console.html#users/gary', owner.url()).href);
  await owner.getByText('Gary is a guest').waitFor();
});

test('a colleague waits for a member, and what she writes meanwhile is sent afterwards', LIMIT, async (t) => {
  const paul = await join(t, 'paul', 'Paul Brandt');
  await createGroup(paul, 'Running', []);
  await say(paul, 'Tuesdays at six');
  await openToColleagues(paul);
  await button(paul, 'Add a description').click();
  await paul.fill('.field[name=description]', 'Once around the lake, at any pace.');
  await button(paul, 'Save').click();
  await paul.locator('.change', { hasText: 'description' }).waitFor();
  await assertAccessible(paul, 'details of an open group');
  const comeBack = await leave(paul);

  const rita = await arriveOnPhone(t, await server.admin('invite', '--user', 'rita', '--name', 'Rita Lang'));
  await button(rita, 'Neuer Chat').first().click();
  await rita.locator('dialog').getByRole('button', { name: 'Gruppen entdecken' }).click();
  await button(rita, 'Beitreten: „Running“').waitFor();
  await assertAccessible(rita, 'browse groups on a phone');
  await button(rita, 'Beitreten: „Running“').click();
  await rita.getByText('Du wirst eingelassen, sobald ein Mitglied online ist.').waitFor();
  await rita.fill(FIELD, 'May I come along?');
  await button(rita, 'Senden').click();
  await rita.getByText('sobald du eingelassen bist').waitFor();
  await assertAccessible(rita, 'waiting to be let in');

  await comeBack();
  await waitForText(rita, 'Tuesdays at six');
  await openGroup(paul, 'Running');
  await waitForText(paul, 'May I come along?');
  assert.equal(await rita.locator('.composer-note').count(), 0);
  await assertAccessible(rita, 'let in');
});

test('somebody who comes by single sign-on joins a group by herself', { timeout: 180_000 }, async (t) => {
  const provider = await TestProvider.start('create = true\ncreate_groups = ["staff"]');
  t.after(() => provider.stop());
  const arrive = async (subject, name) => {
    provider.users.set(subject, { preferred_username: subject, name, groups: ['staff'] });
    const page = await visit(t, provider.origin, { ignoreHTTPSErrors: true });
    await button(page, 'Sign in with Example Org').click();
    await page.fill('[name=login]', subject);
    await page.click('button', { noWaitAfter: true });
    await waitForKeys(page);
    return page;
  };
  const anna = await arrive('anna', 'Anna Schmidt');
  await button(anna, 'New chat').first().click();
  await button(anna, 'New group').click();
  await anna.getByLabel('Name of the group').fill('Design');
  await anna.getByRole('switch', { name: 'Open to all colleagues' }).click();
  await assertAccessible(anna, 'new open group');
  await button(anna, 'Create group').click();
  await anna.waitForSelector(FIELD);
  await say(anna, 'The new logo is blue');

  const ben = await arrive('ben', 'Ben Weber');
  await ben.locator('.list-empty').getByRole('button', { name: 'Browse groups' }).waitFor();
  await assertAccessible(ben, 'no chats yet');
  await ben.locator('.list-empty').getByRole('button', { name: 'Browse groups' }).click();
  await button(ben, 'Join “Design”').waitFor();
  await assertAccessible(ben, 'browse groups');
  await button(ben, 'Join “Design”').click();
  await waitForText(ben, 'The new logo is blue');
  await say(ben, 'I like it');
  await waitForText(anna, 'I like it');
});

test('an admin shows the older messages to a present member', LIMIT, async (t) => {
  const [sven, tina] = [await join(t, 'sven', 'Sven Koch'), await join(t, 'tina', 'Tina Roth')];
  await createGroup(sven, 'Budget', []);
  await say(sven, 'Before Tina');
  await waitForTicks(sven, 'sent', 1);
  await button(sven, 'Info').click();
  await enter(sven, '[aria-label="Name of a person to bring in"], .inline-form [placeholder="Name of a person"]', 'tina');
  await openGroup(tina, 'Budget');
  await tina.getByText('Earlier messages are not shown to you.').waitFor();
  assert.deepEqual(await texts(tina), []);
  await sven.getByText('Permissions').click();
  await sven.getByRole('switch', { name: 'New members see older messages' }).click();
  await button(sven, 'Also for present members').click();
  await assertAccessible(sven, 'share the history');
  await button(sven, 'Show older messages').click();
  await waitForText(tina, 'Before Tina');
  await tina.locator('.change', { hasText: 'Sven Koch shared the older messages with the group' }).waitFor();
  assert.equal(await tina.locator('.change', { hasText: 'Sven Koch changed the settings: new members see older messages' }).count(), 1);
  await assertAccessible(tina, 'the shared history');
});

test('people and groups get pictures, and messages are pinned', LIMIT, async (t) => {
  const udo = await join(t, 'udo', 'Udo Klein');
  const vera = await arriveOnPhone(t, await server.admin('invite', '--user', 'vera', '--name', 'Vera Wolf'));
  const choosePicture = (buffer) => udo.setInputFiles('dialog [type=file]', { name: 'me.png', mimeType: 'image/png', buffer });
  await button(udo, 'Settings').click();
  await button(udo, 'Add a picture').click();
  await choosePicture(Buffer.from('no picture'));
  await udo.getByText('cannot read that file as a picture').waitFor();
  await choosePicture(await drawPicture(udo, 900, 600, 'image/png'));
  await udo.getByAltText('The new picture').waitFor();
  await assertAccessible(udo, 'choose a picture');
  await button(udo, 'Save').click();
  await udo.locator('.person-card .avatar img').waitFor();

  await createGroup(udo, 'Kitchen', ['vera']);
  await button(udo, 'Info').click();
  await button(udo, 'Add a picture').click();
  await choosePicture(await drawPicture(udo, 300, 700, 'image/png'));
  await udo.getByAltText('The new picture').waitFor();
  await button(udo, 'Save').click();
  await udo.locator('.person-big .avatar img').waitFor();
  await udo.locator('dialog').waitFor({ state: 'detached' });
  for (const text of ['The code of the door is 4711', 'Friday is cake day']) {
    await say(udo, text);
    await choose(udo, text, 'Pin for everybody');
    await udo.locator('.pin-line', { hasText: text }).waitFor();
  }
  await assertAccessible(udo, 'pins');

  await openGroup(vera, 'Kitchen');
  await vera.locator('.conversation .bar .avatar img').waitFor();
  const face = message(vera, 'The code of the door').locator('.avatar img');
  assert.deepEqual(await face.evaluate((image) => image.decode().then(() => [image.naturalWidth, image.naturalHeight])), [256, 256]);
  await button(vera, 'Alle 2').waitFor();
  await assertAccessible(vera, 'pins on a phone');
  await button(vera, 'Alle 2').click();
  await assertAccessible(vera, 'list of pins on a phone');
  await vera.locator('.pin-list').getByText('4711').click();

  await vera.getByLabel('Alle Chats').click();
  await choose(udo, 'Friday is cake day', 'Delete for everybody');
  await udo.locator('dialog').getByRole('button', { name: 'Delete for everybody' }).click();
  await vera.locator('.chat-row', { hasText: 'cake day' }).waitFor({ state: 'detached' });
  await openGroup(vera, 'Kitchen');
  assert.match(await vera.locator('.pin-line').textContent(), /4711/);
  await choose(udo, 'The code of the door', 'Unpin');
  await vera.locator('.pin-bar').waitFor({ state: 'detached' });
});
