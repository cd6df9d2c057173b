/** One account: its devices, and all that can be done with it. Each change is confirmed with its consequences. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Role } from '../model/reauthentication.js';
import { say } from '../model/voice.js';
import { Confirm, FormDialog, type Confirmation } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { Avatar } from '../ui/parts.js';
import { RenameDialog } from '../ui/rename.js';
import { canSendAgain, replaceLink, sendAgain, type Link } from './invitations.js';
import { Loaded, useAnswer } from './loading.js';
import { Heading, LinkField, WorkButton, copy } from './parts.js';
import { aboutRecovery, aboutRecoveryLink } from './recovery.js';
import { addressOf, ask, me, type User } from './server.js';
import { Tags, aboutPresence } from './users.js';
import { ROLES, ago, count, dateAndTime, duration } from './words.js';

interface Device {
  device: string;
  label: string | null;
  online: boolean;
  last_login_at: number | null;
  session: { created_at: number; used_at: number } | null;
}

/** Shows the link that `make` returns. */
type MakeLink = (make: () => Promise<Link>) => Promise<void>;

type Account = User & { devices: Device[] };

/** The account that is shown, and the ways to change it. */
interface Context {
  account: Account;
  confirm: (confirmation: Confirmation) => void;
  /** Returns work that sends a request about the account, says `done`, and shows the new state. */
  change: (path: string, done: string, body?: object) => () => Promise<void>;
}

const RIGHTS: Record<Role, string> = {
  standard: 'A standard user chats, and cannot open the console.',
  administrator: 'An administrator uses the console, and can take over every account but those of owners with a recovery link.',
  owner: 'An owner can do everything in the console, also erase accounts and take your own role away. An open link of this account ends.',
};

export function UserPage({ target }: { target: string }) {
  const answer = useAnswer(() => ask<Account>('user', { target }));
  const [confirmation, confirm] = useState<Confirmation>();
  const [link, setLink] = useState<Link>();
  const [isRenaming, setRenaming] = useState(false);
  const change: Context['change'] = (path, done, body) => async () => {
    await ask(path, { target, ...body });
    await answer.reload();
    say(done);
  };
  const makeLink: MakeLink = async (make) => {
    setLink(await make());
    await answer.reload();
  };
  return (
    <>
      <a class="link" href="#users">
        <Icon name="back" size={16} /> Users
      </a>
      <Heading title={answer.value?.name ?? target}>
        {answer.value && (answer.value.role !== 'owner' || me.role === 'owner') && <Button label="Change the name" onClick={() => setRenaming(true)} />}
      </Heading>
      <Loaded answer={answer}>
        {(account) => {
          const context = { account, confirm, change };
          const isProtected = account.role === 'owner' && me.role !== 'owner';
          return (
            <>
              <Card account={account} />
              <Devices {...context} isProtected={isProtected} />
              <h2 class="section-title">Access</h2>
              {isProtected && <p class="card empty">Only an owner can change the account of an owner.</p>}
              {target === me.user && <p class="card empty">Nobody changes their own role or suspends themselves, so an owner always remains.</p>}
              {!isProtected && target !== me.user && <Access {...context} makeLink={makeLink} />}
            </>
          );
        }}
      </Loaded>
      {confirmation && <Confirm {...confirmation} close={() => confirm(undefined)} />}
      {isRenaming && (
        <RenameDialog
          title="Change the name"
          user={target}
          name={answer.value?.name ?? ''}
          save={(name) => change('rename', 'The name is changed', { name })()}
          close={() => setRenaming(false)}
        />
      )}
      {link && !confirmation && <NewLink {...link} close={() => setLink(undefined)} />}
    </>
  );
}

function Card({ account }: { account: Account }) {
  const { user, name, online, password, passkeys, link_expires_at } = account;
  const methods = [...(password ? ['a password'] : []), ...(passkeys > 0 ? [count(passkeys, 'passkey')] : [])];
  return (
    <div class="card row">
      <Avatar name={name} size="l" online={online} />
      <div class="row-text">
        <strong>
          {user} · {aboutPresence(account)}
        </strong>
        <p>
          {methods.length > 0 ? `Signs in with ${methods.join(' or ')}.` : 'Has not chosen a password or passkey yet.'}
          {link_expires_at !== null && ` A link is open until ${dateAndTime(link_expires_at)}.`}
        </p>
        {aboutRecovery(account) !== '' && <p>{aboutRecovery(account)}</p>}
        <a class="link" href={`#audit/${user}`}>
          Changes of this account
        </a>
      </div>
      <Tags user={account} />
    </div>
  );
}

function Devices({ account: { name, devices }, confirm, change, isProtected }: Context & { isProtected: boolean }) {
  const retire = ({ device, label }: Device) =>
    confirm({
      title: `Sign out ${label ?? device}?`,
      text:
        `This is for a device that ${name} no longer uses. It gets no new messages, and a browser deletes its copy when it next connects. The messages written on it stay as they are. ` +
        'If somebody else may have it, choose “Lost or stolen” instead: you cannot choose that later.',
      verb: 'Sign out this device',
      work: change('revoke-device', 'The device is signed out', { device, lost: false }),
    });
  const revoke = ({ device, label }: Device) =>
    confirm({
      title: `Is ${label ?? device} lost or stolen?`,
      text:
        `The device is locked out at once. When ${name} next opens Iris on another device, everybody also sees a warning on all messages written on this one, even those that ${name} wrote. ` +
        `This cannot be undone. If ${name} merely no longer uses it, choose “Sign out” instead.`,
      verb: 'Revoke as lost or stolen',
      work: change('revoke-device', 'The device is locked out', { device, lost: true }),
    });
  const signOut = () =>
    confirm({
      title: `Sign ${name} out everywhere?`,
      text: `Every device has to sign in again, and keeps its messages. ${name} can then revoke a lost one as lost or stolen. The password and the passkeys still work: if a stranger may know them, make a recovery link instead.`,
      verb: 'Sign out everywhere',
      work: change('sign-out', 'All devices are signed out'),
    });
  return (
    <>
      <h2 class="section-title">Devices</h2>
      {devices.length === 0 && <p class="card empty">{name} has no device.</p>}
      {devices.length > 0 && (
        <ul class="card rows">
          {devices.map((device) => (
            <Action key={device.device} title={device.label ?? device.device} text={aboutDevice(device)}>
              {!isProtected && (
                <>
                  <button type="button" class="button button-quiet" aria-label={`Sign out ${device.label ?? device.device}`} onClick={() => retire(device)}>
                    Sign out
                  </button>
                  <button type="button" class="button button-quiet is-danger" aria-label={`Lost or stolen: ${device.label ?? device.device}`} onClick={() => revoke(device)}>
                    Lost or stolen
                  </button>
                </>
              )}
            </Action>
          ))}
          {!isProtected && (
            <Action title="All devices" text="For when you do not know which one is lost.">
              <Button label="Sign out everywhere" onClick={signOut} />
            </Action>
          )}
        </ul>
      )}
    </>
  );
}

function aboutDevice({ online, last_login_at, session }: Device): string {
  const seen = online ? 'Connected.' : last_login_at ? `Last connected ${ago(last_login_at)}.` : 'Never connected.';
  return `${seen} ${session ? `Signed in since ${dateAndTime(session.created_at)}.` : 'Signed out, or uses a token.'}`;
}

function Access(props: Context & { makeLink: MakeLink }) {
  const { account, confirm, change, makeLink } = props;
  const { name, state } = account;
  if (state === 'suspended') return <Suspended {...props} />;
  const recover = () =>
    confirm({
      title: `Make a link for ${name}?`,
      text: aboutRecoveryLink(account),
      verb: 'Make the link',
      isHarmless: true,
      work: () => makeLink(() => ask<Link>('recover', { target: account.user })),
    });
  const suspend = () =>
    confirm({
      title: `Suspend ${name}?`,
      text: `${name} is signed out everywhere at once, cannot sign in, leaves all groups and is no longer found. The messages stay. You can undo this, but groups have to add ${name} anew.`,
      verb: 'Suspend',
      work: change('suspend', `${name} is suspended`),
    });
  return (
    <ul class="card rows">
      <Roles {...props} />
      {state === 'invited' ? (
        <Invitation {...props} />
      ) : (
        <Action title="Recovery" text="For somebody who cannot sign in any more.">
          <Button label="Make a recovery link" onClick={recover} />
        </Action>
      )}
      <Action title="Suspension" text="For somebody who leaves.">
        <Button label="Suspend" isDanger onClick={suspend} />
      </Action>
    </ul>
  );
}

function Invitation({ account: { user, name }, confirm, makeLink }: Context & { makeLink: MakeLink }) {
  const isKept = canSendAgain(user);
  const replace = () =>
    confirm({
      title: `Replace the link for ${name}?`,
      text: `The former link ends. ${name} can then read the messages written so far only once their author or another member is online. Whoever has the new link gets this account.`,
      verb: 'Replace the link',
      isHarmless: true,
      work: () => makeLink(() => replaceLink(user)),
    });
  const text = isKept
    ? 'Send the link again if it has expired or was mislaid. Replace it if somebody else may have it.'
    : 'Only the browser that has made the link can send it again. Here you can replace it.';
  return (
    <Action title="Invitation" text={text}>
      {isKept && <WorkButton work={() => makeLink(() => sendAgain(user))}>Send again</WorkButton>}
      <Button label="Replace" onClick={replace} />
    </Action>
  );
}

function Roles({ account: { name, role }, confirm, change }: Context) {
  const offered = (['standard', 'administrator', 'owner'] as const).filter((one) => one !== role && (one !== 'owner' || me.role === 'owner'));
  const give = (wanted: Role) =>
    confirm({
      title: `Make ${name} ${ROLES[wanted].toLowerCase()}?`,
      text: `${RIGHTS[wanted]} The change applies at once.`,
      verb: 'Change the role',
      isHarmless: true,
      work: change('role', 'The role is changed', { role: wanted }),
    });
  return (
    <Action title="Role" text={`${ROLES[role]}.`}>
      {offered.map((one) => (
        <Button key={one} label={`Make ${ROLES[one].toLowerCase()}`} onClick={() => give(one)} />
      ))}
    </Action>
  );
}

function Suspended({ account: { user, name }, confirm, change }: Context) {
  const resume = () =>
    confirm({
      title: `Let ${name} in again?`,
      text: `The password and the passkeys work again, and the direct chats are there. Groups have to add ${name} anew.`,
      verb: 'Resume',
      isHarmless: true,
      work: change('resume', `${name} can sign in again`),
    });
  const erase = () =>
    confirm({
      title: `Erase ${name}?`,
      text: 'This cannot be undone. Name, password, passkeys, devices and inbox are deleted. Others keep the messages, from “Former colleague”. The user name is never given out again.',
      verb: 'Erase for ever',
      word: user,
      work: async () => {
        await ask('users/erase', { target: user });
        location.replace('#users');
        say(`${name} is erased`);
      },
    });
  return (
    <ul class="card rows">
      <Action title="Suspension" text={`${name} cannot sign in.`}>
        <Button label="Resume" onClick={resume} />
      </Action>
      <Action title="Erasure" text="An owner can erase an account 30 days after its suspension.">
        {me.role === 'owner' && <Button label="Erase" isDanger onClick={erase} />}
      </Action>
    </ul>
  );
}

function NewLink({ link, expires_in_s, close }: Link & { close: () => void }) {
  const isInvitation = link.includes('&key=');
  return (
    <FormDialog title={isInvitation ? 'The link is ready' : 'The link is made'} close={close}>
      <div class="form">
        <p>It works once, within {duration(expires_in_s)}{isInvitation ? '' : ', and is not shown again'}. Send it in a way that only its person reads.</p>
        <LinkField label="Link" address={addressOf(link)} />
        <button type="button" class="button" autofocus onClick={() => copy(addressOf(link))}>
          <Icon name="copy" size={18} /> Copy the link
        </button>
      </div>
    </FormDialog>
  );
}

function Action({ title, text, children }: { title: string; text: string; children: ComponentChildren }) {
  return (
    <li class="row">
      <div class="row-text">
        <strong>{title}</strong>
        <p>{text}</p>
      </div>
      <div class="row-actions">{children}</div>
    </li>
  );
}

function Button({ label, isDanger, onClick }: { label: string; isDanger?: boolean; onClick: () => void }) {
  return (
    <button type="button" class={`button button-quiet${isDanger ? ' is-danger' : ''}`} onClick={onClick}>
      {label}
    </button>
  );
}
