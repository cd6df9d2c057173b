/** Approval of a new device: its own screen, and the question on the user's other devices. */

import { useEffect, useState } from 'preact/hooks';
import type { Device, EncryptionStatus } from '@iris/sdk';
import type { App } from '../model/app.js';
import { deviceName } from '../model/keys.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { ConsoleLink } from './administration.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { FormerAddress } from './moved.js';
import { CodeField, OtherWaysIn, ResetIdentity } from './recovery.js';
import { SignOut } from './signout.js';
import { Voice } from './voice.js';

type Outside = Extract<EncryptionStatus, { status: 'waiting_for_approval' | 'removed' }>;

export const APPROVED = t('approval-new-device-can-read');

/** Takes the place of the chats on a device that cannot decrypt. */
export function NotApproved({ app, status }: { app: App; status: Outside }) {
  const close = () => (app.dialog.value = 'none');
  return (
    <main class="screen approval" aria-label={t('approval-approval-of-this-browser')}>
      <span class="screen-icon">
        <Icon name="lock" size={36} />
      </span>
      {status.status === 'removed' ? <Removed app={app} isReset={status.identity_reset} /> : <Code app={app} status={status} />}
      {app.state.value.status === 'connecting' && <p role="status">{t('approval-no-connection-server-trying')}</p>}
      <OtherWaysIn app={app} />
      <OtherWays app={app} hasRecoveryKey={status.status === 'removed' || status.has_recovery_key} />
      <button type="button" class="link" onClick={() => void app.leaving.signOut()}>
        {t('sign-out-of-this')}
      </button>
      <ConsoleLink app={app} />
      {app.dialog.value === 'resetIdentity' ? <ResetIdentity app={app} close={close} /> : app.dialog.value === 'signOut' ? <SignOut app={app} close={close} /> : <Voice />}
    </main>
  );
}

function Code({ app, status }: { app: App; status: Extract<Outside, { code: string }> }) {
  const { approvers, code } = status;
  const [connected, setConnected] = useState<Device[]>([]);
  // Only connected devices are named, because any other may have been signed out.
  useEffect(() => void app.iris.devices.list().then((all) => setConnected(all.filter(({ online }) => online)), () => undefined), [approvers.join()]);
  const names = connected.filter(({ device }) => approvers.includes(device)).map(({ device, label }) => label ?? device);
  if (approvers.length === 0) {
    return (
      <>
        <h1>{t('approval-your-messages-are-locked')}</h1>
        <p>{t('approval-only-own-devices-can')}</p>
        <FormerAddress>{t('approval-to-get-your-messages')}</FormerAddress>
      </>
    );
  }
  return (
    <>
      <h1>{t('approval-approve-this-browser')}</h1>
      <p>{t('approval-only-devices-approved-can')}</p>
      <p class="digits approval-code">{code}</p>
      <p class="hint">{names.length > 0 ? t('approval-iris-is-open-on', { devices: names.join(', ') }) : t('approval-if-device-signed-out')}</p>
      <FormerAddress>{t('approval-to-type-code')}</FormerAddress>
    </>
  );
}

function OtherWays({ app, hasRecoveryKey }: { app: App; hasRecoveryKey: boolean }) {
  const attempts = useAttempts();
  return (
    <section class="other-ways" aria-label={t('approval-without-another-device')}>
      <h2>{t('approval-lost-your-other-devices')}</h2>
      {hasRecoveryKey && (
        <Form class="screen-form" attempts={attempts} submit={(value) => app.recovery.useWrittenKey(value('key'))}>
          <CodeField label={t('approval-recovery-key-if-written')} name="key" />
          <button type="submit" class="button button-quiet">
            {t('approval-use-recovery-key')}
          </button>
        </Form>
      )}
      <p class="hint">{t('approval-otherwise-can-go-on', { key: hasRecoveryKey ? 'yes' : 'no' })}</p>
      <button type="button" class="link" onClick={() => (app.dialog.value = 'resetIdentity')}>
        {t('start-over-with-new')}
      </button>
    </section>
  );
}

function Removed({ app, isReset }: { app: App; isReset: boolean }) {
  const { attempt, problem } = useAttempts();
  return (
    <>
      <h1>{t('approval-browser-not-approved-any')}</h1>
      <p>
        {isReset
          ? t('approval-somebody-chosen-start-over')
          : t('approval-removed-from-devices-so')}
      </p>
      <button type="button" class="button" onClick={() => attempt(() => app.iris.encryption.requestApproval())}>
        {isReset ? t('approval-me-ask-for-approval') : t('approval-ask-for-approval')}
      </button>
      <Problem text={problem} />
    </>
  );
}

/** Is no dialog, because that would take the keys of somebody who is writing. */
export function ApprovalNotice({ app }: { app: App }) {
  const { asking, postponed } = app.keys;
  const device = asking.value.find((one) => !postponed.value.includes(one.device));
  if (!device || !app.keys.isReady.value || app.panel.value === 'devices' || app.dialog.value === 'addDevice') return null;
  const refuse = () => app.run(() => app.iris.encryption.refuse(device.device), t('approval-device-signed-out-if')).then(() => app.keys.readDevices());
  return (
    <div class="notice notice-approval" role="alert">
      <div>
        <strong>{t('approval-has-signed-in-as', { device: deviceName(device) })}</strong>
        <p>{t('approval-if-type-code-shows')}</p>
      </div>
      <button type="button" class="button" onClick={() => (app.dialog.value = 'approve')}>
        {t('approval-type-its-code')}
      </button>
      <button type="button" class="link" onClick={() => void refuse()}>
        {t('approval-refuse')}
      </button>
      <button type="button" class="link" onClick={() => (postponed.value = [...postponed.value, device.device])}>
        {t('approval-later')}
      </button>
    </div>
  );
}

/** The code comes from the keyboard alone. With a link or a picture, an attacker could make people approve a stranger's device. */
export function Approve({ app, close }: { app: App; close: () => void }) {
  const attempts = useAttempts();
  const approve = async (code: string) => {
    await app.keys.newDevices.approve(code);
    close();
    say(APPROVED);
  };
  return (
    <FormDialog title={t('approval-approve-device')} close={close}>
      <Form attempts={attempts} submit={(value) => approve(value('code'))}>
        <p class="form-note">
          {t('approval-new-device-shows-code')}
        </p>
        <CodeField label={t('approval-code-on-new-device')} name="code" autofocus />
        <div class="dialog-buttons">
          <button type="submit" class="button">
            {t('approve')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}
