/** The section of the settings in which people change their password and their passkeys. */

import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { hasPasskeys } from '../model/passkeys.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { IconButton, Switch } from './parts.js';
import { ProviderSetting } from './provider.js';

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
    <section aria-label={t('credentials-signing-in')}>
      <h3>{t('credentials-signing-in')}</h3>
      {account && <ProviderSetting user={app.user} account={account} />}
      {account?.passkeys.map((id, at) => (
        <div key={id} class="setting">
          <span class="setting-text">
            <span>{t('credentials-passkey', { number: at + 1 })}</span>
            <small>{id.slice(0, 8)}</small>
          </span>
          <IconButton icon="trash" label={t('credentials-remove-passkey', { number: at + 1 })} onClick={() => attempt(() => remove(id))} />
        </div>
      ))}
      {account && !account.only_provider && hasPasskeys() && (
        <button type="button" class="row-button" onClick={() => attempt(() => recovery.addPasskey().then(() => say(t('credentials-passkey-is-added'))))}>
          <Icon name="plus" /> {t('credentials-add-passkey')}
        </button>
      )}
      {account && !account.only_provider && (
        <button type="button" class="row-button" onClick={() => attempt(setPassword)}>
          <Icon name="key" /> {account.password ? t('credentials-change-password') : t('choose-password')}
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
    await finish(app, hasLeaked, t('credentials-password-is-set'));
    close();
  };
  return (
    <FormDialog title={t('credentials-new-password')} close={close}>
      <Form attempts={useAttempts()} submit={(value) => save(value('password'))}>
        <p class="form-note">{t('credentials-other-devices-signed-out')}</p>
        <input hidden readOnly autocomplete="username" value={app.user} />
        <label>
          {t('new-password-at-least')}
          <input class="field" name="password" type="password" required autofocus autocomplete="new-password" />
        </label>
        {canReplaceKey && <Leak app={app} label={t('credentials-somebody-else-may-know')} on={hasLeaked} set={setLeaked} />}
        <button type="submit" class="button">
          {t('use-this-password')}
        </button>
      </Form>
    </FormDialog>
  );
}

function Removal({ app, canReplaceKey, id, close }: ChangeProps & { id: string }) {
  const [hasLeaked, setLeaked] = useState(false);
  const remove = async () => {
    await app.recovery.removePasskey(id);
    await finish(app, hasLeaked, t('credentials-passkey-is-removed'));
    close();
  };
  return (
    <FormDialog title={t('credentials-remove-this-passkey')} close={close}>
      <Form attempts={useAttempts()} submit={remove}>
        <p>{t('credentials-cannot-sign-in-any')}</p>
        {canReplaceKey && <Leak app={app} label={t('credentials-somebody-else-may-used')} on={hasLeaked} set={setLeaked} />}
        <button type="submit" class="button button-danger">
          {t('credentials-remove-passkey-text')}
        </button>
      </Form>
    </FormDialog>
  );
}

function Leak({ app, ...props }: { app: App; label: string; on: boolean; set: (on: boolean) => void }) {
  const written = app.recovery.isWritten.value ? t('credentials-recovery-key-written-down') : '';
  return <Switch {...props} hint={t('credentials-they-could-then-read', { written })} />;
}

/** Ends a change. After a leak it replaces the recovery key, and shows the devices, because an intruder may have added one. */
async function finish(app: App, hasLeaked: boolean, done: string): Promise<void> {
  if (!hasLeaked) return say(done);
  if (!(await app.run(() => app.recovery.replaceExposedKey()))) app.dialog.value = 'replaceRecoveryKey';
  app.panel.value = 'devices';
  say(t('credentials-if-do-not-know', { done }));
}
