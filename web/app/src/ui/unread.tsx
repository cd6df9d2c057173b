/** Catching up: the filter for unread chats, and the jump to the next mention. */

import type { Item } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { findMentions, markAllRead } from '../model/unread.js';
import { t } from '../model/words.js';
import { IconButton } from './parts.js';

export function UnreadFilter({ app }: { app: App }): JSX.Element {
  const isOn = app.onlyUnread.value;
  const toggle = (): void => {
    app.onlyUnread.value = !isOn;
  };
  return (
    <button type="button" class="unread-filter" aria-pressed={isOn} onClick={toggle}>
      {t('list-only-unread')}
    </button>
  );
}

/** Stands above the filtered list. */
export function UnreadSummary({ app }: { app: App }): JSX.Element {
  const chats = app.list.value.filter((chat) => chat.isUnread);
  return (
    <p class="unread-summary">
      <span role="status">{t('list-unread-chats', { count: chats.length })}</span>
      <button type="button" class="link" aria-disabled={chats.length === 0} onClick={() => void markAllRead(app, chats)}>
        {t('list-mark-all-read')}
      </button>
    </p>
  );
}

/** Leads to the oldest unread mention. Seeing that one marks it as read, so the next press leads to the next. */
export function ToMention({ app, chat }: { app: App; chat: Chat }): JSX.Element | null {
  const [mentions, setMentions] = useState<readonly Item[]>([]);
  const { fetching } = chat.timeline.state.value;
  const last = chat.mentionedAt.value;
  useEffect(() => {
    // After a failure there is no button until the next mention, or the next look at the chat.
    if (chat.unread > 0 && !fetching) findMentions(app.iris, chat).then(setMentions, () => undefined);
  }, [app, chat, fetching, last]);
  const unread = mentions.filter(({ seq = 0 }) => seq > chat.read.value);
  const [next] = unread;
  if (!next) return null;
  const jump = (): void => chat.timeline.go({ to: 'item', item: next.key, takesFocus: unread.length === 1 });
  return (
    <>
      <span class="badge">{unread.length > 99 ? '99+' : unread.length}</span>
      <IconButton icon="at" class="to-mention" label={t('chat-to-mention')} onClick={jump} />
    </>
  );
}
