/** The user's devices, and their keys. */

import { useEffect, useState } from 'preact/hooks';
import type { DeviceKeys } from '@iris/sdk';
import type { App } from '../model/app.js';
import { fullTime, shortTime } from '../model/format.js';
import { deviceName } from '../model/keys.js';
import { warningText } from '../model/warnings.js';
import { AddDevice } from './account.js';
import { Icon } from './icons.js';
import { IconButton, SidePanel } from './parts.js';
import { RecoverySettings } from './recovery.js';

interface LineProps {
  app: App;
  device: DeviceKeys;
}

const STATES: Record<DeviceKeys['state'], string> = {
  approved: '',
  asks_for_approval: 'Waits for your approval. ',
  without_keys: 'Cannot read encrypted messages. ',
};

export function Devices({ app, close }: { app: App; close: () => void }) {
  const devices = app.keys.devices.value;
  const warning = app.keys.warnings.value.findLast(({ user, conversation }) => user === app.user && conversation === undefined);
  useEffect(() => void app.keys.readDevices(), []);
  return (
    <SidePanel title="Devices" close={close}>
      <p class="hint">Everything that is signed in as {app.user}. Revoke what you no longer use; that is for ever.</p>
      {warning && (
        <p class="hint is-wrong">
          {fullTime(warning.at)}: {warningText(warning, app.user)}
        </p>
      )}
      {!devices && <span class="skeleton skeleton-block" role="status" aria-label="Loading devices" />}
      <ul class="device-list">
        {devices?.map((device) => (
          <DeviceLine key={device.device} app={app} device={device} />
        ))}
      </ul>
      {app.session.isAccount && <AddDevice user={app.user} />}
      {app.keys.isReady.value && <RecoverySettings app={app} />}
    </SidePanel>
  );
}

function DeviceLine({ app, device }: LineProps) {
  const [isSure, setSure] = useState(false);
  const { session, current, state } = device;
  const revoke = async (lost: boolean) => {
    if (current) return app.signOut();
    const { encryption } = app.iris;
    await app.run(() => (state === 'asks_for_approval' ? encryption.refuse(device.device) : app.keys.revoke(device.device, lost)), 'Revoked');
    await app.keys.readDevices();
  };
  return (
    <li class="device">
      <Icon name="devices" />
      <div class="device-text">
        <DeviceName app={app} device={device} />
        <small title={session ? `First seen ${fullTime(session.registered_at)}` : undefined}>
          {current && <em>This browser. </em>}
          {app.keys.isOn && STATES[state]}
          {!session ? 'Signed out, but still has keys' : session.online ? <span class="is-online">Connected</span> : `Last here ${shortTime(session.last_login)}`}
        </small>
      </div>
      {state === 'asks_for_approval' && !current && (
        <button type="button" class="button" onClick={() => (app.dialog.value = 'approve')}>
          Approve
        </button>
      )}
      <IconButton icon="trash" label={`Revoke ${deviceName(device)}`} pressed={isSure} onClick={() => setSure(!isSure)} />
      {isSure && (
        <div class="device-choice">
          {state === 'approved' && !current && (
            <button type="button" class="button button-quiet is-danger" onClick={() => void revoke(true)}>
              Revoke as lost or stolen
            </button>
          )}
          <button type="button" class="button button-danger" onClick={() => void revoke(false)}>
            Revoke for ever
          </button>
        </div>
      )}
    </li>
  );
}

function DeviceName({ app, device }: LineProps) {
  const [label, setLabel] = useState<string>();
  const rename = async () => {
    const wanted = (label ?? '').trim();
    setLabel(undefined);
    if (wanted === '' || wanted === device.session?.label) return;
    await app.run(() => app.iris.devices.rename(device.device, wanted), 'Renamed');
    await app.keys.readDevices();
  };
  if (!device.session) return <span class="device-name">{device.device}</span>;
  if (label === undefined) {
    return (
      <button type="button" class="device-name" title="Rename" onClick={() => setLabel(device.session?.label ?? '')}>
        {deviceName(device)}
      </button>
    );
  }
  return (
    <input
      class="field field-small"
      autofocus
      aria-label="Name of the device"
      maxLength={64}
      value={label}
      onInput={(event) => setLabel(event.currentTarget.value)}
      onBlur={() => void rename()}
      onKeyDown={(event) => {
        if (event.key === 'Enter') event.currentTarget.blur();
      }}
    />
  );
}
