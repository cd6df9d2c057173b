/** The lock at the title of a chat, and the panel behind it. */

import { useEffect, useState } from 'preact/hooks';
import type { Contact, ConversationEncryption } from '@iris/sdk';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { explain } from '../model/errors.js';
import { cannotReadText, firstKeysText, withoutKeysText } from '../model/warnings.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { Limits } from './limits.js';
import { PersonName } from './names.js';
import { Readers } from './openness.js';
import { IconButton, SidePanel, Switch } from './parts.js';
import { TurnOnButton } from './plain.js';
import { rich } from './rich.js';

/** Members that one look brings. */
const ROSTER_PAGE = 100;

interface Props {
  app: App;
  chat: Chat;
}

interface Protection {
  icon: 'lock' | 'unlocked' | 'shield';
  title: string;
  text: string;
}

function protectionOf(app: App, chat: Chat): Protection {
  const state = chat.encryption.value;
  const open = (text: string): Protection => ({ icon: 'unlocked', title: t('lock-not-encrypted'), text });
  if (!app.keys.isOn) return open(t('lock-encryption-off-in-browser'));
  if (!state) return { icon: 'shield', title: t('encryption'), text: t('lock-iris-cannot-look-up') };
  if (chat.isEncrypted) {
    return { icon: 'lock', title: t('lock-encrypted-end-to-end'), text: t('lock-messages-locked-on-sender') };
  }
  if (state.allows_plain) return open(t('lock-chose-write-without-encryption'));
  const obstacle = obstacleOf(app, chat);
  if (chat.timeline.items.some((item) => chat.isPlain(item))) {
    return open(t('lock-whoever-runs-server-can', { next: obstacle ?? t('lock-next-one-turns-encryption') }));
  }
  if (obstacle) return { icon: 'shield', title: t('lock-waiting-to-encrypt'), text: obstacle };
  return { icon: 'lock', title: t('lock-encrypted-from-first-message'), text: t('lock-what-write-locked-on') };
}

/** Returns the reason why the encryption of a chat cannot begin, if one is known. */
function obstacleOf(app: App, chat: Chat): string | undefined {
  if (app.keys.isServerOld) return t('lock-server-too-old-encrypt');
  return chat.shutOut.length > 0 ? t('lock-your-messages-wait-until', { reason: cannotReadText(chat.shutOut) }) : undefined;
}

export function Lock({ app, chat }: Props) {
  const state = chat.encryption.value;
  // In an encrypted chat in which everybody has keys, a further message changes nothing.
  const isSettled = state !== undefined && state.encrypted_from !== null && state.without_keys.length === 0 && chat.awaited.length === 0;
  const causes = [chat, app.keys.changed.value, app.state.value.status === 'live', isSettled ? 0 : chat.lastSeq.value];
  useEffect(() => void app.keys.readConversation(chat), causes);
  const { icon, title } = protectionOf(app, chat);
  const toggle = () => (app.panel.value = app.panel.value === 'encryption' ? 'none' : 'encryption');
  // Encryption that was never turned on is no alarm.
  if (icon !== 'unlocked' || !app.keys.isOn) return <IconButton icon={icon} label={title} class="lock" onClick={toggle} />;
  return (
    <button type="button" class="lock lock-open" onClick={toggle}>
      <Icon name={icon} size={16} /> {title}
    </button>
  );
}

export function EncryptionPanel({ app, chat, close }: Props & { close: () => void }) {
  const { icon, title, text } = protectionOf(app, chat);
  useEffect(() => void app.keys.readConversation(chat), [chat, chat.timeline.items, chat.waiting.value]);
  return (
    <SidePanel title={t('encryption')} close={close}>
      <div class="person-big">
        <span class="screen-icon">
          <Icon name={icon} size={36} />
        </span>
        <h3>{title}</h3>
        <p class="hint">{text}</p>
        {!app.keys.isOn && <TurnOnButton app={app} />}
      </div>
      {chat.about.value?.open && (
        <section aria-label={t('open-groups-open-group')}>
          <h3>{t('open-groups-open-group')}</h3>
          <Readers />
        </section>
      )}
      {app.keys.isOn && <Details app={app} chat={chat} />}
    </SidePanel>
  );
}

function Details({ app, chat }: Props) {
  const state = chat.encryption.value;
  return (
    <>
      {state && <Exceptions app={app} chat={chat} state={state} />}
      {state?.confirmed_by && (
        <section aria-label={t('members')}>
          <h3>{t('lock-members-first-seen-from', { name: displayName(state.confirmed_by) })}</h3>
          <p class="hint">{t('lock-browser-learned-from-them')}</p>
        </section>
      )}
      <section aria-label={t('lock-safety-numbers')}>
        <h3>{t('lock-safety-numbers')}</h3>
        <p class="hint">{t('lock-do-not-do-be')}</p>
        {chat.user === undefined ? <Members app={app} chat={chat} /> : chat.user !== app.user && <SafetyNumber app={app} user={chat.user} />}
      </section>
      <button type="button" class="row-button" onClick={() => (app.panel.value = 'devices')}>
        <Icon name="devices" /> {t('lock-your-devices-and-recovery')}
      </button>
      <Limits />
    </>
  );
}

/** Everything that is not as it should be. */
function Exceptions({ app, chat, state }: Props & { state: ConversationEncryption }) {
  const { undecrypted, without_keys, not_admitted, unconfirmed } = state;
  const { encryption } = app.iris;
  const unreached = without_keys.filter((user) => !chat.awaited.includes(user));
  return (
    <>
      {app.keys.offersPlainText(chat) && (
        <Switch
          label={t('lock-write-without-encryption')}
          hint={t('lock-whoever-runs-server-can-read')}
          on={state.allows_plain}
          set={(on) => void app.keys.change(() => encryption.allowPlain(chat.with, on))}
        />
      )}
      <Unconfirmed app={app} chat={chat} users={unconfirmed} />
      {chat.isGroup && changedUsers(app, chat).map((user) => (
        <section key={user} aria-label={t('lock-is-this-still', { name: displayName(user) })}>
          <h3>{t('lock-is-this-still', { name: displayName(user) })}</h3>
          <SafetyNumber app={app} user={user} />
        </section>
      ))}
      {undecrypted > 0 && (
        <p class="hint">
          {t('lock-one-message-messages-not', { count: undecrypted })}
        </p>
      )}
      {chat.awaited.length > 0 && (
        <section aria-label={t('invited-not-here-yet')}>
          <h3>{t('invited-not-here-yet')}</h3>
          <p class="hint">{firstKeysText(chat.awaited)}</p>
        </section>
      )}
      {unreached.length > 0 && (
        <section aria-label={t('cannot-read-yet')}>
          <h3>{t('cannot-read-yet')}</h3>
          <p class="hint">{withoutKeysText(unreached)}</p>
        </section>
      )}
      <NotAdmitted app={app} chat={chat} users={not_admitted} />
    </>
  );
}

/** Returns the members whose new keys hold up a message of this chat. */
function changedUsers(app: App, chat: Chat): string[] {
  const waits = chat.waiting.value.map(({ number }) => app.keys.waits.value.get(number));
  return [...new Set(waits.flatMap((wait) => (wait?.name === 'identity_changed' && wait.user ? [wait.user] : [])))];
}

/** The one question that holds a group's messages: all readers, and one button for them. */
function Unconfirmed({ app, chat, users }: Props & { users: string[] }) {
  const [first] = users;
  if (first === undefined) return null;
  return (
    <section aria-label={t('lock-who-will-read-your')}>
      <h3>{t('lock-who-will-read-your')}</h3>
      <p class="hint">{t('lock-messages-here-wait-until')}</p>
      <ul>
        {users.map((user) => (
          <li key={user} class="member">
            <span class="member-name">
              <PersonName user={user} />
            </span>
          </li>
        ))}
      </ul>
      <button type="button" class="button" onClick={() => void app.keys.change(() => app.iris.encryption.admit(chat.group ?? '', first), t('lock-admitted'))}>
        {users.length === 1 ? t('lock-admit', { name: displayName(first) }) : t('lock-admit-all', { count: users.length })}
      </button>
    </section>
  );
}

/** Users whom only the server lists as members. */
function NotAdmitted({ app, chat, users }: Props & { users: string[] }) {
  if (users.length === 0) return null;
  return (
    <section aria-label={t('lock-not-admitted')}>
      <h3>{t('lock-not-admitted')}</h3>
      <p class="hint">{t('lock-server-lists-these-people')}</p>
      <ul>
        {users.map((user) => (
          <li key={user} class="member">
            <span class="member-name">
              <PersonName user={user} />
            </span>
            <button
              type="button"
              class="button button-quiet"
              aria-label={t('lock-admit', { name: displayName(user) })}
              onClick={() => void app.keys.change(() => app.iris.encryption.admit(chat.group ?? '', user), t('lock-admitted'))}
            >
              {t('lock-admit-text')}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A safety number takes a request and some work, so it is made only for a member who is opened. */
function Members({ app, chat }: Props) {
  const [users, setUsers] = useState<string[]>([]);
  const [next, setNext] = useState<string | null>(null);
  const [opened, setOpened] = useState<string>();
  const load = (after?: string) =>
    app.run(async () => {
      const page = await app.iris.groups.roster(chat.group ?? '', ROSTER_PAGE, after);
      const others = page.items.map(({ user }) => user).filter((user) => user !== app.user);
      setUsers(after === undefined ? others : [...users, ...others]);
      setNext(page.next);
    });
  useEffect(() => void (chat.standing.value === 'member' && load()), [chat]);
  return (
    <>
      <ul>
        {users.map((user) => (
          <li key={user}>
            <button type="button" class="row-button disclosure" aria-expanded={opened === user} onClick={() => setOpened(opened === user ? undefined : user)}>
              <span class="member-name">
                <PersonName user={user} />
              </span>
              <Icon name="down" size={18} />
            </button>
            {opened === user && <SafetyNumber app={app} user={user} />}
          </li>
        ))}
      </ul>
      {next !== null && (
        <button type="button" class="link" onClick={() => void load(next)}>
          {t('show-more')}
        </button>
      )}
    </>
  );
}

function SafetyNumber({ app, user }: { app: App; user: string }) {
  const [contact, setContact] = useState<Contact | string>();
  const { encryption } = app.iris;
  useEffect(() => void encryption.contact(user).catch(explain).then(setContact), [user, app.keys.changed.value]);
  if (contact === undefined) return <span class="skeleton skeleton-block" role="status" aria-label={t('lock-loading-safety-number')} />;
  if (typeof contact === 'string') return <p class="hint safety-missing">{contact}</p>;
  return (
    <div>
      <p class="digits safety-number">{contact.safety_number}</p>
      {contact.trust === 'changed' && (
        <p class="hint">
          {rich('lock-number-new-because-keys', { name: displayName(user), advice: contact.blocks_sending && t('lock-ask-them-in-person') })}
        </p>
      )}
      {contact.blocks_sending && (
        <button type="button" class="button" onClick={() => void app.keys.accept(user)}>
          {t('lock-accept')}
        </button>
      )}
      <Switch
        label={t('lock-mark-as-compared')}
        hint={t('lock-if-number-ever-changes')}
        on={contact.trust === 'compared'}
        set={(on) => void app.keys.change(() => encryption.setCompared(contact, on))}
      />
      <p class="hint devices-of">
        {t('lock-devices-of', { name: displayName(user), devices: contact.devices.join(', ') || t('lock-no-devices') })}
      </p>
    </div>
  );
}
