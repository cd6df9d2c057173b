/** The pages on which people sign in: with a link for the first time, and later with a passkey or a password. */

import { useEffect, useRef, useState } from 'preact/hooks';
import { ApiError, post, sentenceOf } from '../model/api.js';
import { joinWithPasskey, joinWithPassword, signInWithPasskey, signInWithPassword } from '../model/credentials.js';
import { dropAccountLink, isKeyDamaged, readLink, type LinkOwner } from '../model/link.js';
import { hasPasskeys } from '../model/passkeys.js';
import type { Profile, Session } from '../model/profile.js';
import { Form, Problem, useAttempts } from './forms.js';
import { Logo } from './icons.js';

interface Props {
  profile: Profile;
  /** The form stays busy until this has ended. */
  signedIn: (session: Session) => void | Promise<void>;
}

/** Returns the name of the organisation. It is `null` if there is none, and until the server has answered. */
export function useOrganisation(): string | null {
  const [name, setName] = useState<string | null>(null);
  // Signing in works without the name.
  useEffect(() => void post<{ name: string | null }>('organisation', {}).then((answer) => setName(answer.name), () => undefined), []);
  return name;
}

/** `user` is filled in if it is known who was here. */
export function SignInForm({ profile, signedIn, user = '' }: Props & { user?: string }) {
  const attempts = useAttempts();
  const userField = useRef<HTMLInputElement>(null);
  const withPasskey = () => signInWithPasskey(profile, userField.current?.value.trim() ?? '').then(signedIn);
  return (
    <Form
      class="screen-form"
      attempts={attempts}
      submit={(value) => signInWithPassword(profile, value('user').trim(), value('password')).then(signedIn)}
    >
      {hasPasskeys() && (
        <button type="button" class="button" onClick={() => attempts.attempt(withPasskey)}>
          Sign in with a passkey
        </button>
      )}
      <label>
        User name
        <input ref={userField} class="field" name="user" required autocomplete="username" autocapitalize="off" spellcheck={false} defaultValue={user} />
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
export function Welcome({ link, profile, signedIn }: Props & { link: string }) {
  const [owner, setOwner] = useState<LinkOwner | ApiError>();
  const [isCut, setCut] = useState(isKeyDamaged);
  const failed = (error: unknown) => {
    const problem = error instanceof ApiError ? error : new ApiError('database_failed', sentenceOf(error));
    if (problem.code === 'invalid_link') dropAccountLink();
    setOwner(problem);
  };
  const read = () => void readLink(profile, link).then(setOwner, failed);
  useEffect(read, [link]);
  const used: Props['signedIn'] = (...results) => {
    dropAccountLink();
    return signedIn(...results);
  };
  return (
    <main class="screen" aria-label="Welcome" aria-busy={!owner}>
      <Logo size={64} />
      {owner instanceof ApiError ? (
        <Unopened error={owner} again={read} />
      ) : (
        owner && (isCut ? <Incomplete goOn={() => setCut(false)} /> : <Choice link={link} owner={owner} profile={profile} signedIn={used} />)
      )}
    </main>
  );
}

function Incomplete({ goOn }: { goOn: () => void }) {
  return (
    <>
      <h1>The end of this link is missing</h1>
      <p>Copy the whole link from your invitation, and open it again. Without its end, messages that were written to you so far show only once their authors are online.</p>
      <button type="button" class="button button-quiet" onClick={goOn}>
        Go on without it
      </button>
    </>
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

/** Says what a recovery link does to the history, before it ends the credentials that could still open it. */
function EarlierMessages({ owner, profile, signedIn }: Props & { owner: LinkOwner }) {
  const { attempt, problem } = useAttempts();
  const ways = owner.ways_back ?? [];
  return (
    <>
      <p>
        <strong>This link does not bring back your earlier messages.</strong> If you still have a device on which you have read them, open the link
        there, or sign in there next. {ways.includes('written_key') && 'Your recovery key brings them back too. '}
        Otherwise they are gone for good.
      </p>
      {ways.includes('passkey') && hasPasskeys() && (
        <>
          <button type="button" class="button button-quiet" onClick={() => attempt(() => signInWithPasskey(profile, owner.user).then(signedIn))}>
            I still have my passkey: keep my messages
          </button>
          <Problem text={problem} />
        </>
      )}
    </>
  );
}

function Choice({ link, owner, profile, signedIn }: Props & { link: string; owner: LinkOwner }) {
  const { user, name, recovery } = owner;
  const attempts = useAttempts();
  const organisation = useOrganisation();
  return (
    <>
      <h1>{recovery ? `Welcome back, ${name}` : `Welcome, ${name}`}</h1>
      <p>
        {recovery
          ? 'Choose how you sign in from now on. Your former password or passkey ends, and your other devices are signed out.'
          : `Choose how you sign in${organisation === null ? '' : ` to ${organisation}`}. You then stay signed in on this device.`}
      </p>
      {recovery && <EarlierMessages owner={owner} profile={profile} signedIn={signedIn} />}
      <Form class="screen-form" attempts={attempts} submit={(value) => joinWithPassword(profile, user, link, value('password')).then(signedIn)}>
        {hasPasskeys() && (
          <>
            <button type="button" class="button" onClick={() => attempts.attempt(() => joinWithPasskey(profile, user, name, link).then(signedIn))}>
              Use a passkey
            </button>
            <p class="hint">Your fingerprint, face or screen lock, with nothing to remember. Your device may ask twice. Or choose a password:</p>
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
