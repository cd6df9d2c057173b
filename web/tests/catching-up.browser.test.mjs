// Catching up after a holiday, and times without notifications.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { AXE } from './axe.mjs';
import { FIELD, openGroup, say, waitForText, waitForTicks } from './pages.mjs';
import { button, SMALL_PHONE } from './pairs.mjs';
import { assertAccessible } from './people.mjs';
import { closeAll, connect, itemWhen, live } from './sdkclient.mjs';
import { browser, LIMIT, server } from './world.mjs';

after(closeAll);

const HOUR_MS = 3_600_000;
const SCREENS = [
  ['desk', 'on a desktop', {}],
  ['phone', 'on a phone', { ...SMALL_PHONE, colorScheme: 'dark' }],
];

async function look(page, name) {
  await assertAccessible(page, name);
  if (process.env.IRIS_SCREENSHOTS) await page.screenshot({ path: `${process.env.IRIS_SCREENSHOTS}/${name}.png`, animations: 'disabled' });
}

/** Returns the page of a member of the groups "Team" and "Lunch", and a colleague's client. */
async function colleagues(t, user, options) {
  const profile = await browser.profile(options);
  t.after(() => profile.close());
  await profile.addInitScript(AXE);
  const page = await browser.open(profile, server, user);
  const colleague = await connect(server, `${user}-colleague`, 'laptop');
  await live(colleague);
  const [team, lunch] = await Promise.all(['Team', 'Lunch'].map((name) => colleague.groups.create({ name, members: [user], policy: ['admins_add'] })));
  const send = async (group, text) => (await (await colleague.send({ group, text })).done).sent;
  return { profile, page, colleague, team, lunch, send };
}

function row(page, name) {
  return page.locator('.chat-row', { has: page.locator('.chat-row-name', { hasText: name }) });
}

async function toList(page) {
  if (await button(page, 'All chats').isVisible()) await button(page, 'All chats').click();
}

for (const [screen, place, options] of SCREENS) {
  test(`the mentions among many unread messages are found, and the rest is marked as read, ${place}`, LIMIT, async (t) => {
    const user = `back-${screen}`;
    const { page, colleague, team, lunch, send } = await colleagues(t, user, options);
    const chatter = (count) => Promise.all(Array.from({ length: count }, (_, at) => send(team, `Progress ${at}`)));
    await chatter(40);
    await send(team, `@${user} can you sign this?`);
    await chatter(40);
    const mistaken = await send(team, `@${user} wrong chat`);
    await send(team, '@all we have moved to the third floor');
    await chatter(40);
    await (await colleague.delete({ group: team }, { from: colleague.user, id: mistaken.id })).done;
    await send(lunch, 'Soup today');
    await row(page, 'Lunch').getByText('Soup today').waitFor();
    await row(page, 'Team').getByLabel('You were mentioned').waitFor();
    assert.equal(await row(page, 'Lunch').getByLabel('You were mentioned').count(), 0);

    await openGroup(page, 'Team');
    const next = button(page, 'To the next mention');
    await page.locator('.to-end .badge', { hasText: /^2$/ }).waitFor();
    await look(page, `mention-${screen}-before`);
    await next.click();
    await page.locator('.is-found', { hasText: 'can you sign this?' }).waitFor();
    await page.locator('.to-end .badge', { hasText: /^1$/ }).waitFor();
    await next.click();
    await page.locator('.is-found .mention.is-me', { hasText: '@all' }).waitFor();
    await next.waitFor({ state: 'detached' });
    await look(page, `mention-${screen}-after`);

    await page.fill(FIELD, '@al');
    await page.getByRole('option', { name: /Everybody in this group/ }).waitFor();
    await look(page, `mention-${screen}-offer`);
    await say(page, '@all thanks');
    await page.locator('.is-own .mention', { hasText: '@all' }).waitFor();
    assert.equal((await itemWhen(colleague, { group: team }, ({ text }) => text === '@all thanks')).mentions_all, true);
    assert.deepEqual((await colleague.mentions()).map(({ item }) => item.text), ['@all thanks']);

    await button(page, 'Info').click();
    await button(page, 'Mark as unread').click();
    await row(page, 'Team').getByLabel('Marked as unread').waitFor();
    await page.reload();
    await row(page, 'Team').getByLabel('Marked as unread').waitFor();
    await button(page, 'Unread').click();
    await page.getByText('2 unread chats').waitFor();
    await look(page, `unread-${screen}`);
    await button(page, 'Mark all read').click();
    await page.getByText('Nothing is unread.').waitFor();
    assert.equal(await page.locator('.chat-row').count(), 0);
    const other = await connect(server, user, 'other', { encryption: false });
    await live(other);
    const isRead = async () => (await other.conversations()).every((chat) => chat.unread === 0 && !chat.marked_unread);
    // The page shows the marks before the server has them.
    while (!(await isRead())) await new Promise((resolve) => setImmediate(resolve));
    browser.assertNoErrors();
  });

  test(`a mute ends by itself, quiet hours hold on all devices, and notes stay private, ${place}`, LIMIT, async (t) => {
    const user = `quiet-${screen}`;
    const { page, team, send } = await colleagues(t, user, { ...options, timezoneId: 'Europe/Berlin' });
    const other = await connect(server, user, 'other', { encryption: false });
    await live(other);
    // This device's clock is a day slow.
    await page.clock.install({ time: Date.now() - 24 * HOUR_MS });
    await page.reload();
    await send(team, 'hello');
    await openGroup(page, 'Team');
    await button(page, 'Info').click();
    await page.getByRole('switch', { name: 'Mute', exact: true }).click();
    await page.getByLabel('For how long').selectOption('3600');
    await page.locator('option', { hasText: /^Until/ }).waitFor({ state: 'attached' });
    await look(page, `mute-${screen}`);
    const { muted_until } = (await other.conversations()).find(({ group }) => group === team);
    assert.ok(Math.abs(muted_until - Date.now() - HOUR_MS) < HOUR_MS / 10, `the mute ends at ${new Date(muted_until)}`);
    await other.flag({ group: team }, { mute_until: Date.now() + 2_000 });
    await page.clock.fastForward(2 * 60_000);
    await page.getByRole('switch', { name: 'Mute', exact: true, checked: false }).waitFor();
    await page.locator('.panel [aria-label="Close"]').click();
    await toList(page);

    await button(page, 'Settings').click();
    await button(page, 'Change quiet hours').click();
    await page.getByLabel('From').fill('21:30');
    for (const day of ['Sat', 'Sun']) await button(page, day).click();
    await look(page, `quiet-${screen}-dialog`);
    await button(page, 'Save').click();
    await page.getByText('21:30 to 07:00, Saturday, Sunday').waitFor();
    const { spans, zone, offsets } = await other.quietHours.read();
    assert.deepEqual([spans.length, zone, offsets.length], [9, 'Europe/Berlin', 5]);
    await page.getByLabel('Pause notifications').selectOption('3600');
    await page.locator('option', { hasText: /^Until/ }).waitFor({ state: 'attached' });
    await page.getByLabel('Pause notifications').scrollIntoViewIfNeeded();
    await look(page, `quiet-${screen}-settings`);
    await page.locator('.panel [aria-label="Close"]').click();
    await page.getByText(/^Notifications are paused until/).waitFor();
    await look(page, `quiet-${screen}-list`);
    await other.quietHours.schedule([]);
    await other.quietHours.pause(0);
    await page.locator('.quiet-banner').waitFor({ state: 'detached' });

    await button(page, 'New chat').first().click();
    await look(page, `notes-${screen}-offer`);
    await page.getByRole('dialog').getByRole('button', { name: 'Notes to self' }).click();
    await say(page, 'Buy milk');
    await waitForText(page, 'Buy milk');
    await waitForTicks(page, 'sent', 1);
    await look(page, `notes-${screen}`);
    const note = (await other.conversations()).find((chat) => chat.with === user);
    assert.deepEqual([note.unread, note.last.text], [0, null]);
    browser.assertNoErrors();
  });
}
