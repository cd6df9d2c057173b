/** Offers the members of a chat while a mention is typed. The focus stays in the field. */

import type { AriaAttributes, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { ALL, begunMention, completions, membersOf, reachesAll } from '../model/mentions.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { Avatar } from './parts.js';

const LIST_ID = 'mention-list';

export interface Completion {
  list: JSX.Element | null;
  /** Attributes of the field, which tell screen readers of the chosen member. */
  attributes: Pick<AriaAttributes, 'aria-autocomplete' | 'aria-controls' | 'aria-activedescendant'>;
  /** Returns `true` if the key belongs to the list. */
  takeKey: (event: KeyboardEvent) => boolean;
}

/** `replace` puts a text in the place of what stands between `start` and the caret. */
export function useCompletion(app: App, chat: Chat, text: string, caret: number, replace: (start: number, text: string) => void): Completion {
  const [members, setMembers] = useState<readonly string[]>();
  const [chosen, setChosen] = useState<string>();
  const [dismissedAt, setDismissedAt] = useState<number>();
  const begun = begunMention(text, caret);
  const isBegun = begun !== undefined;
  useEffect(() => {
    if (!isBegun) return setDismissedAt(undefined);
    // Without an answer, those who have written here are offered.
    if (chat.group !== undefined) membersOf(app.iris, chat.group).then(setMembers, () => undefined);
  }, [app, chat, isBegun]);
  if (!begun || begun.start === dismissedAt) return { list: null, attributes: {}, takeKey: () => false };

  const writers = chat.timeline.items.flatMap(({ type, from }) => (type === 'message' ? from : [])).reverse();
  const known = chat.user === undefined ? [...writers.filter((user) => members?.includes(user) ?? true), ...(members ?? [])] : [chat.user];
  const users = completions([...new Set(known)].filter((user) => user !== app.user), begun.typed);
  // It comes last, so that Enter after a lone @ does not notify everybody.
  const offersAll = chat.isGroup && members !== undefined && reachesAll(members, chat.isAdmin) && ALL.startsWith(begun.typed.toLowerCase());
  if (offersAll) users.push(ALL);
  const at = Math.max(0, users.indexOf(chosen ?? ''));
  const current = users[at];
  if (current === undefined) return { list: null, attributes: {}, takeKey: () => false };

  const pick = (user: string): void => replace(begun.start, `@${user} `);
  const takeKey = ({ key, shiftKey }: KeyboardEvent): boolean => {
    if (key === 'ArrowDown' || key === 'ArrowUp') setChosen(users.at((at + (key === 'ArrowDown' ? 1 : -1)) % users.length));
    else if ((key === 'Enter' || key === 'Tab') && !shiftKey) pick(current);
    else if (key === 'Escape') setDismissedAt(begun.start);
    else return false;
    return true;
  };
  const list = (
    <div class="completions" id={LIST_ID} role="listbox" aria-label={t('composer-mention')}>
      {users.map((user) => (
        <button
          key={user}
          type="button"
          id={`${LIST_ID}-${user}`}
          role="option"
          tabIndex={-1}
          aria-selected={user === current}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => pick(user)}
        >
          {offersAll && user === ALL ? (
            <>
              <span class="avatar avatar-s avatar-icon">
                <Icon name="people" size={18} />
              </span>
              <span>{t('composer-mention-all')}</span>
            </>
          ) : (
            <>
              <Avatar name={displayName(user)} of={{ user }} size="s" />
              <span>{displayName(user)}</span>
            </>
          )}
          <small>@{user}</small>
        </button>
      ))}
    </div>
  );
  return { list, takeKey, attributes: { 'aria-autocomplete': 'list', 'aria-controls': LIST_ID, 'aria-activedescendant': `${LIST_ID}-${current}` } };
}
