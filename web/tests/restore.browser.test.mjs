// What a writer sees of a restore that the client cannot repair by itself.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launch } from './browser.mjs';
import { Device, LAPTOP } from './colleague.mjs';
import { Leaks } from './leaks.mjs';
import { Organisation } from './organisation.mjs';

test('a message whose readers have changed is shown as lost until it is sent again, and a former member gets a grey line', { timeout: 300_000 }, async (t) => {
  const organisation = await Organisation.start();
  const world = { organisation, browser: await launch(), leaks: new Leaks(), errors: [], trouble: [] };
  t.after(() => world.browser.close().then(() => organisation.stop()));
  const join = async (name) => {
    const user = name.toLowerCase();
    const device = await Device.create(world, { user, password: 'marmalade kite 71' }, 'laptop', LAPTOP);
    await device.use(() => device.chooseCredential(), await organisation.link('invite', '--user', user, '--name', name));
    return device;
  };
  const inChat = (device, title, work) => device.use(() => device.openChat(title).then(() => work(device.page)));
  const alice = await join('Alice');
  const bob = await join('Bob');
  const carol = await join('Carol');
  await join('Dave');
  await bob.use(async () => {
    await bob.createGroup('Team', ['Alice', 'Carol']);
    await bob.write('Hello, team');
    await bob.createGroup('Board', ['Alice']);
    await bob.write('Hello');
  });
  await organisation.backUp();
  await inChat(carol, 'Team', async (page) => {
    await carol.press('Info');
    await carol.press('Leave group');
    await page.click('dialog button:text-is("Leave")');
    await page.waitForSelector('text=You are not in this group any more');
  });
  await inChat(alice, 'Team', async (page) => {
    await page.waitForSelector('.change:has-text("Carol left")');
    await alice.write('Just the two of us');
    await alice.openChat('Board');
    await alice.write('The minutes');
  });

  await organisation.restore();
  await inChat(bob, 'Board', async (page) => {
    await bob.press('Info');
    await page.getByLabel('Name of a person to bring in').fill('Dave');
    await bob.press('Add');
    await page.waitForSelector('.member:has-text("Dave")');
  });
  await inChat(alice, 'Board', async (page) => {
    const lost = page.locator('.message', { hasText: 'The minutes' }).filter({ hasText: 'Lost by the server' });
    await lost.waitFor();
    await page.reload();
    await lost.waitFor();
    await alice.picture('lost by the server');
    await alice.press('Send again');
    await lost.waitFor({ state: 'detached' });
    await page.waitForSelector('.message:not(.is-waiting):has-text("The minutes")');
    assert.equal(await page.locator('.is-alarm').count(), 0);
    await alice.openChat('Team');
    await page.waitForSelector('.about-keys:has-text("Carol was no longer in this group")');
    await page.waitForSelector('.bubble:has-text("Just the two of us")');
    await alice.picture('a former member');
    assert.equal(await page.locator('.is-alarm').count(), 0);
  });
  await inChat(bob, 'Board', async (page) => {
    await page.waitForSelector('.bubble:has-text("The minutes")');
    assert.deepEqual((await bob.screen()).texts, ['Hello', 'The minutes']);
  });
  assert.deepEqual(world.errors, []);
});
