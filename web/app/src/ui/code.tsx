/** Signing in on a new device with the code that another device shows. */

import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { dropCodeLink, type SignInCode, signInWithCode, signInWithTypedCode } from '../model/code.js';
import type { Profile, Session } from '../model/profile.js';
import { t } from '../model/words.js';
import { Form, useAttempts } from './forms.js';
import { Logo } from './icons.js';

interface Props {
  profile: Profile;
  signedIn: (session: Session) => void | Promise<void>;
}

/** The page behind a QR code. It asks first, because anybody can send a link that signs in to the sender's account. */
export function ScannedCode({ scanned, profile, signedIn }: Props & { scanned: SignInCode }): JSX.Element {
  const attempts = useAttempts();
  const submit = async (): Promise<void> => {
    const session = await signInWithCode(profile, scanned);
    dropCodeLink();
    await signedIn(session);
  };
  return (
    <main class="screen" aria-label={t('code-sign-in-with-code')}>
      <Logo size={64} />
      <h1>{t('code-sign-in-as', { user: scanned.user })}</h1>
      <p>{t('code-go-on-only-if', { user: scanned.user })}</p>
      <Form class="screen-form" attempts={attempts} submit={submit}>
        <button type="submit" class="button">
          {t('code-sign-in-on-this')}
        </button>
      </Form>
      <a class="link" href="/" onClick={dropCodeLink}>
        {t('cancel')}
      </a>
    </main>
  );
}

/** Shows `children`, the usual ways to sign in, and offers the form for a code in their place. */
export function OrWithCode({ children, ...props }: Props & { user?: string; children: ComponentChildren }): JSX.Element {
  const [isChosen, setChosen] = useState(false);
  return (
    <>
      {isChosen ? <CodeForm {...props} /> : children}
      <button type="button" class="link other-way" onClick={() => setChosen(!isChosen)}>
        {isChosen ? t('code-use-passkey-or-password') : t('code-use-code-from-another')}
      </button>
    </>
  );
}

function CodeForm({ profile, signedIn, user = '' }: Props & { user?: string }): JSX.Element {
  const attempts = useAttempts();
  const submit = (value: (name: string) => string): Promise<void> =>
    signInWithTypedCode(profile, { user: value('user').trim(), code: value('code') }).then(signedIn);
  return (
    <Form class="screen-form" attempts={attempts} submit={submit}>
      <p>{t('code-on-device-on-which')}</p>
      <label>
        {t('user-name')}
        <input class="field" name="user" required autocomplete="username" autocapitalize="off" spellcheck={false} defaultValue={user} />
      </label>
      <label>
        {t('code-code-from-other-device')}
        <input class="field" name="code" required autocomplete="off" autocapitalize="off" spellcheck={false} />
      </label>
      <button type="submit" class="button">
        {t('code-sign-in-with-code-text')}
      </button>
    </Form>
  );
}
