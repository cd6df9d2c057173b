/** What is shown in place of the chats: signing in, and why it cannot go on. */

import { useEffect, useState } from 'preact/hooks';
import { post } from '../model/api.js';
import type { App } from '../model/app.js';
import { explainCode } from '../model/errors.js';
import type { Profile, Session } from '../model/profile.js';
import { forgetUser } from '../model/signin.js';
import { t } from '../model/words.js';
import { SignInForm } from './account.js';
import { OrWithCode } from './code.js';
import { Icon, Logo } from './icons.js';
import { OtherAddress } from './moved.js';
import { Avatar } from './parts.js';
import { useOrganisation } from './provider.js';

interface SignInProps {
  users: string[];
  profile: Profile;
  choose: (user: string) => void;
  signedIn: (session: Session) => void;
}

export function SignIn({ users, profile, choose, signedIn }: SignInProps) {
  const { name: organisation, only_provider } = useOrganisation();
  return (
    <main class="screen">
      <Logo size={64} />
      <h1>{t('screens-welcome-to-iris')}</h1>
      {organisation !== null && <p>{t('screens-sign-in-to', { organisation })}</p>}
      {users.length > 0 && (
        <>
          <p>{t('screens-go-on-as')}</p>
          <div class="screen-users">
            {users.map((user) => (
              <button key={user} type="button" class="pick" onClick={() => choose(user)}>
                <Avatar name={user} />
                {user}
              </button>
            ))}
          </div>
        </>
      )}
      <OrWithCode profile={profile} signedIn={signedIn}>
        <SignInForm profile={profile} signedIn={signedIn} />
      </OrWithCode>
      <OtherAddress />
      {!only_provider && <p class="hint">{t('screens-new-here-or-lost')}</p>}
    </main>
  );
}

/** The session of an account has ended. Its messages are kept for the next sign-in. */
export function SignedOut({ session, profile, signedIn }: { session: Session } & Pick<SignInProps, 'profile' | 'signedIn'>) {
  const forget = () => profile.signOut(session).then(() => location.reload(), console.error);
  const { user, device } = session;
  const [isSuspended, setSuspended] = useState<boolean>();
  // Without an answer, an attempt to sign in tells of a suspension.
  useEffect(() => void post<{ suspended: boolean }>('suspension', { user, device }).then(({ suspended }) => setSuspended(suspended), () => setSuspended(false)), []);
  return (
    <main class="screen" aria-live="assertive">
      <Logo size={64} />
      <h1>{isSuspended ? t('screens-your-account-is-suspended') : t('screens-you-were-signed-out')}</h1>
      {isSuspended && <p>{t('screens-signing-in-works-again')}</p>}
      {isSuspended === false && <p>{t('screens-sign-in-again-go')}</p>}
      <OrWithCode profile={profile} user={session.user} signedIn={signedIn}>
        <SignInForm profile={profile} user={session.user} signedIn={signedIn} />
      </OrWithCode>
      <button type="button" class="link" onClick={() => void forget()}>
        {t('screens-delete-messages-from-browser', { user: session.user })}
      </button>
    </main>
  );
}

/** Why nothing more is tried, and what to do about it. */
export function Stopped(props: { session: Session; code: string; profile: Profile }) {
  const { session, code, profile } = props;
  const { title, text, again } = explanation(code, session);
  useEffect(() => {
    // Whoever revokes a device does not want its messages to be read there.
    if (code === 'device_revoked') profile.signOut(session).then(forgetUser, console.error);
  }, [code]);
  return (
    <main class="screen" aria-live="assertive">
      <span class="screen-icon">
        <Icon name={again === undefined ? 'key' : 'alert'} size={36} />
      </span>
      <h1>{title}</h1>
      <p>{text}</p>
      {again !== undefined && (
        <button type="button" class="button" onClick={() => location.reload()}>
          {again}
        </button>
      )}
    </main>
  );
}

interface Explanation {
  title: string;
  text: string;
  /** What the button says that loads the page again; without it that would not help. */
  again?: string;
}

function explanation(code: string, { user, isAccount }: Session): Explanation {
  if (isAccount && code === 'device_revoked') {
    return { title: t('screens-this-browser-was-signed'), text: t('screens-or-administrator-removed-from'), again: t('screens-sign-in-again') };
  }
  // The server's secret was replaced. The session gets a new token.
  if (isAccount && code === 'bad_token') return { title: t('screens-iris-had-to-stop'), text: t('screens-you-are-still-signed'), again: t('screens-load-again') };
  const ask = t('screens-whoever-runs-server-makes', { user });
  switch (code) {
    case 'token_expired':
      return { title: t('screens-sign-in-link-run'), text: t('screens-links-last-at-most', { ask }) };
    case 'bad_token':
    case 'token_revoked':
      return { title: t('screens-sign-in-link-not'), text: t('screens-your-messages-are-kept', { ask }) };
    case 'wrong_device':
      return {
        title: t('screens-link-for-another-device'),
        text: t('screens-each-sign-in-link'),
      };
    case 'device_revoked':
      return {
        title: t('screens-this-browser-was-signed'),
        text: t('screens-removed-from-devices-so', { user }),
      };
    case 'too_many_devices':
      return {
        title: t('screens-too-many-devices'),
        text: t('screens-as-many-devices-as', { user }),
        again: t('try-again'),
      };
    case 'replaced':
      return { title: t('screens-open-elsewhere'), text: t('screens-device-connected-from-another'), again: t('screens-use-it-here') };
    case 'invalid_name':
      return { title: t('screens-this-link-does-not'), text: t('screens-name-in-not-possible', { ask }) };
    default:
      return { title: t('screens-iris-had-to-stop'), text: explainCode(code), again: t('screens-load-again') };
  }
}

/** Over the page, which stays: what is being written is not lost. */
export function StorageNotice({ app }: { app: App }) {
  return (
    <div class="notice" role="alert">
      <div>
        <strong>{t('screens-browser-could-not-keep')}</strong>
        <p>{t('screens-storage-full-switched-off')}</p>
      </div>
      <button type="button" class="button" onClick={() => void app.leaving.startAgain()}>
        {t('screens-load-again')}
      </button>
    </div>
  );
}

/** The page could not start. */
export function Failed({ hasStorage }: { hasStorage: boolean }) {
  return (
    <main class="screen" aria-live="assertive">
      <span class="screen-icon">
        <Icon name="alert" size={36} />
      </span>
      <h1>{hasStorage ? t('screens-iris-could-not-start') : t('screens-browser-keeps-nothing-for')}</h1>
      <p>
        {hasStorage
          ? t('screens-part-page-did-not')
          : t('screens-storage-switched-off-for')}
      </p>
      <button type="button" class="button" onClick={() => location.reload()}>
        {t('screens-load-again')}
      </button>
    </main>
  );
}

/** The browser's data are from another version, as after the server went back to an earlier one. */
export function OtherVersion() {
  return (
    <main class="screen" aria-live="assertive">
      <span class="screen-icon">
        <Icon name="alert" size={36} />
      </span>
      <h1>{t('screens-browser-used-another-version')}</h1>
      <p>
        {t('screens-version-cannot-read-what')}
      </p>
      <button type="button" class="button" onClick={() => location.reload()}>
        {t('screens-load-again')}
      </button>
    </main>
  );
}

/** The conversion of the browser's data waits for a tab of an earlier version. It goes on by itself. */
export function Blocked() {
  return (
    <main class="screen" aria-live="assertive">
      <Logo size={64} />
      <h1>{t('screens-iris-was-updated')}</h1>
      <p>{t('screens-close-other-tabs-windows')}</p>
    </main>
  );
}
