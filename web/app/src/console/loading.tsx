/** Answers of the server as the state of a page: on their way, there, or refused. */

import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { sentenceOf } from '../model/api.js';
import { t } from '../model/words.js';
import { Icon } from '../ui/icons.js';

/** Requests for one step through a list. The server may answer with empty pages while it searches. */
const REQUESTS_MAX = 20;

export interface Answer<T> {
  /** The last answer. It stays while the next one is on its way. */
  value: T | undefined;
  problem: string;
  reload: () => Promise<void>;
}

export interface Page<T> {
  items: T[];
  /** The place at which the list goes on. `null` at its end. */
  next: string | null;
}

/** Loads at once, and whenever `key` changes. Of answers that overtake each other, that to the last request counts. */
export function useAnswer<T>(load: () => Promise<T>, key = ''): Answer<T> & { set: (value: T) => void } {
  const [state, setState] = useState<{ value?: T; problem: string }>({ problem: '' });
  const last = useRef(0);
  const reload = async () => {
    const number = (last.current += 1);
    const next = await load().then(
      (value) => ({ value, problem: '' }),
      (error: unknown) => ({ problem: sentenceOf(error) }),
    );
    if (number === last.current) setState(next);
  };
  useEffect(() => void reload(), [key]);
  return { value: state.value, problem: state.problem, reload, set: (value) => setState({ value, problem: '' }) };
}

/** Loads a list page by page. `more` adds the next page that has items. */
export function useList<T>(load: (next: string | undefined) => Promise<Page<T>>, key = ''): Answer<Page<T>> & { more: () => Promise<void> } {
  const step = async (next: string | undefined) => {
    let page = await load(next);
    for (let asked = 1; asked < REQUESTS_MAX && page.items.length === 0 && page.next !== null; asked += 1) page = await load(page.next);
    return page;
  };
  const answer = useAnswer(() => step(undefined), key);
  const shown = useRef(answer.value);
  shown.current = answer.value;
  const more = async () => {
    const { value } = answer;
    if (!value || value.next === null) return;
    const { items, next } = await step(value.next);
    // Another search may have replaced the list meanwhile.
    if (shown.current === value) answer.set({ items: [...value.items, ...items], next });
  };
  return { ...answer, more };
}

/** Shows an answer, or that it is on its way, or why there is none. */
export function Loaded<T>({ answer, children }: { answer: Answer<T>; children: (value: T) => ComponentChildren }) {
  if (answer.problem !== '') {
    return (
      <div class="card callout is-problem" role="alert">
        <Icon name="alert" />
        <p>{answer.problem}</p>
        <button type="button" class="button button-quiet" onClick={() => void answer.reload()}>
          {t('try-again')}
        </button>
      </div>
    );
  }
  if (answer.value === undefined) return <span class="skeleton skeleton-block" role="status" aria-label={t('console-loading')} />;
  return <>{children(answer.value)}</>;
}
