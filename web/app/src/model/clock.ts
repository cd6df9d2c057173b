/** The present time, for texts such as “Today” that have to change while nothing else does. */

import { signal } from '@preact/signals';

const MINUTE_MS = 60_000;

const ticks = signal(0);
/** Milliseconds by which the server's clock is ahead of this device's. */
const serverAhead = signal(0);

/** Returns the present time. A component that calls this is drawn again each minute. */
export function now(): number {
  ticks.value;
  return Date.now();
}

/** Does the same as {@link now} by the server's clock, by which mutes and quiet hours count. */
export function serverNow(): number {
  return now() + serverAhead.value;
}

export function noteServerTime(at: number): void {
  serverAhead.value = at - Date.now();
}

/** Begins to count the minutes. Timers stand still while a device sleeps, so a look at the page counts, too. */
export function followClock(): void {
  const tick = () => {
    ticks.value += 1;
  };
  const atNextMinute = () => {
    tick();
    setTimeout(atNextMinute, MINUTE_MS - (Date.now() % MINUTE_MS));
  };
  atNextMinute();
  addEventListener('focus', tick);
  document.addEventListener('visibilitychange', tick);
}
