/** The list of colleagues from which people are picked for a chat or a group. */

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { displayName, hasDirectory, isSuspended, listColleagues } from '../model/directory.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { PersonName } from './names.js';
import { Avatar } from './parts.js';

/** People who are listed at first, and for “Everybody”: the most that any server allows in a group. */
const FIRST_LISTED = 100;
const GROUP_MEMBERS_MAX = 2_000;

export interface Colleagues {
  /** Those who can be written to, by their display names. A large organisation has more, whom the search finds. */
  users: string[];
  /** `true` if the organisation may have people who are not among `users`. */
  hasMore: boolean;
  /** Returns all of them, or more than a group can have. */
  everybody: () => Promise<string[]>;
}

/** Returns the people of the directory together with those in `known`, without `me`. */
export function useColleagues(me: string, known: readonly string[]): Colleagues {
  const [listed, setListed] = useState<string[]>([]);
  useEffect(() => {
    // Without an answer, the known people and the search remain.
    if (hasDirectory()) listColleagues(FIRST_LISTED).then(setListed, () => undefined);
  }, []);
  const sorted = (users: readonly string[]) =>
    [...new Set(users)].filter((user) => user !== me && !isSuspended(user)).sort((one, other) => displayName(one).localeCompare(displayName(other)));
  return {
    users: sorted([...known, ...listed]),
    hasMore: listed.length >= FIRST_LISTED,
    everybody: async () => sorted(hasDirectory() ? await listColleagues(GROUP_MEMBERS_MAX + 1) : known),
  };
}

/** The button that adds all colleagues. */
export function PickEverybody({ add }: { add: () => void }): JSX.Element {
  return (
    <button type="button" class="pick" onClick={add}>
      <span class="avatar avatar-s avatar-icon">
        <Icon name="people" />
      </span>
      {t('colleagues-everybody')}
      <Icon name="plus" size={18} />
    </button>
  );
}

/** Buttons that each add one person. */
export function Picks({ users, add }: { users: readonly string[]; add: (user: string) => void }): JSX.Element {
  const pick = (button: HTMLElement, user: string) => {
    // The button is about to disappear, and the keyboard must keep its place.
    const next = button.nextElementSibling ?? button.previousElementSibling;
    if (next instanceof HTMLElement) next.focus();
    add(user);
  };
  return (
    <>
      {users.map((user) => (
        <button key={user} type="button" class="pick" onClick={(event) => pick(event.currentTarget, user)}>
          <Avatar name={displayName(user)} of={{ user }} size="s" />
          <PersonName user={user} />
          <Icon name="plus" size={18} />
        </button>
      ))}
    </>
  );
}
