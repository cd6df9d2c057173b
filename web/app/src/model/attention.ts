/** Whether somebody looks at this page: it is visible, and its window has the focus. */

import { signal } from '@preact/signals';

const looks = () => document.visibilityState === 'visible' && document.hasFocus();

/** Follows the browser; what depends on it reads it where it is drawn or in an effect. */
export const isLookedAt = signal(looks());

const update = () => {
  isLookedAt.value = looks();
};
for (const name of ['focus', 'blur', 'pageshow', 'pagehide']) addEventListener(name, update);
document.addEventListener('visibilitychange', update);

/** Returns `true` on a device with a mouse or a touchpad, which also has a keyboard that covers nothing. */
export function hasPointer(): boolean {
  return matchMedia('(hover: hover)').matches;
}
