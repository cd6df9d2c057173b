/** Numbers, times and roles as the console says them. */

import { now as present } from '../model/clock.js';
import type { Role } from '../model/reauthentication.js';
import { locale, t } from '../model/words.js';

const UNITS = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;

const day = new Intl.DateTimeFormat(locale(), { dateStyle: 'long' });
const moment = new Intl.DateTimeFormat(locale(), { dateStyle: 'medium', timeStyle: 'short' });

export const ROLES: Record<Role, string> = { standard: t('console-standard-user'), administrator: t('console-administrator'), owner: t('owner') };

/** Returns a length of time in its largest whole unit, in the form that follows “within” and “ago”. */
export function duration(seconds: number): string {
  const [unit, length] = UNITS.find(([, least]) => seconds >= least) ?? ['second', 1];
  return t(`console-duration-${unit}`, { count: Math.floor(seconds / length) });
}

export function ago(at: number, now = present()): string {
  return now - at < 60_000 ? t('console-just-now') : t('console-ago', { duration: duration((now - at) / 1000) });
}

export function date(at: number): string {
  return day.format(at);
}

export function dateAndTime(at: number): string {
  return moment.format(at);
}

export function size(bytes: number): string {
  const [unit, length] = bytes >= 2 ** 40 ? ['TiB', 2 ** 40] : bytes >= 2 ** 30 ? ['GiB', 2 ** 30] : ['MiB', 2 ** 20];
  return `${(bytes / length).toLocaleString(locale(), { maximumFractionDigits: bytes / length < 10 ? 1 : 0 })} ${unit}`;
}
