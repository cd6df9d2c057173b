/** What people are told after the server has changed its address. */

import { Fragment, type JSX } from 'preact';
import { movedFrom, movedTo, presentOrigin } from '../model/address.js';
import type { App } from '../model/app.js';
import { t } from '../model/words.js';
import { rich } from './rich.js';

/** The banner above the chats at a former address. */
export function MoveOffer({ app }: { app: App }): JSX.Element | null {
  if (movedTo.value === undefined) return null;
  const move = (): void => {
    app.dialog.value = 'addDevice';
  };
  return (
    <section class="banner offer" aria-label={t('moved-new-address')}>
      <p>
        {t('moved-iris-moved-address-will', { address: movedTo.value, advice: app.session.isAccount ? t('moved-take-your-messages-along') : t('moved-open-new-sign-in') })}
      </p>
      {app.session.isAccount && (
        <button type="button" class="button" onClick={move}>
          {t('moved-move-to-new-address')}
        </button>
      )}
    </section>
  );
}

/** The line of the sign-in page that names the server's other address. */
export function OtherAddress(): JSX.Element | null {
  if (movedTo.value === undefined) return <FormerAddress>{t('moved-if-passkey-does-not')}</FormerAddress>;
  return (
    <p class="moved">
      {rich('moved-iris-has-moved-to', { address: <a href={presentOrigin()}>{movedTo.value}</a> })}
    </p>
  );
}

/** The line that leads back to the address at which a browser has its keys. `children` is the condition for going there. */
export function FormerAddress({ children }: { children: string }): JSX.Element | null {
  if (movedFrom.value.length === 0) return null;
  const links = movedFrom.value.map((address, at) => (
    <Fragment key={address}>
      {at > 0 && t('or')}
      <a href={`https://${address}`} target="_blank" rel="noreferrer">
        {address}
      </a>
    </Fragment>
  ));
  return (
    <p class="moved">
      {rich('moved-iris-new-address-open', { condition: children, addresses: links })}
    </p>
  );
}
