/** The section of the settings in which people change their password and their passkeys. */

import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { hasPasskeys } from '../model/passkeys.js';
import { say } from '../model/voice.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { IconButton, Switch } from './parts.js';

interface ChangeProps {
  app: App;
  /** The credential that ends has opened the recovery key, and this browser can replace that key. */
  canReplaceKey: boolean;
  close: () => void;
}

export function Credentials({ app }: { app: App }) {
  const { recovery } = app;
  const account = recovery.account.value;
  const [change, setChange] = useState<{ passkey?: string; canReplaceKey: boolean }>();
  const { problem, attempt } = useAttempts();
  useEffect(() => attempt(() => recovery.refresh()), []);
  const prepare = async () => (await recovery.prepareChange()) && app.keys.isOn && recovery.wrapped.value.length > 0;
  const setPassword = async () => setChange({ canReplaceKey: (await prepare()) && account?.password === true });
  const remove = async (passkey: string) => setChange({ passkey, canReplaceKey: await prepare() });
  const props = { app, canReplaceKey: change?.canReplaceKey ?? false, close: () => setChange(undefined) };
  return (
    <section aria-label="Signing in">
      <h3>Signing in</h3>
      {account?.passkeys.map((id, at) => (
        <div key={id} class="setting">
          <span class="setting-text">
            <span>Passkey {at + 1}</span>
            <small>{id.slice(0, 8)}</small>
          </span>
          <IconButton icon="trash" label={`Remove passkey ${at + 1}`} onClick={() => attempt(() => remove(id))} />
        </div>
      ))}
      {account && hasPasskeys() && (
        <button type="button" class="row-button" onClick={() => attempt(() => recovery.addPasskey().then(() => say('The passkey is added')))}>
          <Icon name="plus" /> Add a passkey
        </button>
      )}
      {account && (
        <button type="button" class="row-button" onClick={() => attempt(setPassword)}>
          <Icon name="key" /> {account.password ? 'Change the password' : 'Choose a password'}
        </button>
      )}
      <Problem text={problem} />
      {change && (change.passkey === undefined ? <NewPassword {...props} /> : <Removal {...props} id={change.passkey} />)}
    </section>
  );
}

export function NewPassword({ app, canReplaceKey, close }: ChangeProps) {
  const [hasLeaked, setLeaked] = useState(false);
  const save = async (password: string) => {
    await app.recovery.setPassword(password);
    await finish(app, hasLeaked, 'The password is set');
    close();
  };
  return (
    <FormDialog title="New password" close={close}>
      <Form attempts={useAttempts()} submit={(value) => save(value('password'))}>
        <p class="form-note">Your other devices are signed out. Your passkeys keep working.</p>
        <input hidden readOnly autocomplete="username" value={app.user} />
        <label>
          New password, at least 12 characters
          <input class="field" name="password" type="password" required autofocus autocomplete="new-password" />
        </label>
        {canReplaceKey && <Leak app={app} label="Somebody else may know the old one" on={hasLeaked} set={setLeaked} />}
        <button type="submit" class="button">
          Use this password
        </button>
      </Form>
    </FormDialog>
  );
}

function Removal({ app, canReplaceKey, id, close }: ChangeProps & { id: string }) {
  const [hasLeaked, setLeaked] = useState(false);
  const remove = async () => {
    await app.recovery.removePasskey(id);
    await finish(app, hasLeaked, 'The passkey is removed');
    close();
  };
  return (
    <FormDialog title="Remove this passkey?" close={close}>
      <Form attempts={useAttempts()} submit={remove}>
        <p>It cannot sign in any more. To sign out a device that is lost, revoke it under Devices.</p>
        {canReplaceKey && <Leak app={app} label="Somebody else may have used it" on={hasLeaked} set={setLeaked} />}
        <button type="submit" class="button button-danger">
          Remove the passkey
        </button>
      </Form>
    </FormDialog>
  );
}

function Leak({ app, ...props }: { app: App; label: string; on: boolean; set: (on: boolean) => void }) {
  const written = app.recovery.isWritten.value ? ' The recovery key that you have written down stops working.' : '';
  return <Switch {...props} hint={`They could then read your messages. Iris keeps them out from now on, and shows you your devices.${written}`} />;
}

/** Ends a change. After a leak it replaces the recovery key, and shows the devices, because an intruder may have added one. */
async function finish(app: App, hasLeaked: boolean, done: string): Promise<void> {
  if (!hasLeaked) return say(done);
  if (!(await app.run(() => app.recovery.replaceExposedKey()))) app.dialog.value = 'replaceRecoveryKey';
  app.panel.value = 'devices';
  say(`${done}. If you do not know one of these devices, revoke it as lost.`);
}
