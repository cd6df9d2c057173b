// What people do with a message: by mouse, by finger, and by keyboard alone.
import assert from 'node:assert/strict';
import { FIELD, submit } from './pages.mjs';

const TABS_MAX = 60;

/** The last message whose own text, not its quote, contains `text`. */
export function message(page, text) {
  return page.locator('article.message', { has: page.locator('.bubble-text', { hasText: text }) }).last();
}

/** Chooses an entry of a message's menu, which a right click opens. */
export async function choose(page, text, entry) {
  await message(page, text).locator('.bubble-meta').click({ button: 'right' });
  await menuEntry(page, entry).click();
}

export function menuEntry(page, name) {
  return page.locator('.menu').getByRole('menuitem', { name, exact: true }).or(page.locator('.menu').getByRole('menuitemcheckbox', { name, exact: true }));
}

/** Puts a finger on a message, does the work, and lifts it. The work gets a function that moves the finger to the right. */
async function touch(page, text, work) {
  const target = message(page, text).locator('.bubble');
  await target.scrollIntoViewIfNeeded();
  const box = await target.boundingBox();
  const protocol = await page.context().newCDPSession(page);
  const send = (type, right) => protocol.send('Input.dispatchTouchEvent', { type, touchPoints: type === 'touchEnd' ? [] : [{ x: box.x + 20 + right, y: box.y + box.height - 12 }] });
  await send('touchStart', 0);
  await work((right) => send('touchMove', right));
  await send('touchEnd');
  await protocol.detach();
}

export function longPress(page, text) {
  return touch(page, text, () => page.waitForSelector('.menu'));
}

export function swipe(page, text) {
  // The moves are sent together, because a slow machine would turn a pause before the first into a long press.
  return touch(page, text, (move) => Promise.all([20, 50, 90].map(move)));
}

/** Presses a key until an element has the focus. */
export async function reach(page, element, key = 'Tab') {
  await element.waitFor();
  for (let presses = 0; !(await element.evaluate((one) => one === document.activeElement)); presses += 1) {
    assert.ok(presses < TABS_MAX, `${key} does not reach ${element}`);
    await page.keyboard.press(key);
  }
}

/** Goes to an element by `way`, a key, and presses a key there. */
export async function pressAt(page, element, key = 'Enter', way = 'Tab') {
  await reach(page, element, way);
  await page.keyboard.press(key);
}

/** Goes from the field to the button that attaches, and picks a file. */
export async function pickByKeys(page, file) {
  const choosing = page.waitForEvent('filechooser');
  await pressAt(page, page.getByLabel('Attach a picture or file'), 'Enter', 'Shift+Tab');
  await (await choosing).setFiles(file);
  await page.waitForSelector('.offered');
}

/** Gives the field a file by the event `paste` or `drop`. */
export function giveFile(page, event, { name, mimeType, buffer }) {
  const give = (target, [event, name, type, bytes]) => {
    const data = new DataTransfer();
    data.items.add(new File([new Uint8Array(bytes)], name, { type }));
    const options = { bubbles: true, cancelable: true };
    target.dispatchEvent(event === 'paste' ? new ClipboardEvent(event, { ...options, clipboardData: data }) : new DragEvent(event, { ...options, dataTransfer: data }));
  };
  return page.locator(FIELD).evaluate(give, [event, name, mimeType, [...buffer]]);
}

/** Goes from the field to a message by the arrow keys, and presses a key there. */
export async function pressOn(page, text, key) {
  await message(page, text).waitFor();
  await page.waitForSelector(`${FIELD}:focus`);
  await page.keyboard.press('Alt+ArrowUp');
  await reach(page, message(page, text), 'ArrowUp');
  await page.keyboard.press(key);
}

/** Chooses an entry of a message's menu by keyboard. */
export async function chooseByKeys(page, text, entry) {
  await pressOn(page, text, 'Enter');
  await reach(page, menuEntry(page, entry), 'ArrowDown');
  await page.keyboard.press('Enter');
}

/** Reacts by keyboard with the first emoji that a search finds. */
export async function reactByKeys(page, text, words) {
  await pressOn(page, text, '+');
  await page.waitForSelector('.emoji-picker:has(input:focus) .emoji');
  await page.keyboard.type(words);
  await page.locator('.emoji-title', { hasText: /\d/ }).waitFor();
  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key);
  await page.waitForSelector('article:focus');
  await page.keyboard.press('Escape');
}

/** Types in the field, which has to have the focus, and presses Enter. */
export async function type(page, text) {
  await page.waitForSelector(`${FIELD}:focus`);
  await page.keyboard.insertText(text);
  await submit(page);
}
