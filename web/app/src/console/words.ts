/** Numbers, times and roles as the console says them. */

import { now as present } from '../model/clock.js';
import type { Role } from '../model/reauthentication.js';

const UNITS = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;

const day = new Intl.DateTimeFormat(undefined, { dateStyle: 'long' });
const moment = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });

export const ROLES: Record<Role, string> = { standard: 'Standard user', administrator: 'Administrator', owner: 'Owner' };

/** Returns a number with its noun: "1 device", "2 devices". */
export function count(number: number, one: string, several = `${one}s`): string {
  return `${number.toLocaleString()} ${number === 1 ? one : several}`;
}

/** Returns a length of time in its largest whole unit. */
export function duration(seconds: number): string {
  const [unit, length] = UNITS.find(([, least]) => seconds >= least) ?? ['second', 1];
  return count(Math.floor(seconds / length), unit);
}

export function ago(at: number, now = present()): string {
  return now - at < 60_000 ? 'just now' : `${duration((now - at) / 1000)} ago`;
}

export function date(at: number): string {
  return day.format(at);
}

export function dateAndTime(at: number): string {
  return moment.format(at);
}

export function size(bytes: number): string {
  const [unit, length] = bytes >= 2 ** 40 ? ['TiB', 2 ** 40] : bytes >= 2 ** 30 ? ['GiB', 2 ** 30] : ['MiB', 2 ** 20];
  return `${(bytes / length).toLocaleString(undefined, { maximumFractionDigits: bytes / length < 10 ? 1 : 0 })} ${unit}`;
}
