/** The dialog that shows the recovery key, and makes or replaces it. */

import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { PASSWORD } from '../model/proofs.js';
import { say } from '../model/voice.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { CodeField } from './recovery.js';

interface Props {
  app: App;
  close: () => void;
  isReplacing?: boolean;
  /** The person wants the password to bring no messages back any more. */
  endsPassword?: boolean;
}

/** Returns the label of the button that opens the dialog. */
export function recoveryKeyLabel({ recovery }: App): string {
  if (!recovery.isWritten.value) return 'Make a recovery key';
  return recovery.wrapped.value.length > 0 ? 'Show the recovery key' : 'Replace the recovery key';
}

export function RecoveryKey(props: Props) {
  const { app, close } = props;
  const attempts = useAttempts();
  const [key, setKey] = useState<string>();
  // The work changes the account, and must not change the form.
  const [{ needsPresentKey, isReplacing, endsPassword, isKeyLost, isNew }] = useState(() => plan(props));
  const show = async (typed: string) => setKey(await app.recovery.showKey({ typed: needsPresentKey ? typed : undefined, isReplacing, endsPassword }));
  // A click beside the dialog must not take away a key that may be shown only once.
  return (
    <FormDialog title="Recovery key" close={close} isKept={key !== undefined || attempts.isBusy}>
      {key === undefined ? (
        <Form attempts={attempts} submit={(value) => show(value('current'))}>
          <p class="form-note">
            A recovery key is a long code that brings your messages back when you have lost all your devices. Have paper or a password manager ready.
          </p>
          {endsPassword && <p>It takes the place of your password for this. A new device then needs this key, a passkey, or another of your devices.</p>}
          {isReplacing && app.recovery.isWritten.value && <p>The key that you have now stops working.</p>}
          {isKeyLost && <p>Your messages stay. Your contacts see a line that says that your keys have changed.</p>}
          {needsPresentKey && <CodeField label="Your present recovery key" name="current" autofocus />}
          <div class="dialog-buttons">
            {needsPresentKey && (
              <button type="button" class="link" onClick={() => (app.dialog.value = 'resetIdentity')}>
                I have lost it
              </button>
            )}
            <button type="submit" class="button">
              {isNew ? 'Show the new key' : 'Show the key'}
            </button>
          </div>
        </Form>
      ) : (
        <Shown text={key} close={close} />
      )}
    </FormDialog>
  );
}

function plan({ app: { keys, recovery }, isReplacing: wantsNew = false, endsPassword: wantsEnd = false }: Props) {
  const wrapped = recovery.wrapped.value;
  const isKeyLost = recovery.isKeyLost.value;
  const needsPresentKey = keys.hasRecoveryKey.value && wrapped.length === 0 && !isKeyLost;
  const endsPassword = wantsEnd || (wrapped.includes(PASSWORD) && recovery.state.value?.allows_password === false);
  const isReplacing = wantsNew || needsPresentKey || endsPassword;
  return { needsPresentKey, isReplacing, endsPassword, isKeyLost, isNew: isReplacing || !recovery.isWritten.value };
}

function Shown({ text, close }: { text: string; close: () => void }) {
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => say('Copied'),
      () => say('This browser refuses to copy. Select the key, and copy it yourself.'),
    );
  return (
    <div class="form">
      <p class="form-note" role="alert">
        Write it down, and keep it apart from this device. Give it to nobody, also not to whoever runs this server.
      </p>
      <p class="digits recovery-key" tabIndex={-1} ref={(element) => element?.focus()}>
        {text}
      </p>
      <div class="dialog-buttons">
        <button type="button" class="button button-quiet" onClick={() => void copy()}>
          <Icon name="copy" size={18} /> Copy
        </button>
        <button type="button" class="button" onClick={close}>
          I have written it down
        </button>
      </div>
    </div>
  );
}
