/** The name of the organisation, and the limits with their defaults and reasons. */

import { say } from '../model/voice.js';
import { Form, useAttempts } from '../ui/forms.js';
import { Loaded, useAnswer } from './loading.js';
import { Heading } from './parts.js';
import { ask } from './server.js';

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
}

export function Limits() {
  const answer = useAnswer(() => ask<Settings>('settings'));
  const attempts = useAttempts();
  const save = async (shown: Settings, value: (name: string) => string) => {
    // Only what was edited is sent, so that it does not undo the change of another administrator.
    const edited = shown.limits.filter((limit) => value(limit.key) !== textOf(limit));
    const limits = Object.fromEntries(edited.map(({ key }) => [key, value(key) === '' ? null : Number(value(key))]));
    const name = value('name').trim() || null;
    const isOn = value('password_recovery') !== '';
    const recovery = isOn === shown.password_recovery ? {} : { password_recovery: isOn };
    if (edited.length === 0 && name === shown.name && isOn === shown.password_recovery) return say('Nothing has changed');
    answer.set(await ask<Settings>('settings/change', { limits, ...recovery, ...(name === shown.name ? {} : { name }) }));
    say('Saved');
  };
  return (
    <>
      <Heading title="Limits" about="Changes apply to everybody within seconds. An empty field means the default." />
      <Loaded answer={answer}>
        {(settings) => (
          <Form class="stack" attempts={attempts} submit={(value) => save(settings, value)}>
            <div class="card row">
              <div class="row-text">
                <label for="name">Name of the organisation</label>
                <p>People see it when they sign in.</p>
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
                <label for="password_recovery">Passwords bring messages back</label>
                <p>
                  People who lose all devices sign in, and have their messages. But so does whoever steals a password, or guesses one with a copy of the
                  server’s data. Without this, everybody is asked to write down a recovery key, unless a passkey does the job.
                </p>
              </div>
              <input key={settings.password_recovery} id="password_recovery" name="password_recovery" type="checkbox" class="switch" defaultChecked={settings.password_recovery} />
            </div>
            <button type="submit" class="button">
              Save
            </button>
          </Form>
        )}
      </Loaded>
    </>
  );
}

function LimitRow({ limit }: { limit: Limit }) {
  const { key, title, reason, min, max } = limit;
  return (
    <div class="row">
      <div class="row-text">
        <label for={key}>{title}</label>
        <p id={`${key}-reason`}>
          {reason} The default is {limit.default.toLocaleString()}.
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

function textOf({ is_set, value }: Limit): string {
  return is_set ? String(value) : '';
}
