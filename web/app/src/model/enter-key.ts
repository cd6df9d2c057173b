/** The meaning of the Enter key in the field. A phone has a setting of its own, which is off at first. */

import type { App } from './app.js';
import { hasPointer } from './attention.js';

export function enterSends(app: App): boolean {
  const { sendWithEnter, sendWithReturn = false } = app.preferences.value;
  return hasPointer() ? sendWithEnter : sendWithReturn;
}

export function letEnterSend(app: App, on: boolean): Promise<void> {
  return app.prefer(hasPointer() ? { sendWithEnter: on } : { sendWithReturn: on });
}
