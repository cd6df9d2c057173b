/** The offer of notifications after the first message, and their settings. */

import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { ApiError } from '../model/api.js';
import type { Chat } from '../model/chat.js';
import { explain } from '../model/errors.js';
import { DETAILS, detailOf, type Detail } from '../model/notices.js';
import { hasReceived, needsHomeScreen, permission } from '../model/notify.js';
import { checkSubscription, chooseDetail, reach, switchNotifications, test, type Reach } from '../model/subscription.js';
import { say } from '../model/voice.js';
import { hasWords, t } from '../model/words.js';
import { Switch } from './parts.js';

/** The ids of the hints below the switch. */
const REACHES: Record<Reach, string> = {
  unknown: 'notify-not-in-front',
  off: 'notify-not-in-front',
  on: 'notify-reach-on',
  notInBrowser: 'notify-reach-not-in-browser',
  notOnServer: 'notify-reach-not-on-server',
  noAnswer: 'notify-reach-no-answer',
};

/** Asks once, after a message has come, because only then is there a reason to say yes. */
export function NotificationOffer({ app }: { app: App }) {
  const { notifications, wasAsked } = app.preferences.value;
  const isPossible = needsHomeScreen() || ['default', 'granted'].includes(permission());
  if (!hasReceived.value || !app.session.isAccount || notifications || wasAsked || !isPossible) return null;
  const answer = (on: boolean) => {
    // The button that has the focus is about to disappear.
    document.querySelector<HTMLElement>('.chat-row')?.focus();
    void switchNotifications(app, on);
  };
  return (
    <section class="banner offer" aria-label={t('notify-offer-label')}>
      <p>{needsHomeScreen() ? t('notify-offer-home-screen') : t('notify-offer')}</p>
      {!needsHomeScreen() && (
        <button type="button" class="button" onClick={() => answer(true)}>
          {t('notify-offer-yes')}
        </button>
      )}
      <button type="button" class="link" onClick={() => answer(false)}>
        {needsHomeScreen() ? t('notify-offer-close') : t('notify-offer-no')}
      </button>
    </section>
  );
}

export function NotificationSettings({ app }: { app: App }) {
  const [preferences, allowed] = [app.preferences.value, permission()];
  const isOn = preferences.notifications && allowed === 'granted';
  useEffect(() => checkSubscription(app), [app]);
  const unsupported = needsHomeScreen() ? t('notify-home-screen') : t('notify-unsupported');
  const usual = t(REACHES[isOn || reach.value === 'noAnswer' ? reach.value : 'unknown']);
  return (
    <>
      <Switch
        label={t('notify-switch')}
        hint={allowed === 'unsupported' ? unsupported : allowed === 'denied' ? t('notify-denied') : usual}
        on={isOn}
        disabled={allowed === 'unsupported' || allowed === 'denied'}
        set={(on) => void switchNotifications(app, on)}
      />
      {isOn && (
        <label class="setting">
          <span class="setting-text">
            <span>{t('notify-shows')}</span>
            <small>{t('notify-shows-hint')}</small>
          </span>
          <select class="field field-small" value={detailOf(preferences)} onChange={(event) => void chooseDetail(app, event.currentTarget.value as Detail)}>
            {DETAILS.map((detail) => (
              <option key={detail} value={detail}>
                {t(`notify-detail-${detail}`)}
              </option>
            ))}
          </select>
        </label>
      )}
      <Test app={app} />
    </>
  );
}

/** Lets mentions through the mute of a chat, or not. */
export function MentionSwitch({ app, chat }: { app: App; chat: Chat }) {
  if (!chat.muted.value) return null;
  const set = (on: boolean): void => {
    const done = (): void => {
      chat.changeFlag(chat.mentionsMuted, !on);
    };
    app.iris.flag(chat.target, { mute_mentions: !on }).then(done, (error: unknown) => say(explain(error)));
  };
  return <Switch label={t('notify-mentions')} hint={t('notify-mentions-hint')} on={!chat.mentionsMuted.value} set={set} />;
}

/** Sends a test to all devices of the user, and says for each what happened. */
function Test({ app }: { app: App }) {
  const [lines, setLines] = useState<[string, string][]>([]);
  const [isBusy, setBusy] = useState(false);
  const run = async () => {
    if (isBusy) return;
    setBusy(true);
    setLines([[t('notify-sending'), '']]);
    try {
      const [results, devices] = await Promise.all([test(app), app.iris.devices.list()]);
      const name = (device: string) =>
        device === app.session.device ? t('notify-this-browser') : (devices.find((one) => one.device === device)?.label ?? device);
      setLines(results.map(({ device, result }) => [name(device), hasWords(`notify-result-${result}`) ? t(`notify-result-${result}`) : result]));
    } catch (error) {
      setLines([[t('notify-test-failed'), error instanceof ApiError ? error.message : explain(error)]]);
    }
    setBusy(false);
  };
  return (
    <div class="notification-test">
      <button type="button" class="link" aria-disabled={isBusy} onClick={() => void run()}>
        {t('notify-send-test')}
      </button>
      <div role="status">
        {lines.map(([name, text], at) => (
          <p key={at} class="setting-text">
            <span>{name}</span> <small>{text}</small>
          </p>
        ))}
      </div>
    </div>
  );
}
