/** The meaning of the Enter key in the field. A phone has a setting of its own, which is off at first. */

import type { App } from './app.js';

/** A device without any mouse or touch screen has a real keyboard, too. */
function hasScreenKeyboard(): boolean {
  return matchMedia('(hover: none) and (pointer: coarse)').matches;
}

export function enterSends(app: App): boolean {
  const { sendWithEnter, sendWithReturn = false } = app.preferences.value;
  return hasScreenKeyboard() ? sendWithReturn : sendWithEnter;
}

export function letEnterSend(app: App, on: boolean): Promise<void> {
  return app.prefer(hasScreenKeyboard() ? { sendWithReturn: on } : { sendWithEnter: on });
}
