/** Finds the person whose name somebody types, and says what was found. */

import { useEffect, useState } from 'preact/hooks';
import { displayName, hasDirectory, search } from '../model/directory.js';
import { aboutName, findPerson, fold, type Typed } from '../model/names.js';
import { t } from '../model/words.js';
import { BotMark } from './bots.js';

/** Pause in typing after which the directory is asked. */
const PAUSE_MS = 150;

/** Returns who is meant by `text`, and all people to choose from: those of `known` who match, and those of the directory. */
export function usePerson(text: string, known: readonly string[]): { typed: Typed; matches: string[] } {
  const wanted = text.trim();
  const [found, setFound] = useState<{ wanted: string; users: string[] | undefined }>();
  useEffect(() => {
    if (!hasDirectory() || wanted === '') return undefined;
    let isCurrent = true;
    const take = (users: string[] | undefined) => isCurrent && setFound({ wanted, users });
    const timer = setTimeout(() => void search(wanted).then(take, () => take(undefined)), PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [wanted]);
  const isAnswered = found?.wanted === wanted;
  const listed = isAnswered ? found.users : undefined;
  const isMatch = (user: string) => [user, displayName(user)].some((name) => fold(name).includes(fold(wanted)));
  const matches = [...new Set([...known.filter(isMatch), ...(listed ?? [])])];
  const typed = findPerson(text, [...new Set([...known, ...matches])]);
  if (!hasDirectory() || (typed.is !== 'unknown' && typed.is !== 'invalid')) return { typed, matches };
  if (!isAnswered) return { typed: { is: 'searching' }, matches };
  // Without an answer of the directory, a message can still be written to an exact name.
  if (!listed) return { typed, matches };
  const [first, second] = matches;
  if (first === undefined) return { typed: { is: 'nobody' }, matches };
  return { typed: second === undefined ? { is: 'known', user: first } : { is: 'ambiguous', users: matches }, matches };
}

/**
 * Returns the action of the Enter key, which calls `take` with the person who is meant by `text`. If the directory has
 * not answered yet, that happens when it does, provided that `text` is unchanged and is the person's whole name: nobody
 * has seen whom a part of a name would find.
 */
export function useEnter(text: string, typed: Typed, take: (user: string) => void): () => void {
  const [entered, setEntered] = useState<string>();
  const chosen = nameOf(typed);
  useEffect(() => {
    if (entered === undefined || (entered === text && typed.is === 'searching')) return;
    setEntered(undefined);
    if (entered !== text || chosen === undefined) return;
    if ([chosen, displayName(chosen)].some((name) => fold(name) === fold(text.trim()))) take(chosen);
  });
  return () => {
    if (typed.is === 'searching') setEntered(text);
    else if (chosen !== undefined) take(chosen);
  };
}

/** A person's display name, and the user name if it differs, because two people may have one display name. `mark` follows the first. */
export function PersonName({ user, mark }: { user: string; mark?: string | undefined }) {
  const name = displayName(user);
  return (
    <span>
      <bdi>{name}</bdi>
      {mark && <small> {mark}</small>}
      {name !== user && <small class="hint"> {user}</small>}
      <BotMark user={user} />
    </span>
  );
}

/** Stands below a field, also while nothing is wrong: it says which names there are. */
export function NameHint({ id, typed }: { id?: string; typed: Typed }) {
  const isWrong = typed.is === 'invalid' || typed.is === 'nobody' || (typed.is === 'ambiguous' && !hasDirectory());
  const found = typed.is === 'known' ? t('names-found', { name: displayName(typed.user) }) : t('names-type-first-letters-of');
  return (
    <p id={id} class={`hint${isWrong ? ' is-wrong' : ''}`} role="status">
      {hasDirectory() && (typed.is === 'known' || typed.is === 'nothing') ? found : aboutName(typed)}
    </p>
  );
}

/** The name to go on with, if that is clear. */
export function nameOf(typed: Typed): string | undefined {
  return typed.is === 'known' || typed.is === 'unknown' ? typed.user : undefined;
}
