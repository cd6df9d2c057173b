/** The chat that is open: head, messages, field. */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName, isSuspended, refreshProfile } from '../model/directory.js';
import { textOf } from '../model/entry.js';
import { lastSeen } from '../model/format.js';
import { fold } from '../model/names.js';
import { BusyBanner } from './busy.js';
import { Composer } from './composer.js';
import { Confirm } from './forms.js';
import { Icon, Logo } from './icons.js';
import { Lock } from './lock.js';
import { Avatar, IconButton } from './parts.js';
import { EncryptedByOthers } from './plain.js';
import { Timeline } from './timeline.js';

export function Conversation({ app, chat }: { app: App; chat: Chat }) {
  const isSearching = app.tool.value === 'find';
  const [typed, setTyped] = useState('');
  const query = isSearching ? typed : '';
  const search = (on: boolean) => {
    setTyped('');
    app.tool.value = on ? 'find' : 'none';
  };
  useFacts(app, chat);
  return (
    <section class="conversation" aria-label={`Chat with ${chat.name.value}`}>
      <header class="bar">
        <IconButton icon="back" label="All chats" class="only-phone" onClick={() => app.openChat(undefined)} />
        <button type="button" class="bar-person" onClick={() => (app.panel.value = 'info')} title={`About ${chat.name.value}`}>
          <Avatar name={chat.name.value} size="s" group={chat.isGroup} online={chat.online.value} />
          <span class="bar-text">
            <h2>{chat.name.value}</h2>
            <Presence chat={chat} />
          </span>
        </button>
        <Lock app={app} chat={chat} />
        <IconButton icon="search" label="Search in this chat" pressed={isSearching} onClick={() => search(!isSearching)} />
        <IconButton icon="info" label="Info" onClick={() => (app.panel.value = app.panel.value === 'info' ? 'none' : 'info')} />
      </header>
      {isSearching && <Search chat={chat} query={query} set={setTyped} close={() => search(false)} />}
      <Timeline key={chat.key} app={app} chat={chat} query={fold(query.trim())} />
      <EncryptedByOthers app={app} chat={chat} />
      <BusyBanner app={app} />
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
  // A suspension closes the person's connections.
  useEffect(() => void (chat.user !== undefined && refreshProfile(chat.user)), [chat, chat.online.value]);
}

/** Where one writes, or why one cannot. */
function Foot({ app, chat }: { app: App; chat: Chat }) {
  const group = chat.group ?? '';
  const answer = (work: () => Promise<void>) => void app.run(work).then(() => app.refresh());
  const [isDeclining, setDeclining] = useState(false);
  if (chat.standing.value === 'invited') {
    return (
      <div class="composer-note">
        <p>You are invited to this group.</p>
        <button type="button" class="button" onClick={() => answer(() => app.iris.groups.accept(group))}>
          Join
        </button>
        <button type="button" class="link" onClick={() => setDeclining(true)}>
          Decline
        </button>
        {isDeclining && (
          <Confirm
            title="Decline the invitation?"
            text={`To join “${chat.name.value}” later, you need a new invitation.`}
            verb="Decline it"
            work={() => app.iris.groups.leave(group).then(() => app.refresh())}
            close={() => setDeclining(false)}
          />
        )}
      </div>
    );
  }
  if (chat.standing.value === 'gone') return <p class="composer-note">You are not in this group any more.</p>;
  if (chat.blocked.value) {
    return (
      <p class="composer-note">
        You blocked {chat.name.value}.
        <button type="button" class="link" onClick={() => answer(() => app.iris.unblock(chat.user ?? ''))}>
          Unblock
        </button>
      </p>
    );
  }
  const about = chat.about.value;
  if (about?.role === 'member' && about.policy.includes('only_admins_write')) return <p class="composer-note">Only admins write in this group.</p>;
  return <Composer app={app} chat={chat} />;
}

function Presence({ chat }: { chat: Chat }) {
  if (chat.typing.value.size > 0) {
    return <span class="bar-status is-typing">{chat.isGroup ? `${[...chat.typing.value].map(displayName).join(', ')} typing…` : 'typing…'}</span>;
  }
  if (chat.isGroup) {
    const value = chat.standing.value === 'gone' ? undefined : chat.about.value?.members;
    return value === undefined ? null : <span class="bar-status">{value === 1 ? '1 member' : `${value} members`}</span>;
  }
  if (chat.online.value) return <span class="bar-status is-online">online</span>;
  if (isSuspended(chat.user ?? '')) return <span class="bar-status">account suspended</span>;
  if (chat.lastSeen.value !== null) return <span class="bar-status">{lastSeen(chat.lastSeen.value)}</span>;
  return null;
}

/** Search in what is loaded; older messages come by scrolling. */
function Search(props: { chat: Chat; query: string; set: (query: string) => void; close: () => void }) {
  const { chat, query, set, close } = props;
  const field = useRef<HTMLInputElement>(null);
  const [at, setAt] = useState(0);
  chat.changed.value;
  const words = fold(query.trim());
  const found = words === '' ? [] : chat.timeline.entries.filter((entry) => fold(textOf(entry)).includes(words));
  const shown = found[found.length - 1 - Math.min(at, found.length - 1)];
  useEffect(() => field.current?.focus(), []);
  useEffect(() => setAt(0), [words]);
  useEffect(() => {
    if (shown) document.dispatchEvent(new CustomEvent('iris:show', { detail: shown.seq }));
  }, [shown?.seq]);
  const step = (by: number) => setAt((at + by + found.length) % Math.max(1, found.length));
  return (
    <div class="find" role="search">
      <Icon name="search" size={17} />
      <input
        ref={field}
        type="search"
        placeholder="Search in loaded messages"
        aria-label="Search in loaded messages"
        value={query}
        onInput={(event) => set(event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') step(event.shiftKey ? -1 : 1);
          if (event.key !== 'Escape') return;
          event.stopPropagation();
          close();
        }}
      />
      <span class="find-count" role="status">
        {words === '' ? '' : found.length === 0 ? 'None' : `${Math.min(at, found.length - 1) + 1} of ${found.length}`}
      </span>
      <IconButton icon="down" label="Older" class="turned" disabled={found.length === 0} onClick={() => step(1)} />
      <IconButton icon="down" label="Newer" disabled={found.length === 0} onClick={() => step(-1)} />
      <IconButton icon="close" label="End search" onClick={close} />
    </div>
  );
}

export function NoConversation({ app }: { app: App }) {
  const hasChats = app.list.value.length > 0;
  return (
    <section class="conversation nothing-open" aria-label="No chat is open">
      <Logo size={72} />
      <h2>{hasChats ? 'Pick a chat' : `Hello, ${displayName(app.user)}`}</h2>
      <p>{hasChats ? 'Your conversations are on the left.' : 'Write to anybody on this server by their name.'}</p>
      <button type="button" class="button" onClick={() => (app.dialog.value = 'newChat')}>
        <Icon name="compose" size={18} /> New chat
      </button>
    </section>
  );
}
