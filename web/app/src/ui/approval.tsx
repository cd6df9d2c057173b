/** Approval of a new device: its own screen, and the question on the user's other devices. */

import { useEffect, useState } from 'preact/hooks';
import type { EncryptionStatus } from '@iris/sdk';
import type { App } from '../model/app.js';
import { displayName } from '../model/directory.js';
import { deviceName } from '../model/keys.js';
import { say } from '../model/voice.js';
import { ConsoleLink } from './administration.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { CodeField, ResetIdentity } from './recovery.js';
import { SignOut } from './signout.js';
import { Voice } from './voice.js';

type Outside = Extract<EncryptionStatus, { status: 'waiting_for_approval' | 'removed' }>;

/** Takes the place of the chats on a device that cannot decrypt. */
export function NotApproved({ app, status }: { app: App; status: Outside }) {
  const attempts = useAttempts();
  const close = () => (app.dialog.value = 'none');
  const hasRecoveryKey = status.status === 'removed' || status.has_recovery_key;
  return (
    <main class="screen approval" aria-label="Approval of this browser">
      <span class="screen-icon">
        <Icon name="lock" size={36} />
      </span>
      {status.status === 'removed' ? <Removed app={app} isReset={status.identity_reset} /> : <Code app={app} status={status} />}
      {app.state.value.status === 'connecting' && <p role="status">No connection to the server. Trying again.</p>}
      {hasRecoveryKey && (
        <Form class="screen-form" attempts={attempts} submit={(value) => app.iris.encryption.recover(value('key'))}>
          <CodeField label="Your recovery key" name="key" />
          <button type="submit" class="button">
            Use the recovery key
          </button>
        </Form>
      )}
      <button type="button" class="link" onClick={() => (app.dialog.value = 'resetIdentity')}>
        Start over with new keys
      </button>
      <button type="button" class="link" onClick={() => void app.signOut()}>
        Sign out of this browser
      </button>
      <ConsoleLink app={app} />
      {app.dialog.value === 'resetIdentity' ? <ResetIdentity app={app} close={close} /> : app.dialog.value === 'signOut' ? <SignOut app={app} close={close} /> : <Voice />}
    </main>
  );
}

function Code({ app, status }: { app: App; status: Extract<Outside, { code: string }> }) {
  const { approvers, code, has_recovery_key } = status;
  const [labels, setLabels] = useState(new Map<string, string | null>());
  // Until then, and after a failure, the devices go by their names.
  useEffect(() => void app.iris.devices.list().then((all) => setLabels(new Map(all.map(({ device, label }) => [device, label]))), () => undefined), []);
  if (approvers.length === 0) {
    return (
      <>
        <h1>This browser does not have your keys</h1>
        <p>
          Your messages are encrypted, and no other device of {displayName(app.user)} can approve this one.{' '}
          {has_recovery_key ? 'Use your recovery key.' : 'There is no recovery key either, so you have to start over.'}
        </p>
      </>
    );
  }
  return (
    <>
      <h1>Approve this browser</h1>
      <p>Your messages are encrypted. To read them here, open Iris on another of your devices, and type this code there:</p>
      <p class="digits approval-code">{code}</p>
      <p class="hint">Your other devices: {approvers.map((device) => labels.get(device) ?? device).join(', ')}</p>
    </>
  );
}

function Removed({ app, isReset }: { app: App; isReset: boolean }) {
  const { attempt, problem } = useAttempts();
  return (
    <>
      <h1>This browser is not approved any more</h1>
      <p>
        {isReset
          ? 'Somebody has started over with new keys for your account. If that was not you, somebody else can sign in as you: tell whoever runs this server, and start over yourself.'
          : 'It was removed from your devices.'}
      </p>
      <button type="button" class="button" onClick={() => attempt(() => app.iris.encryption.requestApproval())}>
        {isReset ? 'That was me: ask for approval' : 'Ask for approval'}
      </button>
      <Problem text={problem} />
    </>
  );
}

/** Is no dialog, because that would take the keys of somebody who is writing. */
export function ApprovalNotice({ app }: { app: App }) {
  const { asking, postponed } = app.keys;
  const device = asking.value.find((one) => !postponed.value.includes(one.device));
  if (!device || !app.keys.isReady.value || app.panel.value === 'devices') return null;
  const refuse = () => app.run(() => app.iris.encryption.refuse(device.device), 'Refused').then(() => app.keys.readDevices());
  return (
    <div class="notice notice-approval" role="alert">
      <div>
        <strong>“{deviceName(device)}” has signed in as you</strong>
        <p>It cannot read your messages until you approve it. If that was not you, refuse it.</p>
      </div>
      <button type="button" class="button" onClick={() => (app.dialog.value = 'approve')}>
        Type its code
      </button>
      <button type="button" class="link" onClick={() => void refuse()}>
        Refuse
      </button>
      <button type="button" class="link" onClick={() => (postponed.value = [...postponed.value, device.device])}>
        Later
      </button>
    </div>
  );
}

/** The code comes from the keyboard alone. With a link or a picture, an attacker could make people approve a stranger's device. */
export function Approve({ app, close }: { app: App; close: () => void }) {
  const attempts = useAttempts();
  const approve = async (code: string) => {
    await app.iris.encryption.approve(code);
    await app.keys.readDevices();
    close();
    say('Approved');
  };
  return (
    <FormDialog title="Approve a device" close={close}>
      <Form attempts={attempts} submit={(value) => approve(value('code'))}>
        <p class="form-note">
          The device will be able to read all your messages, also the old ones. Type only a code that you see on a device of your own, never one that
          somebody has sent or told you.
        </p>
        <CodeField label="Code on the new device" name="code" autofocus />
        <div class="dialog-buttons">
          <button type="submit" class="button">
            Approve
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}
