/** The question before signing out. It is only asked when something would be lost. */

import type { App } from '../model/app.js';
import { Dialog } from './parts.js';

export function SignOut({ app, close }: { app: App; close: () => void }) {
  const { unsent, keys } = app;
  const lacksKey = keys.isLastDevice && !keys.hasRecoveryKey.value;
  return (
    <Dialog title="Sign out?" close={close}>
      <div class="form">
        {keys.isLastDevice && (
          <p>
            This is your only device with keys.{' '}
            {lacksKey ? (
              <strong>Without a recovery key you will never be able to read your messages again.</strong>
            ) : (
              'You will need your recovery key to read your messages again.'
            )}
          </p>
        )}
        {unsent > 0 && (
          <p>
            {unsent === 1 ? 'One message has' : `${unsent} messages have`} not been sent yet. Signing out deletes everything that this browser keeps
            for {app.user}, also what was not sent.
          </p>
        )}
      </div>
      <div class="dialog-buttons">
        {lacksKey && (
          <button type="button" class="button" onClick={() => (app.dialog.value = 'recoveryKey')}>
            Make a recovery key
          </button>
        )}
        <button type="button" class="button" onClick={close}>
          Stay signed in
        </button>
        <button type="button" class="button button-danger" onClick={() => void app.signOut(true)}>
          Delete and sign out
        </button>
      </div>
    </Dialog>
  );
}
