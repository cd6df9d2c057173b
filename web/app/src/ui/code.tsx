/** Signing in on a new device with the code that another device shows. */

import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { dropCodeLink, type SignInCode, signInWithCode, signInWithTypedCode } from '../model/code.js';
import type { Profile, Session } from '../model/profile.js';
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
    <main class="screen" aria-label="Sign in with a code">
      <Logo size={64} />
      <h1>Sign in as {scanned.user}?</h1>
      <p>Go on only if you are {scanned.user}, and this code comes from a device of your own.</p>
      <Form class="screen-form" attempts={attempts} submit={submit}>
        <button type="submit" class="button">
          Sign in on this device
        </button>
      </Form>
      <a class="link" href="/" onClick={dropCodeLink}>
        Cancel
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
        {isChosen ? 'Use a passkey or password instead' : 'Use a code from another device'}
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
      <p>On a device on which you use Iris, choose Devices, then “Add a device”.</p>
      <label>
        User name
        <input class="field" name="user" required autocomplete="username" autocapitalize="off" spellcheck={false} defaultValue={user} />
      </label>
      <label>
        Code from the other device
        <input class="field" name="code" required autocomplete="off" autocapitalize="off" spellcheck={false} />
      </label>
      <button type="submit" class="button">
        Sign in with the code
      </button>
    </Form>
  );
}
