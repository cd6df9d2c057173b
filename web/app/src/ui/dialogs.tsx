/** The dialog that is open; begin a chat or a group. */

import { useState } from 'preact/hooks';
import type { Policy } from '@iris/sdk';
import type { App } from '../model/app.js';
import { people } from '../model/list.js';
import { displayName } from '../model/directory.js';
import { isColleague, openGroup } from '../model/open-groups.js';
import { t } from '../model/words.js';
import { AddDevice } from './adding.js';
import { Approve } from './approval.js';
import { BrowseGroups } from './browse-groups.js';
import { PickEverybody, Picks, useColleagues } from './colleagues.js';
import { Icon } from './icons.js';
import { NameHint, PersonName, nameOf, useEnter, usePerson } from './names.js';
import { Readers } from './openness.js';
import { Avatar, Dialog, IconButton, NotesAvatar, Switch } from './parts.js';
import { TurnOnEncryption } from './plain.js';
import { ResetIdentity } from './recovery.js';
import { RecoveryKey } from './recovery-key.js';
import { rich } from './rich.js';
import { SignOut } from './signout.js';

export function Dialogs({ app }: { app: App }) {
  const close = () => (app.dialog.value = 'none');
  switch (app.dialog.value) {
    case 'newChat':
      return <NewChat app={app} close={close} />;
    case 'newGroup':
      return <NewGroup app={app} close={close} />;
    case 'browseGroups':
      return <BrowseGroups app={app} close={close} />;
    case 'signOut':
      return <SignOut app={app} close={close} />;
    case 'addDevice':
      return <AddDevice app={app} close={close} />;
    case 'approve':
      return <Approve app={app} close={close} />;
    case 'recoveryKey':
      return <RecoveryKey app={app} close={close} />;
    case 'replaceRecoveryKey':
      return <RecoveryKey app={app} close={close} isReplacing />;
    case 'resetIdentity':
      return <ResetIdentity app={app} close={close} />;
    case 'turnOnEncryption':
      return <TurnOnEncryption app={app} close={close} />;
    default:
      return null;
  }
}

function NewChat({ app, close }: { app: App; close: () => void }) {
  const [name, setName] = useState('');
  const others = useColleagues(app.user, people(app.chats.value.values())).users;
  const { typed, matches } = usePerson(name, [...others, app.user]);
  const offered = matches.filter((user) => user !== app.user);
  const chosen = nameOf(typed);
  const open = (user: string) => {
    close();
    app.openChat(app.chatWith(user));
  };
  const enter = useEnter(name, typed, open);
  return (
    <Dialog title={t('dialogs-new-chat')} close={close}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          enter();
        }}
      >
        <input
          class="field"
          autofocus
          placeholder={t('name-of-person')}
          aria-label={t('name-of-person')}
          aria-describedby="name-hint"
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
        />
        <NameHint id="name-hint" typed={typed} />
        <div class="pick-list">
          {app.can('group_create') && typed.is === 'nothing' && (
            <button type="button" class="pick" onClick={() => (app.dialog.value = 'newGroup')}>
              <span class="avatar avatar-m avatar-icon">
                <Icon name="people" />
              </span>
              {t('dialogs-new-group')}
            </button>
          )}
          {isColleague.value && typed.is === 'nothing' && (
            <button type="button" class="pick" onClick={() => (app.dialog.value = 'browseGroups')}>
              <span class="avatar avatar-m avatar-icon">
                <Icon name="globe" />
              </span>
              {t('open-groups-browse')}
            </button>
          )}
          {(typed.is === 'nothing' || chosen === app.user || matches.includes(app.user)) && (
            <button type="button" class="pick" onClick={() => open(app.user)}>
              <NotesAvatar />
              {t('chat-notes')}
            </button>
          )}
          {chosen !== undefined && chosen !== app.user && !offered.includes(chosen) && !others.includes(chosen) && (
            <button type="submit" class="pick">
              <Avatar name={chosen} />
              <span>
                {rich('dialogs-chat-with', { name: <strong>{chosen}</strong> })}
              </span>
            </button>
          )}
          {offered.map((user) => (
            <button key={user} type="button" class="pick" onClick={() => open(user)}>
              <Avatar name={displayName(user)} of={{ user }} />
              <PersonName user={user} />
            </button>
          ))}
        </div>
      </form>
    </Dialog>
  );
}

/** What the switches of a new group say. */
function policy(isAdding: boolean, showsHistory: boolean): Policy[] {
  return [...(isAdding ? (['admins_add'] as const) : []), ...(showsHistory ? (['open_history'] as const) : [])];
}

function NewGroup({ app, close }: { app: App; close: () => void }) {
  const [name, setName] = useState('');
  const [person, setPerson] = useState('');
  const [members, setMembers] = useState<string[]>([]);
  const [isBusy, setBusy] = useState(false);
  const [isAdding, setAdding] = useState(true);
  const [showsHistory, setShowsHistory] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const { users: others, everybody } = useColleagues(app.user, people(app.chats.value.values()));
  const { typed, matches } = usePerson(person, others);
  const add = (user: string) => {
    if (user !== app.user && !members.includes(user)) setMembers([...members, user]);
    setPerson('');
  };
  const enter = useEnter(person, typed, add);
  const addEverybody = () =>
    void app.run(async () => {
      const users = await everybody();
      setMembers((before) => [...new Set([...before, ...users])]);
    });
  const offered = matches.filter((user) => user !== app.user && !members.includes(user));
  const create = async () => {
    setBusy(true);
    let group = '';
    const isDone = await app.run(async () => {
      group = await app.iris.groups.create({ name: name.trim(), members, policy: policy(isAdding, showsHistory) });
    });
    // After a failure the group is there, and closed.
    if (isDone && isOpen) await app.run(() => openGroup(app, group));
    setBusy(false);
    if (!isDone) return;
    close();
    await app.refresh();
    app.openChat(app.chatIn(group));
  };
  return (
    <Dialog title={t('dialogs-new-group-text')} close={close}>
      <form
        class="new-group"
        onSubmit={(event) => {
          event.preventDefault();
          if (name.trim() !== '' && !isBusy) void create();
        }}
      >
        <input
          class="field"
          autofocus
          placeholder={t('name-of-group')}
          aria-label={t('name-of-group')}
          dir="auto"
          maxLength={100}
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
        />
        {members.length > 1 && (
          <p class="hint chips-count">
            {t('dialogs-members-with-you', { count: members.length + 1 })}
            <button type="button" class="link" onClick={() => setMembers([])}>
              {t('dialogs-clear')}
            </button>
          </p>
        )}
        <div class="chips">
          {members.map((user) => (
            <span key={user} class="chip">
              {displayName(user)}
              <IconButton icon="close" label={t('leave-out-user', { user })} onClick={() => setMembers(members.filter((member) => member !== user))} />
            </span>
          ))}
        </div>
        <input
          class="field"
          placeholder={t('dialogs-add-people')}
          aria-label={t('dialogs-add-people')}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          value={person}
          onInput={(event) => setPerson(event.currentTarget.value)}
          onKeyDown={(event) => {
            // Enter in this field never creates the group.
            if (event.key !== 'Enter') return;
            event.preventDefault();
            enter();
          }}
        />
        <NameHint typed={typed} />
        <div class="pick-list pick-list-short">
          {typed.is === 'nothing' && offered.length > 1 && <PickEverybody add={addEverybody} />}
          <Picks users={offered} add={add} />
        </div>
        <Switch label={t('dialogs-add-people-without-asking')} hint={t('dialogs-off-they-are-invited')} on={isAdding} set={setAdding} />
        <Switch label={t('new-members-see-older')} on={showsHistory || isOpen} disabled={isOpen} set={setShowsHistory} />
        {isColleague.value && <Switch label={t('open-groups-switch')} on={isOpen} set={setOpen} />}
        {isOpen && <Readers />}
        <button type="submit" class="button button-wide" disabled={name.trim() === '' || isBusy}>
          {t('dialogs-create-group')}
        </button>
      </form>
    </Dialog>
  );
}
