/** The user's quiet hours. The server holds back what it pushes, and this page its own notifications. */

import { isQuiet, type Iris, type QuietHours, type QuietSpan } from '@iris/sdk';
import { signal } from '@preact/signals';
import { noteServerTime, serverNow } from './clock.js';

export type Day = QuietSpan['day'];

export const DAYS: readonly Day[] = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
/** The age at which the offsets of the zone are given anew, because they last for two years. */
const OFFSETS_MS_MAX = 180 * 86_400_000;
const MIDNIGHT = '00:00';

/** The quiet hours that the page can set: the same time on each day, and whole days. */
export interface Week {
  daily: { from: string; until: string } | undefined;
  wholeDays: readonly Day[];
}

export class Quiet {
  /** Undefined until the server has told them, and with a server that has none. */
  readonly hours = signal<QuietHours | undefined>(undefined);
  readonly #iris: Iris;
  #reading: Promise<void> | undefined;

  constructor(iris: Iris) {
    this.#iris = iris;
  }

  get isOn(): boolean {
    const hours = this.hours.value;
    return hours !== undefined && isQuiet(hours, serverNow());
  }

  /** Resolves with {@link isOn} once the quiet hours that are being read have come. */
  async isOnWhenKnown(): Promise<boolean> {
    await this.#reading;
    return this.isOn;
  }

  /** Reads the quiet hours. After a failure the known ones stay, and the next connection reads again. */
  read(): void {
    this.#reading = this.#read().catch(() => undefined);
  }

  /** `zone` is by default this device's. */
  async schedule(week: Week, zone?: string): Promise<void> {
    this.#take(await this.#iris.quietHours.schedule(spansOf(week), zone));
  }

  /** Pauses notifications until this time of the server. 0 ends a pause. */
  async pause(until: number): Promise<void> {
    this.#take(await this.#iris.quietHours.pause(until));
  }

  async #read(): Promise<void> {
    const hours = await this.#iris.quietHours.read();
    this.#take(hours);
    const [first] = hours.offsets;
    // Offsets that begin in the future come from a wrong clock of the server.
    const isStale = first !== undefined && (hours.at < first.since || hours.at - first.since > OFFSETS_MS_MAX);
    // A program's own offsets, which have no zone, cannot be renewed.
    if (isStale && hours.zone !== '') this.#take(await this.#iris.quietHours.schedule(hours.spans, hours.zone));
  }

  #take(hours: QuietHours): void {
    noteServerTime(hours.at);
    this.hours.value = hours;
  }
}

/** Returns the spans as the page shows them. `isExact` is `false` if a program has set some that the page cannot show. */
export function weekOf(spans: readonly QuietSpan[]): Week & { isExact: boolean } {
  const isWhole = ({ from, until }: QuietSpan): boolean => from === MIDNIGHT && until === MIDNIGHT;
  const first = spans.find((span) => !isWhole(span));
  const week = { daily: first && { from: first.from, until: first.until }, wholeDays: spans.filter(isWhole).map(({ day }) => day) };
  const keysOf = (all: readonly QuietSpan[]): string => all.map(({ day, from, until }) => `${day} ${from} ${until}`).toSorted().join();
  return { ...week, isExact: keysOf(spansOf(week)) === keysOf(spans) };
}

function spansOf({ daily, wholeDays }: Week): QuietSpan[] {
  return [...(daily ? DAYS.map((day) => ({ day, ...daily })) : []), ...wholeDays.map((day) => ({ day, from: MIDNIGHT, until: MIDNIGHT }))];
}
