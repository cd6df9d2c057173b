/** The dialog that tells who has read an own message in a group, and who has reacted to a message. */

import type { MessageItem, Receipts } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { explain } from '../model/errors.js';
import { lineOf, missedBy } from '../model/items.js';
import { t } from '../model/words.js';
import { FormDialog } from './forms.js';
import { Avatar } from './parts.js';

/** People that one list shows. */
const PEOPLE_MAX = 200;

interface Props {
  app: App;
  chat: Chat;
  item: MessageItem;
}

export function MessageInfo({ app, chat, item, close }: Props & { close: () => void }): JSX.Element {
  const reacted = [...new Set(item.reactions.flatMap(({ users }) => users))];
  const emojiOf = (user: string): string => item.reactions.flatMap(({ emoji, users }) => (users.includes(user) ? emoji : [])).join(' ');
  return (
    <FormDialog title={t('info-title')} close={close}>
      <p class="dialog-subject" dir="auto">
        {lineOf(item, app.user)}
      </p>
      <People title={t('menu-reactions')} users={reacted} note={emojiOf} />
      {chat.isGroup && item.from === app.user && item.seq !== undefined && <Readers app={app} chat={chat} seq={item.seq} />}
    </FormDialog>
  );
}

function Readers({ app, chat, seq }: Omit<Props, 'item'> & { seq: number }): JSX.Element {
  const [receipts, setReceipts] = useState<Receipts | string>();
  const isOffline = app.state.value.status === 'connecting';
  useEffect(() => {
    if (!isOffline) app.iris.receipts(chat.target, seq).then(setReceipts, (error: unknown) => setReceipts(explain(error)));
  }, [app, chat, seq, isOffline]);
  if (typeof receipts !== 'object') {
    return (
      <p class="hint" role="status">
        {receipts ?? (isOffline ? t('info-offline') : t('info-loading'))}
      </p>
    );
  }
  const missed = missedBy(chat, seq).filter((user) => user !== app.user);
  const reached = receipts.by.filter(({ user }) => !missed.includes(user));
  const skipped = receipts.by.filter((marks) => marks.read >= seq && missed.includes(marks.user));
  const read = reached.filter((marks) => marks.read >= seq).map(({ user }) => user);
  const delivered = reached.filter((marks) => marks.read < seq && marks.delivered >= seq).map(({ user }) => user);
  return (
    <>
      <People title={t('info-read-by')} users={read} />
      <People title={t('info-delivered-to')} users={delivered} />
      <People title={t('ticks-undelivered')} users={missed} />
      <p class="hint" role="status">
        {t('info-counts', { read: receipts.read - skipped.length, members: receipts.members })}
      </p>
    </>
  );
}

function People({ title, users, note }: { title: string; users: readonly string[]; note?: (user: string) => string }): JSX.Element | null {
  if (users.length === 0) return null;
  return (
    <section class="people" aria-label={title}>
      <h3>{title}</h3>
      <ul>
        {users.slice(0, PEOPLE_MAX).map((user) => (
          <li key={user} class="member">
            <Avatar name={displayName(user)} of={{ user }} size="s" />
            <span class="member-name">{displayName(user)}</span>
            {note && <bdi class="people-note">{note(user)}</bdi>}
          </li>
        ))}
      </ul>
    </section>
  );
}
