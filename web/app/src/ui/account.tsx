/** The pages on which people sign in: with a link for the first time, and later with a passkey or a password. */

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { signInWith } from '../model/account.js';
import { ApiError, post } from '../model/api.js';
import { explain } from '../model/errors.js';
import { createPasskey, hasPasskeys, signWithPasskey } from '../model/passkeys.js';
import type { Profile, Session } from '../model/profile.js';
import { Logo } from './icons.js';

interface Props {
  profile: Profile;
  signedIn: (session: Session) => void;
}

interface LinkOwner {
  user: string;
  name: string;
  recovery: boolean;
}

/** Runs one attempt to sign in at a time, and keeps the reason of its failure. */
function useAttempt(signedIn: Props['signedIn']) {
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const attempt = (work: () => Promise<Session>) => {
    if (isBusy) return;
    setBusy(true);
    setProblem('');
    work().then(signedIn, (error: unknown) => {
      setBusy(false);
      setProblem(error instanceof ApiError ? error.message : explain(error));
    });
  };
  return { isBusy, problem, attempt };
}

function Form(props: { isBusy: boolean; problem: string; submit: (value: (name: string) => string) => void; children: ComponentChildren }) {
  return (
    <form
      class="screen-form"
      aria-busy={props.isBusy}
      onSubmit={(event) => {
        event.preventDefault();
        const fields = new FormData(event.currentTarget);
        props.submit((name) => String(fields.get(name) ?? ''));
      }}
    >
      {props.children}
      <p class="hint is-wrong" role="alert">
        {props.problem}
      </p>
    </form>
  );
}

/** `user` is filled in if it is known who was here. */
export function SignInForm({ profile, signedIn, user = '' }: Props & { user?: string }) {
  const { isBusy, problem, attempt } = useAttempt(signedIn);
  const withPasskey = async () => {
    const { user: owner, passkey } = await signWithPasskey();
    return signInWith(profile, owner, 'passkey', { passkey });
  };
  return (
    <Form
      isBusy={isBusy}
      problem={problem}
      submit={(value) => attempt(() => signInWith(profile, value('user').trim(), 'password', { password: value('password') }))}
    >
      {hasPasskeys() && (
        <button type="button" class="button" onClick={() => attempt(withPasskey)}>
          Sign in with a passkey
        </button>
      )}
      <label>
        User name
        <input class="field" name="user" required autocomplete="username" autocapitalize="off" spellcheck={false} defaultValue={user} />
      </label>
      <label>
        Password
        <input class="field" name="password" type="password" required autocomplete="current-password" />
      </label>
      <button type="submit" class="button">
        Sign in with the password
      </button>
    </Form>
  );
}

/** The page of an invitation or recovery link. The link is used up only when a passkey or password is saved. */
export function Welcome({ link, ...props }: Props & { link: string }) {
  const [owner, setOwner] = useState<LinkOwner | ApiError>();
  const read = () => void post<LinkOwner>('link', { link }).then(setOwner, setOwner);
  useEffect(read, [link]);
  return (
    <main class="screen" aria-label="Welcome" aria-busy={!owner}>
      <Logo size={64} />
      {owner instanceof ApiError ? <Unopened error={owner} again={read} /> : owner && <Choice link={link} owner={owner} {...props} />}
    </main>
  );
}

function Unopened({ error, again }: { error: ApiError; again: () => void }) {
  const isInvalid = error.code === 'invalid_link';
  return (
    <>
      <h1>{isInvalid ? 'This link does not work any more' : 'This link cannot be checked now'}</h1>
      <p>{isInvalid ? 'A link works once, and not for long. If you have used it, sign in. Otherwise ask for a new one.' : error.message}</p>
      <button type="button" class="button" onClick={isInvalid ? () => location.reload() : again}>
        {isInvalid ? 'Go on' : 'Try again'}
      </button>
    </>
  );
}

function Choice({ link, owner, profile, signedIn }: Props & { link: string; owner: LinkOwner }) {
  const { user, name, recovery } = owner;
  const { isBusy, problem, attempt } = useAttempt(signedIn);
  const use = (proof: object) => signInWith(profile, user, 'link', { link, ...proof });
  return (
    <>
      <h1>{recovery ? `Welcome back, ${name}` : `Welcome, ${name}`}</h1>
      <p>
        {recovery
          ? 'Choose how you sign in from now on. Your former password or passkey ends, and your other devices are signed out.'
          : 'Choose how you sign in. You then stay signed in on this device.'}
      </p>
      <Form isBusy={isBusy} problem={problem} submit={(value) => attempt(() => use({ password: value('password') }))}>
        {hasPasskeys() && (
          <>
            <button type="button" class="button" onClick={() => attempt(async () => use({ passkey: await createPasskey(user, name) }))}>
              Use a passkey
            </button>
            <p class="hint">Your fingerprint, face or screen lock, with nothing to remember. Or choose a password:</p>
          </>
        )}
        <label>
          Your user name
          <input class="field" name="user" readOnly autocomplete="username" value={user} />
        </label>
        <label>
          New password, at least 12 characters
          <input class="field" name="password" type="password" required autocomplete="new-password" />
        </label>
        <button type="submit" class="button">
          Use this password
        </button>
      </Form>
    </>
  );
}

/** Shows a code with which `iris sign-in` signs a terminal in. */
export function AddDevice({ user }: { user: string }) {
  const [result, setResult] = useState<{ code: string } | ApiError>();
  return (
    <>
      <button type="button" class="row-button" onClick={() => void post<{ code: string }>('device-code', { user }).then(setResult, setResult)}>
        Add a device
      </button>
      <p class="hint" role="status">
        {result instanceof ApiError
          ? result.message
          : result && (
              <>
                Type <code>{result.code}</code> into <code>iris sign-in</code> within 10 minutes. Give it to nobody: it opens all your messages.
              </>
            )}
      </p>
    </>
  );
}
