/** The ways to get the messages back after the loss of all devices, and starting over without them. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { hasPasskeys } from '../model/passkeys.js';
import { PASSWORD } from '../model/proofs.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { NewPassword, PasswordButton, passwordLabel } from './credentials.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { Switch } from './parts.js';
import { Reauthentication } from './reauthentication.js';
import { RecoveryKey, recoveryKeyLabel } from './recovery-key.js';
import { rich } from './rich.js';

/** Milliseconds for which "Not now" hides the notice. */
const POSTPONED_MS = 7 * 86_400_000;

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

/** Returns the words for some credentials, such as "your password or a passkey". */
function namesOf(credentials: readonly string[], app: App): string {
  if (!credentials.includes(PASSWORD)) return t('recovery-your-passkey');
  if (credentials.length > 1) return t('recovery-your-password-or-passkey');
  return app.recovery.isUnlockOnly.value ? t('recovery-your-recovery-password') : t('recovery-your-password');
}

/** Tells somebody with an account that nothing would bring the messages back. Most people never see it. */
export function RecoveryNotice({ app }: { app: App }) {
  const { recovery } = app;
  const [isChoosing, setChoosing] = useState(false);
  const { attempt, problem } = useAttempts();
  const state = recovery.state.value;
  if (isChoosing) return <NewPassword app={app} canReplaceKey={false} close={() => setChoosing(false)} />;
  const isPostponed = Date.now() - (app.preferences.value.recoveryPostponedAt ?? 0) < POSTPONED_MS;
  if (!state || !app.session.isAccount || !app.keys.isReady.value || recovery.pending.value !== 'none' || isPostponed) return null;
  const makeKey = { label: t('make-recovery-key'), run: () => (app.dialog.value = 'recoveryKey') };
  const notice = (text: string, { label, run }: { label: string; run: () => unknown }) => (
    <Notice app={app} text={text}>
      <button type="button" class="button" onClick={() => attempt(async () => run())}>
        {label}
      </button>
      <Problem text={problem} />
    </Notice>
  );
  if (recovery.wrapped.value.includes(PASSWORD) && !state.allows_password) {
    return notice(t('recovery-organisation-wants-recovery-key'), makeKey);
  }
  if (recovery.way.value !== 'none') return null;
  const danger = t('recovery-if-lose-devices-messages');
  const canSetUp = !app.keys.hasRecoveryKey.value || recovery.isKeyLost.value;
  if (canSetUp && recovery.wrappable.value.length > 0) {
    const setUp = () => recovery.setUp().then(() => recovery.way.value === 'sign_in' && say(t('recovery-done-signing-in-now')));
    return notice(t('recovery-give-once-signing-in', { danger, credential: namesOf(recovery.wrappable.value, app) }), { label: t('recovery-protect-my-messages'), run: setUp });
  }
  const account = recovery.account.value;
  const choose = () => recovery.prepareChange().then(() => setChoosing(true));
  if (account?.provider && (account.only_provider || account.passkeys.length === 0)) {
    const offer = (label: string, run: () => unknown) => (
      <button type="button" class="button" onClick={() => attempt(async () => run())}>
        {label}
      </button>
    );
    const offersPasskey = canSetUp && account.passkeys.length === 0 && hasPasskeys();
    const offersPassword = canSetUp && recovery.canChoosePassword.value;
    return (
      <Notice app={app} text={t('provider-does-not-bring-back', { danger, provider: account.provider.name })}>
        {offersPasskey && offer(t('credentials-add-passkey'), () => recovery.addPasskey())}
        {offersPassword && offer(passwordLabel(app), choose)}
        {!(offersPasskey && offersPassword) && offer(makeKey.label, makeKey.run)}
        <Problem text={problem} />
      </Notice>
    );
  }
  if (canSetUp && recovery.canChoosePassword.value) {
    return notice(t('recovery-passkey-cannot-bring-them', { danger }), { label: t('choose-password'), run: choose });
  }
  return notice(t('recovery-recovery-key-brings-them', { danger }), makeKey);
}

function Notice({ app, text, children }: { app: App; text: string; children: ComponentChildren }) {
  const postpone = () => {
    // The button that has the focus is about to disappear.
    document.querySelector<HTMLElement>('.chat-row')?.focus();
    void app.prefer({ recoveryPostponedAt: Date.now() });
  };
  return (
    <section class="banner offer" aria-label={t('recovery-protection-of-your-messages')}>
      <p>{text}</p>
      {children}
      <button type="button" class="link" onClick={postpone}>
        {t('not-now')}
      </button>
    </section>
  );
}

/** The button of the approval screen for a browser that has not been given a credential with a wrap. */
export function OtherWaysIn({ app }: { app: App }) {
  const { attempt, problem } = useAttempts();
  const wrapped = app.recovery.state.value?.wrapped ?? [];
  return (
    <>
      {wrapped.length > 0 && (
        <button type="button" class="button" onClick={() => attempt(() => app.recovery.approve())}>
          {t('recovery-use', { credential: namesOf(wrapped, app) })}
        </button>
      )}
      <Problem text={problem} />
      <Reauthentication />
    </>
  );
}

export function RecoverySettings({ app }: { app: App }) {
  const { recovery } = app;
  const [dialog, setDialog] = useState<{ protects: string } | 'endsPassword'>();
  const close = () => setDialog(undefined);
  const wrapped = recovery.wrapped.value;
  const account = recovery.account.value;
  const hasPassword = wrapped.includes(PASSWORD);
  const texts = {
    sign_in: t(recovery.isUnlockOnly.value ? 'recovery-give-it-on-new' : 'recovery-sign-in-on-new', { credential: namesOf(wrapped, app) }),
    written_key: t('recovery-recovery-key-brings-messages'),
    none: t('recovery-messages-would-be-lost'),
  };
  return (
    <section aria-label={t('recovery')}>
      <h3>{t('recovery-if-lose-all-devices')}</h3>
      <p class="hint">{texts[recovery.way.value]}</p>
      {account?.password && (account.recovery?.allows_password || hasPassword) && (
        <Switch
          label={t('recovery-my-password-brings-my')}
          hint={t('recovery-whoever-learns-or-guesses')}
          on={hasPassword}
          set={(on) => setDialog(on ? { protects: PASSWORD } : 'endsPassword')}
        />
      )}
      {recovery.isUnlockOnly.value && <PasswordButton app={app} />}
      {recovery.wrappable.value
        .filter((id) => id !== PASSWORD && !wrapped.includes(id))
        .map((id) => (
          <button key={id} type="button" class="row-button" onClick={() => setDialog({ protects: id })}>
            <Icon name="plus" /> {t('recovery-let-passkey-bring-my', { number: (account?.passkeys.indexOf(id) ?? 0) + 1 })}
          </button>
        ))}
      <button type="button" class="row-button" onClick={() => (app.dialog.value = 'recoveryKey')}>
        <Icon name="key" /> {recoveryKeyLabel(app)}
      </button>
      {recovery.isWritten.value && wrapped.length > 0 && (
        <button type="button" class="row-button" onClick={() => (app.dialog.value = 'replaceRecoveryKey')}>
          <Icon name="retry" /> {t('replace-recovery-key')}
        </button>
      )}
      <button type="button" class="row-button is-danger" onClick={() => (app.dialog.value = 'resetIdentity')}>
        <Icon name="retry" /> {t('start-over-with-new')}
      </button>
      {dialog === 'endsPassword' ? <RecoveryKey app={app} close={close} endsPassword /> : dialog && <Protect app={app} close={close} credential={dialog.protects} />}
    </section>
  );
}

function Protect({ app, close, credential }: Props & { credential: string }) {
  const [needsKey] = useState(app.recovery.way.value === 'written_key');
  const name = namesOf([credential], app);
  const protect = async (typed: string) => {
    await app.recovery.protect(credential, needsKey ? typed : undefined);
    say(t('recovery-done'));
    close();
  };
  return (
    <FormDialog title={t('recovery-let-bring-your-messages', { credential: name })} close={close}>
      <Form attempts={useAttempts()} submit={(value) => protect(value('current'))}>
        <p class="form-note">{t(app.recovery.isUnlockOnly.value ? 'recovery-giving-it-then' : 'recovery-signing-in-with-then', { credential: name })}</p>
        {needsKey && <CodeField label={t('recovery-your-recovery-key')} name="current" autofocus />}
        <button type="submit" class="button">
          {t('recovery-turn-this-on')}
        </button>
      </Form>
    </FormDialog>
  );
}

export function ResetIdentity({ app, close }: Props) {
  const attempts = useAttempts();
  const [isApproved] = useState(app.keys.isReady.value);
  return (
    <FormDialog title={t('recovery-start-over-with-new')} close={close}>
      <Form attempts={attempts} submit={() => app.recovery.startOver().finally(() => void app.keys.readDevices()).then(close)}>
        {isApproved ? (
          <p>{t('recovery-messages-stay-other-devices')}</p>
        ) : (
          <p>
            {rich('recovery-if-still-device-with', { warning: <strong>{t('recovery-will-not-be-able')}</strong> })}
          </p>
        )}
        <p class="form-note">{t('recovery-chats-groups-stay-contacts')}</p>
        <div class="dialog-buttons">
          <button type="button" class="button" autofocus disabled={attempts.isBusy} onClick={close}>
            {t('cancel')}
          </button>
          <button type="submit" class="button button-danger">
            {t('recovery-start-over')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}
