/** Times without notifications: the mute of a chat, the pause, and the quiet hours of each week. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { serverNow } from '../model/clock.js';
import { comingTime, weekdayName } from '../model/format.js';
import { durationText } from '../model/items.js';
import { DAYS, weekOf, type Day } from '../model/quiet.js';
import { t } from '../model/words.js';
import { CancelButton, Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { Switch } from './parts.js';

const HOUR = 3_600;
/** The lengths of a mute or a pause that are offered, in seconds. */
const LENGTHS = [HOUR, 8 * HOUR, 24 * HOUR, 7 * 24 * HOUR];
const USUAL_NIGHT = { from: '22:00', until: '07:00' };

interface EndProps {
  label: string;
  /** The words for having no end. */
  none: string;
  /** The server's time, or undefined for none. */
  end: number | undefined;
  set: (end: number | undefined) => void;
}

/** Shows a time that lies ahead, and offers others. */
function EndSetting({ label, none, end, set }: EndProps): JSX.Element {
  const choose = (seconds: number): void => set(seconds === 0 ? undefined : serverNow() + seconds * 1_000);
  return (
    <label class="setting">
      <span class="setting-text">
        <span>{label}</span>
      </span>
      <select class="field field-small" value={end === undefined ? 0 : 'end'} onChange={(event) => choose(Number(event.currentTarget.value))}>
        <option value={0}>{none}</option>
        {end !== undefined && <option value="end">{t('quiet-until', { time: comingTime(end) })}</option>}
        {LENGTHS.map((seconds) => (
          <option key={seconds} value={seconds}>
            {durationText(seconds)}
          </option>
        ))}
      </select>
    </label>
  );
}

export function MuteSetting({ app, chat }: { app: App; chat: Chat }): JSX.Element {
  const muteUntil = (end: number): void =>
    void app.run(async () => {
      await app.iris.flag(chat.target, end > 0 && Number.isFinite(end) ? { mute_until: end } : { mute: end > 0 });
      chat.changeFlag(chat.muteEnd, end);
    });
  const end = chat.muteEnd.value;
  // A server without quiet hours knows no end of a mute either.
  const canEnd = app.quiet.hours.value !== undefined;
  return (
    <>
      <Switch label={t('panels-mute')} on={chat.muted.value} set={(on) => muteUntil(on ? Number.POSITIVE_INFINITY : 0)} />
      {chat.muted.value && canEnd && (
        <EndSetting label={t('quiet-how-long')} none={t('quiet-always')} end={Number.isFinite(end) ? end : undefined} set={(to) => muteUntil(to ?? Number.POSITIVE_INFINITY)} />
      )}
    </>
  );
}

export function QuietSettings({ app }: { app: App }): JSX.Element | null {
  const [isChanging, setChanging] = useState(false);
  const hours = app.quiet.hours.value;
  if (!hours) return null;
  const { daily, wholeDays, isExact } = weekOf(hours.spans);
  const times = [daily && t('quiet-daily', daily), ...wholeDays.map((day) => weekdayName(DAYS.indexOf(day), 'long'))].filter(Boolean);
  return (
    <>
      <EndSetting
        label={t('quiet-pause')}
        none={t('quiet-off')}
        end={hours.paused_until > serverNow() ? hours.paused_until : undefined}
        set={(end) => void app.run(() => app.quiet.pause(end ?? 0))}
      />
      <div class="setting">
        <span class="setting-text">
          <span>{t('quiet-hours')}</span>
          <small>{isExact ? times.join(', ') || t('quiet-off') : t('quiet-by-program')}</small>
        </span>
        <button type="button" class="link" aria-label={t('quiet-change-label')} onClick={() => setChanging(true)}>
          {t('quiet-change')}
        </button>
      </div>
      {isChanging && <QuietDialog app={app} close={() => setChanging(false)} />}
    </>
  );
}

function QuietDialog({ app, close }: { app: App; close: () => void }): JSX.Element {
  const { spans = [], zone = '' } = app.quiet.hours.value ?? {};
  const before = weekOf(spans);
  const [isDaily, setDaily] = useState(before.daily !== undefined || spans.length === 0);
  const [daily, setTimes] = useState(before.daily ?? USUAL_NIGHT);
  const [wholeDays, setWholeDays] = useState(before.wholeDays);
  const attempts = useAttempts();
  const ownZone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const choose = (day: Day, on: boolean): void => setWholeDays(DAYS.filter((one) => (one === day ? on : wholeDays.includes(one))));
  const time = (name: 'from' | 'until', label: string): JSX.Element => (
    <label>
      <span>{label}</span>
      <input class="field" type="time" required value={daily[name]} onInput={(event) => setTimes({ ...daily, [name]: event.currentTarget.value })} />
    </label>
  );
  return (
    <FormDialog title={t('quiet-hours')} close={close}>
      <Form attempts={attempts} submit={() => app.quiet.schedule({ daily: isDaily ? daily : undefined, wholeDays }).then(close)}>
        <p>{t('quiet-text')}</p>
        <Switch label={t('quiet-each-day')} on={isDaily} set={setDaily} />
        {isDaily && (
          <div class="quiet-times">
            {time('from', t('quiet-from'))}
            {time('until', t('quiet-to'))}
          </div>
        )}
        <fieldset class="quiet-days">
          <legend>{t('quiet-whole-days')}</legend>
          {DAYS.map((day, at) => (
            <button key={day} type="button" title={weekdayName(at, 'long')} aria-pressed={wholeDays.includes(day)} onClick={() => choose(day, !wholeDays.includes(day))}>
              {weekdayName(at, 'short')}
            </button>
          ))}
        </fieldset>
        <p class="hint">{spans.length > 0 && zone !== '' && zone !== ownZone ? t('quiet-other-zone', { zone: ownZone, before: zone }) : t('quiet-zone', { zone: ownZone })}</p>
        <div class="dialog-buttons">
          <CancelButton attempts={attempts} close={close} />
          <button type="submit" class="button">
            {t('quiet-save')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}

/** Says that notifications are held back, so that nobody takes that for a fault. */
export function QuietBanner({ app }: { app: App }): JSX.Element | null {
  if (!app.quiet.isOn) return null;
  const end = app.quiet.hours.value?.paused_until ?? 0;
  return (
    <p class="banner quiet-banner">
      <Icon name="moon" size={16} />
      {end > serverNow() ? t('quiet-paused', { time: comingTime(end) }) : t('quiet-now')}
    </p>
  );
}
