/** What is shown in place of the chats: signing in, and why it cannot go on. */

import { useEffect, useState } from 'preact/hooks';
import { post } from '../model/api.js';
import type { App } from '../model/app.js';
import { explainCode } from '../model/errors.js';
import type { Profile, Session } from '../model/profile.js';
import { forgetUser } from '../model/signin.js';
import { SignInForm, useOrganisation } from './account.js';
import { OrWithCode } from './code.js';
import { Icon, Logo } from './icons.js';
import { OtherAddress } from './moved.js';
import { Avatar } from './parts.js';

interface SignInProps {
  users: string[];
  profile: Profile;
  choose: (user: string) => void;
  signedIn: (session: Session) => void;
}

export function SignIn({ users, profile, choose, signedIn }: SignInProps) {
  const organisation = useOrganisation();
  return (
    <main class="screen">
      <Logo size={64} />
      <h1>Welcome to Iris</h1>
      {organisation !== null && <p>Sign in to {organisation}.</p>}
      {users.length > 0 && (
        <>
          <p>Go on as</p>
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
      <p class="hint">New here, or lost your password or passkey? Whoever runs this server makes you a link.</p>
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
      <h1>{isSuspended ? 'Your account is suspended' : 'You were signed out'}</h1>
      {isSuspended && <p>Signing in works again only when an administrator has lifted that. Ask whoever runs this server.</p>}
      {isSuspended === false && <p>Sign in again to go on. Your messages are kept.</p>}
      <OrWithCode profile={profile} user={session.user} signedIn={signedIn}>
        <SignInForm profile={profile} user={session.user} signedIn={signedIn} />
      </OrWithCode>
      <button type="button" class="link" onClick={() => void forget()}>
        Delete the messages of {session.user} from this browser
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
    return { title: 'This browser was signed out', text: 'You or an administrator removed it from your devices, so its copy of your messages was deleted.', again: 'Sign in again' };
  }
  // The server's secret was replaced. The session gets a new token.
  if (isAccount && code === 'bad_token') return { title: 'Iris had to stop', text: 'You are still signed in.', again: 'Load again' };
  const ask = `Whoever runs this server makes a new one for ${user}.`;
  switch (code) {
    case 'token_expired':
      return { title: 'Your sign-in link has run out', text: `Links last at most a day. ${ask} Your messages are kept.` };
    case 'bad_token':
    case 'token_revoked':
      return { title: 'Your sign-in link is not valid any more', text: `${ask} Your messages are kept.` };
    case 'wrong_device':
      return {
        title: 'This link is for another device',
        text: `Each sign-in link is made for one device. Ask whoever runs this server for one for this browser. Your messages are kept.`,
      };
    case 'device_revoked':
      return {
        title: 'This browser was signed out',
        text: `It was removed from the devices of ${user}, so its copy of the messages was deleted. To use it again, ask whoever runs this server for a new sign-in link.`,
      };
    case 'too_many_devices':
      return {
        title: 'Too many devices',
        text: `${user} has as many devices as allowed. Open Iris on one of them, go to Devices, and revoke one that is not used any more.`,
        again: 'Try again',
      };
    case 'replaced':
      return { title: 'Open elsewhere', text: 'This device is connected from another place.', again: 'Use it here' };
    case 'invalid_name':
      return { title: 'This link does not work', text: `The name in it is not possible. ${ask}` };
    default:
      return { title: 'Iris had to stop', text: explainCode(code), again: 'Load again' };
  }
}

/** Over the page, which stays: what is being written is not lost. */
export function StorageNotice({ app }: { app: App }) {
  return (
    <div class="notice" role="alert">
      <div>
        <strong>This browser could not keep your messages</strong>
        <p>Its storage is full, switched off or was deleted. Make room, then load the page again. Nothing that was sent is lost.</p>
      </div>
      <button type="button" class="button" onClick={() => void app.startAgain()}>
        Load again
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
      <h1>{hasStorage ? 'Iris could not start' : 'This browser keeps nothing for Iris'}</h1>
      <p>
        {hasStorage
          ? 'A part of the page did not arrive, or this browser is too old. Check your connection, then load the page again.'
          : 'Storage is switched off for this page. Allow it to keep data (in the settings for cookies and site data), or use another window or browser.'}
      </p>
      <button type="button" class="button" onClick={() => location.reload()}>
        Load again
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
      <h1>This browser has used another version of Iris</h1>
      <p>
        This version cannot read what that one has stored. Nothing was deleted. Your messages are back when whoever runs the server updates it. Until
        then, use another browser or a private window.
      </p>
      <button type="button" class="button" onClick={() => location.reload()}>
        Load again
      </button>
    </main>
  );
}

/** The conversion of the browser's data waits for a tab of an earlier version. It goes on by itself. */
export function Blocked() {
  return (
    <main class="screen" aria-live="assertive">
      <Logo size={64} />
      <h1>Iris was updated</h1>
      <p>Close its other tabs and windows to go on. Your messages are kept.</p>
    </main>
  );
}
