/** The timer of disappearing messages: its setting, and its mark at the title of a chat. */

import type { JSX } from 'preact';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { durationText } from '../model/items.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';

const HOUR = 3_600;
const DAY = 24 * HOUR;
/** The timers that are offered, in seconds. */
const TIMERS = [HOUR, 8 * HOUR, DAY, 7 * DAY, 28 * DAY, 90 * DAY];

interface Props {
  app: App;
  chat: Chat;
}

export function TimerSetting({ app, chat }: Props): JSX.Element | null {
  const { timer, items } = chat.timeline.state.value;
  if (!app.keys.isOn || (timer === null && chat.encryption.value?.allows_plain)) return null;
  // The person's last choice counts as soon as it is made, also without a connection.
  const unsent = items.findLast(({ type, sending }) => type === 'timer' && sending);
  const seconds = unsent?.type === 'timer' ? unsent.seconds : timer;
  const mayChange = chat.isWritable && (!chat.isGroup || chat.isAdmin);
  const timers = [...new Set([...TIMERS, seconds ?? HOUR])].sort((one, other) => one - other);
  return (
    <label class="setting">
      <span class="setting-text">
        <span>{t('timer-setting')}</span>
        <small>{mayChange || !chat.isGroup ? t('timer-hint') : t('timer-admins-only')}</small>
      </span>
      <select
        class="field field-small"
        disabled={!mayChange}
        value={seconds ?? 0}
        onChange={({ currentTarget: { value } }) => void app.run(() => app.iris.setTimer(chat.with, Number(value) || null))}
      >
        <option value={0}>{t('timer-off')}</option>
        {timers.map((option) => (
          <option key={option} value={option}>
            {durationText(option)}
          </option>
        ))}
      </select>
    </label>
  );
}

export function TimerMark({ chat }: Pick<Props, 'chat'>): JSX.Element | null {
  const { timer } = chat.timeline.state.value;
  if (timer === null) return null;
  const label = t('timer-mark', { duration: durationText(timer) });
  return (
    <span class="timer-mark" role="img" aria-label={label} title={label}>
      <Icon name="timer" size={13} />
      <span>{durationText(timer)}</span>
    </span>
  );
}
