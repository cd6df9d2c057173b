/** The page: signs in, starts the client, shows the chats. */

import './load-words.js';
import { computed, effect, signal } from '@preact/signals';
import { render } from 'preact';
import { useEffect } from 'preact/hooks';
import { readAddresses } from './model/address.js';
import { App } from './model/app.js';
import { followClock } from './model/clock.js';
import { hasCodeLink, takeCodeLink } from './model/code.js';
import { labelDevice } from './model/device.js';
import { followUploads } from './model/files.js';
import { followProfiles } from './model/freshness.js';
import { takeAccountLink } from './model/link.js';
import { Profile, StorageMissing, UnknownLayout, type Session } from './model/profile.js';
import { takeProviderAnswer } from './model/provider.js';
import { chooseUser, hasLink, reloadSignedOut, signIn, takeSignedOut, type LinkKey } from './model/signin.js';
import { followNotifications, takeOpened } from './model/subscription.js';
import { t } from './model/words.js';
import { Welcome } from './ui/account.js';
import { ApprovalNotice, NotApproved } from './ui/approval.js';
import { ScannedCode } from './ui/code.js';
import { Conversation, NoConversation } from './ui/conversation.js';
import { Dialogs } from './ui/dialogs.js';
import { Logo } from './ui/icons.js';
import { leaveKeysToInputMethods, openSelectsByArrows } from './ui/keys.js';
import { Panels } from './ui/panels.js';
import { ReturnFromProvider } from './ui/provider.js';
import { Reauthentication } from './ui/reauthentication.js';
import { Blocked, Failed, OtherVersion, SignIn, SignedOut, Stopped, StorageNotice } from './ui/screens.js';
import { Share, takeShared } from './ui/share.js';
import { Sidebar } from './ui/sidebar.js';
import { followTheme } from './ui/theme.js';
import { Voice } from './ui/voice.js';

const root = signal(<Loading />);

function Root() {
  return root.value;
}

function Loading() {
  return (
    <main class="screen" aria-label={t('main-starting')} aria-busy="true">
      <Logo size={64} />
    </main>
  );
}

function SessionEnded({ user }: { user: string }) {
  useEffect(() => reloadSignedOut(user), [user]);
  return <Loading />;
}

function Page({ app }: { app: App }) {
  const { status, reason } = app.state.value;
  const open = app.open.value;
  const panel = app.panel.value;
  const ended = app.tokens.ended.value;
  const code = ended || (reason?.code ?? '');
  if (status === 'closed' || app.leaving.isSigningOut.value) return <Loading />;
  // What is being written can still be copied, and is kept when the page is loaded again.
  const hasNoStorage = app.hasNoStorage.value;
  const { isAccount } = app.session;
  if (isAccount && (code === 'no_session' || code === 'token_revoked')) return <SessionEnded user={app.user} />;
  // The session of an account replaces an expired token by itself.
  if (!hasNoStorage && (status === 'stopped' || ended !== '' || (code === 'token_expired' && !isAccount))) {
    return <Stopped session={app.session} code={code} profile={app.profile} />;
  }
  if (app.recovery.isOpening.value && !reason && !hasNoStorage) return <Loading />;
  const keys = app.keys.status.value;
  if (!hasNoStorage && (keys?.status === 'waiting_for_approval' || keys?.status === 'removed')) return <NotApproved app={app} status={keys} />;
  return (
    <main class={`page${open ? ' has-open' : ''}${panel === 'none' ? '' : ' has-panel'}`} aria-label={`Iris: ${app.user}`}>
      <h1 class="unseen">Iris</h1>
      <Sidebar app={app} />
      {open ? <Conversation app={app} chat={open} /> : <NoConversation app={app} />}
      <Panels app={app} />
      <Dialogs app={app} />
      <Share app={app} />
      <Reauthentication />
      {hasNoStorage ? <StorageNotice app={app} /> : <ApprovalNotice app={app} />}
      {app.dialog.value === 'none' && <Voice />}
    </main>
  );
}

async function start(session: Session, profile: Profile, recovery?: LinkKey): Promise<void> {
  const app = await App.start(session, profile, recovery);
  root.value = <Page app={app} />;
  followNotifications(app);
  followProfiles();
  followUploads(app);
  // The client has stored the key by then. After a failure the next start deletes it.
  effect(() => void (app.keys.isReady.value && profile.dropInvitationKey(session.user).catch(() => undefined)));
  effect(() => {
    const { unread } = app;
    const name = app.open.value?.name.value;
    document.title = `${unread.value > 0 ? `(${unread.value}) ` : ''}${name === undefined ? 'Iris' : `${name} · Iris`}`;
  });
  // A device that waits for approval needs its name most, and does not get further than `syncing`.
  const isConnected = computed(() => ['syncing', 'live'].includes(app.state.value.status));
  // After a failure the next connection tries again.
  if (session.isAccount) effect(() => void (isConnected.value && labelDevice(app.iris).catch(() => undefined)));
  addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && !document.querySelector('dialog[open]')) app.closeTop();
    if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      const field = document.querySelector<HTMLInputElement>('.search input');
      field?.focus();
      field?.select();
    }
  });
}

/** Shows the sign-in form of a session that has ended, until this tab or another one signs in or out. */
function showSignedOut(session: Session, profile: Profile, signedIn: (session: Session) => void): void {
  const screen = <SignedOut session={session} profile={profile} signedIn={signedIn} />;
  root.value = screen;
  profile.listen(({ kind, user }) => {
    if (root.value === screen && user === session.user && (kind === 'signedIn' || kind === 'signedOut')) location.reload();
  });
}

async function main(): Promise<void> {
  followTheme();
  followClock();
  leaveKeysToInputMethods();
  openSelectsByArrows();
  takeOpened();
  takeShared();
  const container = document.getElementById('app');
  if (container) render(<Root />, container);
  // Another link opened in this tab signs in anew.
  addEventListener('hashchange', () => (hasLink() || hasCodeLink()) && location.reload());
  void readAddresses();
  const profile = await Profile.open(() => (root.value = <Blocked />));
  profile.dropOrphanedDraftParts().catch((error: unknown) => console.error('iris: old drafts were not deleted', error));
  const signedIn = (session: Session) => start(session, profile).catch(failed);
  const signedOut = takeSignedOut();
  const answer = takeProviderAnswer();
  if (answer) {
    root.value = <ReturnFromProvider answer={answer} profile={profile} signedIn={signedIn} />;
    return;
  }
  const link = takeAccountLink();
  if (link !== undefined) {
    root.value = <Welcome link={link} profile={profile} signedIn={signedIn} />;
    return;
  }
  const scanned = takeCodeLink();
  if (scanned) {
    root.value = <ScannedCode scanned={scanned} profile={profile} signedIn={signedIn} />;
    return;
  }
  const signed = await signIn(profile);
  if (signed?.session.user === signedOut) return showSignedOut(signed.session, profile, signedIn);
  if (signed) return start(signed.session, profile, signed.recovery);
  const choose = async (user: string) => {
    chooseUser(user);
    const chosen = await profile.session(user);
    if (chosen) await start(chosen, profile);
  };
  // A cookie alone signs nobody in: it may be a copy from a browser that still has the device's keys.
  const users = await profile.users();
  const [only] = users;
  if (only !== undefined && users.length === 1 && (await profile.session(only))?.isAccount) return choose(only);
  root.value = <SignIn users={users} profile={profile} signedIn={signedIn} choose={(user) => void choose(user).catch(failed)} />;
}

function failed(error: unknown): void {
  console.error('iris: the page cannot start', error);
  root.value = error instanceof UnknownLayout ? <OtherVersion /> : <Failed hasStorage={!(error instanceof StorageMissing)} />;
}

main().catch(failed);
