/** The section of the settings in which people change their password and their passkeys. */

import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { harmless } from '../model/hidden.js';
import { hasPasskeys } from '../model/passkeys.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { IconButton, Switch } from './parts.js';
import { ProviderSetting } from './provider.js';
import { CodeField } from './recovery.js';

interface ChangeProps {
  app: App;
  /** The credential that ends has opened the recovery key, and this browser can replace that key. */
  canReplaceKey: boolean;
  close: () => void;
}

export function Credentials({ app }: { app: App }) {
  const { recovery } = app;
  const account = recovery.account.value;
  const [removal, setRemoval] = useState<{ id: string; canReplaceKey: boolean }>();
  const [labelled, setLabelled] = useState<string>();
  const { problem, attempt } = useAttempts();
  useEffect(() => attempt(() => recovery.refresh()), []);
  const remove = async (id: string) => setRemoval({ id, canReplaceKey: await prepare(app) });
  return (
    <section aria-label={t('credentials-signing-in')}>
      <h3>{t('credentials-signing-in')}</h3>
      {account && <ProviderSetting user={app.user} account={account} />}
      {account?.only_provider && <p class="hint">{t('credentials-only-open-messages')}</p>}
      {account?.passkeys.map((id, at) => (
        <div key={id} class="setting">
          <span class="setting-text">
            <span>{t('credentials-passkey', { number: at + 1 })}</span>
            <small>{harmless(account.passkey_labels?.[id] ?? id.slice(0, 8))}</small>
          </span>
          <IconButton icon="compose" label={t('credentials-label-passkey', { number: at + 1 })} onClick={() => setLabelled(id)} />
          <IconButton icon="trash" label={t('credentials-remove-passkey', { number: at + 1 })} onClick={() => attempt(() => remove(id))} />
        </div>
      ))}
      {account && hasPasskeys() && (
        <button type="button" class="row-button" onClick={() => attempt(() => recovery.addPasskey().then(() => say(t('credentials-passkey-is-added'))))}>
          <Icon name="plus" /> {t('credentials-add-passkey')}
        </button>
      )}
      <PasswordButton app={app} />
      <Problem text={problem} />
      {labelled !== undefined && <PasskeyLabel app={app} id={labelled} close={() => setLabelled(undefined)} />}
      {removal && <Removal app={app} {...removal} close={() => setRemoval(undefined)} />}
    </section>
  );
}

/** Gets what a change of the credentials needs. Returns `true` if this browser can then replace the recovery key. */
async function prepare({ recovery, keys }: App): Promise<boolean> {
  return (await recovery.prepareChange()) && keys.isOn && recovery.wrapped.value.length > 0;
}

export function passwordLabel({ recovery }: App): string {
  const hasPassword = recovery.account.value?.password === true;
  if (recovery.isUnlockOnly.value) return hasPassword ? t('credentials-change-recovery-password') : t('credentials-choose-recovery-password');
  return hasPassword ? t('credentials-change-password') : t('choose-password');
}

/** The button that sets or changes the password. One that could neither sign in nor bring the messages back is not offered. */
export function PasswordButton({ app }: { app: App }) {
  const { recovery } = app;
  const account = recovery.account.value;
  const [change, setChange] = useState<{ canReplaceKey: boolean }>();
  const { problem, attempt } = useAttempts();
  const mayChange = account?.password === true && (app.session.isAccount || account.fresh_for_s > 0);
  if (!account || (recovery.isUnlockOnly.value && !mayChange && !recovery.canChoosePassword.value)) return null;
  const open = async () => setChange({ canReplaceKey: (await prepare(app)) && account.password });
  return (
    <>
      <button type="button" class="row-button" onClick={() => attempt(open)}>
        <Icon name="key" /> {passwordLabel(app)}
      </button>
      {problem !== '' && <Problem text={problem} />}
      {change && <NewPassword app={app} {...change} close={() => setChange(undefined)} />}
    </>
  );
}

export function NewPassword({ app, canReplaceKey, close }: ChangeProps) {
  const { recovery } = app;
  const [hasLeaked, setLeaked] = useState(false);
  const isUnlockOnly = recovery.isUnlockOnly.value;
  // The work changes the account, and must not change the form.
  const [needsKey] = useState(isUnlockOnly && recovery.way.value === 'written_key');
  const [endsSessions] = useState(app.session.isAccount && (!isUnlockOnly || recovery.account.value?.password));
  const save = async (password: string, key: string) => {
    await recovery.setPassword(password, needsKey ? key : undefined);
    await finish(app, hasLeaked, t('credentials-password-is-set'));
    close();
  };
  return (
    <FormDialog title={isUnlockOnly ? t('credentials-recovery-password') : t('credentials-new-password')} close={close}>
      <Form attempts={useAttempts()} submit={(value) => save(value('password'), value('current'))}>
        {isUnlockOnly && <p class="form-note">{t('credentials-recovery-password-opens')}</p>}
        {endsSessions && <p class="form-note">{t('credentials-other-devices-signed-out')}</p>}
        <input hidden readOnly autocomplete="username" value={app.user} />
        <label>
          {t('new-password-at-least')}
          <input class="field" name="password" type="password" required autofocus autocomplete="new-password" />
        </label>
        {needsKey && <CodeField label={t('recovery-your-recovery-key')} name="current" />}
        {canReplaceKey && <Leak app={app} label={t('credentials-somebody-else-may-know')} on={hasLeaked} set={setLeaked} />}
        <button type="submit" class="button">
          {t('use-this-password')}
        </button>
      </Form>
    </FormDialog>
  );
}

function PasskeyLabel({ app, id, close }: { app: App; id: string; close: () => void }) {
  const save = (label: string) => app.recovery.labelPasskey(id, label).then(close);
  return (
    <FormDialog title={t('credentials-passkey-label')} close={close}>
      <Form attempts={useAttempts()} submit={(value) => save(value('label'))}>
        <label>
          {t('credentials-passkey-label-hint')}
          <input class="field" name="label" required autofocus autocomplete="off" maxLength={64} defaultValue={app.recovery.account.value?.passkey_labels?.[id]} />
        </label>
        <button type="submit" class="button">
          {t('save')}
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
