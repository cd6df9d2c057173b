/** The times at which the user gets no notification. */

import type { Commands } from './commands.js';
import type { QuietHours, QuietSpan, ZoneOffset } from './later-events.js';

const MINUTE_MS = 60_000;
const DAY_MINUTES = 24 * 60;
const DAY_MS = DAY_MINUTES * MINUTE_MS;
const WEEK_MINUTES = 7 * DAY_MINUTES;
/** Days for which the offsets of a zone are given. */
const OFFSET_DAYS = 2 * 366;
/** The days of the week from that of 1 January 1970 on. */
const DAYS: readonly QuietSpan['day'][] = ['thursday', 'friday', 'saturday', 'sunday', 'monday', 'tuesday', 'wednesday'];

/** The user's quiet hours, which hold on all devices. The event `settings` follows each change, but does not contain them. */
export class Quiet {
  readonly #commands: Commands;

  constructor(commands: Commands) {
    this.#commands = commands;
  }

  read(): Promise<QuietHours> {
    return this.#commands.ask('quiet_hours', 'quiet_hours', {});
  }

  /**
   * Replaces the quiet spans of each week. They count in `zone`, such as `Europe/Berlin`, which is by default this device's. The
   * server gets its offsets for two years, so call this again within that time.
   */
  async schedule(spans: QuietSpan[], zone: string = new Intl.DateTimeFormat().resolvedOptions().timeZone): Promise<QuietHours> {
    const offsets = spans.length === 0 ? [] : offsetsOf(zone, (await this.read()).at);
    return this.#commands.ask('quiet_hours', 'quiet_hours', { spans, zone, offsets });
  }

  /** Pauses notifications until this time of the server. 0 ends a pause. */
  pause(until: number): Promise<QuietHours> {
    return this.#commands.ask('quiet_hours', 'quiet_hours', { paused_until: until });
  }
}

/** Returns `true` if the user wants no notification at this time of the server. */
export function isQuiet({ spans, offsets, paused_until }: QuietHours, now: number): boolean {
  const offset = offsets.findLast(({ since }) => since <= now) ?? offsets[0];
  const local = Math.floor(now / MINUTE_MS) + (offset?.minutes ?? 0);
  const contains = ({ day, from, until }: QuietSpan): boolean => {
    const length = (minutesOf(until) - minutesOf(from) + DAY_MINUTES) % DAY_MINUTES || DAY_MINUTES;
    return (local - DAYS.indexOf(day) * DAY_MINUTES - minutesOf(from) + WEEK_MINUTES) % WEEK_MINUTES < length;
  };
  return now < paused_until || spans.some(contains);
}

function minutesOf(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return hours * 60 + minutes;
}

/** Returns the offset that a zone has at `now`, and each change in the next two years. */
function offsetsOf(zone: string, now: number): ZoneOffset[] {
  const format = new Intl.DateTimeFormat('en', { timeZone: zone, timeZoneName: 'longOffset' });
  const minutesAt = (time: number): number => {
    const [, sign, distance = '0:00'] = /GMT([+-])(\d+:\d+)/.exec(format.format(time)) ?? [];
    return sign === '-' ? -minutesOf(distance) : minutesOf(distance);
  };
  const start = now - (now % DAY_MS);
  const offsets = [{ since: start, minutes: minutesAt(start) }];
  for (let day = start; day < start + OFFSET_DAYS * DAY_MS; day += DAY_MS) {
    const minutes = minutesAt(day + DAY_MS);
    if (minutes === offsets.at(-1)?.minutes) continue;
    let since = day;
    while (minutesAt(since) !== minutes) since += 15 * MINUTE_MS;
    offsets.push({ since, minutes });
  }
  return offsets;
}
