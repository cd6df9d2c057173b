/** The sentence about an overloaded server. */

import type { JSX } from 'preact';
import type { App } from '../model/app.js';
import { t } from '../model/words.js';

/** Tells the user that the server is busy. It stands in the open chat, or else in the list, because a phone shows only one of them. */
export function BusyBanner({ app }: { app: App }): JSX.Element | null {
  if (!app.isServerBusy.value) return null;
  return (
    <p class="banner" role="status">
      {t('busy-server-busy-messages-will')}
    </p>
  );
}
