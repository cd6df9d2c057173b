/** The marks of bots: beside a name, and in a chat that one of them reads. */

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName, isBot } from '../model/directory.js';
import { membersOf } from '../model/mentions.js';
import { locale, t } from '../model/words.js';
import { Icon } from './icons.js';

export function BotMark({ user }: { user: string }): JSX.Element | null {
  if (!isBot(user)) return null;
  return (
    <>
      {' '}
      <small class="bot-mark" title={t('bot-mark-meaning')}>
        {t('bot-mark')}
      </small>
    </>
  );
}

/** Names the bots of a chat, also those that never write. */
export function BotNote({ app, chat }: { app: App; chat: Chat }): JSX.Element | null {
  const members = useMembers(app, chat);
  // Asking for a name also asks the directory if its user is a bot.
  const others = (chat.user === undefined ? members : [chat.user]).map((user) => ({ user, name: displayName(user) }));
  const names = others.filter(({ user }) => user !== app.user && isBot(user)).map(({ name }) => name);
  if (names.length === 0) return null;
  return (
    <p class="bot-note" role="note">
      <Icon name="bot" size={16} /> {t('bot-reads-this-chat', { names: new Intl.ListFormat(locale()).format(names), count: names.length })}
    </p>
  );
}

/** Returns the members of a group, and reads them again after each change of it. */
function useMembers(app: App, chat: Chat): string[] {
  const [read, setRead] = useState<{ chat: Chat; users: string[] }>();
  const isLive = app.state.value.status === 'live';
  const isGone = chat.standing.value === 'gone';
  useEffect(() => {
    if (!isLive || isGone || chat.group === undefined) return undefined;
    let isCurrent = true;
    // After a failure the next change or connection tries again.
    membersOf(app.iris, chat.group).then(
      (users) => isCurrent && setRead({ chat, users }),
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [chat, isLive, isGone, chat.lastChange.value]);
  return read?.chat === chat && !isGone ? read.users : [];
}
