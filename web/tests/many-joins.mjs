// `cargo xtask bench many-joins [MEMBERS [JOINERS]]`: colleagues ask at once to join a large open group, and one page lets them in.
// It fails above the budgets for key events and for the page's longest task.
import assert from 'node:assert/strict';
import { Browser, describeGroup, say, waitForTicks } from './pages.mjs';
import { RustDevice } from './rustdevice.mjs';
import { giveKeys } from './sdkclient.mjs';
import { Server } from './server.mjs';

const MEMBERS = Number(process.argv[2] ?? 450);
const JOINERS = Number(process.argv[3] ?? 50);
const KEY_EVENTS_MAX = 10;
/** Share of the whole admission that one task of the page may take. */
const TASK_SHARE_MAX = 0.1;
/** Members whose devices are made at the same time. */
const AT_ONCE = 4;
const TEXT = 'Written before the joins';
assert.ok([MEMBERS - 1, JOINERS].every((count) => Number.isInteger(count) && count > 0), 'usage: many-joins.mjs [MEMBERS [JOINERS]]');

const [server, browser] = await Promise.all([Server.start(), Browser.start()]);
const names = (name, count) => Array.from({ length: count }, (_, at) => `${name}${at + 1}`);
const members = names('member', MEMBERS - 1);
const joiners = names('joiner', JOINERS);
const seconds = (ms) => `${(ms / 1000).toFixed(2)} s`;

/** Gives each user a terminal device, which has left its prekeys at the server when this resolves. */
async function makeDevices(users) {
  const left = [...users];
  const work = async () => {
    for (let user = left.pop(); user !== undefined; user = left.pop()) await (await RustDevice.start(server, user, 'phone')).quit();
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
}

/** Returns the number of the last key event before the newest message. Each ciphertext begins with that, and a client without keys shows it. */
async function lastKeyEvent(observer, group) {
  observer.command({ history: { group, limit: 1 } });
  await observer.next('history_end');
  let message = await observer.next('message');
  while (!message.history) message = await observer.next('message');
  return Number(Buffer.from(message.bytes, 'hex').readBigUInt64BE());
}

try {
  await makeDevices([...members, ...joiners]);
  await giveKeys(server, 'creator');
  for (const user of ['creator', ...joiners]) await server.admin('colleague', '--user', user);

  const page = await browser.open(await browser.profile(), server, 'creator');
  page.setDefaultTimeout(600_000);
  await describeGroup(page, 'Everybody', members);
  await page.getByRole('switch', { name: 'Open to all colleagues' }).click();
  await page.click('text=Create group');
  await waitForTicks(page, 'sent', 1);
  await say(page, TEXT);
  await waitForTicks(page, 'sent', 2);
  const observer = await RustDevice.start(server, members[0], 'observer', '--plain');
  const devices = await Promise.all(joiners.map((user) => RustDevice.start(server, user, 'phone')));
  devices[0].command({ open_groups: {} });
  const [{ group }] = (await devices[0].next('open_groups')).items;
  const before = await lastKeyEvent(observer, group);

  await page.evaluate(() => {
    window.longest = 0;
    new PerformanceObserver((tasks) => (window.longest = Math.max(window.longest, ...tasks.getEntries().map(({ duration }) => duration)))).observe({ type: 'longtask' });
  });
  const begin = performance.now();
  // The joiners then go offline, so that the page does all the work, and has the processors for itself.
  for (const device of devices) device.command({ group_join: { group } });
  await Promise.all(devices.map((device) => device.next('done').then(() => device.stop())));
  await page.getByText(`Open group · ${MEMBERS + JOINERS} members`).waitFor();
  await say(page, 'Welcome');
  await page.locator('article.message:not(.is-waiting)', { hasText: 'Welcome' }).locator('.ticks').waitFor();
  const ms = performance.now() - begin;
  const longest = await page.evaluate(() => window.longest);
  // The server notes each addition in the key log. Those entries have no keys, and cost the members no work.
  const keyEvents = (await lastKeyEvent(observer, group)) - before - JOINERS;
  await observer.stop();
  console.log(`${JOINERS} joins into ${MEMBERS} members: ${seconds(ms)} until the server has the next message`);
  console.log(`key events by devices, those with history included: ${keyEvents}`);
  console.log(`longest task of the page: ${seconds(longest)}, or ${(longest / ms).toFixed(3)} of the whole`);

  // With every member offline, only the history boxes can open the earlier text.
  await page.close();
  for (const user of [joiners[0], joiners.at(-1)]) {
    const device = await RustDevice.start(server, user, 'phone');
    device.command({ history: { group, limit: 2 * JOINERS + 2 } });
    await device.next('history_end').finally(() => device.stop());
    assert.ok(device.describe().includes(TEXT), `${user} cannot read the history`);
  }
  browser.assertNoErrors();
  assert.ok(keyEvents <= KEY_EVENTS_MAX, `the budget is ${KEY_EVENTS_MAX} key events`);
  assert.ok(longest <= TASK_SHARE_MAX * ms, `the budget of a task is ${TASK_SHARE_MAX} of the whole`);
} finally {
  await browser.close();
  await server.stop();
}
