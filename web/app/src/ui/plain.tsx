/** A browser that writes without encryption: says so, and offers to turn encryption on. */

import type { JSX } from 'preact';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { isUndecrypted } from '../model/entry.js';
import { Dialog } from './parts.js';

export function TurnOnButton({ app }: { app: App }): JSX.Element {
  const ask = (): void => {
    app.dialog.value = 'turnOnEncryption';
  };
  return (
    <button type="button" class="button" onClick={ask}>
      Turn on encryption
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
    <section class="banner offer" aria-label="Offer of encryption">
      <p>Iris can now encrypt your messages, so that only the people in a chat can read them. Until you turn that on, whoever runs the server can, too.</p>
      <TurnOnButton app={app} />
      <button type="button" class="link" onClick={decline}>
        Not now
      </button>
    </section>
  );
}

/** The note in a chat that others have begun to encrypt. */
export function EncryptedByOthers({ app, chat }: { app: App; chat: Chat }): JSX.Element | null {
  if (app.keys.isOn) return null;
  const last = chat.last.value;
  const wasRefused = chat.waiting.value.some(({ failed }) => failed?.name === 'encryption_required');
  if (!wasRefused && !(last && isUndecrypted(last))) return null;
  return (
    <div class="composer-note" role="status">
      <p>This chat is encrypted. To read and write here, turn encryption on in this browser.</p>
      <TurnOnButton app={app} />
    </div>
  );
}

export function TurnOnEncryption({ app, close }: { app: App; close: () => void }): JSX.Element {
  return (
    <Dialog title="Turn on encryption?" close={close}>
      <div class="form">
        <p>Only the people in a chat can then read what you write, and the server cannot. Your earlier messages stay as they are.</p>
        <p>Colleagues who have not turned it on cannot read encrypted messages. A message to them waits, and you can send it without encryption.</p>
        <p>Then do the same on your other devices. Encryption cannot be turned off again.</p>
      </div>
      <div class="dialog-buttons">
        <button type="button" class="button button-quiet" onClick={close}>
          Not now
        </button>
        <button type="button" class="button" onClick={() => void app.turnOnEncryption()}>
          Turn on
        </button>
      </div>
    </Dialog>
  );
}
