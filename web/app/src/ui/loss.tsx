/** The removal of a lost device. It asks since when the device is in doubt, because only its messages from then on are marked. */

import type { DeviceKeys } from '@iris/sdk';
import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { now } from '../model/clock.js';
import { deviceName } from '../model/keys.js';
import { t } from '../model/words.js';

const DAY_MS = 86_400_000;

type Choice = 'day' | 'week' | 'date' | 'never';

export function Loss({ app, device }: { app: App; device: DeviceKeys }): JSX.Element {
  const [choice, setChoice] = useState<Choice>('week');
  const [date, setDate] = useState('');
  const [others, setOthers] = useState<readonly string[]>([]);
  const id = useId();
  const since = sinceOf(choice, date);
  // A thief can have let further devices in. The server knows when each came, whereas the device list has the thief's word.
  const isLater = (other: DeviceKeys): boolean => (other.session?.registered_at ?? 0) >= Math.max(since ?? 0, device.session?.registered_at ?? 0);
  const later = (app.keys.devices.value ?? []).filter((other) => other.device !== device.device && !other.current && other.state === 'approved' && isLater(other));
  const remove = async (event: Event): Promise<void> => {
    event.preventDefault();
    const { encryption } = app.iris;
    const chosen = later.filter((other) => others.includes(other.device));
    const removals = (): Promise<void>[] => [encryption.removeLost(device.device, since), ...chosen.map((other) => encryption.removeLost(other.device))];
    await app.run(() => Promise.all(removals()), t('devices-device-is-removed'));
    await app.keys.readDevices();
  };
  return (
    <form class="device-choice" onSubmit={(event) => void remove(event)}>
      <p id={id}>{t('loss-effect')}</p>
      <label class="loss-question">
        {t('loss-question')}
        <select class="field field-small" value={choice} onChange={(event) => setChoice(event.currentTarget.value as Choice)}>
          <option value="day">{t('loss-day')}</option>
          <option value="week">{t('loss-week')}</option>
          <option value="date">{t('loss-date')}</option>
          <option value="never">{t('loss-everything')}</option>
        </select>
      </label>
      {choice === 'date' && (
        <input type="date" class="field field-small" required max={today()} aria-label={t('loss-date')} value={date} onInput={(event) => setDate(event.currentTarget.value)} />
      )}
      {later.length > 0 && <p>{t('loss-later-devices', { count: later.length })}</p>}
      {later.map((other) => (
        <label key={other.device} class="loss-other">
          <input
            type="checkbox"
            checked={others.includes(other.device)}
            onChange={({ currentTarget: { checked } }) => setOthers(checked ? [...others, other.device] : others.filter((name) => name !== other.device))}
          />
          {t('loss-also', { device: deviceName(other) })}
        </label>
      ))}
      <button type="submit" class="button button-danger" aria-describedby={id}>
        {t('revoke-as-lost-or')}
      </button>
    </form>
  );
}

/** Returns the time from which messages are marked, or `undefined` for all. A date counts from the beginning of its day. */
function sinceOf(choice: Choice, date: string): number | undefined {
  const since = { day: now() - DAY_MS, week: now() - 7 * DAY_MS, date: new Date(`${date}T00:00`).getTime(), never: 0 }[choice];
  return since > 0 ? since : undefined;
}

/** Returns the local date as a date field takes it. */
function today(): string {
  return new Date(now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}
