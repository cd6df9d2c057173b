// `cargo xtask bench large-group [MEMBERS]`: the time in which the web client creates an encrypted group and sends its first
// message. Each member has two devices. It fails above the budget.
import assert from 'node:assert/strict';
import { Browser, describeGroup, say } from './pages.mjs';
import { RustDevice } from './rustdevice.mjs';
import { giveKeys } from './sdkclient.mjs';
import { Server } from './server.mjs';

const MEMBERS = Number(process.argv[2] ?? 500);
const BUDGET_MS = 10_000;
/** Members whose devices are made at the same time. */
const AT_ONCE = 4;
const TEXT = 'The first message';
assert.ok(Number.isInteger(MEMBERS) && MEMBERS >= 2, 'usage: large-group.mjs [MEMBERS]');

const [server, browser] = await Promise.all([Server.start(), Browser.start()]);
const others = Array.from({ length: MEMBERS - 1 }, (_, at) => `member${at + 1}`);
const seconds = (ms) => `${(ms / 1000).toFixed(2)} s`;

/** Makes a terminal device, which has left its prekeys at the server when this resolves. */
async function makeDevice(user, name) {
  await (await RustDevice.start(server, user, name)).quit();
}

try {
  const begin = performance.now();
  const left = [...others];
  const work = async () => {
    for (let user = left.pop(); user !== undefined; user = left.pop()) for (const name of ['phone', 'laptop']) await makeDevice(user, name);
  };
  await Promise.all([giveKeys(server, 'creator'), ...Array.from({ length: AT_ONCE }, work)]);
  console.log(`${2 * others.length} terminal devices made in ${seconds(performance.now() - begin)}`);

  const page = await browser.open(await browser.profile(), server, 'creator');
  page.setDefaultTimeout(600_000);
  await describeGroup(page, 'Everybody', others);
  await page.evaluate(() => {
    window.longest = 0;
    new PerformanceObserver((tasks) => (window.longest = Math.max(window.longest, ...tasks.getEntries().map(({ duration }) => duration)))).observe({ type: 'longtask' });
  });
  const clicked = performance.now();
  await page.click('text=Create group');
  await page.waitForSelector('.bar h2:text-is("Everybody")');
  await say(page, TEXT);
  await page.waitForSelector('.message:not(.is-waiting) .ticks');
  const ms = performance.now() - clicked;
  console.log(`${MEMBERS} members with two devices each: ${seconds(ms)} from "Create group" until the server has the first message`);
  console.log(`longest time in which the page did not react: ${seconds(await page.evaluate(() => window.longest))}`);

  // With the creator gone, nobody can hand over keys afterwards: these devices were in the MLS group from the start.
  await page.close();
  for (const [user, name] of [[others[0], 'phone'], [others.at(-1), 'laptop']]) {
    const device = await RustDevice.start(server, user, name);
    const { text, encrypted, group } = await device.next('message');
    device.command({ send: { group, text: 'An answer' } });
    // The time includes a box for each member only if all have published a user key.
    const { without_keys } = await device.next('sent').finally(() => device.stop());
    assert.deepEqual([text, encrypted, without_keys], [TEXT, true, undefined]);
  }
  browser.assertNoErrors();
  assert.ok(ms <= BUDGET_MS, `the budget is ${seconds(BUDGET_MS)}`);
} finally {
  await browser.close();
  await server.stop();
}
