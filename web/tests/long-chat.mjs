// `cargo xtask bench long-chat [MESSAGES]`: the time in which the web client opens a long chat, against one of 1,000 messages, and
// the elements of its page. Then the time of a search, against that of reading the same items from the database. It fails above the budgets.
import assert from 'node:assert/strict';
import { fill } from './fill.mjs';
import { Browser } from './pages.mjs';
import { Server } from './server.mjs';

const SHORT = 1_000;
const LONG = Number(process.argv[2] ?? 100_000);
const RATIO_MAX = 1.5;
const SEARCH_RATIO_MAX = 2;
const SEARCH_ROUNDS = 5;
/** `TIMELINE_BATCH_ROWS`, the rows that a search reads at a time. */
const BATCH_ROWS = 256;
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

/** Types into the search field, and returns the time until two hits are in the page, with the app's pause for typing. Runs in the page. */
async function search([field, text]) {
  const begin = performance.now();
  await new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (document.querySelectorAll('.hit').length < 2) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(document.body, { subtree: true, childList: true });
    field.value = text;
    field.dispatchEvent(new Event('input', { bubbles: true }));
  });
  return performance.now() - begin;
}

/** Reads all items backwards in batches, as `sdk/src/table.ts` does, and looks at none. Returns time and count. Runs in the page. */
async function readItems(batchRows) {
  const answer = (request) => new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));
  const { name } = (await indexedDB.databases()).find((one) => one.name.startsWith('iris:reader:'));
  const database = await answer(indexedDB.open(name));
  // The keys of items begin with "i", in hexadecimal digits.
  const [start, end] = ['69', '6a'];
  const begin = performance.now();
  let count = 0;
  for (let before = end; before > start; ) {
    const table = database.transaction('timeline').objectStore('timeline');
    const request = table.openKeyCursor(IDBKeyRange.bound(start, before, false, true), 'prev');
    const cursor = await answer(request);
    if (!cursor) break;
    cursor.advance(batchRows - 1);
    const first = (await answer(request))?.key ?? start;
    count += (await answer(table.getAll(IDBKeyRange.bound(first, before, false, true)))).length;
    before = first;
  }
  const ms = performance.now() - begin;
  database.close();
  return { ms, count };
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

  const field = page.getByLabel('Search chats');
  const searches = [];
  const reads = [];
  for (let round = 0; round < SEARCH_ROUNDS; round += 1) {
    // The hits are the oldest messages of both chats, so the search has read everything when it shows them.
    searches.push(await page.evaluate(search, [await field.elementHandle(), 'first of']));
    await field.fill('');
    await page.locator('.hit').first().waitFor({ state: 'detached' });
    const { ms, count } = await page.evaluate(readItems, BATCH_ROWS);
    assert.equal(count, SHORT + LONG);
    reads.push(ms);
  }
  const searchRatio = median(searches) / median(reads);
  console.log(`${SHORT + LONG} items: searched in ${median(searches).toFixed(0)} ms, read in ${median(reads).toFixed(0)} ms (medians of ${SEARCH_ROUNDS})`);
  console.log(`ratio: ${searchRatio.toFixed(2)}, of at most ${SEARCH_RATIO_MAX}`);
  browser.assertNoErrors();
  assert.ok(searchRatio <= SEARCH_RATIO_MAX, 'the search is too slow');
  assert.ok(long.ms <= RATIO_MAX * short.ms, 'the long chat opens too slowly');
  assert.ok(long.elements <= ELEMENTS_MAX, `the page may have ${ELEMENTS_MAX} elements`);
} finally {
  await browser.close();
  await server.stop();
}
