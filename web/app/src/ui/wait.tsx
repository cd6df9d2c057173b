/** The reason why a message cannot be encrypted yet, and the way out. */

import type { JSX } from 'preact';
import type { SendWaits } from '@iris/sdk';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { cannotReadText } from '../model/warnings.js';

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
          Review
        </button>
      )}
      {offersPlain && (
        <button type="button" class="link" onClick={() => allowPlain(true)}>
          Send without encryption
        </button>
      )}
      {offersPlain && chat.isGroup && !wait.old_server && (
        <button type="button" class="link" onClick={() => allowPlain(false)}>
          Encrypt without them
        </button>
      )}
    </div>
  );
}

function reasonOf(chat: Chat, { name, user = '', old_server }: SendWaits): string {
  if (old_server) return 'Not sent yet: the server is too old to encrypt. Ask whoever runs it to update it.';
  switch (name) {
    case 'no_keys':
      if (chat.shutOut.includes(user)) return `Not sent yet. ${cannotReadText(chat.shutOut)}`;
      return `Not sent yet: ${displayName(user)} is not set up for encrypted messages. Once they are, Iris sends this by itself while it is open here.`;
    case 'identity_changed':
      return `Not sent yet: ${displayName(user)}’s keys have changed. Make sure that it is still them.`;
    case 'not_approved':
      return 'Not sent yet. Iris sends this by itself once this browser is approved.';
    case 'not_admitted':
      return 'Not sent yet: a member of this group has to admit you. Ask one to open the lock at the top of this chat.';
    case 'unconfirmed':
      return 'Not sent yet: first check who will read it.';
  }
}
