/** The pages on which people sign in: with a link for the first time, and later with a passkey or a password. */

import { useEffect, useRef, useState } from 'preact/hooks';
import { ApiError, sentenceOf } from '../model/api.js';
import { joinWithPasskey, joinWithPassword, signInWithPasskey, signInWithPassword } from '../model/credentials.js';
import { dropAccountLink, isKeyDamaged, readLink, type LinkOwner } from '../model/link.js';
import { hasPasskeys } from '../model/passkeys.js';
import type { Profile, Session } from '../model/profile.js';
import { t } from '../model/words.js';
import { Form, Problem, useAttempts } from './forms.js';
import { Logo } from './icons.js';
import { ProviderButtons, useOrganisation } from './provider.js';
import { rich } from './rich.js';

interface Props {
  profile: Profile;
  /** The form stays busy until this has ended. */
  signedIn: (session: Session) => void | Promise<void>;
}

/** The ways to sign in. `user` is filled in if it is known who was here. */
export function SignInForm(props: Props & { user?: string }) {
  const organisation = useOrganisation();
  const [isOwner, setOwner] = useState(false);
  const hidesForm = organisation.only_provider === true && !isOwner;
  return (
    <>
      <ProviderButtons organisation={organisation} />
      {hidesForm ? (
        <button type="button" class="link other-way" onClick={() => setOwner(true)}>
          {t('provider-sign-in-as-owner')}
        </button>
      ) : (
        <>
          {organisation.providers && <p class="hint or">{t('provider-or')}</p>}
          <CredentialsForm {...props} />
        </>
      )}
    </>
  );
}

function CredentialsForm({ profile, signedIn, user = '' }: Props & { user?: string }) {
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
          {t('account-sign-in-with-passkey')}
        </button>
      )}
      <label>
        {t('user-name')}
        <input ref={userField} class="field" name="user" required autocomplete="username" autocapitalize="off" spellcheck={false} defaultValue={user} />
      </label>
      <label>
        {t('account-password')}
        <input class="field" name="password" type="password" required autocomplete="current-password" />
      </label>
      <button type="submit" class="button">
        {t('account-sign-in-with-password')}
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
    <main class="screen" aria-label={t('account-welcome')} aria-busy={!owner}>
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
      <h1>{t('account-end-link-missing')}</h1>
      <p>{t('account-copy-whole-link-from')}</p>
      <button type="button" class="button button-quiet" onClick={goOn}>
        {t('account-go-on-without-it')}
      </button>
    </>
  );
}

function Unopened({ error, again }: { error: ApiError; again: () => void }) {
  const isInvalid = error.code === 'invalid_link';
  return (
    <>
      <h1>{isInvalid ? t('account-link-does-not-work') : t('account-link-cannot-be-checked')}</h1>
      <p>{isInvalid ? t('account-link-works-once-not') : error.message}</p>
      <button type="button" class="button" onClick={isInvalid ? () => location.reload() : again}>
        {isInvalid ? t('account-go-on') : t('try-again')}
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
        {rich('account-if-still-device-on', { warning: <strong>{t('account-link-does-not-bring')}</strong>, key: ways.includes('written_key') && t('account-recovery-key-brings-them') })}
      </p>
      {ways.includes('passkey') && hasPasskeys() && (
        <>
          <button type="button" class="button button-quiet" onClick={() => attempt(() => signInWithPasskey(profile, owner.user).then(signedIn))}>
            {t('account-i-still-my-passkey')}
          </button>
          <Problem text={problem} />
        </>
      )}
    </>
  );
}

function Choice({ link, owner, profile, signedIn }: Props & { link: string; owner: LinkOwner }) {
  const { name, recovery } = owner;
  const organisation = useOrganisation();
  return (
    <>
      <h1>{recovery ? t('account-welcome-back', { name }) : t('account-welcome-name', { name })}</h1>
      <p>
        {recovery
          ? t('account-choose-how-sign-in')
          : t('account-choose-how-sign-in-then', { where: organisation.name === null ? '' : t('account-to', { organisation: organisation.name }) })}
      </p>
      {recovery && <EarlierMessages owner={owner} profile={profile} signedIn={signedIn} />}
      <ProviderButtons organisation={organisation} link={link} />
      {!owner.only_provider && organisation.providers && <p class="hint or">{t('provider-or')}</p>}
      {!owner.only_provider && <FirstCredential link={link} owner={owner} profile={profile} signedIn={signedIn} />}
    </>
  );
}

function FirstCredential({ link, owner: { user, name }, profile, signedIn }: Props & { link: string; owner: LinkOwner }) {
  const attempts = useAttempts();
  return (
    <Form class="screen-form" attempts={attempts} submit={(value) => joinWithPassword(profile, user, name, link, value('password')).then(signedIn)}>
      {hasPasskeys() && (
        <>
          <button type="button" class="button" onClick={() => attempts.attempt(() => joinWithPasskey(profile, user, name, link).then(signedIn))}>
            {t('account-use-passkey')}
          </button>
          <p class="hint">{t('account-fingerprint-face-or-screen')}</p>
        </>
      )}
      <label>
        {t('account-your-user-name')}
        <input class="field" name="user" readOnly autocomplete="username" value={user} />
      </label>
      <label>
        {t('new-password-at-least')}
        <input class="field" name="password" type="password" required autocomplete="new-password" />
      </label>
      <button type="submit" class="button">
        {t('use-this-password')}
      </button>
    </Form>
  );
}
