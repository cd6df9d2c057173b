/** The list of all accounts, and the search in it. */

import { useEffect, useState } from 'preact/hooks';
import { t } from '../model/words.js';
import { Icon } from '../ui/icons.js';
import { Avatar } from '../ui/parts.js';
import { Loaded, Warning, aboutUnanswered, useList } from './loading.js';
import { Heading, WorkButton } from './parts.js';
import { lacksRecovery } from './recovery.js';
import { ask, type User } from './server.js';
import { ROLES, ago } from './words.js';

/** Pause in typing after which the server is asked. */
const PAUSE_MS = 200;

const STATES: Record<User['state'], string> = { invited: t('invited'), active: t('console-active'), suspended: t('console-suspended') };

interface UserPage {
  users: User[];
  next: string | null;
  incomplete?: boolean;
  unanswered?: string[];
}

export function Users() {
  const [typed, setTyped] = useState('');
  const [text, setText] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setText(typed.trim()), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const list = useList(async (after) => {
    const { users, next, incomplete, unanswered } = await ask<UserPage>('users', { text: text || undefined, after });
    return { items: users, next, gap: aboutUnanswered(unanswered) ?? (incomplete ? t('console-list-is-incomplete') : undefined) };
  }, text);
  return (
    <>
      <Heading title={t('console-users')}>
        <a class="button" href="#invite">
          <Icon name="plus" size={18} /> {t('invite-people')}
        </a>
      </Heading>
      <label class="search">
        <Icon name="search" size={17} />
        <input type="search" placeholder={t('console-search')} aria-label={t('console-search-users')} autocomplete="off" onInput={(event) => setTyped(event.currentTarget.value)} />
      </label>
      <Loaded answer={list}>
        {({ items, next, gap }) => (
          <>
            <Warning text={gap} reload={list.reload} />
            {items.length > 0 && <ul class="card rows">{items.map((user) => <UserRow key={user.user} user={user} />)}</ul>}
            {items.length === 0 && gap === undefined && <p class="card empty" role="status">{t('nobody-here-has-such')}</p>}
            {next !== null && <WorkButton work={list.more}>{t('show-more')}</WorkButton>}
          </>
        )}
      </Loaded>
    </>
  );
}

function UserRow({ user }: { user: User }) {
  return (
    <li>
      <a class="row" href={`#users/${user.user}`}>
        <Avatar name={user.name} of={{ user: user.user }} size="s" online={user.online} />
        <span class="row-text">
          <strong>{user.name}</strong>
          <small>
            {user.user} · {aboutPresence(user)}
          </small>
        </span>
        <Tags user={user} />
      </a>
    </li>
  );
}

export function Tags({ user }: { user: User }) {
  const { role, state } = user;
  return (
    <span class="tags">
      {role !== 'standard' && <span class="tag tag-role">{ROLES[role]}</span>}
      {user.bot && <span class="tag tag-role">{t('bot-mark')}</span>}
      {lacksRecovery(user) && <span class="tag is-unwell">{t('console-no-recovery')}</span>}
      <span class={`tag tag-${state}`}>{STATES[state]}</span>
    </span>
  );
}

export function aboutPresence({ online, last_seen_at }: User): string {
  if (online) return 'online';
  return last_seen_at === null ? t('console-never-seen') : t('console-last-seen', { ago: ago(last_seen_at) });
}
