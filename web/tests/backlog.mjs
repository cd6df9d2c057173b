// `cargo xtask bench backlog IRIS [PAIRS] [MESSAGES]`: the processor time and the requests to IndexedDB with which the web client takes in
// encrypted messages that it has missed, against those of another build.
import assert from 'node:assert/strict';
import { compareWith, costOf, sendTexts } from './measuring.mjs';
import { Browser } from './pages.mjs';

const MESSAGES = Number(process.argv[4] ?? 20_000);
const TEXTS = Array.from({ length: MESSAGES }, (_, at) => `message ${at + 1} of an ordinary length, with some words in it`);

/** Counts the calls that make a request. Runs in the page. */
function countRequests() {
  globalThis.requests = 0;
  const reads = ['get', 'getKey', 'getAll', 'getAllKeys', 'count', 'openCursor', 'openKeyCursor'];
  for (const [{ prototype }, names] of [[IDBObjectStore, [...reads, 'put', 'add', 'delete', 'clear']], [IDBIndex, reads], [IDBCursor, ['advance', 'continue']]]) {
    for (const name of names) {
      const call = prototype[name];
      prototype[name] = function (...given) {
        globalThis.requests += 1;
        return call.apply(this, given);
      };
    }
  }
}

/**
 * Resolves when three seconds have had no request. No event tells in both builds that the last write has ended, and the waiting costs
 * no processor time. Runs in the page.
 */
async function untilQuiet() {
  for (let before = -1; globalThis.requests > before; ) {
    before = globalThis.requests;
    await new Promise((resolve) => setTimeout(resolve, 3_000));
  }
}

/** Returns the number of the timeline's items, whose keys begin with "i" in hexadecimal digits. Runs in the page. */
async function countItems() {
  const answer = (request) => new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const { name } = (await indexedDB.databases()).find((one) => one.name.startsWith('iris:bob:'));
  const database = await answer(indexedDB.open(name));
  return answer(database.transaction('timeline').objectStore('timeline').count(IDBKeyRange.bound('69', '6a')));
}

await compareWith(process.argv[2], Number(process.argv[3] ?? 5), async (server) => {
  const browser = await Browser.start();
  try {
    const profile = await browser.profile();
    profile.setDefaultTimeout(1_800_000);
    const page = await browser.open(profile, server, 'bob');
    await sendTexts(server, 'alice', 'bob', ['Hello'], 1);
    await page.locator('.chat-row', { hasText: 'Hello' }).waitFor();
    await page.goto(`${server.origin}/assets/icon.svg`);
    await sendTexts(server, 'alice', 'bob', TEXTS, 200);
    await page.addInitScript(countRequests);
    const before = await costOf(page);
    await page.goto(server.origin);
    await page.evaluate(untilQuiet);
    const { seconds } = await costOf(page);
    const requests = await page.evaluate(() => globalThis.requests);
    assert.equal(await page.evaluate(countItems), MESSAGES + 1);
    return { 'processor seconds': seconds - before.seconds, 'requests a message': requests / MESSAGES };
  } finally {
    await browser.close();
  }
});
