/** Settings, and what there is to know about a chat. */

import { useEffect, useState } from 'preact/hooks';
import type { Settings as UserSettings } from '@iris/sdk';
import { setBlock } from '../model/actions.js';
import type { App } from '../model/app.js';
import { displayName, renameMe } from '../model/directory.js';
import { say } from '../model/voice.js';
import { hasPointer } from '../model/attention.js';
import { enterSends, letEnterSend } from '../model/enter-key.js';
import { markUnread } from '../model/unread.js';
import { t } from '../model/words.js';
import { BlockedPeople } from './blocks.js';
import { Credentials } from './credentials.js';
import { recoveryKeyLabel } from './recovery-key.js';
import { Devices } from './devices.js';
import { ExportButton } from './export.js';
import { GalleryPanel } from './gallery.js';
import { ChangeFace } from './face.js';
import { GroupInfo } from './group.js';
import { Icon } from './icons.js';
import { EncryptionPanel } from './lock.js';
import { PersonName } from './names.js';
import { LanguageSetting } from './language.js';
import { MentionSwitch, NotificationSettings } from './notifications.js';
import { Avatar, ChatAvatar, SidePanel, Switch } from './parts.js';
import { MuteSetting, QuietSettings } from './quiet.js';
import { RenameDialog } from './rename.js';
import { setTheme, theme, type Theme } from './theme.js';
import { TimerSetting } from './timer.js';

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
    case 'gallery':
      return app.open.value ? <GalleryPanel key={app.open.value.key} app={app} chat={app.open.value} close={close} /> : null;
    default:
      return null;
  }
}

function Settings({ app, close }: { app: App; close: () => void }) {
  const [shown, setShown] = useState<Theme>(theme());
  const [privacy, setPrivacy] = useState<UserSettings>();
  useEffect(() => {
    void app.run(async () => setPrivacy(await app.iris.settings()));
  }, []);
  const change = (wanted: Partial<UserSettings>) => 
    void app.run(async () => {
      await app.iris.changeSettings(wanted);
      setPrivacy(await app.iris.settings());
    });
  return (
    <SidePanel title={t('panels-settings')} close={close}>
      <div class="person-card">
        <Avatar name={displayName(app.user)} of={{ user: app.user }} size="l" />
        <div>
          <strong>
            <PersonName user={app.user} />
          </strong>
          {app.session.isAccount && <OwnName user={app.user} />}
          <ChangeFace of={{ user: app.user }} name={displayName(app.user)} />
        </div>
      </div>
      <section aria-label={t('panels-appearance')}>
        <h3>{t('panels-appearance')}</h3>
        <div class="segments" role="radiogroup" aria-label={t('panels-theme')}>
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
              <span>{name === 'system' ? t('panels-as-system') : name === 'light' ? t('panels-light') : t('panels-dark')}</span>
            </label>
          ))}
        </div>
        <LanguageSetting />
      </section>
      <section aria-label={t('panels-messages')}>
        <h3>{t('panels-messages')}</h3>
        <NotificationSettings app={app} />
        <QuietSettings app={app} />
        <Switch
          label={t('panels-enter-sends')}
          hint={!hasPointer() ? t('panels-otherwise-new-line') : enterSends(app) ? t('panels-shift-enter-make-new') : t('panels-ctrl-and-enter-send')}
          on={enterSends(app)}
          set={(on) => void letEnterSend(app, on)}
        />
      </section>
      {privacy && (
        <section aria-label={t('panels-privacy')}>
          <h3>{t('panels-privacy')}</h3>
          <Switch
            label={t('panels-read-receipts')}
            hint={t('panels-off-neither-give-nor')}
            on={privacy.read_receipts}
            set={(on) => change({ read_receipts: on })}
          />
          <Switch label={t('panels-typing')} hint={t('panels-off-neither-show-nor')} on={privacy.typing} set={(on) => change({ typing: on })} />
          <label class="setting">
            <span class="setting-text">
              <span>{t('panels-last-seen')}</span>
              <small>{t('panels-who-sees-when-were')}</small>
            </span>
            <select
              class="field field-small"
              value={privacy.last_seen}
              onChange={(event) => change({ last_seen: event.currentTarget.value as UserSettings['last_seen'] })}
            >
              <option value="everybody">{t('panels-everybody')}</option>
              <option value="contacts">{t('panels-contacts')}</option>
              <option value="nobody">{t('panels-nobody')}</option>
            </select>
          </label>
        </section>
      )}
      <BlockedPeople app={app} />
      {app.keys.isReady.value && <StrictChecks app={app} />}
      {app.session.isAccount && <Credentials app={app} />}
      <button type="button" class="row-button" onClick={() => (app.panel.value = 'devices')}>
        <Icon name="devices" /> {t('devices')}
      </button>
      {!app.keys.isOn && (
        <button type="button" class="row-button" onClick={() => (app.dialog.value = 'turnOnEncryption')}>
          <Icon name="lock" /> {t('turn-on-encryption')}
        </button>
      )}
      {app.keys.isReady.value && (
        <button type="button" class="row-button" onClick={() => (app.dialog.value = 'recoveryKey')}>
          <Icon name="key" /> {recoveryKeyLabel(app)}
        </button>
      )}
      <ExportButton app={app} />
      <button
        type="button"
        class="row-button is-danger"
        onClick={() => void app.leaving.signOut()}
      >
        <Icon name="leave" /> {t('sign-out-of-this')}
      </button>
    </SidePanel>
  );
}

function OwnName({ user }: { user: string }) {
  const [isOpen, setOpen] = useState(false);
  const save = (name: string) => renameMe(name).then(() => say(t('panels-your-name-is-changed')));
  return (
    <>
      <button type="button" class="link" onClick={() => setOpen(true)}>
        {t('panels-change-your-name')}
      </button>
      {isOpen && <RenameDialog title={t('panels-change-your-name')} user={user} name={displayName(user)} save={save} close={() => setOpen(false)} />}
    </>
  );
}

function StrictChecks({ app }: { app: App }) {
  const [isOn, setOn] = useState<boolean>();
  const { encryption } = app.iris;
  const read = async () => setOn(await encryption.isStrict());
  useEffect(() => void app.run(read), []);
  return (
    <section aria-label={t('encryption')}>
      <h3>{t('encryption')}</h3>
      <Switch
        label={t('panels-strict-checks')}
        hint={t('panels-for-those-who-do')}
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
  const flag = (flags: { pin?: boolean; archive?: boolean }) =>
    void app.run(async () => {
      await app.iris.flag(chat.target, flags);
      if (flags.pin !== undefined) chat.changeFlag(chat.pinned, flags.pin);
      if (flags.archive !== undefined) chat.changeFlag(chat.archived, flags.archive);
    });
  const block = (on: boolean) => void app.run(() => setBlock(app, chat.user ?? '', on));
  return (
    <SidePanel title={chat.isGroup ? t('panels-group') : t('panels-contact')} close={close}>
      <div class="person-big">
        <ChatAvatar chat={chat} size="xl" />
        <h3>{chat.name.value}</h3>
        {chat.isGroup && chat.mayDescribe && <ChangeFace of={chat.owner} name={chat.name.value} />}
      </div>
      {chat.conversation !== undefined && (
        <section aria-label={t('panels-this-chat')}>
          {!chat.isNotes && <MuteSetting app={app} chat={chat} />}
          <MentionSwitch app={app} chat={chat} />
          <Switch label={t('panels-pin-to-top')} on={chat.pinned.value} set={(on) => flag({ pin: on })} />
          <Switch label={t('panels-archive')} on={chat.archived.value} set={(on) => flag({ archive: on })} />
          <TimerSetting app={app} chat={chat} />
          <button type="button" class="row-button" onClick={() => (app.panel.value = 'gallery')}>
            <Icon name="picture" /> {t('gallery-title')}
          </button>
          <button type="button" class="row-button" onClick={() => void markUnread(app, chat)}>
            <Icon name="unread" /> {t('panels-mark-unread')}
          </button>
          {chat.standing.value !== 'invited' && <ExportButton key={chat.key} app={app} chat={chat} />}
        </section>
      )}
      {chat.isGroup && <GroupInfo key={chat.key} app={app} chat={chat} />}
      {!chat.isGroup && chat.user !== app.user && (
        <button type="button" class="row-button is-danger" onClick={() => block(!chat.blocked.value)}>
          <Icon name="block" /> {t(chat.blocked.value ? 'panels-unblock' : 'panels-block', { name: chat.name.value })}
        </button>
      )}
    </SidePanel>
  );
}
