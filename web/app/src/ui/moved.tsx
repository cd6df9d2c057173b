/** What people are told after the server has changed its address. */

import { Fragment, type JSX } from 'preact';
import { movedFrom, movedTo, presentOrigin } from '../model/address.js';
import type { App } from '../model/app.js';

/** The banner above the chats at a former address. */
export function MoveOffer({ app }: { app: App }): JSX.Element | null {
  if (movedTo.value === undefined) return null;
  const move = (): void => {
    app.dialog.value = 'addDevice';
  };
  return (
    <section class="banner offer" aria-label="New address">
      <p>
        Iris has moved to {movedTo.value}, and this address will stop working.{' '}
        {app.session.isAccount ? 'Take your messages along now.' : 'Open a new sign-in link, and keep this page open to approve it.'}
      </p>
      {app.session.isAccount && (
        <button type="button" class="button" onClick={move}>
          Move to the new address
        </button>
      )}
    </section>
  );
}

/** The line of the sign-in page that names the server's other address. */
export function OtherAddress(): JSX.Element | null {
  if (movedTo.value === undefined) return <FormerAddress>If your passkey does not work here</FormerAddress>;
  return (
    <p class="moved">
      Iris has moved to <a href={presentOrigin()}>{movedTo.value}</a>.
    </p>
  );
}

/** The line that leads back to the address at which a browser has its keys. `children` is the condition for going there. */
export function FormerAddress({ children }: { children: string }): JSX.Element | null {
  if (movedFrom.value.length === 0) return null;
  const links = movedFrom.value.map((address, at) => (
    <Fragment key={address}>
      {at > 0 && ' or '}
      <a href={`https://${address}`} target="_blank" rel="noreferrer">
        {address}
      </a>
    </Fragment>
  ));
  return (
    <p class="moved">
      Iris has a new address. {children}, open {links} in the browser that you have used so far, and follow the steps there.
    </p>
  );
}
