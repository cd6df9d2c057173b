/** The ways to get the messages back after the loss of all devices, and starting over without them. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { PASSWORD } from '../model/proofs.js';
import { say } from '../model/voice.js';
import { NewPassword } from './credentials.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { Switch } from './parts.js';
import { Reauthentication } from './reauthentication.js';
import { RecoveryKey, recoveryKeyLabel } from './recovery-key.js';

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
function namesOf(credentials: readonly string[]): string {
  if (!credentials.includes(PASSWORD)) return 'your passkey';
  return credentials.length > 1 ? 'your password or passkey' : 'your password';
}

/** Tells somebody with an account that nothing would bring the messages back. Most people never see it. */
export function RecoveryNotice({ app }: { app: App }) {
  const { recovery } = app;
  const [isChoosing, setChoosing] = useState(false);
  const { attempt, problem } = useAttempts();
  const state = recovery.state.value;
  if (isChoosing) return <NewPassword app={app} canReplaceKey={false} close={() => setChoosing(false)} />;
  const isPostponed = Date.now() - (app.preferences.value.recoveryPostponedAt ?? 0) < POSTPONED_MS;
  if (!state || !app.keys.isReady.value || recovery.pending.value !== 'none' || isPostponed) return null;
  const makeKey = { label: 'Make a recovery key', run: () => (app.dialog.value = 'recoveryKey') };
  const notice = (text: string, { label, run }: { label: string; run: () => unknown }) => (
    <Notice app={app} text={text}>
      <button type="button" class="button" onClick={() => attempt(async () => run())}>
        {label}
      </button>
      <Problem text={problem} />
    </Notice>
  );
  if (recovery.wrapped.value.includes(PASSWORD) && !state.allows_password) {
    return notice('Your organisation wants a recovery key, and not your password, to bring your messages back if you lose your devices.', makeKey);
  }
  if (recovery.way.value !== 'none') return null;
  const danger = 'If you lose your devices, your messages are lost too.';
  const canSetUp = !app.keys.hasRecoveryKey.value || recovery.isKeyLost.value;
  if (canSetUp && recovery.wrappable.value.length > 0) {
    const setUp = () => recovery.setUp().then(() => recovery.way.value === 'sign_in' && say('Done. Signing in now brings your messages back.'));
    return notice(`${danger} Give ${namesOf(recovery.wrappable.value)} once, and signing in brings them back.`, { label: 'Protect my messages', run: setUp });
  }
  if (canSetUp && !recovery.account.value?.password && state.allows_password && !state.refuses_password) {
    const choose = () => recovery.prepareChange().then(() => setChoosing(true));
    return notice(`${danger} Your passkey cannot bring them back. A password can, or a recovery key from Settings.`, { label: 'Choose a password', run: choose });
  }
  return notice(`${danger} A recovery key brings them back.`, makeKey);
}

function Notice({ app, text, children }: { app: App; text: string; children: ComponentChildren }) {
  const postpone = () => {
    // The button that has the focus is about to disappear.
    document.querySelector<HTMLElement>('.chat-row')?.focus();
    void app.prefer({ recoveryPostponedAt: Date.now() });
  };
  return (
    <section class="banner offer" aria-label="Protection of your messages">
      <p>{text}</p>
      {children}
      <button type="button" class="link" onClick={postpone}>
        Not now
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
          Use {namesOf(wrapped)}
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
    sign_in: `Sign in on a new device with ${namesOf(wrapped)}, and your messages are back. A recovery key on paper does the same if you lose that too.`,
    written_key: 'Your recovery key brings your messages back.',
    none: 'Your messages would be lost too.',
  };
  return (
    <section aria-label="Recovery">
      <h3>If you lose all your devices</h3>
      <p class="hint">{texts[recovery.way.value]}</p>
      {account?.password && (account.recovery?.allows_password || hasPassword) && (
        <Switch
          label="My password brings my messages back"
          hint="Whoever learns or guesses it can read them too."
          on={hasPassword}
          set={(on) => setDialog(on ? { protects: PASSWORD } : 'endsPassword')}
        />
      )}
      {recovery.wrappable.value
        .filter((id) => id !== PASSWORD && !wrapped.includes(id))
        .map((id) => (
          <button key={id} type="button" class="row-button" onClick={() => setDialog({ protects: id })}>
            <Icon name="plus" /> Let passkey {(account?.passkeys.indexOf(id) ?? 0) + 1} bring my messages back
          </button>
        ))}
      <button type="button" class="row-button" onClick={() => (app.dialog.value = 'recoveryKey')}>
        <Icon name="key" /> {recoveryKeyLabel(app)}
      </button>
      {recovery.isWritten.value && wrapped.length > 0 && (
        <button type="button" class="row-button" onClick={() => (app.dialog.value = 'replaceRecoveryKey')}>
          <Icon name="retry" /> Replace the recovery key
        </button>
      )}
      <button type="button" class="row-button is-danger" onClick={() => (app.dialog.value = 'resetIdentity')}>
        <Icon name="retry" /> Start over with new keys
      </button>
      {dialog === 'endsPassword' ? <RecoveryKey app={app} close={close} endsPassword /> : dialog && <Protect app={app} close={close} credential={dialog.protects} />}
    </section>
  );
}

function Protect({ app, close, credential }: Props & { credential: string }) {
  const [needsKey] = useState(app.recovery.way.value === 'written_key');
  const name = namesOf([credential]);
  const protect = async (typed: string) => {
    await app.recovery.protect(credential, needsKey ? typed : undefined);
    say('Done');
    close();
  };
  return (
    <FormDialog title={`Let ${name} bring your messages back?`} close={close}>
      <Form attempts={useAttempts()} submit={(value) => protect(value('current'))}>
        <p class="form-note">Signing in with {name} then opens all your messages on a new device, without any other device.</p>
        {needsKey && <CodeField label="Your recovery key" name="current" autofocus />}
        <button type="submit" class="button">
          Turn this on
        </button>
      </Form>
    </FormDialog>
  );
}

export function ResetIdentity({ app, close }: Props) {
  const attempts = useAttempts();
  const [isApproved] = useState(app.keys.isReady.value);
  return (
    <FormDialog title="Start over with new keys?" close={close}>
      <Form attempts={attempts} submit={() => app.recovery.startOver().finally(() => void app.keys.readDevices()).then(close)}>
        {isApproved ? (
          <p>Your messages stay. Your other devices have to be let in again, and a recovery key that you have written down stops working.</p>
        ) : (
          <p>
            <strong>You will not be able to read your earlier messages here, and that cannot be undone.</strong> If you still have a device with them, sign
            in there instead.
          </p>
        )}
        <p class="form-note">Your chats and groups stay. Your contacts see a line that says that your keys have changed.</p>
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
