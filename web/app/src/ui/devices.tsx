/** The user's devices, and their keys. */

import { useEffect, useId, useState } from 'preact/hooks';
import type { DeviceKeys } from '@iris/sdk';
import { post } from '../model/api.js';
import type { App } from '../model/app.js';
import { fullTime, shortTime } from '../model/format.js';
import { deviceName } from '../model/keys.js';
import { warningText } from '../model/warnings.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { Loss } from './loss.js';
import { IconButton, SidePanel } from './parts.js';
import { RecoverySettings } from './recovery.js';

interface LineProps {
  app: App;
  device: DeviceKeys;
}

const STATES: Record<DeviceKeys['state'], string> = {
  approved: '',
  asks_for_approval: t('devices-waits-for-your-approval'),
  without_keys: t('devices-cannot-read-your-messages'),
};

export function Devices({ app, close }: { app: App; close: () => void }) {
  const devices = app.keys.devices.value;
  const warning = app.keys.warnings.value.findLast(({ user, conversation }) => user === app.user && conversation === undefined);
  const signedIn = useSignedIn(app, devices);
  useEffect(() => void app.keys.readDevices(), []);
  return (
    <SidePanel title={t('devices')} close={close}>
      <p class="hint">{t('devices-use-iris-on-these')}</p>
      {warning && (
        <p class="hint is-wrong">
          {fullTime(warning.at)}: {warningText(warning, app.user)}
        </p>
      )}
      {!devices && <span class="skeleton skeleton-block" role="status" aria-label={t('devices-loading-devices')} />}
      <ul class="device-list">
        {devices?.map((device) => (
          <DeviceLine key={device.device} app={app} device={device} isSignedOut={signedIn?.includes(device.device) === false} />
        ))}
      </ul>
      {app.session.isAccount && (
        <button type="button" class="row-button" onClick={() => (app.dialog.value = 'addDevice')}>
          <Icon name="devices" /> {t('add-device')}
        </button>
      )}
      {app.keys.isReady.value && <RecoverySettings app={app} />}
    </SidePanel>
  );
}

/** Returns the devices that are signed in to the account. Without an account or an answer, nothing is known. */
function useSignedIn(app: App, devices: readonly DeviceKeys[] | undefined): string[] | undefined {
  const [signedIn, setSignedIn] = useState<string[]>();
  useEffect(() => {
    if (!app.session.isAccount) return;
    post<{ devices: string[] }>('account/signed-in', { user: app.user }).then((answer) => setSignedIn(answer.devices), () => setSignedIn(undefined));
  }, [app, devices]);
  return signedIn;
}

function DeviceLine({ app, device, isSignedOut }: LineProps & { isSignedOut: boolean }) {
  const [isSure, setSure] = useState(false);
  const { session, current, state } = device;
  return (
    <li class="device">
      <Icon name="devices" />
      <div class="device-text">
        <DeviceName app={app} device={device} />
        <small title={session ? t('devices-first-seen', { time: fullTime(session.registered_at) }) : undefined}>
          {current && <em>{t('devices-this-browser')} </em>}
          {isSignedOut && session?.online === false && <em>{t('devices-signed-out')} </em>}
          {app.keys.isOn && STATES[state]}
          {!session ? t('devices-will-leave-list-by') : session.online ? <span class="is-online">{t('devices-connected')}</span> : t('devices-last-here', { time: shortTime(session.last_login) })}
        </small>
      </div>
      {state === 'asks_for_approval' && !current && (
        <button type="button" class="button" onClick={() => (app.dialog.value = 'approve')}>
          {t('approve')}
        </button>
      )}
      <IconButton icon="trash" label={t('devices-revoke', { device: deviceName(device) })} pressed={isSure} onClick={() => setSure(!isSure)} />
      {isSure && <Removal app={app} device={device} />}
    </li>
  );
}

/** The ways to remove a device, each with its consequences. */
function Removal({ app, device }: LineProps) {
  const { current, state } = device;
  const revoke = async () => {
    const { encryption } = app.iris;
    await app.run(() => (state === 'asks_for_approval' ? encryption.refuse(device.device) : app.keys.revoke(device.device)), t('devices-device-is-removed'));
    await app.keys.readDevices();
  };
  if (current) {
    return <Way label={t('sign-out')} text={t('devices-deletes-copy-messages-in')} act={() => app.leaving.signOut()} />;
  }
  if (state !== 'approved') return <Way label={t('devices-revoke-for-ever')} text={t('devices-device-is-signed-out')} act={revoke} />;
  return (
    <>
      <Way label={t('devices-revoke-for-ever')} text={t('devices-if-no-longer-use')} act={revoke} />
      <Loss app={app} device={device} />
    </>
  );
}

function Way({ label, text, act }: { label: string; text: string; act: () => Promise<void> }) {
  const id = useId();
  return (
    <div class="device-choice">
      <p id={id}>{text}</p>
      <button type="button" class="button button-quiet is-danger" aria-describedby={id} onClick={() => void act()}>
        {label}
      </button>
    </div>
  );
}

function DeviceName({ app, device }: LineProps) {
  const [label, setLabel] = useState<string>();
  const rename = async () => {
    const wanted = (label ?? '').trim();
    setLabel(undefined);
    if (wanted === '' || wanted === device.session?.label) return;
    await app.run(() => app.iris.devices.rename(device.device, wanted), t('renamed'));
    await app.keys.readDevices();
  };
  if (!device.session) return <span class="device-name">{t('devices-device-that-was-signed')}</span>;
  if (label === undefined) {
    return (
      <button type="button" class="device-name" title={t('rename')} onClick={() => setLabel(device.session?.label ?? '')}>
        {deviceName(device)}
      </button>
    );
  }
  return (
    <input
      class="field field-small"
      autofocus
      aria-label={t('devices-name-of-device')}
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
