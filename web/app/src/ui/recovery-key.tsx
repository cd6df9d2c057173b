/** The dialog that shows the recovery key, and makes or replaces it. */

import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { PASSWORD } from '../model/proofs.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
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
  if (!recovery.isWritten.value) return t('make-recovery-key');
  return recovery.wrapped.value.length > 0 ? t('recovery-key-show-recovery-key') : t('replace-recovery-key');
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
    <FormDialog title={t('recovery-key-recovery-key')} close={close} isKept={key !== undefined || attempts.isBusy}>
      {key === undefined ? (
        <Form attempts={attempts} submit={(value) => show(value('current'))}>
          <p class="form-note">
            {t('recovery-key-recovery-key-long-code')}
          </p>
          {endsPassword && <p>{t('recovery-key-takes-place-password-for')}</p>}
          {isReplacing && app.recovery.isWritten.value && <p>{t('recovery-key-key-now-stops-working')}</p>}
          {isKeyLost && <p>{t('recovery-key-messages-stay-contacts-see')}</p>}
          {needsPresentKey && <CodeField label={t('recovery-key-your-present-recovery-key')} name="current" autofocus />}
          <div class="dialog-buttons">
            {needsPresentKey && (
              <button type="button" class="link" onClick={() => (app.dialog.value = 'resetIdentity')}>
                {t('recovery-key-i-have-lost-it')}
              </button>
            )}
            <button type="submit" class="button">
              {isNew ? t('recovery-key-show-new-key') : t('recovery-key-show-key')}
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
      () => say(t('copied')),
      () => say(t('recovery-key-browser-refuses-copy-select')),
    );
  return (
    <div class="form">
      <p class="form-note" role="alert">
        {t('recovery-key-write-down-keep-apart')}
      </p>
      <p class="digits recovery-key" tabIndex={-1} ref={(element) => element?.focus()}>
        {text}
      </p>
      <div class="dialog-buttons">
        <button type="button" class="button button-quiet" onClick={() => void copy()}>
          <Icon name="copy" size={18} /> {t('recovery-key-copy')}
        </button>
        <button type="button" class="button" onClick={close}>
          {t('recovery-key-i-have-written-it')}
        </button>
      </div>
    </div>
  );
}
