/** The links from the chats to the console. Only owners and administrators see them. */

import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { App } from '../model/app.js';
import { readAccount } from '../model/reauthentication.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';

const CONSOLE = '/console.html';

/** Only a hint: the server reads the role at each request of the console. */
export const isAdministrator = signal(false);

export function ConsoleLink({ app }: { app: App }) {
  // A browser that waits for approval does not get further than `syncing`, and the console needs no keys.
  const isConnected = ['syncing', 'live'].includes(app.state.value.status);
  useEffect(() => {
    if (!isConnected || !app.session.isAccount) return;
    // After a failure the next connection asks again.
    readAccount(app.user).then(({ role }) => (isAdministrator.value = role !== 'standard'), () => undefined);
  }, [isConnected]);
  if (!isAdministrator.value) return null;
  return (
    <a class="archive-link" href={CONSOLE}>
      <Icon name="shield" size={18} /> {t('console')}
    </a>
  );
}

/** The first step on a new server. */
export function InviteLink() {
  if (!isAdministrator.value) return null;
  return (
    <a class="button" href={`${CONSOLE}#invite`}>
      <Icon name="people" size={18} /> {t('invite-people')}
    </a>
  );
}
