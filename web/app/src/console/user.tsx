/** One account: its devices, and all that can be done with it. Each change is confirmed with its consequences. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { faceOf, refreshFaces } from '../model/faces.js';
import type { Role } from '../model/reauthentication.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { Confirm, Form, FormDialog, useAttempts, type Confirmation } from '../ui/forms.js';
import { Icon } from '../ui/icons.js';
import { Avatar } from '../ui/parts.js';
import { RenameDialog } from '../ui/rename.js';
import { canSendAgain, replaceLink, sendAgain, type Link } from './invitations.js';
import { Keys } from './keys.js';
import { Loaded, useAnswer } from './loading.js';
import { Heading, LinkField, WorkButton, copy } from './parts.js';
import { aboutRecovery, aboutRecoveryLink } from './recovery.js';
import { SecretList } from './secrets.js';
import { addressOf, ask, me, type User } from './server.js';
import { Tags, aboutPresence } from './users.js';
import { ROLES, ago, dateAndTime, duration } from './words.js';

interface Device {
  device: string;
  label: string | null;
  online: boolean;
  last_login_at: number | null;
  session: { created_at: number; used_at: number } | null;
}

/** Shows the link that `make` returns. */
type MakeLink = (make: () => Promise<Link>) => Promise<void>;

type Account = User & { devices: Device[]; colleague: boolean };

/** The account that is shown, and the ways to change it. */
interface Context {
  account: Account;
  confirm: (confirmation: Confirmation) => void;
  /** Returns work that sends a request about the account, says `done`, and shows the new state. */
  change: (path: string, done: string, body?: object) => () => Promise<void>;
}

const RIGHTS: Record<Role, string> = {
  standard: t('console-standard-user-chats-cannot'),
  administrator: t('console-administrator-uses-console-can'),
  owner: t('console-owner-can-do-everything'),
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
        <Icon name="back" size={16} /> {t('console-users')}
      </a>
      <Heading title={answer.value?.name ?? target}>
        {answer.value && (answer.value.role !== 'owner' || me.role === 'owner') && <Button label={t('console-change-name')} onClick={() => setRenaming(true)} />}
      </Heading>
      <Loaded answer={answer}>
        {(account) => {
          const context = { account, confirm, change };
          const isProtected = account.role === 'owner' && me.role !== 'owner';
          return (
            <>
              <Card account={account} />
              {account.bot && <Keys bot={target} />}
              <Devices {...context} isProtected={isProtected} />
              <h2 class="section-title">{t('console-access')}</h2>
              {isProtected && <p class="card empty">{t('console-only-owner-can-change')}</p>}
              {target === me.user && <p class="card empty">{t('console-nobody-changes-their-own')}</p>}
              {!isProtected && target !== me.user && <Access {...context} makeLink={makeLink} />}
              {account.state === 'suspended' && (
                <>
                  <h2 class="section-title">{t('console-secrets-may-know', { name: account.name })}</h2>
                  <SecretList maker={target} />
                </>
              )}
            </>
          );
        }}
      </Loaded>
      {confirmation && <Confirm {...confirmation} close={() => confirm(undefined)} />}
      {isRenaming && (
        <RenameDialog
          title={t('console-change-name')}
          user={target}
          name={answer.value?.name ?? ''}
          save={(name) => change('rename', t('console-name-is-changed'), { name })()}
          close={() => setRenaming(false)}
        />
      )}
      {link && !confirmation && <NewLink {...link} close={() => setLink(undefined)} />}
    </>
  );
}

function Card({ account }: { account: Account }) {
  const { user, name, online, password, passkeys, link_expires_at } = account;
  const methods = [...(account.provider === undefined ? [] : [account.provider]), ...(password ? [t('console-with-password')] : []), ...(passkeys > 0 ? [t('console-with-passkeys', { count: passkeys })] : [])];
  return (
    <div class="card row">
      <Avatar name={name} of={{ user }} size="l" online={online} />
      <div class="row-text">
        <strong>
          {user} · {aboutPresence(account)}
        </strong>
        <p>
          {methods.length > 0 ? t('console-signs-in-with', { methods: methods.join(t('or')) }) : account.bot ? t('console-bot-signs-in') : t('console-not-chosen-password-or')}
          {link_expires_at !== null && t('console-link-is-open-until', { time: dateAndTime(link_expires_at) })}
        </p>
        {aboutRecovery(account) !== '' && <p>{aboutRecovery(account)}</p>}
        <a class="link" href={`#audit/${user}`}>
          {t('console-changes-of-this-account')}
        </a>
      </div>
      <Tags user={account} />
    </div>
  );
}

function Devices({ account: { name, devices, bot }, confirm, change, isProtected }: Context & { isProtected: boolean }) {
  const retire = ({ device, label }: Device) =>
    confirm({
      title: t('console-sign-out', { device: label ?? device }),
      text:
        t('console-for-device-no-longer', { name }) +
        t('console-if-somebody-else-may'),
      verb: t('console-sign-out-this-device'),
      work: change('revoke-device', t('console-device-is-signed-out'), { device, lost: false }),
    });
  const revoke = ({ device, label }: Device) =>
    confirm({
      title: t('console-is-lost-or-stolen', { device: label ?? device }),
      text: bot ? t('console-bot-device-lost') : t('console-device-locked-out-at', { name }) + t('console-cannot-be-undone-if', { name }),
      verb: t('revoke-as-lost-or'),
      work: change('revoke-device', t('console-device-is-locked-out'), { device, lost: true }),
    });
  const signOut = () =>
    confirm({
      title: t('console-sign-out-everywhere-question', { name }),
      text: t('console-every-device-sign-in', { name }),
      verb: t('console-sign-out-everywhere-text'),
      work: change('sign-out', t('console-all-devices-are-signed')),
    });
  return (
    <>
      <h2 class="section-title">{t('devices')}</h2>
      {devices.length === 0 && <p class="card empty">{t('console-has-no-device', { name })}</p>}
      {devices.length > 0 && (
        <ul class="card rows">
          {devices.map((device) => (
            <Action key={device.device} title={device.label ?? device.device} text={aboutDevice(device)}>
              {!isProtected && (
                <>
                  <button type="button" class="button button-quiet" aria-label={t('console-sign-out-device', { device: device.label ?? device.device })} onClick={() => retire(device)}>
                    {t('sign-out')}
                  </button>
                  <button type="button" class="button button-quiet is-danger" aria-label={t('console-lost-or-stolen', { device: device.label ?? device.device })} onClick={() => revoke(device)}>
                    {t('console-lost-or-stolen-text')}
                  </button>
                </>
              )}
            </Action>
          ))}
          {!isProtected && !bot && (
            <Action title={t('console-all-devices')} text={t('console-for-when-do-not')}>
              <Button label={t('console-sign-out-everywhere-text')} onClick={signOut} />
            </Action>
          )}
        </ul>
      )}
    </>
  );
}

function aboutDevice({ online, last_login_at, session }: Device): string {
  const seen = online ? t('console-connected') : last_login_at ? t('console-last-connected', { ago: ago(last_login_at) }) : t('console-never-connected');
  return `${seen} ${session ? t('console-signed-in-since', { time: dateAndTime(session.created_at) }) : t('console-signed-out-or-uses')}`;
}

function Access(props: Context & { makeLink: MakeLink }) {
  const { account, confirm, change, makeLink } = props;
  const { name, state } = account;
  if (state === 'suspended') return <Suspended {...props} />;
  const recover = () =>
    confirm({
      title: t('console-make-link-for', { name }),
      text: aboutRecoveryLink(account),
      verb: t('console-make-link'),
      isHarmless: true,
      work: () => makeLink(() => ask<Link>('recover', { target: account.user })),
    });
  const suspend = () =>
    confirm({
      title: t('console-suspend', { name }),
      text: account.bot ? t('console-bot-suspend-text') : `${t('console-signed-out-everywhere-at', { name })} ${t('console-secrets-after-suspension')}`,
      verb: t('console-suspend-text'),
      work: change('suspend', t('console-is-suspended', { name })),
    });
  const suspension = (
    <Action title={t('console-suspension')} text={account.bot ? t('console-bot-suspension') : t('console-for-somebody-who-leaves')}>
      <Button label={t('console-suspend-text')} isDanger onClick={suspend} />
    </Action>
  );
  if (account.bot) return <ul class="card rows">{suspension}</ul>;
  return (
    <ul class="card rows">
      <Roles {...props} />
      <Colleague {...props} />
      {state === 'invited' ? (
        <Invitation {...props} />
      ) : (
        <Action title={t('recovery')} text={t('console-for-somebody-who-cannot')}>
          <Button label={t('console-make-recovery-link')} onClick={recover} />
        </Action>
      )}
      <Picture {...props} />
      {suspension}
      <Management {...props} />
    </ul>
  );
}

function Picture({ account: { user, name }, confirm, change }: Context) {
  if (faceOf({ user }) === undefined) return null;
  const work = () => change('remove-picture', t('face-removed'))().then(() => refreshFaces({ user }));
  return (
    <Action title={t('face-picture')} text={t('console-picture-text', { name })}>
      <Button label={t('face-remove')} onClick={() => confirm({ title: t('console-remove-picture', { name }), text: t('console-picture-text', { name }), verb: t('face-remove'), work })} />
    </Action>
  );
}

function Colleague({ account: { name, colleague }, confirm, change }: Context) {
  const verb = t(colleague ? 'console-make-guest' : 'console-make-colleague');
  const toggle = () =>
    confirm({
      title: t(colleague ? 'console-make-guest-question' : 'console-make-colleague-question', { name }),
      text: t(colleague ? 'console-make-guest-text' : 'console-make-colleague-text', { name }),
      verb,
      isHarmless: true,
      work: change('colleague', t('group-changed'), { colleague: !colleague }),
    });
  return (
    <Action title={t('console-open-groups')} text={t(colleague ? 'console-is-colleague' : 'console-is-guest', { name })}>
      <Button label={verb} onClick={toggle} />
    </Action>
  );
}

/** The bot that manages the user, or for an owner the offer to hand the user to one. */
function Management({ account: { name, role, managed_by: bot, opened_by_bot }, confirm, change }: Context) {
  const [isChoosing, setChoosing] = useState(false);
  const attempts = useAttempts();
  const close = () => setChoosing(false);
  const warning = opened_by_bot ? t('console-bot-may-know-password', { name }) : '';
  const release = () =>
    confirm({
      title: t('console-release-title', { name }),
      text: `${t('console-release-text', { name })} ${warning}`.trim(),
      verb: t('console-release'),
      isHarmless: true,
      work: change('bots/release', t('console-released', { name })),
    });
  if (bot !== undefined) {
    return (
      <Action title={t('console-management')} text={t('console-managed-by', { bot, name })}>
        <Button label={t('console-release')} onClick={release} />
      </Action>
    );
  }
  if (role !== 'standard' || me.role !== 'owner') return null;
  const adopt = (chosen: string) => change('bots/adopt', t('console-managed-by', { bot: chosen, name }), { bot: chosen })().then(close);
  return (
    <Action title={t('console-management')} text={t('console-not-managed', { name })}>
      <Button label={t('console-adopt')} onClick={() => setChoosing(true)} />
      {isChoosing && (
        <FormDialog title={t('console-adopt')} close={close}>
          <Form attempts={attempts} submit={(value) => adopt(value('bot').trim())}>
            <p>{t('console-adopt-text', { name })}</p>
            {warning && <p>{warning}</p>}
            <label>
              {t('console-adopt-bot')}
              <input class="field" name="bot" required autofocus autocomplete="off" autocapitalize="off" />
            </label>
            <button type="submit" class="button">
              {t('console-adopt')}
            </button>
          </Form>
        </FormDialog>
      )}
    </Action>
  );
}

function Invitation({ account: { user, name }, confirm, makeLink }: Context & { makeLink: MakeLink }) {
  const isKept = canSendAgain(user);
  const replace = () =>
    confirm({
      title: t('console-replace-link-for', { name }),
      text: t('console-former-link-ends-can', { name }),
      verb: t('console-replace-link'),
      isHarmless: true,
      work: () => makeLink(() => replaceLink(user)),
    });
  const text = isKept
    ? t('console-send-link-again-if')
    : t('console-only-browser-made-link');
  return (
    <Action title={t('console-invitation')} text={text}>
      {isKept && <WorkButton work={() => makeLink(() => sendAgain(user))}>{t('console-send-again')}</WorkButton>}
      <Button label={t('console-replace')} onClick={replace} />
    </Action>
  );
}

function Roles({ account: { name, role, managed_by, opened_by_bot }, confirm, change }: Context) {
  const aboutBot = opened_by_bot ? t('console-promotion-ends-password', { name }) : managed_by ? t('console-promotion-ends-management', { name }) : '';
  const offered = (['standard', 'administrator', 'owner'] as const).filter((one) => one !== role && (one !== 'owner' || me.role === 'owner'));
  const give = (wanted: Role) =>
    confirm({
      title: t('console-make-owner-administrator-standard', { name, role: wanted }),
      text: `${t('console-change-applies-at-once', { rights: RIGHTS[wanted] })} ${aboutBot}`.trim(),
      verb: t('console-change-role'),
      isHarmless: true,
      work: change('role', t('console-role-is-changed'), { role: wanted }),
    });
  return (
    <Action title={t('console-role')} text={`${ROLES[role]}.`}>
      {offered.map((one) => (
        <Button key={one} label={t('console-make-owner-administrator-standard-user', { role: one })} onClick={() => give(one)} />
      ))}
    </Action>
  );
}

function Suspended({ account: { user, name, bot }, confirm, change }: Context) {
  const resume = () =>
    confirm({
      title: t('console-let-in-again', { name }),
      text: bot ? t('console-bot-resume-text') : t('console-password-passkeys-work-again', { name }),
      verb: t('console-resume'),
      isHarmless: true,
      work: change('resume', t('console-can-sign-in-again', { name })),
    });
  const erase = () =>
    confirm({
      title: t('console-erase', { name }),
      text: `${t('console-cannot-be-undone-name')} ${t('console-secrets-after-erasure')}`,
      verb: t('console-erase-for-ever'),
      word: user,
      work: async () => {
        await ask('users/erase', { target: user });
        location.replace('#users');
        say(t('console-is-erased', { name }));
      },
    });
  return (
    <ul class="card rows">
      <Action title={t('console-suspension')} text={t('console-cannot-sign-in', { name })}>
        <Button label={t('console-resume')} onClick={resume} />
      </Action>
      <Action title={t('console-erasure')} text={t('console-owner-can-erase-account')}>
        {me.role === 'owner' && <Button label={t('console-erase-text')} isDanger onClick={erase} />}
      </Action>
    </ul>
  );
}

function NewLink({ link, expires_in_s, close }: Link & { close: () => void }) {
  const isInvitation = link.includes('&key=');
  return (
    <FormDialog title={isInvitation ? t('console-link-is-ready') : t('console-link-is-made')} close={close}>
      <div class="form">
        <p>{t('console-works-once-within-send', { duration: duration(expires_in_s), once: isInvitation ? '' : t('console-and-is-not-shown') })}</p>
        <LinkField label={t('console-link')} address={addressOf(link)} />
        <button type="button" class="button" autofocus onClick={() => copy(addressOf(link))}>
          <Icon name="copy" size={18} /> {t('console-copy-link')}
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
