/** A name for this browser in the lists of devices, by which people tell a lost phone from their laptop. */

import type { Iris } from '@iris/sdk';
import { t } from './words.js';

// Most browsers claim to be several, so the first match counts.
const BROWSERS = [['Edg', 'Edge'], ['Firefox', 'Firefox'], ['FxiOS', 'Firefox'], ['Chrome', 'Chrome'], ['CriOS', 'Chrome'], ['Safari', 'Safari']];
const SYSTEMS = [['iPhone', 'iPhone'], ['iPad', 'iPad'], ['Android', 'Android'], ['CrOS', 'ChromeOS'], ['Windows', 'Windows'], ['Mac OS', 'Mac'], ['Linux', 'Linux']];

/** Returns a name like "Firefox on Android". */
export function browserName(): string {
  const find = (names: string[][]) => names.find(([mark = '']) => navigator.userAgent.includes(mark))?.[1];
  const [browser, system] = [find(BROWSERS) ?? t('device-browser'), find(SYSTEMS)];
  return system === undefined ? browser : t('device-on', { browser, system });
}

/** Names this device after its browser, unless it has a name. */
export async function labelDevice(iris: Iris): Promise<void> {
  const own = (await iris.devices.list()).find(({ current }) => current);
  if (own && !own.label) await iris.devices.rename(own.device, browserName());
}
