// What a writer sees of a restore that the client cannot repair by itself.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AXE, faults } from './axe.mjs';
import { launch } from './browser.mjs';
import { Device, LAPTOP } from './colleague.mjs';
import { choose, message } from './hands.mjs';
import { Leaks } from './leaks.mjs';
import { Organisation } from './organisation.mjs';

const LIMIT = { timeout: 300_000 };

/** Starts a server and a browser. `join` invites a person, and returns her laptop. */
async function start(t) {
  const organisation = await Organisation.start();
  const world = { organisation, browser: await launch(), leaks: new Leaks(), errors: [], trouble: [] };
  t.after(() => world.browser.close().then(() => organisation.stop()));
  const join = async (name) => {
    const user = name.toLowerCase();
    const device = await Device.create(world, { user, password: 'marmalade kite 71' }, 'laptop', LAPTOP);
    await device.use(() => device.chooseCredential(), await organisation.link('invite', '--user', user, '--name', name));
    return device;
  };
  return { organisation, world, join };
}

function inChat(device, title, work) {
  return device.use(() => device.openChat(title).then(() => work(device.page)));
}

test('a message whose readers have changed is shown as lost until it is sent again, and a former member gets a grey line', LIMIT, async (t) => {
  const { organisation, world, join } = await start(t);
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

test('a deletion that rested on a lost agreement is shown as lost, and works again after the next agreement', LIMIT, async (t) => {
  const { organisation, world, join } = await start(t);
  const alice = await join('Alice');
  const former = await join('Bob');
  await former.use(async () => {
    await former.beginChat('Alice');
    await former.write('My password');
  });
  await inChat(alice, 'Bob', (page) => message(page, 'My password').waitFor());
  const bob = await Device.create(world, former.person, 'new laptop', LAPTOP);
  await bob.use(async ({ page }) => {
    await page.fill('[name=password]', bob.person.password);
    await bob.press('Use this password');
    await bob.press('Start over with new keys');
    await bob.press('Start over');
    await bob.openChat('Alice');
    await bob.write('It is me again');
  }, await organisation.link('recover', '--user', 'bob'));
  const agree = () => inChat(alice, 'Bob', async (page) => {
    await alice.press('Give Bob the earlier messages');
    await page.waitForSelector('text=You have given Bob the earlier messages');
  });
  await organisation.backUp();
  await agree();
  await inChat(bob, 'Alice', async (page) => {
    await choose(page, 'My password', 'Delete for everybody');
    await page.click('dialog .button-danger');
    await page.waitForSelector('.message:not(.is-waiting):has-text("You deleted")');
    await bob.write('Gone');
  });

  await organisation.restore();
  await inChat(bob, 'Alice', async (page) => {
    await page.getByText('You can delete it only if somebody gives you the earlier messages.').waitFor();
    assert.equal(await page.getByRole('button', { name: 'Delete it again' }).count(), 0);
    await bob.picture('lost deletion');
    await page.evaluate(AXE);
    assert.deepEqual(await faults(page, 'lost deletion'), []);
  });
  await agree();
  // Alice never got the deletion. She has her copy, or the server's stub if the restore has made her fetch the chat again.
  await inChat(alice, 'Bob', (page) => message(page, 'My password').or(page.getByText('Messages removed on the server')).waitFor());
  await inChat(bob, 'Alice', async (page) => {
    await page.getByRole('button', { name: 'Delete it again' }).waitFor();
    await bob.picture('lost deletion after the agreement');
    await bob.press('Delete it again');
    await page.getByText('Your deletion of').waitFor({ state: 'detached' });
    await bob.write('Gone for good');
    assert.equal(await page.locator('.is-failed').count(), 0);
  });
  await inChat(alice, 'Bob', async (page) => {
    await message(page, 'Gone for good').waitFor();
    await page.getByText('This message was deleted').waitFor();
    await alice.picture('deleted again');
  });
  assert.deepEqual(world.errors, []);
});
