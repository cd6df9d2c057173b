/** The lock at the title of a chat, and the panel behind it. */

import { useEffect, useState } from 'preact/hooks';
import type { Contact, ConversationEncryption } from '@iris/sdk';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { explain } from '../model/errors.js';
import { cannotReadText, confirmationText, isText } from '../model/warnings.js';
import { Icon } from './icons.js';
import { PersonName } from './names.js';
import { IconButton, SidePanel, Switch } from './parts.js';
import { TurnOnButton } from './plain.js';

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
  chat.changed.value;
  const state = chat.encryption.value;
  const open = (text: string): Protection => ({ icon: 'unlocked', title: 'Not encrypted', text });
  if (!app.keys.isOn) return open('Encryption is off in this browser. Whoever runs the server can read what you write.');
  if (!state) return { icon: 'shield', title: 'Encryption', text: 'The state of this chat is not known at the moment.' };
  if (state.encrypted_from !== null) {
    return { icon: 'lock', title: 'Encrypted end to end', text: 'Only the devices of the people in this chat can read its messages. The server cannot.' };
  }
  if (state.allows_plain) return open('You chose to write without encryption here. Whoever runs the server can read these messages.');
  if (app.keys.isServerOld) return open('The server is too old to encrypt. Your messages wait until it is updated.');
  if (chat.shutOut.length > 0) return open(`${cannotReadText(chat.shutOut)} Your messages wait until then.`);
  if (!chat.isGroup && state.without_keys.length > 0) {
    return open(`${chat.name.value} has no device that can decrypt yet. Your messages wait until there is one.`);
  }
  if (chat.timeline.entries.some(isText)) return open('The messages so far were sent without encryption. Your next one turns it on, for good.');
  return { icon: 'lock', title: 'Encrypted from the first message', text: 'Only the devices of the people in this chat will be able to read it.' };
}

export function Lock({ app, chat }: Props) {
  const state = chat.encryption.value;
  // In an encrypted chat in which everybody has keys, a further message changes nothing.
  const isSettled = state !== undefined && state.encrypted_from !== null && state.without_keys.length === 0;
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
  useEffect(() => void app.keys.readConversation(chat), [chat, chat.changed.value]);
  return (
    <SidePanel title="Encryption" close={close}>
      <div class="person-big">
        <span class="screen-icon">
          <Icon name={icon} size={36} />
        </span>
        <h3>{title}</h3>
        <p class="hint">{text}</p>
        {!app.keys.isOn && <TurnOnButton app={app} />}
      </div>
      {app.keys.isOn && <Details app={app} chat={chat} />}
    </SidePanel>
  );
}

function Details({ app, chat }: Props) {
  const state = chat.encryption.value;
  return (
    <>
      {state && <Exceptions app={app} chat={chat} state={state} />}
      <section aria-label="Safety numbers">
        <h3>Safety numbers</h3>
        <p class="hint">Compare the number in person or on a call. If you both see the same, nobody is in between.</p>
        {chat.user === undefined ? <Members app={app} chat={chat} /> : chat.user !== app.user && <SafetyNumber app={app} user={chat.user} />}
      </section>
      <button type="button" class="row-button" onClick={() => (app.panel.value = 'devices')}>
        <Icon name="devices" /> Your devices and recovery key
      </button>
      <Limits />
    </>
  );
}

/** Everything that is not as it should be. */
function Exceptions({ app, chat, state }: Props & { state: ConversationEncryption }) {
  const { undecrypted, without_keys, not_admitted, unconfirmed } = state;
  const { encryption } = app.iris;
  return (
    <>
      {state.encrypted_from === null && (state.allows_plain || app.keys.isServerOld || without_keys.length > 0) && (
        <Switch
          label="Write without encryption"
          hint="Whoever runs the server can read such messages."
          on={state.allows_plain}
          set={(on) => void app.keys.change(() => encryption.allowPlain(chat.with, on))}
        />
      )}
      {state.confirmed_by && <p class="hint">{confirmationText(state.confirmed_by)}</p>}
      {undecrypted > 0 && <p class="hint">Messages that wait for their keys: {undecrypted}</p>}
      {chat.isGroup && without_keys.length > 0 && (
        <section aria-label="Without keys">
          <h3>Without keys</h3>
          <p class="hint">They can read along once they have a device that can decrypt: {without_keys.map(displayName).join(', ')}.</p>
        </section>
      )}
      <Admissions app={app} chat={chat} title="Not admitted" users={not_admitted}>
        The server lists them as members, but no member has let them in. Admit only people who belong here.
      </Admissions>
      <Admissions app={app} chat={chat} title="Unconfirmed" users={unconfirmed}>
        This browser cannot verify that they belong to the group, so your messages wait. Admit only people who belong here: they and all whom they
        have let in will read what you write.
      </Admissions>
    </>
  );
}

/** Users who need this user's admission, with the reason. */
function Admissions({ app, chat, title, users, children }: Props & { title: string; users: string[]; children: string }) {
  if (users.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <p class="hint">{children}</p>
      <ul>
        {users.map((user) => (
          <li key={user} class="member">
            <span class="member-name">
              <PersonName user={user} />
            </span>
            <button
              type="button"
              class="button button-quiet"
              aria-label={`Admit ${displayName(user)}`}
              onClick={() => void app.keys.change(() => app.iris.encryption.admit(chat.group ?? '', user), 'Admitted')}
            >
              Admit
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
          Show more
        </button>
      )}
    </>
  );
}

function SafetyNumber({ app, user }: { app: App; user: string }) {
  const [contact, setContact] = useState<Contact | string>();
  const { encryption } = app.iris;
  useEffect(() => void encryption.contact(user).catch(explain).then(setContact), [user, app.keys.changed.value]);
  if (contact === undefined) return <span class="skeleton skeleton-block" role="status" aria-label="Loading the safety number" />;
  if (typeof contact === 'string') return <p class="hint safety-missing">{contact}</p>;
  return (
    <div>
      <p class="digits safety-number">{contact.safety_number}</p>
      {contact.trust === 'changed' && (
        <p class="hint is-wrong">
          This number has changed. {contact.blocks_sending && 'Your messages wait until you accept it. '}
          <button type="button" class="link" onClick={() => void app.keys.change(() => encryption.accept(user), 'Accepted')}>
            Accept
          </button>
        </p>
      )}
      <Switch label="Mark as compared" on={contact.trust === 'compared'} set={(on) => void app.keys.change(() => encryption.setCompared(contact, on))} />
      <p class="hint devices-of">
        Devices of {displayName(user)}: {contact.devices.join(', ') || 'none'}
      </p>
    </div>
  );
}

/** The limits of `docs/security.md` in plain words. */
function Limits() {
  return (
    <>
      <section aria-label="What the server still sees">
        <h3>What the server still sees</h3>
        <ul class="facts">
          <li>Who talks to whom, and when</li>
          <li>Roughly how long each message is</li>
          <li>Names and descriptions of groups, their members and roles</li>
          <li>Your name, and the names of your devices</li>
          <li>What you have received and read</li>
          <li>When you are online or typing</li>
          <li>Your network addresses</li>
        </ul>
        <p class="hint">
          It does not see what you write, or with whom you compared safety numbers. So it cannot search for you: the search looks only at loaded
          messages. Notifications show no text while Iris is closed.
        </p>
      </section>
      <section aria-label="This page comes from the server">
        <h3>This page comes from the server</h3>
        <p class="hint">
          Whoever runs the server could deliver a changed page that gives your messages away. If you have to fear that, use the terminal client, from a
          source that you trust.
        </p>
      </section>
      <section aria-label="The price of your history">
        <h3>The price of your history</h3>
        <p class="hint">
          The keys of earlier messages are kept at the server, encrypted, so that your new devices can read them. So anybody who gets one of your
          approved devices, or your recovery key, can read your whole history too. They also read new messages, until
          you revoke the device as lost or replace the key.
        </p>
      </section>
      <section aria-label="What is not promised">
        <h3>What is not promised</h3>
        <ul class="facts">
          <li>That the server gave this browser the right keys of other people. Only comparing safety numbers shows that.</li>
          <li>That everything arrives. The server can hold back messages, or leave some out of the history.</li>
          <li>That you learn of a removal. If the server hides that a member or a device was removed, they can still read what you write.</li>
          <li>Protection on a device that somebody else controls. This browser keeps your messages readable.</li>
          <li>That you can deny a message: it is signed, so a reader can prove that you wrote it.</li>
          <li>Full protection from future quantum computers.</li>
          <li>A review by independent experts: there has been none yet.</li>
        </ul>
      </section>
    </>
  );
}
