/** Tells the person of a device that has got the keys elsewhere. */

import type { JSX } from 'preact';
import type { App } from '../model/app.js';
import { deviceName } from '../model/keys.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';

export function NewDeviceNotice({ app }: { app: App }): JSX.Element | null {
  const { newDevices } = app.keys;
  const [device] = newDevices.list.value;
  if (!device) return null;
  const accept = (): void => {
    // The button that has the focus is about to disappear.
    document.querySelector<HTMLElement>('.chat-row')?.focus();
    void newDevices.confirm(device.device);
  };
  const deny = (): void => {
    app.panel.value = 'devices';
    say(t('new-device-advice', { device: deviceName(device) }));
  };
  return (
    <section class="banner offer new-device" aria-label={t('new-device-label')}>
      <p role="status">{t('new-device-can-read', { device: deviceName(device) })}</p>
      <button type="button" class="button" onClick={accept}>
        {t('new-device-mine')}
      </button>
      <button type="button" class="link" onClick={deny}>
        {t('new-device-not-mine')}
      </button>
    </section>
  );
}
