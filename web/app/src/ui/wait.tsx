/** The reason why a message cannot be encrypted yet, and the way out. */

import type { JSX } from 'preact';
import type { SendWaits } from '@iris/sdk';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { cannotReadText } from '../model/warnings.js';
import { t } from '../model/words.js';

interface Props {
  app: App;
  chat: Chat;
  wait: SendWaits;
}

export function Wait({ app, chat, wait }: Props): JSX.Element {
  const allowPlain = (on: boolean): void => void app.keys.change(() => app.iris.encryption.allowPlain(chat.with, on));
  const review = (): void => {
    app.panel.value = 'encryption';
  };
  const offersPlain = wait.name === 'no_keys' && app.keys.offersPlainText(chat) && !chat.encryption.value?.allows_plain;
  return (
    <div class="failure is-wait" role="status">
      <span>{reasonOf(chat, wait)}</span>
      {(wait.name === 'identity_changed' || wait.name === 'unconfirmed') && (
        <button type="button" class="link" onClick={review}>
          {t('wait-review')}
        </button>
      )}
      {offersPlain && (
        <button type="button" class="link" onClick={() => allowPlain(true)}>
          {t('wait-send-without-encryption')}
        </button>
      )}
      {offersPlain && chat.isGroup && !wait.old_server && (
        <button type="button" class="link" onClick={() => allowPlain(false)}>
          {t('wait-encrypt-without-them')}
        </button>
      )}
    </div>
  );
}

function reasonOf(chat: Chat, { name, user = '', old_server }: SendWaits): string {
  if (old_server) return t('wait-not-sent-yet-server');
  switch (name) {
    case 'no_keys':
      if (chat.shutOut.includes(user)) return t('wait-not-sent-yet', { reason: cannotReadText(chat.shutOut) });
      return t('wait-not-sent-yet-not', { name: displayName(user) });
    case 'identity_changed':
      return t('wait-not-sent-yet-keys', { name: displayName(user) });
    case 'not_approved':
      return t('wait-not-sent-yet-iris');
    case 'not_admitted':
      return t(chat.isAsking ? 'open-groups-not-sent' : 'wait-not-sent-yet-member');
    case 'unconfirmed':
      return t('wait-not-sent-yet-first');
  }
}
