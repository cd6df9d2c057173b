/** The messages of a chat. The page holds a window of them, so it has as many elements for 100,000 messages as for 200. */

import type { Item } from '@iris/sdk';
import { Fragment, type JSX, type TargetedKeyboardEvent } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { isPicture, runsOf } from '../model/albums.js';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName, isUnlisted } from '../model/directory.js';
import { explainCode } from '../model/errors.js';
import { isLine } from '../model/items.js';
import { linesOf } from '../model/lines.js';
import { isAnswered } from '../model/list.js';
import { aboutName } from '../model/names.js';
import { isMessage } from '../model/outbox.js';
import { closedCount, isClosed } from '../model/past.js';
import { lookAtMarks } from '../model/receipts.js';
import { t } from '../model/words.js';
import { Album } from './album.js';
import { focusField } from './composer.js';
import { Menu, type MenuRequest } from './menu.js';
import { Lines, LostByServer, LostDeletion, placeOf, Refused, Row, Separators } from './messages.js';
import { IconButton } from './parts.js';
import { rich } from './rich.js';
import { useScrolling } from './scrolling.js';
import { ToMention } from './unread.js';
import { Viewer } from './viewer.js';
import { Wait } from './wait.js';

interface Props {
  app: App;
  chat: Chat;
}

export function Timeline({ app, chat }: Props): JSX.Element {
  const { timeline } = chat;
  const { items, has_newer, loading, fetching } = timeline.state.value;
  const firstUnread = timeline.firstUnread(app.unreadLine.value, app.user);
  const { scroller, isAtEnd, found, onScroll, onGesture } = useScrolling(app, chat, firstUnread);
  const [menu, setMenu] = useState<MenuRequest>();
  const [focused, setFocused] = useState<string>();
  const isLive = app.state.value.status === 'live';
  const hasItems = items.length > 0;
  useEffect(() => void (isLive && hasItems && lookAtMarks(app, chat)), [app, chat, isLive, hasItems]);

  // While the history is fetched back to the first unread message, its pages would rush through the window.
  const isOnItsWay = timeline.move.value?.to === 'unread' && !firstUnread && fetching && app.state.value.status !== 'connecting';
  const lines = linesOf(chat, app.keys.warnings.value, app.user);
  const tabStop = items.find(({ key }) => key === focused) ?? items.findLast((item) => !isLine(item));
  const closed = closedCount(chat, app.user);
  const lastClosed = items[closed - 1];
  // One line may be about to stand for such items, so they do not show for a moment first.
  const isHeldBack = (item: (typeof items)[number]): boolean => isClosed(item) && chat.awaitsKeyChanges.value;
  const places = items.map((_, at) => placeOf(items, at, firstUnread, app.user));
  const rowAt = (at: number, isTile: boolean) => {
    const item = items[at];
    const place = places[at];
    if (!item || !place || at < closed || isHeldBack(item)) return false;
    const states = { isFound: item.key === found, hasMenu: item.key === menu?.key, isTabStop: item === tabStop, isTile };
    return <Row key={item.key} app={app} chat={chat} item={item} {...place} lines={lines.get(at)} {...states} openMenu={setMenu} />;
  };
  const isApart = (at: number): boolean => at <= closed || places[at]?.opens !== false || lines.has(at) || chat.folds(items[at]?.from ?? '');
  const rows = runsOf(items, isApart).map(([at = 0, ...others]) => {
    const first = items[at];
    const place = places[at];
    if (others.length === 0 || !place || !isPicture(first)) return rowAt(at, false);
    return (
      <Fragment key={`album ${first.key}`}>
        <Separators app={app} chat={chat} item={first} {...place} lines={lines.get(at)} />
        <Album app={app} chat={chat} first={first} opens={place.opens}>
          {[at, ...others].map((index) => rowAt(index, true))}
        </Album>
      </Fragment>
    );
  });
  const subject = menu && timeline.find(menu.key);

  return (
    <div class="timeline-frame">
      <div
        class="timeline"
        ref={scroller}
        role="log"
        tabIndex={tabStop ? -1 : 0}
        aria-label={t('chat-messages-with', { name: chat.name.value })}
        aria-live="off"
        onScroll={onScroll}
        onWheel={onGesture}
        onTouchMove={onGesture}
        onKeyDown={moveFocus}
        onFocusIn={({ target }) => setFocused((target as Element).closest<HTMLElement>('[data-key]')?.dataset.key)}
      >
        <div class={`timeline-column${chat.isGroup ? ' has-faces' : ''}`}>
          {isOnItsWay ? <Skeletons /> : lastClosed ? <Closed last={lastClosed} /> : <Top app={app} chat={chat} />}
          {!isOnItsWay && rows}
          {!has_newer && !loading && <Lines app={app} chat={chat} lines={lines.get(items.length)} />}
          {!has_newer && !loading && <Bottom app={app} chat={chat} />}
        </div>
      </div>
      {timeline.move.value?.isRead && <Progress app={app} chat={chat} />}
      {!isAtEnd && (
        <div class="to-end">
          <ToMention app={app} chat={chat} />
          {chat.unread > 0 && <span class="badge">{chat.unread > 99 ? '99+' : chat.unread}</span>}
          <IconButton icon="down" label={t('chat-to-newest')} onClick={() => app.toEnd(chat)} />
        </div>
      )}
      <Viewer app={app} chat={chat} viewed={chat.viewed} items={chat.timeline.items} />
      {menu && subject?.type === 'message' && <Menu key={menu.key} app={app} chat={chat} item={subject} request={menu} close={() => setMenu(undefined)} />}
    </div>
  );
}

/** The arrow keys lead from message to message. Escape, and the down arrow at the last one, lead back to the field. */
function moveFocus(event: TargetedKeyboardEvent<HTMLElement>): void {
  const target = event.target as HTMLElement;
  if (target.closest('dialog')) return;
  if (event.key === 'Escape' && focusField()) event.stopPropagation();
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  const messages = [...event.currentTarget.querySelectorAll<HTMLElement>('article')];
  const at = messages.indexOf(target);
  if (step === undefined || at < 0) return;
  // The keys first scroll through a message that is taller than the screen.
  const row = target.getBoundingClientRect();
  const frame = event.currentTarget.getBoundingClientRect();
  if (row.height > frame.height && (step < 0 ? row.top < frame.top - 1 : row.bottom > frame.bottom + 1)) return;
  event.preventDefault();
  const next = messages[at + step];
  next?.focus({ preventScroll: true });
  next?.scrollIntoView({ block: 'nearest' });
  if (!next && step > 0) focusField();
}

/** Stands above the first item: the beginning of the chat, or the reason why older items are not there yet. */
function Top({ app, chat }: Props): JSX.Element {
  const { items, has_older, fetching, loading, error } = chat.timeline.state.value;
  if (error && items.length === 0) return <p class="change">{explainCode(error.code)}</p>;
  const lacksOlder = has_older || (items.length === 0 && fetching && chat.lastSeq.value > 0);
  if (lacksOlder && fetching && app.state.value.status === 'connecting') return <p class="change">{t('chat-older-offline')}</p>;
  if (loading || (lacksOlder && items.length === 0)) return <Skeletons />;
  if (lacksOlder) return <span class="spinner spinner-line" aria-hidden="true" />;
  if (chat.isNotes) return <p class="beginning">{t('chat-notes-beginning')}</p>;
  if (chat.isAsking) return <p class="beginning" dir="auto">{chat.about.value?.description}</p>;
  const [first] = items;
  const isLateEntry = first?.type === 'change' && ['invited', 'added', 'joined'].includes(first.change) && !chat.about.value?.open;
  if (isLateEntry) return <p class="beginning">{t('open-groups-earlier-hidden')}</p>;
  const isStranger = chat.user !== undefined && chat.user !== app.user && isUnlisted(chat.user) && !isAnswered(chat);
  const begun = chat.isGroup ? 'chat-beginning-of-group' : 'chat-beginning';
  return (
    <div class="beginning">
      <p>{rich(chat.lastSeq.value === 0 ? 'chat-say-hello' : begun, { name: <strong>{chat.name.value}</strong> })}</p>
      {isStranger && <p>{aboutName({ is: 'unknown', user: chat.user ?? '' })}</p>}
    </div>
  );
}

/** Stands for all messages up to `last`, which the user's new keys do not open. Seeing it marks them as read. */
function Closed({ last }: { last: Item }): JSX.Element {
  return (
    <div class="change" data-key={last.key} data-seq={last.seq}>
      {t('past-closed')}
    </div>
  );
}

/** Stands below the newest item: why sends wait, those that have failed, and who is typing. */
function Bottom({ app, chat }: Props): JSX.Element {
  const waiting = chat.waiting.value;
  // The reason is the same for all sends of a chat, so it is told once.
  const wait = waiting.map(({ number, failed }) => (failed ? undefined : app.keys.waits.value.get(number))).findLast(Boolean);
  return (
    <>
      {wait && <Wait app={app} chat={chat} wait={wait} />}
      {chat.lost.value.map((message) =>
        message.deletion ? (
          <LostDeletion key={message.outbox_number} app={app} chat={chat} message={message} />
        ) : (
          <LostByServer key={message.outbox_number} app={app} message={message} />
        ),
      )}
      {waiting.filter(isMessage).map((outgoing) => outgoing.failed && <Refused key={outgoing.number} app={app} outgoing={outgoing} refusal={outgoing.failed} />)}
      {chat.typing.value.size > 0 && (
        <div class="message opens closes">
          <div class="bubble bubble-typing" role="status" aria-label={t('chat-typing-names', { names: [...chat.typing.value].map(displayName).join(', '), count: chat.typing.value.size })}>
            <span />
            <span />
            <span />
          </div>
        </div>
      )}
    </>
  );
}

/** Tells that history is being fetched for a jump. */
function Progress({ app, chat }: Props): JSX.Element | null {
  if (!chat.timeline.state.value.fetching) return null;
  const count = chat.unfetched.value;
  return (
    <div class="fetching">
      <span class="spinner" aria-hidden="true" />
      <span role="status">{t('chat-fetching')}</span>
      {count > 0 && <small>{t('chat-fetching-left', { count })}</small>}
      <button type="button" class="link" onClick={() => app.toEnd(chat)}>
        {t('chat-to-newest')}
      </button>
    </div>
  );
}

function Skeletons(): JSX.Element {
  return (
    <div class="timeline-skeleton" role="status" aria-label={t('chat-loading-messages')}>
      {[62, 38, 70, 30, 52, 44].map((width, at) => (
        <span key={width} class={`skeleton skeleton-bubble w-${width}${at % 3 === 1 ? ' is-own' : ''}`} />
      ))}
    </div>
  );
}
