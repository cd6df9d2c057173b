/** "Add a device": shows the code that signs a new device in, and then asks for the code that approves it. */

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { movedTo, presentOrigin } from '../model/address.js';
import { sentenceOf } from '../model/api.js';
import type { App } from '../model/app.js';
import { codeLink, type SignInCode } from '../model/code.js';
import { postFresh, readAccount } from '../model/reauthentication.js';
import { say } from '../model/voice.js';
import { APPROVED, Approve } from './approval.js';
import { FormDialog } from './forms.js';
import { QrCode } from './qr.js';

interface Props {
  app: App;
  close: () => void;
}

/** The answer to `device-code`. */
interface Offer {
  code: string;
  expires_in_s: number;
}

/** Waits for the list of devices, in which the new one is then recognised. */
export function AddDevice(props: Props): JSX.Element | null {
  return props.app.keys.devices.value ? <Steps {...props} /> : null;
}

function Steps({ app, close }: Props): JSX.Element {
  const devices = app.keys.devices.value ?? [];
  const [known] = useState(() => new Set(devices.map(({ device }) => device)));
  const state = devices.find((one) => !known.has(one.device) && one.state !== 'without_keys')?.state;
  useEffect(() => {
    // A password or passkey on the new device approves it without a code.
    if (state !== 'approved') return;
    close();
    say(APPROVED);
  }, [state, close]);
  return state === undefined ? <ShowCode app={app} close={close} /> : <Approve app={app} close={close} />;
}

function ShowCode({ app, close }: Props): JSX.Element | null {
  const [offer, setOffer] = useState<Offer | 'expired'>();
  const ask = (): Promise<void> =>
    postFresh<Offer>(app.user, 'device-code').then(setOffer, (error: unknown) => {
      close();
      say(sentenceOf(error));
    });
  useEffect(() => void ask(), []);
  useEffect(() => {
    if (typeof offer !== 'object') return undefined;
    const timer = setTimeout(() => setOffer('expired'), offer.expires_in_s * 1000);
    return () => clearTimeout(timer);
  }, [offer]);
  const approve = (): void => {
    app.dialog.value = 'approve';
  };
  if (offer === undefined) return null;
  return (
    <FormDialog title="Add a device" close={close}>
      <div class="form adding">
        {offer === 'expired' ? <Expired ask={ask} /> : <Ways user={app.user} code={offer.code} minutes={Math.round(offer.expires_in_s / 60)} />}
        {app.keys.asking.value.length > 0 && (
          <button type="button" class="link" onClick={approve}>
            The device shows a code already
          </button>
        )}
      </div>
    </FormDialog>
  );
}

function Expired({ ask }: { ask: () => Promise<void> }): JSX.Element {
  return (
    <>
      <p role="status">The code has run out.</p>
      <button type="button" class="button" onClick={() => void ask()}>
        Show a new code
      </button>
    </>
  );
}

function Ways({ user, code, minutes }: SignInCode & { minutes: number }): JSX.Element {
  const link = codeLink({ user, code });
  return (
    <>
      {movedTo.value !== undefined && <ThisBrowser user={user} link={link} />}
      <p>Scan this with the camera of your phone.</p>
      <QrCode text={link} label="QR code that signs your phone in" />
      <p class="form-note">
        Or open {presentOrigin()} on the new device, choose “Use a code from another device”, and type your user name, {user}, and:
      </p>
      <p class="digits sign-in-code">{code}</p>
      <p class="hint">
        It works once, within {minutes} minutes, also for <code>iris sign-in</code> in a terminal. Show it to nobody: it signs in as you.
      </p>
    </>
  );
}

/** The way to the server's new address, at which this very browser is a new device. */
function ThisBrowser({ user, link }: { user: string; link: string }): JSX.Element {
  const [hasPassword, setHasPassword] = useState(true);
  // Moving works without this advice.
  useEffect(() => void readAccount(user).then(({ password }) => setHasPassword(password), console.error), [user]);
  return (
    <>
      <p>Open the new address and sign in. Then come back to this tab, and type the code that you see there.</p>
      {!hasPassword && <p class="form-note">Your passkey works only at this old address. Choose a password in Settings before you go.</p>}
      <a class="button" href={link} target="_blank" rel="noreferrer">
        Open {movedTo.value}
      </a>
      <h3>Another device</h3>
    </>
  );
}
