// `cargo xtask bench worst-texts [PAIRS]`: the processor time and memory with which the web client shows a chat of the costliest texts,
// against one of ordinary words of the same size. It fails above five times.
import assert from 'node:assert/strict';
import { compare, costOf, sendTexts } from './measuring.mjs';
import { Browser } from './pages.mjs';
import { Server } from './server.mjs';

const RATIO_MAX = 5;
const MESSAGES = 45;
const BYTES = 32_000;
const ORDINARY = 'word ';
/** Each text repeats one of these. */
const WORST = {
  mentions: '@bob ',
  emphasis: '*a* **b** ',
  links: 'www.a.de ',
  blocks: '```\na\n```\n',
  quotes: '> a\nb\n',
  'open markers': '*a _b `c ~~d ',
  lines: 'a\n',
  directions: 'א a ',
  accents: '\u0301',
  'accented letters': `a${'\u0301'.repeat(30)}`,
  emoji: '👩‍👩‍👧',
  'one word': 'a',
};

async function measure(unit) {
  const [server, browser] = await Promise.all([Server.start(), Browser.start()]);
  try {
    const page = await browser.open(await browser.profile(), server, 'bob');
    page.setDefaultTimeout(600_000);
    const before = await costOf(page);
    const text = `a ${unit.repeat(Math.floor(BYTES / Buffer.byteLength(unit)))}`;
    await sendTexts(server, 'alice', 'bob', [...Array(MESSAGES).fill(text), 'The end'], 16);
    await page.locator('.chat-row', { hasText: 'The end' }).click();
    await page.waitForFunction((count) => document.querySelectorAll('article').length > count, MESSAGES);
    await sendTexts(server, 'alice', 'bob', ['One more'], 1);
    await page.locator('article', { hasText: 'One more' }).waitFor({ state: 'attached' });
    await page.screenshot();
    const { seconds, mebibytes } = await costOf(page);
    return { 'processor seconds': seconds - before.seconds, 'MiB at the peak': mebibytes };
  } finally {
    await Promise.all([browser.close(), server.stop()]);
  }
}

const above = [];
for (const [name, unit] of Object.entries(WORST)) {
  const ratios = await compare(['words', name], Number(process.argv[2] ?? 1), (at) => measure([ORDINARY, unit][at]));
  if (Math.max(...Object.values(ratios)) > RATIO_MAX) above.push(name);
}
assert.deepEqual(above, [], `these cost more than ${RATIO_MAX} times as much`);
