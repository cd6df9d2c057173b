/** The sentence that says that the list is behind, because the device is still receiving what it has missed. */

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { t } from '../model/words.js';

/** Milliseconds after which it is shown. Each connection begins by catching up, mostly for less. */
const SHOWN_AFTER_MS = 1_000;

export function CatchingUp({ app }: { app: App }): JSX.Element | null {
  const isSyncing = app.state.value.status === 'syncing' && app.keys.status.value?.status !== 'setting_up';
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    setLong(false);
    const timer = setTimeout(() => setLong(isSyncing), SHOWN_AFTER_MS);
    return () => clearTimeout(timer);
  }, [isSyncing]);
  if (!isSyncing || !isLong) return null;
  const count = app.caughtUp.value;
  return (
    <p class="banner" role="status">
      <span class="spinner" aria-hidden="true" />
      {t('list-catching-up')}
      {/* A screen reader would tell each new number. */}
      {count > 0 && <small aria-hidden="true">{t('list-caught-up', { count })}</small>}
    </p>
  );
}
