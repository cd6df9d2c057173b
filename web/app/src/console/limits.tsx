/** The name of the organisation, and the limits with their defaults and reasons. */

import { useState } from 'preact/hooks';
import { now } from '../model/clock.js';
import { say } from '../model/voice.js';
import { hasWords, t } from '../model/words.js';
import { Confirm, Form, useAttempts, type Confirmation } from '../ui/forms.js';
import { Loaded, useAnswer } from './loading.js';
import { Heading } from './parts.js';
import { ask } from './server.js';
import { date } from './words.js';

const DAY_MS = 86_400_000;

interface Limit {
  key: string;
  title: string;
  reason: string;
  value: number;
  default: number;
  min: number;
  max: number;
  is_set: boolean;
}

interface Settings {
  name: string | null;
  limits: Limit[];
  password_recovery: boolean;
  retention_days: number | null;
}

export function Limits() {
  const answer = useAnswer(() => ask<Settings>('settings'));
  const attempts = useAttempts();
  const [confirmation, confirm] = useState<Confirmation>();
  const save = async (shown: Settings, value: (name: string) => string) => {
    // Only what was edited is sent, so that it does not undo the change of another administrator.
    const edited = shown.limits.filter((limit) => value(limit.key) !== textOf(limit));
    const limits = Object.fromEntries(edited.map(({ key }) => [key, value(key) === '' ? null : Number(value(key))]));
    const name = value('name').trim() || null;
    const isOn = value('password_recovery') !== '';
    const recovery = isOn === shown.password_recovery ? {} : { password_recovery: isOn };
    const days = value('retention_days') === '' ? null : Number(value('retention_days'));
    const retention = days === shown.retention_days ? {} : { retention_days: days };
    if (edited.length === 0 && name === shown.name && isOn === shown.password_recovery && days === shown.retention_days) return say(t('console-nothing-has-changed'));
    const work = async (): Promise<void> => {
      answer.set(await ask<Settings>('settings/change', { limits, ...recovery, ...retention, ...(name === shown.name ? {} : { name }) }));
      say(t('console-saved'));
    };
    if (days === null || days >= (shown.retention_days ?? Infinity)) return work();
    const text = t('console-retention-confirm', { date: date(now() - days * DAY_MS), days });
    confirm({ title: t('console-retention-confirm-title', { days }), text, verb: t('console-retention-confirm-verb'), work });
  };
  return (
    <>
      <Heading title={t('console-limits')} about={t('console-changes-apply-everybody-within')} />
      <Loaded answer={answer}>
        {(settings) => (
          <Form class="stack" attempts={attempts} submit={(value) => save(settings, value)}>
            <div class="card row">
              <div class="row-text">
                <label for="name">{t('console-name-of-organisation')}</label>
                <p>{t('console-people-see-when-they')}</p>
              </div>
              <input key={settings.name} id="name" name="name" class="field field-name" maxLength={100} defaultValue={settings.name ?? ''} />
            </div>
            <div class="card rows">
              {settings.limits.map((limit) => (
                <LimitRow key={`${limit.key} ${textOf(limit)}`} limit={limit} />
              ))}
            </div>
            <div class="card row">
              <div class="row-text">
                <label for="password_recovery">{t('console-passwords-bring-messages-back')}</label>
                <p>
                  {t('console-people-who-lose-all')}
                </p>
              </div>
              <input key={settings.password_recovery} id="password_recovery" name="password_recovery" type="checkbox" class="switch" defaultChecked={settings.password_recovery} />
            </div>
            <RetentionRow key={settings.retention_days} days={settings.retention_days} />
            <button type="submit" class="button">
              {t('save')}
            </button>
          </Form>
        )}
      </Loaded>
      {confirmation && <Confirm {...confirmation} close={() => confirm(undefined)} />}
    </>
  );
}

function LimitRow({ limit }: { limit: Limit }) {
  const { key, min, max } = limit;
  // The server's own words are in English.
  const title = hasWords(`limit-${key}`) ? t(`limit-${key}`) : limit.title;
  const reason = hasWords(`limit-${key}-reason`) ? t(`limit-${key}-reason`) : limit.reason;
  return (
    <div class="row">
      <div class="row-text">
        <label for={key}>{title}</label>
        <p id={`${key}-reason`}>
          {t('console-default-is', { reason, value: limit.default })}
        </p>
      </div>
      <input
        id={key}
        name={key}
        class="field field-number"
        type="number"
        inputMode="numeric"
        min={min}
        max={max}
        placeholder={String(limit.default)}
        aria-describedby={`${key}-reason`}
        defaultValue={textOf(limit)}
      />
    </div>
  );
}

function RetentionRow({ days }: { days: number | null }) {
  return (
    <div class="card row">
      <div class="row-text">
        <label for="retention_days">{t('console-retention')}</label>
        <p id="retention_days-reason">{t('console-retention-reason')}</p>
      </div>
      <input
        id="retention_days"
        name="retention_days"
        class="field field-number"
        type="number"
        inputMode="numeric"
        min={30}
        max={3650}
        placeholder={t('console-retention-none')}
        aria-describedby="retention_days-reason"
        defaultValue={days === null ? '' : String(days)}
      />
    </div>
  );
}

function textOf({ is_set, value }: Limit): string {
  return is_set ? String(value) : '';
}
