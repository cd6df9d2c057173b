// `cargo xtask bench long-chat [MESSAGES]`: the time in which the web client opens a long chat, against one of 1,000 messages, and
// the elements of its page. It fails above the budgets.
import assert from 'node:assert/strict';
import { fill } from './fill.mjs';
import { Browser } from './pages.mjs';
import { Server } from './server.mjs';

const SHORT = 1_000;
const LONG = Number(process.argv[2] ?? 100_000);
const RATIO_MAX = 1.5;
const ELEMENTS_MAX = 3_000;
const ROUNDS = 15;
assert.ok(Number.isInteger(LONG) && LONG >= SHORT, 'usage: long-chat.mjs [MESSAGES]');

/** Clicks on a chat, and returns the time until the frame after its newest message is in the page. Runs in the page. */
async function open([name, last]) {
  const row = [...document.querySelectorAll('.chat-row')].find((one) => one.querySelector('.chat-row-name').textContent === name);
  const begin = performance.now();
  await new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector(`[data-seq="${last}"]`)) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(resolve));
    });
    observer.observe(document.body, { subtree: true, childList: true });
    row.click();
  });
  return { ms: performance.now() - begin, elements: document.querySelectorAll('*').length };
}

const median = (numbers) => numbers.toSorted((one, other) => one - other)[numbers.length >> 1];
const [server, browser] = await Promise.all([Server.start(), Browser.start()]);
try {
  const chats = Object.entries({ short: SHORT, long: LONG }).map(([name, messages]) => ({ name, messages, runs: [] }));
  for (const { name, messages } of chats) await fill(server, 'reader', name, messages, (number) => (number === 1 ? `first of ${name}` : `message ${number}`));
  const page = await browser.open(await browser.profile(), server, 'reader');
  page.setDefaultTimeout(3_600_000);
  const begin = performance.now();
  // Only a device that has the whole history finds the first messages.
  await page.getByLabel('Search chats').fill('first of');
  await page.locator('.hit').nth(1).waitFor();
  console.log(`${SHORT + LONG} messages fetched, stored and searched in ${((performance.now() - begin) / 1000).toFixed(1)} s`);

  await page.reload();
  await page.locator('.chat-row', { hasText: `message ${LONG}` }).first().waitFor();
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { name, messages, runs } of chats) {
      runs.push(await page.evaluate(open, [name, messages]));
      await page.keyboard.press('Escape');
      await page.waitForSelector('.nothing-open');
    }
  }
  const [short, long] = chats.map(({ messages, runs }) => {
    const ms = median(runs.map((run) => run.ms));
    const elements = Math.max(...runs.map((run) => run.elements));
    console.log(`${messages} messages: open in ${ms.toFixed(0)} ms (median of ${ROUNDS}), ${elements} elements in the page`);
    return { ms, elements };
  });
  console.log(`ratio: ${(long.ms / short.ms).toFixed(2)}, of at most ${RATIO_MAX}`);
  browser.assertNoErrors();
  assert.ok(long.ms <= RATIO_MAX * short.ms, 'the long chat opens too slowly');
  assert.ok(long.elements <= ELEMENTS_MAX, `the page may have ${ELEMENTS_MAX} elements`);
} finally {
  await browser.close();
  await server.stop();
}
