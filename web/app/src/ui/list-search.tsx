/** The search above the list of chats: its field, its filters, and the colleagues whom it finds. */

import type { JSX } from 'preact';
import type { App } from '../model/app.js';
import { type Chat, directKey } from '../model/chat.js';
import { displayName, isSuspended } from '../model/directory.js';
import { listed, people } from '../model/list.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { PersonName, usePerson } from './names.js';
import { Avatar } from './parts.js';

/** The limits that the person has chosen for the hits. */
export interface Narrowing {
  chat?: Chat | undefined;
  from?: string | undefined;
}

/** `openFirst` is the action of the Enter key. */
export function SearchField({ app, openFirst }: { app: App; openFirst: () => void }): JSX.Element {
  const type = (text: string): void => {
    app.filter.value = text;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || app.filter.value.trim() === '') return;
    // The key must not reach the field of the chat that it opens.
    event.preventDefault();
    openFirst();
  };
  return (
    <label class="search">
      <Icon name="search" size={17} />
      <input
        type="search"
        placeholder={t('list-search')}
        aria-label={t('list-search-label')}
        autocomplete="off"
        spellcheck={false}
        value={app.filter.value}
        onInput={(event) => type(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
    </label>
  );
}

export function SearchFilters({ app, narrowing, narrow }: { app: App; narrowing: Narrowing; narrow: (narrowing: Narrowing) => void }): JSX.Element {
  const all = [...app.chats.value.values()];
  const chats = [false, true].flatMap((archived) => listed(all, { filter: '', archived }));
  const others = people(all).filter((user) => user !== app.user).sort((one, other) => displayName(one).localeCompare(displayName(other)));
  return (
    <div class="search-filters">
      <select class="field field-small" aria-label={t('search-from')} value={narrowing.from ?? ''} onChange={({ currentTarget }) => narrow({ ...narrowing, from: currentTarget.value || undefined })}>
        <option value="">{t('search-from-anybody')}</option>
        <option value={app.user}>{t('search-from-you')}</option>
        {others.map((user) => (
          <option key={user} value={user}>
            {displayName(user)}
          </option>
        ))}
      </select>
      <select class="field field-small" aria-label={t('search-in')} value={narrowing.chat?.key ?? ''} onChange={({ currentTarget }) => narrow({ ...narrowing, chat: app.chats.value.get(currentTarget.value) })}>
        <option value="">{t('search-in-all')}</option>
        {chats.map((chat) => (
          <option key={chat.key} value={chat.key}>
            {chat.name.value}
          </option>
        ))}
      </select>
    </div>
  );
}

/** Returns the people of the directory who match a text, without those whose chats are `shown` anyway. */
export function useFurtherColleagues(text: string, shown: readonly Chat[]): string[] {
  const { matches } = usePerson(text, []);
  return matches.filter((user) => !isSuspended(user) && !shown.some(({ key }) => key === directKey(user)));
}

export function FoundColleagues({ users, open }: { users: readonly string[]; open: (user: string) => void }): JSX.Element | null {
  if (users.length === 0) return null;
  return (
    <section class="hits" aria-label={t('search-colleagues')}>
      <h3>{t('search-colleagues')}</h3>
      <ul>
        {users.map((user) => (
          <li key={user}>
            <button type="button" class="hit is-person" onClick={() => open(user)}>
              <Avatar name={displayName(user)} of={{ user }} size="s" />
              <PersonName user={user} />
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
