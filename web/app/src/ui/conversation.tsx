/** The chat that is open: head, messages, field. */

import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName, isSuspended, refreshProfile } from '../model/directory.js';
import { refreshFaces } from '../model/faces.js';
import { lastSeen } from '../model/format.js';
import { t } from '../model/words.js';
import { PutAside } from './attach.js';
import { BotNote } from './bots.js';
import { BrowseButton } from './browse-groups.js';
import { BusyBanner } from './busy.js';
import { Composer } from './composer.js';
import { DropZone } from './drop.js';
import { Confirm } from './forms.js';
import { Icon, Logo } from './icons.js';
import { Lock } from './lock.js';
import { ChatAvatar, IconButton } from './parts.js';
import { PinBar } from './pins.js';
import { EncryptedByOthers } from './plain.js';
import { ChatSearch } from './search.js';
import { Timeline } from './timeline.js';
import { TimerMark } from './timer.js';

export function Conversation({ app, chat }: { app: App; chat: Chat }) {
  const isSearching = app.tool.value === 'find';
  const search = (on: boolean) => {
    app.tool.value = on ? 'find' : 'none';
  };
  useFacts(app, chat);
  return (
    <section class="conversation" aria-label={t('chat-with', { name: chat.name.value })}>
      <header class="bar">
        <IconButton icon="back" label={t('list-all-chats')} class="only-phone" onClick={() => app.openChat(undefined)} />
        <button type="button" class="bar-person" onClick={() => (app.panel.value = 'info')} title={t('chat-about', { name: chat.name.value })}>
          <ChatAvatar chat={chat} size="s" />
          <span class="bar-text">
            <h2>{chat.name.value}</h2>
            <span class="bar-facts">
              {!chat.isNotes && <Presence app={app} chat={chat} />}
              <TimerMark chat={chat} />
            </span>
          </span>
        </button>
        <Lock app={app} chat={chat} />
        <IconButton icon="search" label={t('search-in-chat')} pressed={isSearching} onClick={() => search(!isSearching)} />
        <IconButton icon="info" label={t('chat-info')} onClick={() => (app.panel.value = app.panel.value === 'info' ? 'none' : 'info')} />
      </header>
      <BotNote app={app} chat={chat} />
      <PinBar key={chat.key} app={app} chat={chat} />
      {isSearching && <ChatSearch app={app} chat={chat} close={() => search(false)} />}
      <Timeline key={chat.key} app={app} chat={chat} />
      <EncryptedByOthers app={app} chat={chat} />
      <BusyBanner app={app} />
      {chat.isAsking && <Asking app={app} chat={chat} />}
      <Foot app={app} chat={chat} />
    </section>
  );
}

/** Reads what no event brings: the size and policies of a group, and the name and state of a person. */
function useFacts(app: App, chat: Chat): void {
  const isLive = app.state.value.status === 'live';
  useEffect(() => {
    if (!isLive || chat.group === undefined || chat.standing.value === 'gone') return;
    // After a failure the next change or connection tries again.
    app.iris.groups.get(chat.group).then((about) => (chat.about.value = about), () => undefined);
  }, [chat, isLive, chat.standing.value, chat.lastChange.value]);
  useEffect(() => refreshFaces(chat.owner), [chat]);
  // A suspension closes the person's connections.
  useEffect(() => void (chat.user !== undefined && refreshProfile(chat.user)), [chat, chat.online.value]);
}

/** Says that the user waits to be let into an open group. */
function Asking({ app, chat }: { app: App; chat: Chat }): JSX.Element {
  const about = chat.about.value;
  const state = about?.members === 0 ? 'open-groups-wait-empty' : about && !about.open ? 'open-groups-wait-closed' : 'open-groups-wait';
  const withdraw = (): void => void app.run(() => app.iris.groups.leave(chat.group ?? '')).then(() => app.refresh());
  return (
    <div class="composer-note" role="status">
      <p>{t(state)}</p>
      <button type="button" class="link" onClick={withdraw}>
        {t('open-groups-withdraw')}
      </button>
    </div>
  );
}

/** Where one writes, or why one cannot. */
function Foot({ app, chat }: { app: App; chat: Chat }) {
  const group = chat.group ?? '';
  const answer = (work: () => Promise<void>) => void app.run(work).then(() => app.refresh());
  const [isDeclining, setDeclining] = useState(false);
  if (chat.standing.value === 'invited' && !chat.isAsking) {
    return (
      <div class="composer-note">
        <p>{t('chat-invited')}</p>
        <button type="button" class="button" onClick={() => answer(() => app.iris.groups.accept(group))}>
          {t('chat-join')}
        </button>
        <button type="button" class="link" onClick={() => setDeclining(true)}>
          {t('chat-decline')}
        </button>
        {isDeclining && (
          <Confirm
            title={t('chat-decline-title')}
            text={t('chat-decline-text', { name: chat.name.value })}
            verb={t('chat-decline-verb')}
            work={() => app.iris.groups.leave(group).then(() => app.refresh())}
            close={() => setDeclining(false)}
          />
        )}
      </div>
    );
  }
  if (chat.standing.value === 'gone') return <Closed chat={chat}>{t('chat-gone')}</Closed>;
  if (chat.blocked.value) {
    return (
      <Closed chat={chat}>
        {t('chat-blocked', { name: chat.name.value })}
        <button type="button" class="link" onClick={() => answer(() => app.iris.unblock(chat.user ?? ''))}>
          {t('chat-unblock')}
        </button>
      </Closed>
    );
  }
  if (!chat.isWritable) return <Closed chat={chat}>{t('chat-only-admins')}</Closed>;
  return (
    <>
      <Composer key={chat.key} app={app} chat={chat} />
      <DropZone app={app} chat={chat} />
    </>
  );
}

/** Stands in the place of the composer, and says why. */
function Closed({ chat, children }: { chat: Chat; children: ComponentChildren }): JSX.Element {
  return (
    <>
      <PutAside chat={chat} isWritable={false} />
      <p class="composer-note">{children}</p>
    </>
  );
}

function Presence({ app, chat }: { app: App; chat: Chat }) {
  const { status, reason } = app.state.value;
  // A phone hides the list and its banner. Without a reason, this is the first attempt to connect.
  if (status === 'connecting' && reason) return <span class="bar-status">{t('chat-no-connection')}</span>;
  if (chat.typing.value.size > 0) {
    const names = [...chat.typing.value].map(displayName);
    return <span class="bar-status is-typing">{chat.isGroup ? t('chat-typing-names', { names: names.join(', '), count: names.length }) : t('chat-typing')}</span>;
  }
  if (chat.isGroup) {
    const value = chat.standing.value === 'gone' ? undefined : chat.about.value?.members;
    return value === undefined ? null : <span class="bar-status">{t(chat.about.value?.open ? 'open-groups-members' : 'chat-members', { count: value })}</span>;
  }
  if (chat.online.value) return <span class="bar-status is-online">{t('chat-online')}</span>;
  if (isSuspended(chat.user ?? '')) return <span class="bar-status">{t('chat-suspended')}</span>;
  if (chat.lastSeen.value !== null) return <span class="bar-status">{lastSeen(chat.lastSeen.value)}</span>;
  return null;
}

export function NoConversation({ app }: { app: App }) {
  const hasChats = app.list.value.length > 0;
  return (
    <section class="conversation nothing-open" aria-label={t('chat-none-open')}>
      <Logo size={72} />
      <h2>{hasChats ? t('chat-pick') : t('chat-hello', { name: displayName(app.user) })}</h2>
      <p>{hasChats ? t('chat-pick-hint') : t('chat-hello-hint')}</p>
      <button type="button" class="button" onClick={() => (app.dialog.value = 'newChat')}>
        <Icon name="compose" size={18} /> {t('list-new-chat')}
      </button>
      <BrowseButton app={app} />
    </section>
  );
}
