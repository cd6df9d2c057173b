/** Approval of a new device: its own screen, and the question on the user's other devices. */

import { useEffect, useState } from 'preact/hooks';
import type { Device, EncryptionStatus } from '@iris/sdk';
import type { App } from '../model/app.js';
import { deviceName } from '../model/keys.js';
import { say } from '../model/voice.js';
import { ConsoleLink } from './administration.js';
import { Form, FormDialog, Problem, useAttempts } from './forms.js';
import { Icon } from './icons.js';
import { FormerAddress } from './moved.js';
import { CodeField, OtherWaysIn, ResetIdentity } from './recovery.js';
import { SignOut } from './signout.js';
import { Voice } from './voice.js';

type Outside = Extract<EncryptionStatus, { status: 'waiting_for_approval' | 'removed' }>;

export const APPROVED = 'The new device can read your messages now';

/** Takes the place of the chats on a device that cannot decrypt. */
export function NotApproved({ app, status }: { app: App; status: Outside }) {
  const close = () => (app.dialog.value = 'none');
  return (
    <main class="screen approval" aria-label="Approval of this browser">
      <span class="screen-icon">
        <Icon name="lock" size={36} />
      </span>
      {status.status === 'removed' ? <Removed app={app} isReset={status.identity_reset} /> : <Code app={app} status={status} />}
      {app.state.value.status === 'connecting' && <p role="status">No connection to the server. Trying again.</p>}
      <OtherWaysIn app={app} />
      <OtherWays app={app} hasRecoveryKey={status.status === 'removed' || status.has_recovery_key} />
      <button type="button" class="link" onClick={() => void app.signOut()}>
        Sign out of this browser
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
        <h1>Your messages are locked</h1>
        <p>Only your own devices can read them, and you have none left that could let this browser in.</p>
        <FormerAddress>To get your messages</FormerAddress>
      </>
    );
  }
  return (
    <>
      <h1>Approve this browser</h1>
      <p>Only devices that you have approved can read your messages. Type this code into Iris on a device that has them:</p>
      <p class="digits approval-code">{code}</p>
      <p class="hint">{names.length > 0 ? `Iris is open on: ${names.join(', ')}` : 'If that device was signed out, sign in there first.'}</p>
      <FormerAddress>To type the code</FormerAddress>
    </>
  );
}

function OtherWays({ app, hasRecoveryKey }: { app: App; hasRecoveryKey: boolean }) {
  const attempts = useAttempts();
  return (
    <section class="other-ways" aria-label="Without another device">
      <h2>Lost your other devices?</h2>
      {hasRecoveryKey && (
        <Form class="screen-form" attempts={attempts} submit={(value) => app.recovery.useWrittenKey(value('key'))}>
          <CodeField label="Your recovery key, if you have written it down" name="key" />
          <button type="submit" class="button button-quiet">
            Use the recovery key
          </button>
        </Form>
      )}
      <p class="hint">{hasRecoveryKey ? 'Otherwise you' : 'You'} can go on without your earlier messages. Your chats and groups stay.</p>
      <button type="button" class="link" onClick={() => (app.dialog.value = 'resetIdentity')}>
        Start over with new keys
      </button>
    </section>
  );
}

function Removed({ app, isReset }: { app: App; isReset: boolean }) {
  const { attempt, problem } = useAttempts();
  return (
    <>
      <h1>This browser is not approved any more</h1>
      <p>
        {isReset
          ? 'Somebody has chosen “Start over” on another device that is signed in as you. If that was not you, tell whoever runs this server, change your password, and start over here.'
          : 'It was removed from your devices, so it cannot read new messages. Another of your devices can approve it again.'}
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
  if (!device || !app.keys.isReady.value || app.panel.value === 'devices' || app.dialog.value === 'addDevice') return null;
  const refuse = () => app.run(() => app.iris.encryption.refuse(device.device), 'The device is signed out. If it was not yours, change your password.').then(() => app.keys.readDevices());
  return (
    <div class="notice notice-approval" role="alert">
      <div>
        <strong>“{deviceName(device)}” has signed in as you</strong>
        <p>If that was you, type the code that it shows, and it gets your messages. If not, refuse it.</p>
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
    say(APPROVED);
  };
  return (
    <FormDialog title="Approve a device" close={close}>
      <Form attempts={attempts} submit={(value) => approve(value('code'))}>
        <p class="form-note">
          Your new device shows a code. Type it here, and that device can read all your messages, also the old ones. Never type a code that somebody
          has sent or told you.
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
