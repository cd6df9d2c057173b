/** A browser that writes without encryption: says so, and offers to turn encryption on. */

import type { JSX } from 'preact';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { t } from '../model/words.js';
import { Dialog } from './parts.js';

export function TurnOnButton({ app }: { app: App }): JSX.Element {
  const ask = (): void => {
    app.dialog.value = 'turnOnEncryption';
  };
  return (
    <button type="button" class="button" onClick={ask}>
      {t('turn-on-encryption')}
    </button>
  );
}

/** The offer above the list of chats. After "Not now" it stays in the settings and behind the lock of each chat. */
export function EncryptionOffer({ app }: { app: App }): JSX.Element | null {
  if (app.keys.isOn || app.preferences.value.wasOfferedEncryption) return null;
  const decline = (): void => {
    // The button that has the focus is about to disappear.
    document.querySelector<HTMLElement>('.chat-row')?.focus();
    void app.prefer({ wasOfferedEncryption: true });
  };
  return (
    <section class="banner offer" aria-label={t('plain-offer-of-encryption')}>
      <p>{t('plain-iris-can-now-encrypt')}</p>
      <TurnOnButton app={app} />
      <button type="button" class="link" onClick={decline}>
        {t('not-now')}
      </button>
    </section>
  );
}

/** The note in a chat that others have begun to encrypt. */
export function EncryptedByOthers({ app, chat }: { app: App; chat: Chat }): JSX.Element | null {
  if (app.keys.isOn) return null;
  const last = chat.newest.value?.item;
  const wasRefused = chat.waiting.value.some(({ failed }) => failed?.name === 'encryption_required');
  if (!wasRefused && last?.type !== 'unreadable') return null;
  return (
    <div class="composer-note" role="status">
      <p>{t('plain-chat-encrypted-read-write')}</p>
      <TurnOnButton app={app} />
    </div>
  );
}

export function TurnOnEncryption({ app, close }: { app: App; close: () => void }): JSX.Element {
  return (
    <Dialog title={t('plain-turn-on-encryption')} close={close}>
      <div class="form">
        <p>{t('plain-only-people-in-chat')}</p>
        <p>{t('plain-colleagues-who-not-turned')}</p>
        <p>{t('plain-then-do-same-on')}</p>
      </div>
      <div class="dialog-buttons">
        <button type="button" class="button button-quiet" onClick={close}>
          {t('not-now')}
        </button>
        <button type="button" class="button" onClick={() => void app.turnOnEncryption()}>
          {t('plain-turn-on')}
        </button>
      </div>
    </Dialog>
  );
}
