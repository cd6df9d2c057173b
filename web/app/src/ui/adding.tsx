/** "Add a device": shows the code that signs a new device in, and then asks for the code that approves it. */

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { movedTo, presentOrigin } from '../model/address.js';
import { sentenceOf } from '../model/api.js';
import type { App } from '../model/app.js';
import { codeLink, type SignInCode } from '../model/code.js';
import { postFresh, readAccount } from '../model/reauthentication.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { APPROVED, Approve } from './approval.js';
import { FormDialog } from './forms.js';
import { QrCode } from './qr.js';
import { rich } from './rich.js';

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
    <FormDialog title={t('add-device')} close={close}>
      <div class="form adding">
        {offer === 'expired' ? <Expired ask={ask} /> : <Ways user={app.user} code={offer.code} minutes={Math.round(offer.expires_in_s / 60)} />}
        {app.keys.asking.value.length > 0 && (
          <button type="button" class="link" onClick={approve}>
            {t('adding-device-shows-code-already')}
          </button>
        )}
      </div>
    </FormDialog>
  );
}

function Expired({ ask }: { ask: () => Promise<void> }): JSX.Element {
  return (
    <>
      <p role="status">{t('adding-code-has-run-out')}</p>
      <button type="button" class="button" onClick={() => void ask()}>
        {t('adding-show-new-code')}
      </button>
    </>
  );
}

function Ways({ user, code, minutes }: SignInCode & { minutes: number }): JSX.Element {
  const link = codeLink({ user, code });
  return (
    <>
      {movedTo.value !== undefined && <ThisBrowser user={user} link={link} />}
      <p>{t('adding-scan-with-camera-phone')}</p>
      <QrCode text={link} label={t('adding-qr-code-signs-phone')} />
      <p class="form-note">
        {t('adding-or-open-on-new', { address: presentOrigin(), user })}
      </p>
      <p class="digits sign-in-code">{code}</p>
      <p class="hint">
        {rich('adding-works-once-within-minutes', { minutes, command: <code>iris sign-in</code> })}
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
      <p>{t('adding-open-new-address-sign')}</p>
      {!hasPassword && <p class="form-note">{t('adding-passkey-works-only-at')}</p>}
      <a class="button" href={link} target="_blank" rel="noreferrer">
        {t('adding-open', { address: movedTo.value ?? '' })}
      </a>
      <h3>{t('adding-another-device')}</h3>
    </>
  );
}
