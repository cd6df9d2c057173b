/** The question before signing out. It is only asked when something would be lost. */

import type { App } from '../model/app.js';
import { Dialog } from './parts.js';

export function SignOut({ app, close }: { app: App; close: () => void }) {
  const { unsent, keys } = app;
  const way = app.recovery.way.value;
  const lacksKey = keys.isLastDevice && way === 'none';
  return (
    <Dialog title="Sign out?" close={close}>
      <div class="form">
        {keys.isLastDevice && (
          <p>
            This is the only device that has your messages, and signing out deletes them here.{' '}
            {lacksKey ? (
              <strong>Without a recovery key you will never be able to read your messages again.</strong>
            ) : way === 'sign_in' ? (
              'They come back when you sign in again with your password or passkey.'
            ) : (
              'To get them back, you will need the recovery key that you have written down.'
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
