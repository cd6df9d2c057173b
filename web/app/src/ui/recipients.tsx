/** The field and the list in which the person finds a chat or a colleague to pass something on to. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { type ChatKey, directKey } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import type { Owner } from '../model/faces.js';
import { listed } from '../model/list.js';
import { t } from '../model/words.js';
import { useFurtherColleagues } from './list-search.js';

/** Chats and colleagues that are offered at once. The field finds the others. */
const OFFERED_MAX = 50;

/** A chat, which need not exist yet. */
export interface Recipient {
  key: ChatKey;
  name: string;
  isGroup: boolean;
  owner: Owner;
}

/** Returns the field, and the chats and colleagues that match it. */
export function useRecipients(app: App): { field: JSX.Element; matching: Recipient[] } {
  const [filter, setFilter] = useState('');
  const chats = listed(app.chats.value.values(), { filter, archived: false });
  const colleagues = useFurtherColleagues(filter, chats);
  const matching = [
    ...chats.filter((chat) => chat.isWritable).map(({ key, name, isGroup, owner }) => ({ key, name: name.value, isGroup, owner })),
    ...colleagues.map((user) => ({ key: directKey(user), name: displayName(user), isGroup: false, owner: { user } })),
  ];
  const field = (
    <input class="field" type="search" autofocus placeholder={t('forward-search')} aria-label={t('forward-search')} value={filter} onInput={(event) => setFilter(event.currentTarget.value)} />
  );
  return { field, matching: matching.slice(0, OFFERED_MAX) };
}
