/** The search in messages: a bar that steps through the hits in one chat, and a list of the hits in all chats. */

import type { Hit } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { explain } from '../model/errors.js';
import { excerptOf } from '../model/excerpt.js';
import { fullTime, shortTime } from '../model/format.js';
import { lineOf } from '../model/items.js';
import { HITS_MAX, type Results, Search } from '../model/search.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { useHighlight } from './highlight.js';
import { Icon } from './icons.js';
import { Avatar, IconButton } from './parts.js';

/** Returns the results so far, or `undefined` for an empty text. Without a chat, all chats are searched. `from` limits it to one author. */
export function useSearch(app: App, text: string, chat?: Chat, from?: string): Results | undefined {
  const [current, setCurrent] = useState<{ text: string; chat: Chat | undefined; from: string | undefined; search: Search }>();
  useEffect(() => {
    if (text === '') return setCurrent(undefined);
    const search = new Search(app.iris, text, { place: chat?.with, from }, (error) => say(explain(error)));
    setCurrent({ text, chat, from, search });
    return () => search.close();
  }, [app, chat, from, text]);
  if (text === '') return undefined;
  return current?.text === text && current.chat === chat && current.from === from ? current.search.results.value : { hits: [], isRunning: true, since: null };
}

/** Returns a sentence on what the search has left out, or an empty text. */
function reachOf({ hits, isRunning, since }: Results): string {
  if (hits.length >= HITS_MAX) return t('search-newest-only', { count: HITS_MAX });
  return isRunning || since === null ? '' : t('search-since', { time: fullTime(since) });
}

export function ChatSearch({ app, chat, close }: { app: App; chat: Chat; close: () => void }): JSX.Element {
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState('');
  const [chosen, setChosen] = useState<string>();
  const results = useSearch(app, typed.trim(), chat);
  const hits = results?.hits ?? [];
  const at = Math.max(0, hits.findIndex(({ item }) => item.key === chosen));
  const key = hits[at]?.item.key;
  useLayoutEffect(() => field.current?.focus(), []);
  useEffect(() => {
    if (key !== undefined) chat.timeline.go({ to: 'item', item: key, takesFocus: false });
  }, [chat, key]);
  // The timeline frames the hit once its move has ended.
  useHighlight(chat.timeline.move.value ? '' : typed.trim());
  const step = (by: number): void => setChosen(hits.at((at + by) % hits.length)?.item.key);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') step(event.shiftKey ? -1 : 1);
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    close();
    // The keyboard goes on at the hit.
    if (key !== undefined) chat.timeline.go({ to: 'item', item: key, takesFocus: true });
  };
  const type = (text: string): void => {
    setTyped(text);
    setChosen(undefined);
  };
  const reach = results ? reachOf(results) : '';
  return (
    <search class="find">
      <Icon name="search" size={17} />
      <input ref={field} type="search" placeholder={t('search-in-chat')} aria-label={t('search-text')} value={typed} onInput={(event) => type(event.currentTarget.value)} onKeyDown={onKeyDown} />
      {results?.isRunning && <span class="spinner" aria-hidden="true" />}
      <span class="find-count" role="status">
        {hits.length > 0 ? t('search-position', { at: at + 1, count: hits.length }) : results && !results.isRunning && t('search-none')}
      </span>
      <IconButton icon="down" label={t('search-older')} class="turned" disabled={hits.length === 0} onClick={() => step(1)} />
      <IconButton icon="down" label={t('search-newer')} disabled={hits.length === 0} onClick={() => step(-1)} />
      <IconButton icon="close" label={t('search-end')} onClick={close} />
      {reach && <p class="find-reach">{reach}</p>}
    </search>
  );
}

/** The hits in all chats, below the chats whose names match. */
export function Hits({ app, text, results, hasChats }: { app: App; text: string; results: Results; hasChats: boolean }): JSX.Element {
  const { hits, isRunning } = results;
  const isNothing = !isRunning && hits.length === 0 && !hasChats;
  return (
    <>
      {hits.length > 0 && (
        <section class="hits" aria-label={t('search-messages')}>
          <h3>{t('search-messages')}</h3>
          <ul>
            {hits.map((hit) => (
              <HitRow key={`${hit.item.conversation} ${hit.item.key}`} app={app} hit={hit} text={text} />
            ))}
          </ul>
        </section>
      )}
      <div class="hits-note" role="status">
        {isRunning && <p>{t('search-running')}</p>}
        {isNothing && <p>{t('search-nothing', { text })}</p>}
        {!isRunning && hits.length > 0 && <p class="only-heard">{t('search-count', { count: hits.length })}</p>}
        <p>{reachOf(results)}</p>
      </div>
    </>
  );
}

function HitRow({ app, hit, text }: { app: App; hit: Hit; text: string }): JSX.Element {
  const { item } = hit;
  const chat = app.chatAt(hit);
  const excerpt = excerptOf(lineOf(item, app.user), text);
  const open = ({ detail }: MouseEvent): void => {
    app.openChat(chat);
    // A click that the keyboard has made counts no presses.
    chat.timeline.go({ to: 'item', item: item.key, takesFocus: detail === 0 });
  };
  return (
    <li>
      <button type="button" class="hit" onClick={open}>
        <Avatar name={chat.name.value} of={chat.owner} size="s" group={chat.isGroup} />
        <span class="chat-row-text">
          <span class="chat-row-line">
            <span class="chat-row-name">{chat.name.value}</span>
            <time class="chat-row-time">{shortTime(item.sent_at)}</time>
          </span>
          <span class="hit-text">
            {(chat.isGroup || item.from === app.user) && `${item.from === app.user ? t('message-you') : displayName(item.from)}: `}
            <bdi>{excerpt.map((part) => (part.isMatch ? <mark key={part}>{part.text}</mark> : part.text))}</bdi>
          </span>
        </span>
      </button>
    </li>
  );
}
