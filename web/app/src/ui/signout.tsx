/** The question before signing out. It is only asked when something would be lost. */

import type { App } from '../model/app.js';
import { t } from '../model/words.js';
import { Dialog } from './parts.js';
import { rich } from './rich.js';

export function SignOut({ app, close }: { app: App; close: () => void }) {
  const { keys } = app;
  const { unsent, unfinished } = app.leaving;
  const way = app.recovery.way.value;
  const lacksKey = keys.isReady.value && way === 'none';
  return (
    <Dialog title={t('signout-sign-out')} close={close}>
      <div class="form">
        {keys.isReady.value && (
          <p>
            {rich('signout-deletes-messages-here', {
              outlook: lacksKey ? (
                <strong>{t('signout-without-recovery-key-will')}</strong>
              ) : (
                t(way === 'sign_in' ? 'signout-they-come-back-when' : 'signout-get-them-back-will')
              ),
            })}
          </p>
        )}
        {unsent > 0 && (
          <p>
            {t('signout-one-message-messages-not', { count: unsent, user: app.user })}
          </p>
        )}
        {unfinished.length > 0 && <p>{t('signout-drafts', { names: unfinished.map(({ name }) => name.value).join(', ') })}</p>}
      </div>
      <div class="dialog-buttons">
        {lacksKey && (
          <button type="button" class="button" onClick={() => (app.dialog.value = 'recoveryKey')}>
            {t('make-recovery-key')}
          </button>
        )}
        <button type="button" class="button" onClick={close}>
          {t('signout-stay-signed-in')}
        </button>
        <button type="button" class="button button-danger" onClick={() => void app.leaving.signOut(true)}>
          {t('signout-delete-and-sign-out')}
        </button>
      </div>
    </Dialog>
  );
}
