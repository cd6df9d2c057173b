/** The suggestion to replace a weak password. It appears once in a browser, after a sign-in. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { weakPasswordOf } from '../model/weak-password.js';
import { t } from '../model/words.js';
import { NewPassword } from './credentials.js';
import { Problem, useAttempts } from './forms.js';

export function WeakPasswordNotice({ app }: { app: App }): JSX.Element | null {
  const [isChoosing, setChoosing] = useState(false);
  const { attempt, problem } = useAttempts();
  if (weakPasswordOf.value !== app.user) return null;
  const close = (): void => {
    // The button that has the focus is about to disappear.
    document.querySelector<HTMLElement>('.chat-row')?.focus();
    weakPasswordOf.value = undefined;
  };
  if (isChoosing) return <NewPassword app={app} canReplaceKey={app.recovery.wrapped.value.length > 0} close={close} />;
  return (
    <section class="banner offer" aria-label={t('password-weak-label')}>
      <p>{t('password-weak')}</p>
      <button type="button" class="button" onClick={() => attempt(() => app.recovery.prepareChange().then(() => setChoosing(true)))}>
        {t('credentials-change-password')}
      </button>
      <button type="button" class="link" onClick={close}>
        {t('password-weak-keep')}
      </button>
      <Problem text={problem} />
    </section>
  );
}
