// Two people in their chat, for the tests of one file.
import { AXE } from './axe.mjs';
import { openChat } from './pages.mjs';
import { browser, server } from './world.mjs';

export const PICKER = '.composer input[type=file]';
export const SMALL_PHONE = { viewport: { width: 360, height: 720 }, isMobile: true, hasTouch: true };

/** Returns the pages of `NAME-desk`, who has a mouse and a keyboard, and of `NAME-phone`. */
export async function deskAndPhone(t, name) {
  const pages = [];
  for (const [user, options] of [[`${name}-desk`, {}], [`${name}-phone`, SMALL_PHONE]]) {
    const profile = await browser.profile(options);
    t.after(() => profile.close());
    await profile.addInitScript(AXE);
    pages.push(await browser.open(profile, server, user));
  }
  await openChat(pages[0], `${name}-phone`);
  await openChat(pages[1], `${name}-desk`);
  return pages;
}

export function button(page, name) {
  return page.getByRole('button', { name, exact: true });
}

/** Sends files through the dialog, with the switch of this name turned on. */
export async function sendFiles(page, files, { caption = '', setting } = {}) {
  await page.setInputFiles(PICKER, files);
  await page.getByLabel('Caption').fill(caption);
  if (setting) await page.getByLabel(setting).check();
  await button(page.getByRole('dialog'), 'Send').click();
  await page.waitForSelector('.offered', { state: 'detached' });
}

/** Moves fingers over a page. Each step lists the points of all fingers. */
export async function touch(page, ...steps) {
  const protocol = await page.context().newCDPSession(page);
  for (const [at, points] of steps.entries()) {
    await protocol.send('Input.dispatchTouchEvent', { type: at === 0 ? 'touchStart' : 'touchMove', touchPoints: points.map(([x, y], id) => ({ x, y, id })) });
  }
  await protocol.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await protocol.detach();
}
