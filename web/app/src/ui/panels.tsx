/** Settings, and what there is to know about a chat. */

import { useEffect, useState } from 'preact/hooks';
import type { Settings as UserSettings } from '@iris/sdk';
import type { App } from '../model/app.js';
import { displayName, renameMe } from '../model/directory.js';
import { say } from '../model/voice.js';
import { Credentials } from './credentials.js';
import { recoveryKeyLabel } from './recovery-key.js';
import { Devices } from './devices.js';
import { GroupInfo } from './group.js';
import { Icon } from './icons.js';
import { EncryptionPanel } from './lock.js';
import { PersonName } from './names.js';
import { NotificationSettings } from './notifications.js';
import { Avatar, SidePanel, Switch } from './parts.js';
import { RenameDialog } from './rename.js';
import { setTheme, theme, type Theme } from './theme.js';

export function Panels({ app }: { app: App }) {
  const close = () => (app.panel.value = 'none');
  switch (app.panel.value) {
    case 'settings':
      return <Settings app={app} close={close} />;
    case 'devices':
      return <Devices app={app} close={close} />;
    case 'encryption':
      return app.open.value ? <EncryptionPanel app={app} chat={app.open.value} close={close} /> : null;
    case 'info':
      return app.open.value ? <Info app={app} close={close} /> : null;
    default:
      return null;
  }
}

function Settings({ app, close }: { app: App; close: () => void }) {
  const [shown, setShown] = useState<Theme>(theme());
  const [privacy, setPrivacy] = useState<UserSettings>();
  const preferences = app.preferences.value;
  useEffect(() => {
    void app.run(async () => setPrivacy(await app.iris.settings()));
  }, []);
  const change = (wanted: Partial<UserSettings>) => 
    void app.run(async () => {
      await app.iris.changeSettings(wanted);
      setPrivacy(await app.iris.settings());
    });
  return (
    <SidePanel title="Settings" close={close}>
      <div class="person-card">
        <Avatar name={displayName(app.user)} size="l" />
        <div>
          <strong>
            <PersonName user={app.user} />
          </strong>
          <small>{app.session.device}</small>
          {app.session.isAccount && <OwnName user={app.user} />}
        </div>
      </div>
      <section aria-label="Appearance">
        <h3>Appearance</h3>
        <div class="segments" role="radiogroup" aria-label="Theme">
          {(['system', 'light', 'dark'] as const).map((name) => (
            <label key={name} class="segment">
              <input
                type="radio"
                name="theme"
                checked={shown === name}
                onChange={() => {
                  setTheme(name);
                  setShown(name);
                }}
              />
              <span>{name === 'system' ? 'As system' : name === 'light' ? 'Light' : 'Dark'}</span>
            </label>
          ))}
        </div>
      </section>
      <section aria-label="Messages">
        <h3>Messages</h3>
        <NotificationSettings app={app} />
        <Switch
          label="Enter sends"
          hint={preferences.sendWithEnter ? 'Shift and Enter make a new line.' : 'Ctrl and Enter send.'}
          on={preferences.sendWithEnter}
          set={(on) => void app.prefer({ sendWithEnter: on })}
        />
      </section>
      {privacy && (
        <section aria-label="Privacy">
          <h3>Privacy</h3>
          <Switch
            label="Read receipts"
            hint="Off: you neither give nor see them."
            on={privacy.read_receipts}
            set={(on) => change({ read_receipts: on })}
          />
          <Switch label="Typing" hint="Off: you neither show nor see it." on={privacy.typing} set={(on) => change({ typing: on })} />
          <label class="setting">
            <span class="setting-text">
              <span>Last seen</span>
              <small>Who sees when you were here; you see theirs alike.</small>
            </span>
            <select
              class="field field-small"
              value={privacy.last_seen}
              onChange={(event) => change({ last_seen: event.currentTarget.value as UserSettings['last_seen'] })}
            >
              <option value="everybody">Everybody</option>
              <option value="contacts">Contacts</option>
              <option value="nobody">Nobody</option>
            </select>
          </label>
        </section>
      )}
      {app.keys.isReady.value && <StrictChecks app={app} />}
      {app.session.isAccount && <Credentials app={app} />}
      <button type="button" class="row-button" onClick={() => (app.panel.value = 'devices')}>
        <Icon name="devices" /> Devices
      </button>
      {!app.keys.isOn && (
        <button type="button" class="row-button" onClick={() => (app.dialog.value = 'turnOnEncryption')}>
          <Icon name="lock" /> Turn on encryption
        </button>
      )}
      {app.keys.isReady.value && (
        <button type="button" class="row-button" onClick={() => (app.dialog.value = 'recoveryKey')}>
          <Icon name="key" /> {recoveryKeyLabel(app)}
        </button>
      )}
      <button
        type="button"
        class="row-button is-danger"
        onClick={() => void app.signOut()}
      >
        <Icon name="leave" /> Sign out of this browser
      </button>
    </SidePanel>
  );
}

function OwnName({ user }: { user: string }) {
  const [isOpen, setOpen] = useState(false);
  const save = (name: string) => renameMe(name).then(() => say('Your name is changed'));
  return (
    <>
      <button type="button" class="link" onClick={() => setOpen(true)}>
        Change your name
      </button>
      {isOpen && <RenameDialog title="Change your name" user={user} name={displayName(user)} save={save} close={() => setOpen(false)} />}
    </>
  );
}

function StrictChecks({ app }: { app: App }) {
  const [isOn, setOn] = useState<boolean>();
  const { encryption } = app.iris;
  const read = async () => setOn(await encryption.isStrict());
  useEffect(() => void app.run(read), []);
  return (
    <section aria-label="Encryption">
      <h3>Encryption</h3>
      <Switch
        label="Strict checks"
        hint="For those who do not trust the server. This browser then asks before your first message in each group and when somebody’s keys change, and writes to invited people only once they have signed in."
        on={isOn ?? false}
        disabled={isOn === undefined}
        set={(on) => void app.keys.change(() => encryption.setStrict(on).then(read))}
      />
    </section>
  );
}

function Info({ app, close }: { app: App; close: () => void }) {
  const chat = app.open.value;
  if (!chat) return null;
  const flag = (flags: { mute?: boolean; pin?: boolean; archive?: boolean }) =>
    void app.run(async () => {
      await app.iris.flag(chat.target, flags);
      chat.muted.value = flags.mute ?? chat.muted.value;
      chat.pinned.value = flags.pin ?? chat.pinned.value;
      chat.archived.value = flags.archive ?? chat.archived.value;
    });
  const block = (on: boolean) =>
    void app.run(async () => {
      await (on ? app.iris.block(chat.user ?? '') : app.iris.unblock(chat.user ?? ''));
      chat.blocked.value = on;
    });
  return (
    <SidePanel title={chat.isGroup ? 'Group' : 'Contact'} close={close}>
      <div class="person-big">
        <Avatar name={chat.name.value} size="xl" group={chat.isGroup} online={chat.online.value} />
        <h3>{chat.name.value}</h3>
        <small>{chat.lastSeq.value === 1 ? '1 message' : `${chat.lastSeq.value.toLocaleString()} messages`}</small>
      </div>
      {chat.conversation !== undefined && (
        <section aria-label="This chat">
          <Switch label="Mute" on={chat.muted.value} set={(on) => flag({ mute: on })} />
          <Switch label="Pin to the top" on={chat.pinned.value} set={(on) => flag({ pin: on })} />
          <Switch label="Archive" on={chat.archived.value} set={(on) => flag({ archive: on })} />
        </section>
      )}
      {chat.isGroup && <GroupInfo key={chat.key} app={app} chat={chat} />}
      {!chat.isGroup && chat.user !== app.user && (
        <button type="button" class="row-button is-danger" onClick={() => block(!chat.blocked.value)}>
          <Icon name="block" /> {chat.blocked.value ? 'Unblock' : 'Block'} {chat.name.value}
        </button>
      )}
    </SidePanel>
  );
}
