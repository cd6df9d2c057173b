/** The list of chats. */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { changeText } from '../model/change.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { isLost, isUndecrypted, previewOf } from '../model/entry.js';
import { explainCode } from '../model/errors.js';
import { shortTime } from '../model/format.js';
import { isLine, lineOf, noticeText, tickOf } from '../model/items.js';
import { isMessage } from '../model/outbox.js';
import { isBeforeNewKeys, isClosed } from '../model/past.js';
import { t } from '../model/words.js';
import { ConsoleLink, InviteLink } from './administration.js';
import { BrowseButton } from './browse-groups.js';
import { BusyBanner } from './busy.js';
import { CatchingUp } from './catching-up.js';
import { DefaultGroupOffer } from './default-group.js';
import { Icon, Logo, Ticks } from './icons.js';
import { FoundColleagues, type Narrowing, SearchField, SearchFilters, useFurtherColleagues } from './list-search.js';
import { MoveOffer } from './moved.js';
import { NewDeviceNotice } from './new-device.js';
import { NotificationOffer } from './notifications.js';
import { ChatAvatar, IconButton } from './parts.js';
import { EncryptionOffer } from './plain.js';
import { QuietBanner } from './quiet.js';
import { RecoveryNotice } from './recovery.js';
import { Hits, useSearch } from './search.js';
import { UnreadFilter, UnreadSummary } from './unread.js';
import { WeakPasswordNotice } from './weak-password.js';

export function Sidebar({ app }: { app: App }) {
  const list = useRef<HTMLDivElement>(null);
  const chats = app.list.value;
  const typed = app.filter.value.trim();
  const [narrowing, narrow] = useState<Narrowing>({});
  useEffect(() => narrow({}), [typed === '']);
  const results = useSearch(app, typed, narrowing.chat, narrowing.from);
  const colleagues = useFurtherColleagues(typed, chats);
  const move = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined || event.target instanceof HTMLSelectElement) return;
    const rows = [...(list.current?.querySelectorAll<HTMLElement>('.chat-row, .hit') ?? [])];
    const at = rows.indexOf(document.activeElement as HTMLElement);
    rows[at < 0 ? 0 : at + step]?.focus();
    event.preventDefault();
  };
  return (
    <nav class="sidebar" aria-label={t('list-chats')} onKeyDown={move}>
      <header class="bar sidebar-head">
        <Logo />
        <h2>{app.showArchived.value ? t('list-archived') : t('list-chats')}</h2>
        <IconButton icon="devices" label={t('devices')} onClick={() => (app.panel.value = 'devices')} />
        <IconButton icon="settings" label={t('list-settings')} onClick={() => (app.panel.value = 'settings')} />
        <IconButton icon="compose" label={t('list-new-chat')} class="accent" onClick={() => (app.dialog.value = 'newChat')} />
      </header>
      <div class="list-tools">
        <SearchField app={app} openFirst={() => list.current?.querySelector<HTMLElement>('.chat-row, .hit')?.click()} />
        {typed === '' && <UnreadFilter app={app} />}
      </div>
      {typed === '' && app.onlyUnread.value && <UnreadSummary app={app} />}
      {results && <SearchFilters app={app} narrowing={narrowing} narrow={narrow} />}
      <Banner app={app} />
      <CatchingUp app={app} />
      {!app.open.value && <BusyBanner app={app} />}
      <QuietBanner app={app} />
      <NewDeviceNotice app={app} />
      <MoveOffer app={app} />
      <NotificationOffer app={app} />
      <EncryptionOffer app={app} />
      <RecoveryNotice app={app} />
      <WeakPasswordNotice app={app} />
      <DefaultGroupOffer app={app} />
      <div class="chat-list" ref={list}>
        {chats.length > 0 && (
          <div role="list">
            {chats.map((chat) => (
              <Row key={chat.key} app={app} chat={chat} />
            ))}
          </div>
        )}
        <FoundColleagues users={colleagues} open={(user) => choose(app, app.chatWith(user))} />
        {results ? <Hits app={app} text={typed} results={results} hasChats={chats.length + colleagues.length > 0} /> : chats.length === 0 && !app.onlyUnread.value && <Nothing app={app} />}
      </div>
      {(app.hasArchived.value || app.showArchived.value) && (
        <button type="button" class="archive-link" onClick={() => (app.showArchived.value = !app.showArchived.value)}>
          <Icon name={app.showArchived.value ? 'back' : 'archive'} size={18} />
          {app.showArchived.value ? t('list-all-chats') : t('list-archived')}
        </button>
      )}
      <ConsoleLink app={app} />
    </nav>
  );
}

/** Opens a chat, and ends the search that has led to it. A found message leaves the search open, for the next hit. */
function choose(app: App, chat: Chat): void {
  app.openChat(chat);
  app.filter.value = '';
}

/** Says when there is no connection, or this device has no keys yet. */
function Banner({ app }: { app: App }) {
  const { status, reason } = app.state.value;
  if (status !== 'connecting' && app.keys.isServerOld) {
    return (
      <p class="banner" role="status">
        {t('list-server-too-old')}
      </p>
    );
  }
  if (status !== 'connecting' && app.keys.status.value?.status !== 'setting_up') return null;
  const isAway = reason?.code === 'unavailable' || !navigator.onLine;
  const text = isAway ? t('list-offline') : reason ? explainCode(reason.code) : t('list-connecting');
  return (
    <p class="banner" role="status">
      <span class="spinner" aria-hidden="true" />
      {text}
    </p>
  );
}

function Row({ app, chat }: { app: App; chat: Chat }) {
  const { unread } = chat;
  const name = chat.name.value;
  const isOpen = app.open.value === chat;
  const time = (chat.newest.value?.item ?? chat.last.value)?.sent_at;
  return (
    <div role="listitem">
      <button
        type="button"
        class={`chat-row${isOpen ? ' is-open' : ''}${chat.isUnread ? ' has-unread' : ''}`}
        aria-current={isOpen ? 'true' : undefined}
        onClick={() => choose(app, chat)}
      >
        <ChatAvatar chat={chat} />
        <span class="chat-row-text">
          <span class="chat-row-line">
            <span class="chat-row-name">{name}</span>
            {chat.muted.value && <Icon name="mute" size={14} />}
            {chat.pinned.value && <Icon name="pin" size={14} />}
            {time ? <time class="chat-row-time">{shortTime(time)}</time> : null}
          </span>
          <span class="chat-row-line">
            <Preview app={app} chat={chat} />
            {chat.isMentioned && (
              <span class="badge badge-mention" role="img" aria-label={t('list-mentioned')} title={t('list-mentioned')}>
                @
              </span>
            )}
            {unread === 0 && chat.markedUnread.value && <span class="badge badge-mark" role="img" aria-label={t('list-marked-unread')} />}
            {unread > 0 && (
              <span class={`badge${chat.muted.value ? ' badge-quiet' : ''}`} aria-label={t('list-unread', { count: unread })}>
                {unread > 99 ? '99+' : unread}
              </span>
            )}
          </span>
        </span>
      </button>
    </div>
  );
}

function Preview({ app, chat }: { app: App; chat: Chat }) {
  if (chat.typing.value.size > 0) return <span class="chat-row-preview is-typing">{t('chat-typing')}</span>;
  if (chat.hasDraft && app.open.value !== chat) {
    return (
      <span class="chat-row-preview">
        <em>{t('list-draft')}</em> {chat.edit.value?.text ?? (chat.draft.value || chat.offer.files.value[0]?.file.name)}
      </span>
    );
  }
  const hasFailed = Boolean(chat.waiting.value.findLast(isMessage)?.failed);
  if (hasFailed || (chat.lost.value.length > 0 && chat.unread === 0)) {
    return (
      <span class="chat-row-preview is-failed">
        <Ticks state="failed" />
        {hasFailed ? t('ticks-failed') : t('list-lost')}
      </span>
    );
  }
  if (chat.isAsking) return <span class="chat-row-preview">{t('open-groups-asking')}</span>;
  return <span class="chat-row-preview">{chat.standing.value === 'invited' ? t('list-invited') : <LastMessage app={app} chat={chat} />}</span>;
}

/** Shows the device's newest item. The server's list stands in while the device is behind it, if it has a text. */
function LastMessage({ app, chat }: { app: App; chat: Chat }) {
  const last = chat.last.value;
  const { item, upTo = 0 } = chat.newest.value ?? {};
  const isBehind = last !== undefined && last.seq > upTo && !item?.sending;
  // Only a query tells why a message is closed, and an open chat is the only one that asks by itself.
  const awaitsCause = item !== undefined && isClosed(item) && chat.awaitsKeyChanges.value;
  useEffect(() => {
    if (awaitsCause) void app.keys.readConversation(chat);
  }, [chat, awaitsCause]);
  const line = (message: { from: string; seq?: number }, text: string) => chat.folds(message.from) ? t('blocks-folded') : (
    <>
      {message.from === app.user && <Ticks state={tickOf(chat, message)} />}
      {message.from !== app.user && chat.isGroup && <span class="chat-row-from">{displayName(message.from)}: </span>}
      {text}
    </>
  );
  if (isBehind && isLost(last)) return t('list-unreadable');
  if (isBehind && 'change' in last) return changeText(last, last.from, app.user);
  if (isBehind && last.notice) return noticeText(last.notice);
  // A change that the list does not describe, such as one of the webhooks, has the kind 0.
  if (isBehind && !isUndecrypted(last) && !('kind' in last && last.kind === 0)) return line(last, previewOf(last));
  const isComing = chat.unread > 0 && app.state.value.status === 'syncing';
  if (!item) return isBehind || isComing || !chat.newest.value ? <span class="skeleton" /> : t('list-no-messages');
  if (item.type === 'lost') return t('list-unreadable');
  if (isBeforeNewKeys(chat, item, app.user)) return t('past-closed-preview');
  if (awaitsCause) return <span class="skeleton" />;
  return isLine(item) || item.type === 'deleted' ? lineOf(item, app.user) : line(item, lineOf(item, app.user));
}

function Nothing({ app }: { app: App }) {
  if (!app.isListed.value) {
    return (
      <div class="list-skeleton" aria-label={t('list-loading')} role="status">
        {[0, 1, 2, 3, 4].map((at) => (
          <span key={at} class="row-skeleton">
            <span class="skeleton skeleton-round" />
            <span class="row-skeleton-text">
              <span class="skeleton" />
              <span class="skeleton" />
            </span>
          </span>
        ))}
      </div>
    );
  }
  return (
    <div class="list-empty">
      <p>{app.showArchived.value ? t('list-no-archived') : t('list-no-chats')}</p>
      {!app.showArchived.value && <InviteLink />}
      {!app.showArchived.value && (
        <button type="button" class="button" onClick={() => (app.dialog.value = 'newChat')}>
          {t('list-start')}
        </button>
      )}
      {!app.showArchived.value && <BrowseButton app={app} />}
    </div>
  );
}
