/** The list of chats. */

import { useRef } from 'preact/hooks';
import type { App } from '../model/app.js';
import { changeText } from '../model/change.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { isLost, previewOf } from '../model/entry.js';
import { explainCode } from '../model/errors.js';
import { shortTime } from '../model/format.js';
import { ConsoleLink, InviteLink } from './administration.js';
import { BusyBanner } from './busy.js';
import { Icon, Logo, Ticks } from './icons.js';
import { MoveOffer } from './moved.js';
import { NotificationOffer } from './notifications.js';
import { Avatar, IconButton } from './parts.js';
import { EncryptionOffer } from './plain.js';
import { RecoveryNotice } from './recovery.js';

export function Sidebar({ app }: { app: App }) {
  const list = useRef<HTMLDivElement>(null);
  const chats = app.list.value;
  const move = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    const rows = [...(list.current?.querySelectorAll<HTMLElement>('.chat-row') ?? [])];
    const at = rows.indexOf(document.activeElement as HTMLElement);
    rows[at < 0 ? 0 : at + step]?.focus();
    event.preventDefault();
  };
  return (
    <nav class="sidebar" aria-label="Chats" onKeyDown={move}>
      <header class="bar sidebar-head">
        <Logo />
        <h2>{app.showArchived.value ? 'Archived' : 'Chats'}</h2>
        <IconButton icon="devices" label="Devices" onClick={() => (app.panel.value = 'devices')} />
        <IconButton icon="settings" label="Settings" onClick={() => (app.panel.value = 'settings')} />
        <IconButton icon="compose" label="New chat" class="accent" onClick={() => (app.dialog.value = 'newChat')} />
      </header>
      <label class="search">
        <Icon name="search" size={17} />
        <input
          type="search"
          placeholder="Search"
          aria-label="Search chats"
          autocomplete="off"
          spellcheck={false}
          value={app.filter.value}
          onInput={(event) => (app.filter.value = event.currentTarget.value)}
        />
      </label>
      <Banner app={app} />
      {!app.open.value && <BusyBanner app={app} />}
      <MoveOffer app={app} />
      <NotificationOffer app={app} />
      <EncryptionOffer app={app} />
      <RecoveryNotice app={app} />
      <div class="chat-list" role={chats.length > 0 ? 'list' : undefined} ref={list}>
        {chats.map((chat) => (
          <Row key={chat.key} app={app} chat={chat} />
        ))}
        {chats.length === 0 && <Nothing app={app} />}
      </div>
      {(app.hasArchived.value || app.showArchived.value) && (
        <button type="button" class="archive-link" onClick={() => (app.showArchived.value = !app.showArchived.value)}>
          <Icon name={app.showArchived.value ? 'back' : 'archive'} size={18} />
          {app.showArchived.value ? 'All chats' : 'Archived'}
        </button>
      )}
      <ConsoleLink app={app} />
    </nav>
  );
}

/** Says when there is no connection, or this device has no keys yet. */
function Banner({ app }: { app: App }) {
  const { status, reason } = app.state.value;
  if (status !== 'connecting' && app.keys.isServerOld) {
    return (
      <p class="banner" role="status">
        The server is too old to encrypt. Your messages wait, unless you choose to send them without encryption.
      </p>
    );
  }
  if (status !== 'connecting' && app.keys.status.value?.status !== 'setting_up') return null;
  const isAway = reason?.code === 'unavailable' || !navigator.onLine;
  const text = isAway ? 'Offline. Messages are sent when you are back.' : reason ? explainCode(reason.code) : 'Connecting…';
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
  return (
    <div role="listitem">
      <button
        type="button"
        class={`chat-row${isOpen ? ' is-open' : ''}${unread > 0 ? ' has-unread' : ''}`}
        aria-current={isOpen ? 'true' : undefined}
        onClick={() => app.openChat(chat)}
      >
        <Avatar name={name} group={chat.isGroup} online={chat.online.value} />
        <span class="chat-row-text">
          <span class="chat-row-line">
            <span class="chat-row-name">{name}</span>
            {chat.muted.value && <Icon name="mute" size={14} />}
            {chat.pinned.value && <Icon name="pin" size={14} />}
            {chat.last.value && <time class="chat-row-time">{shortTime(chat.last.value.sent_at)}</time>}
          </span>
          <span class="chat-row-line">
            <Preview app={app} chat={chat} />
            {unread > 0 && (
              <span class={`badge${chat.muted.value ? ' badge-quiet' : ''}`} aria-label={`${unread} unread`}>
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
  const last = chat.last.value;
  const waiting = chat.waiting.value.at(-1);
  if (chat.typing.value.size > 0) return <span class="chat-row-preview is-typing">typing…</span>;
  if (chat.draft.value !== '' && app.open.value !== chat) {
    return (
      <span class="chat-row-preview">
        <em>Draft:</em> {chat.draft.value}
      </span>
    );
  }
  if (waiting) {
    return (
      <span class={`chat-row-preview${waiting.failed ? ' is-failed' : ''}`}>
        <Ticks state={waiting.failed ? 'failed' : waiting.queued ? 'queued' : 'waiting'} />
        {waiting.failed ? 'Not sent' : waiting.text}
      </span>
    );
  }
  if (chat.lost.value.length > 0 && chat.unread === 0) {
    return (
      <span class="chat-row-preview is-failed">
        <Ticks state="failed" />
        Lost by the server
      </span>
    );
  }
  if (!last || (last.isAwaited && chat.standing.value !== 'invited')) return <span class="chat-row-preview">{chat.lastSeq.value > 0 ? <span class="skeleton" /> : 'No messages yet'}</span>;
  const own = last.from === app.user;
  if (chat.standing.value === 'invited') return <span class="chat-row-preview">You are invited</span>;
  if (isLost(last)) return <span class="chat-row-preview">A message that the server cannot read</span>;
  if ('change' in last) return <span class="chat-row-preview">{changeText(last, last.from, app.user)}</span>;
  return (
    <span class="chat-row-preview">
      {own && <Ticks state={tickOf(chat, last.seq)} />}
      {chat.isGroup && !own && <span class="chat-row-from">{displayName(last.from)}: </span>}
      {previewOf(last)}
    </span>
  );
}

export function tickOf(chat: Chat, seq: number): 'sent' | 'delivered' | 'read' {
  if (seq <= chat.readByOthers.value) return 'read';
  return seq <= chat.delivered.value ? 'delivered' : 'sent';
}

function Nothing({ app }: { app: App }) {
  if (app.filter.value.trim()) {
    return (
      <div class="list-empty">
        <p>Nothing found for “{app.filter.value.trim()}”.</p>
      </div>
    );
  }
  if (!app.isListed.value) {
    return (
      <div class="list-skeleton" aria-label="Loading chats" role="status">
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
      <p>{app.showArchived.value ? 'No archived chats.' : 'No chats yet.'}</p>
      {!app.showArchived.value && <InviteLink />}
      {!app.showArchived.value && (
        <button type="button" class="button" onClick={() => (app.dialog.value = 'newChat')}>
          Start a chat
        </button>
      )}
    </div>
  );
}
