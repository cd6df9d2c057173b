/** The recovery key, and starting over without it. */

import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { say } from '../model/voice.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Icon } from './icons.js';

interface Props {
  app: App;
  close: () => void;
}

/** A field for a code or a key, which no browser should remember or correct. */
export function CodeField({ label, name, autofocus = false }: { label: string; name: string; autofocus?: boolean }) {
  return (
    <label>
      {label}
      <input class="field" name={name} required autofocus={autofocus} autocomplete="off" autocapitalize="characters" spellcheck={false} />
    </label>
  );
}

export function RecoveryOffer({ app }: { app: App }) {
  if (!app.keys.wantsRecoveryKey || app.preferences.value.wasOfferedRecoveryKey) return null;
  const decline = () => {
    // The button that has the focus is about to disappear.
    document.querySelector<HTMLElement>('.chat-row')?.focus();
    void app.prefer({ wasOfferedRecoveryKey: true });
  };
  return (
    <section class="banner offer" aria-label="Offer of a recovery key">
      <p>If you lose all your devices, only a recovery key brings your messages back.</p>
      <button type="button" class="button" onClick={() => (app.dialog.value = 'recoveryKey')}>
        Make a recovery key
      </button>
      <button type="button" class="link" onClick={decline}>
        Not now
      </button>
    </section>
  );
}

export function RecoverySettings({ app }: { app: App }) {
  const hasKey = app.keys.hasRecoveryKey.value;
  return (
    <section aria-label="Recovery key">
      <h3>Recovery key</h3>
      <p class="hint">
        {hasKey ? 'You have one. It approves a new device when no other is at hand.' : 'You have none. If you lose all your devices, your messages are lost too.'}
      </p>
      <button type="button" class="row-button" onClick={() => (app.dialog.value = 'recoveryKey')}>
        <Icon name="key" /> {hasKey ? 'Replace the recovery key' : 'Make a recovery key'}
      </button>
      <button type="button" class="row-button is-danger" onClick={() => (app.dialog.value = 'resetIdentity')}>
        <Icon name="retry" /> Start over with new keys
      </button>
    </section>
  );
}

export function RecoveryKey({ app, close }: Props) {
  const attempts = useAttempts();
  const [key, setKey] = useState<string>();
  const [isReplacing] = useState(app.keys.hasRecoveryKey.value);
  const create = async (current: string) => setKey(await app.iris.encryption.createRecoveryKey(isReplacing ? current : undefined));
  const copy = () =>
    navigator.clipboard.writeText(key ?? '').then(
      () => say('Copied'),
      () => say('This browser refuses to copy. Select the key, and copy it yourself.'),
    );
  // A click beside the dialog must not take away a key that is shown only once.
  return (
    <FormDialog title="Recovery key" close={close} isKept={key !== undefined || attempts.isBusy}>
      {key === undefined ? (
        <Form attempts={attempts} submit={(value) => create(value('current'))}>
          <p class="form-note">It approves a new device and opens all your messages. It is shown only once, so have paper or a password manager ready.</p>
          {isReplacing && <CodeField label="Your present recovery key" name="current" autofocus />}
          <div class="dialog-buttons">
            <button type="submit" class="button">
              Show the new key
            </button>
          </div>
        </Form>
      ) : (
        <div class="form">
          <p class="form-note" role="alert">
            Write it down, and keep it apart from this device. Give it to nobody, also not to whoever runs this server.
          </p>
          <p class="digits recovery-key" tabIndex={-1} ref={(element) => element?.focus()}>
            {key}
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
      )}
    </FormDialog>
  );
}

export function ResetIdentity({ app, close }: Props) {
  const attempts = useAttempts();
  const [isApproved] = useState(app.keys.isReady.value);
  return (
    <FormDialog title="Start over with new keys?" close={close}>
      <Form attempts={attempts} submit={() => app.iris.encryption.resetIdentity().finally(() => app.keys.readDevices()).then(close)}>
        {!isApproved && (
          <p>
            <strong>You will not be able to read your earlier messages here, and that cannot be undone.</strong>
          </p>
        )}
        <p class="form-note">
          Your safety numbers change, and your contacts are told. Your recovery key ends, and your other devices need approval again.
        </p>
        <div class="dialog-buttons">
          <button type="button" class="button" autofocus onClick={close}>
            Cancel
          </button>
          <button type="submit" class="button button-danger">
            Start over
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}
