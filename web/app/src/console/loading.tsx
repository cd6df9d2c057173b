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
  /** A sentence that says why items may be missing. */
  gap?: string | undefined;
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
    const { items, next, gap } = await step(value.next);
    // Another search may have replaced the list meanwhile.
    if (shown.current === value) answer.set({ items: [...value.items, ...items], next, gap: gap ?? value.gap });
  };
  return { ...answer, more };
}

/** Returns the sentence about the cells whose part of a list is missing, if there are any. */
export function aboutUnanswered(cells: string[] | undefined): string | undefined {
  return cells && t('console-no-answer-from-cells', { cells: cells.join(', ') });
}

/** Says what is wrong with an answer, if anything is, and offers to load it again. */
export function Warning({ text, reload }: { text: string | undefined; reload: () => Promise<void> }) {
  if (text === undefined) return null;
  return (
    <div class="card callout is-problem" role="alert">
      <Icon name="alert" />
      <p>{text}</p>
      <button type="button" class="button button-quiet" onClick={() => void reload()}>
        {t('try-again')}
      </button>
    </div>
  );
}

/** Shows an answer, or that it is on its way, or why there is none. */
export function Loaded<T>({ answer, children }: { answer: Answer<T>; children: (value: T) => ComponentChildren }) {
  if (answer.problem !== '') return <Warning text={answer.problem} reload={answer.reload} />;
  if (answer.value === undefined) return <span class="skeleton skeleton-block" role="status" aria-label={t('console-loading')} />;
  return <>{children(answer.value)}</>;
}
