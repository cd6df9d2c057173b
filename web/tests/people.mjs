// People with accounts in the browser of a test file. They use the keyboard alone.
import assert from 'node:assert/strict';
import { AXE, faults } from './axe.mjs';
import { waitForKeys } from './pages.mjs';
import { browser, server } from './world.mjs';

export const PASSWORD = 'green tea at five';
export const PHONE = { viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true };

/** Opens a page in a new browser profile. An exception in the page fails the test. */
export async function visit(t, url, options) {
  const profile = await browser.profile(options);
  await profile.addInitScript(AXE);
  const [page, errors] = [await profile.newPage(), []];
  page.on('pageerror', (error) => errors.push(error.message));
  t.after(() => profile.close().then(() => assert.deepEqual(errors, [])));
  await page.goto(url);
  return page;
}

/** Presses Tab until the element has the focus, then types, and presses Enter. */
export async function enter(page, selector, text = '') {
  const element = page.locator(selector).first();
  await element.waitFor();
  for (let presses = 0; !(await element.evaluate((one) => one === document.activeElement)); presses += 1) {
    assert.ok(presses < 40, `the keyboard does not reach ${selector}`);
    await page.keyboard.press('Tab');
  }
  if (text !== '') await page.keyboard.press('Control+a');
  await page.keyboard.type(text);
  await page.keyboard.press('Enter');
}

/** Invites somebody, who chooses {@link PASSWORD}. `more` are further arguments of `iris admin invite`. */
export async function join(t, user, name, ...more) {
  const page = await visit(t, await server.admin('invite', '--user', user, '--name', name, ...more));
  await enter(page, '[name=password]', PASSWORD);
  await waitForKeys(page);
  return page;
}

/** Signs in with a password in a new browser profile. */
export async function signIn(t, url, user, password = PASSWORD) {
  const page = await visit(t, url);
  await page.fill('[name=user]', user);
  await enter(page, '[name=password]', password);
  return page;
}

export async function assertAccessible(page, name) {
  assert.equal((await faults(page, name)).join('\n'), '');
}
