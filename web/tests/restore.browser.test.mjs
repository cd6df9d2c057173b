// What a writer sees of a restore that the client cannot repair by itself.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launch } from './browser.mjs';
import { Device, LAPTOP } from './colleague.mjs';
import { Leaks } from './leaks.mjs';
import { Organisation } from './organisation.mjs';

test('a message whose readers have changed is shown as lost until it is sent again, and a former member gets a grey line', { timeout: 300_000 }, async (t) => {
  const organisation = await Organisation.start();
  const world = { organisation, browser: await launch(), leaks: new Leaks(), errors: [] };
  t.after(() => world.browser.close().then(() => organisation.stop()));
  const join = async (name) => {
    const user = name.toLowerCase();
    const device = await Device.create(world, { user, password: 'marmalade kite 71' }, 'laptop', LAPTOP);
    await device.use(() => device.choosePassword(), await organisation.link('invite', '--user', user, '--name', name));
    return device;
  };
  const inTeam = (device, work) => device.use(() => device.openChat('Team').then(() => work(device.page)));
  const alice = await join('Alice');
  const bob = await join('Bob');
  const carol = await join('Carol');
  await join('Dave');
  await bob.use(() => bob.createGroup('Team', ['Alice', 'Carol']).then(() => bob.write('Hello')));
  await organisation.backUp();
  await inTeam(carol, async (page) => {
    await carol.press('Info');
    await carol.press('Leave group');
    await page.waitForSelector('text=You are not in this group any more');
  });
  await inTeam(alice, async (page) => {
    await page.waitForSelector('.change:has-text("Carol left")');
    await alice.write('The minutes');
  });

  await organisation.restore();
  await inTeam(bob, async (page) => {
    await bob.press('Info');
    await page.getByLabel('Name of a person to bring in').fill('Dave');
    await bob.press('Add');
    await page.waitForSelector('.member:has-text("Dave")');
  });
  await inTeam(alice, async (page) => {
    const lost = page.locator('.message', { hasText: 'The minutes' }).filter({ hasText: 'Lost by the server' });
    await lost.waitFor();
    await page.reload();
    await lost.waitFor();
    await page.waitForSelector('.about-keys:has-text("Carol was no longer in this group")');
    assert.equal(await page.locator('.is-alarm').count(), 0);
    await alice.press('Send again');
    await lost.waitFor({ state: 'detached' });
    await page.waitForSelector('.message:not(.is-waiting):has-text("The minutes")');
  });
  await inTeam(bob, async (page) => {
    await page.waitForSelector('.bubble:has-text("The minutes")');
    assert.deepEqual((await bob.screen()).texts, ['Hello', 'The minutes']);
  });
  assert.deepEqual(world.errors, []);
});
