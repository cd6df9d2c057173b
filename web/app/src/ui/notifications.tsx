/** The offer of notifications after the first message, and their settings. */

import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { ApiError } from '../model/api.js';
import { explain } from '../model/errors.js';
import { hasReceived, needsHomeScreen, permission } from '../model/notify.js';
import { checkSubscription, hideNames, reach, switchNotifications, test, type Reach } from '../model/subscription.js';
import { Switch } from './parts.js';

const HOME_SCREEN = 'Tap Share, then “Add to Home Screen”. Open Iris from there, sign in, and switch notifications on.';
const NOT_IN_FRONT = 'When this page is not in front.';
const WHILE_OPEN = 'Only while this page is open';

const REACHES: Record<Reach, string> = {
  unknown: NOT_IN_FRONT,
  off: NOT_IN_FRONT,
  on: 'Also when this page is closed.',
  noAccount: `${WHILE_OPEN}, because you have no account.`,
  notInBrowser: `${WHILE_OPEN}: this browser has no push service, or cannot reach it.`,
  notOnServer: `${WHILE_OPEN}: this server sends none.`,
  noAnswer: 'The server does not have this setting yet. It gets it when this page connects again.',
};

const RESULTS: Record<string, string> = {
  sent: 'Sent. If nothing appears, look at the notification settings of that device.',
  not_subscribed: 'Not sent. Notifications are not set up there.',
  gone: 'Its push service has ended the subscription. That device renews it when Iris is open there.',
  refused: 'Its push service has refused the notification.',
  unreachable: 'The server cannot reach its push service. Tell whoever runs this server.',
  not_allowed: 'The server may not contact its push service. Tell whoever runs this server.',
  dropped: 'The server is too busy. Try again later.',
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
    <section class="banner offer" aria-label="Offer of notifications">
      <p>{needsHomeScreen() ? `Do you want to hear of messages when Iris is closed? ${HOME_SCREEN}` : 'Do you want to hear of messages when this page is closed?'}</p>
      {!needsHomeScreen() && (
        <button type="button" class="button" onClick={() => answer(true)}>
          Notify me
        </button>
      )}
      <button type="button" class="link" onClick={() => answer(false)}>
        {needsHomeScreen() ? 'Close' : 'No, thanks'}
      </button>
    </section>
  );
}

export function NotificationSettings({ app }: { app: App }) {
  const [preferences, allowed] = [app.preferences.value, permission()];
  const isOn = preferences.notifications && allowed === 'granted';
  useEffect(() => checkSubscription(app), [app]);
  const unsupported = needsHomeScreen() ? HOME_SCREEN : 'Not supported by this browser.';
  const usual = REACHES[isOn || reach.value === 'noAnswer' ? reach.value : 'unknown'];
  return (
    <>
      <Switch
        label="Notifications"
        hint={allowed === 'unsupported' ? unsupported : allowed === 'denied' ? 'Your browser blocks them for this page.' : usual}
        on={isOn}
        disabled={allowed === 'unsupported' || allowed === 'denied'}
        set={(on) => void switchNotifications(app, on)}
      />
      {isOn && (
        <Switch
          label="Hide names"
          hint="This device says only that something has come."
          on={preferences.hideNames ?? false}
          set={(on) => void hideNames(app, on)}
        />
      )}
      {app.session.isAccount && <Test app={app} />}
    </>
  );
}

/** Sends a test to all devices of the user, and says for each what happened. */
function Test({ app }: { app: App }) {
  const [lines, setLines] = useState<[string, string][]>([]);
  const [isBusy, setBusy] = useState(false);
  const run = async () => {
    if (isBusy) return;
    setBusy(true);
    setLines([['Sending…', '']]);
    try {
      const [results, devices] = await Promise.all([test(app), app.iris.devices.list()]);
      const name = (device: string) =>
        device === app.session.device ? 'This browser' : (devices.find((one) => one.device === device)?.label ?? device);
      setLines(results.map(({ device, result }) => [name(device), RESULTS[result] ?? result]));
    } catch (error) {
      setLines([['The test has failed', error instanceof ApiError ? error.message : explain(error)]]);
    }
    setBusy(false);
  };
  return (
    <div class="notification-test">
      <button type="button" class="link" aria-disabled={isBusy} onClick={() => void run()}>
        Send a test to my devices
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
