// Long histories: paged by the SDK, scrolled in the web client.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { fill } from './fill.mjs';
import { openChat } from './pages.mjs';
import { connect, live } from './sdkclient.mjs';
import { browser, server } from './world.mjs';

const LIMIT = { timeout: 400_000 };
const [MESSAGES, SCROLLED] = process.env.IRIS_TEST_TIER === 'full' ? [100_000, 10_000] : [2_000, 1_000];

before(async () => {
  await fill(server, 'long-alice', 'long-bob', MESSAGES, (number) =>
    number % 7 === 0 ? `message ${number}: ${'a longer one, over more than a line. '.repeat(number % 5)}` : `message ${number}`,
  );
}, LIMIT);

test(`${MESSAGES} messages are paged to their first`, LIMIT, async () => {
  const iris = await connect(server, 'long-alice', 'pager');
  let expected = MESSAGES;
  const begin = performance.now();
  for await (const page of iris.history({ with: 'long-bob' })) {
    for (const entry of page.entries.toReversed()) {
      assert.equal(entry.seq, expected);
      assert.ok(entry.text.startsWith(`message ${expected}`));
      expected -= 1;
    }
  }
  assert.equal(expected, 0);
  console.log(`# paged ${MESSAGES} messages in ${Math.round(performance.now() - begin)} ms`);
  // The browser of the next test is approved by the recovery key, which this first device has to put into the list.
  await live(iris);
  await iris.close(30_000);
});

// The duration depends on the machine, so only the time without progress has a limit.
test(`${SCROLLED} are scrolled: the page stays small, and what one reads stays where it is`, async () => {
  const profile = await browser.profile();
  const page = await browser.open(profile, server, 'long-alice');
  await openChat(page, 'long-bob');
  await page.waitForSelector('.timeline [data-seq]');
  const toNewest = page.locator('[aria-label="To the newest message"]');
  const newest = page.locator(`[data-seq="${MESSAGES}"]`);
  await toNewest.or(newest).first().waitFor();
  await toNewest.evaluateAll(([button]) => button?.click());
  await newest.waitFor();
  const found = await page.evaluate(async (goal) => {
    const box = document.querySelector('.timeline');
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    const rows = () => [...box.querySelectorAll('[data-seq]')];
    let [elements, jumps, begin] = [0, 0, performance.now()];
    const frames = [];
    const STALL_MS = 60_000;
    let oldestSeen = Infinity;
    let progressAt = begin;
    while (Number(rows()[0].dataset.seq) > goal && performance.now() - progressAt < STALL_MS) {
      const top = box.getBoundingClientRect().top;
      const seen = rows().find((row) => row.getBoundingClientRect().bottom > top);
      const [seq, before] = [seen.dataset.seq, seen.getBoundingClientRect().top];
      if (Number(seq) < oldestSeen) {
        oldestSeen = Number(seq);
        progressAt = performance.now();
      }
      const by = Math.min(400, box.scrollTop);
      box.scrollTop -= by;
      const started = performance.now();
      await frame();
      await frame();
      frames.push((performance.now() - started) / 2);
      const now = box.querySelector(`[data-seq="${seq}"]`);
      // Whatever came above: it moved by as much as was scrolled, and no more.
      if (!now || Math.abs(now.getBoundingClientRect().top - before - by) > 2) jumps += 1;
      elements = Math.max(elements, box.querySelectorAll('*').length);
    }
    frames.sort((one, other) => one - other);
    const at = (share) => Math.round(frames[Math.floor(frames.length * share)]);
    return { first: Number(rows()[0].dataset.seq), elements, jumps, steps: frames.length, ms: Math.round(performance.now() - begin), median: at(0.5), p95: at(0.95) };
  }, MESSAGES - SCROLLED);
  console.log(`# scrolled: ${JSON.stringify(found)}`);
  assert.ok(found.first <= MESSAGES - SCROLLED, 'it got that far');
  assert.ok(found.elements < 3_000, `${found.elements} elements`);
  assert.equal(found.jumps, 0);
  // Far from both ends one gets back with one click.
  await page.click('[aria-label="To the newest message"]');
  await page.locator(`[data-seq="${MESSAGES}"]`).waitFor();
  browser.assertNoErrors();
  await profile.close();
});

test('a chat opens at the first unread message, however far that is', LIMIT, async () => {
  const profile = await browser.profile();
  const page = await browser.open(profile, server, 'long-bob');
  await openChat(page, 'long-alice');
  await page.waitForSelector('.unread-line');
  const next = await page.$eval('.unread-line', (line) => line.parentElement.querySelector('.unread-line ~ [data-seq]').dataset.seq);
  assert.equal(next, '1');
  const isShown = await page.$eval('.unread-line', (line) => {
    const { top } = line.getBoundingClientRect();
    return top > 0 && top < innerHeight;
  });
  assert.ok(isShown);
  await page.locator('.timeline').hover();
  // A turn of the wheel at the window's end does nothing until the next items are read.
  const isFarDown = () => [...document.querySelectorAll('[data-seq]')].some(({ dataset }) => Number(dataset.seq) > 200);
  while (!(await page.evaluate(isFarDown))) await page.mouse.wheel(0, 900);
  browser.assertNoErrors();
  await profile.close();
});
