/**
 * The messages of a chat: a window over what is loaded, which moves as one scrolls and loads more at its ends. So
 * the page holds as many elements for 100,000 messages as for 200.
 */

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { isLookedAt } from '../model/attention.js';
import type { Chat } from '../model/chat.js';
import { displayName, isUnlisted } from '../model/directory.js';
import { authorOf, isUndecrypted, textOf } from '../model/entry.js';
import { linesOf } from '../model/lines.js';
import { isAnswered } from '../model/list.js';
import { aboutName, fold } from '../model/names.js';
import { IconButton } from './parts.js';
import { Lines, Lost, LostByServer, Row, Waiting, placeOf, tick } from './messages.js';

/** Entries on the page at most, and how many come or go at once. */
const WINDOW = 160;
const STEP = 50;
/** Pixels from an end at which more is drawn, and at which one counts as being there. */
const NEAR = 900;
const AT_END = 40;
/** Milliseconds until messages without keys are read again for the first time, and at most. */
const RETRY_MS_MIN = 1_000;
const RETRY_MS_MAX = 30_000;

interface Anchor {
  seq: number;
  top: number;
}

type Wish = 'end' | 'unread' | { seq: number } | undefined;

export function Timeline({ app, chat, query }: { app: App; chat: Chat; query: string }) {
  const scroller = useRef<HTMLDivElement>(null);
  const { timeline } = chat;
  const { entries } = timeline;
  // The last entry of the window, by seq: indexes move when older entries come.
  const [end, setEnd] = useState<number>(Number.POSITIVE_INFINITY);
  const [isAtEnd, setAtEnd] = useState(true);
  const [, draw] = useState(0);
  const anchor = useRef<Anchor | undefined>(undefined);
  const wish = useRef<Wish>('unread');
  const loading = useRef(false);
  const lastTop = useRef(0);
  chat.changed.value;
  // Whoever looks again, or sees the messages again behind a panel, has read them.
  const isSeen = isLookedAt.value && !isCovered(app);

  const held = end === Number.POSITIVE_INFINITY ? entries.length : Math.min(entries.length, timeline.indexOf(end) + 1);
  // Older entries that came while one looks at the first are drawn at once: there is nothing to scroll into before.
  const isAtTop = wish.current === undefined && (scroller.current?.scrollTop ?? NEAR) < NEAR;
  const to = isAtTop ? Math.max(held - STEP, Math.min(held, WINDOW)) : held;
  const from = Math.max(0, to - WINDOW);
  const showsEnd = to === entries.length && timeline.atEnd;
  const line = timeline.readable(app.unreadLine.value);

  const keepPlace = () => {
    const box = scroller.current;
    if (!box) return;
    const top = box.getBoundingClientRect().top;
    const rows = box.querySelectorAll<HTMLElement>('[data-seq]');
    for (const row of rows) {
      const { top: rowTop, bottom } = row.getBoundingClientRect();
      if (bottom < top) continue;
      anchor.current = { seq: Number(row.dataset.seq), top: rowTop - top };
      return;
    }
  };

  // What is drawn next may lie above what one reads: remember where that is now, before anything changes.
  keepPlace();
  // The scroll event comes a frame late, so `isAtEnd` can be outdated. A drawing in between must not undo the scrolling.
  const hasLeftEnd = scroller.current !== null && scroller.current.scrollTop < lastTop.current && distanceToEnd(scroller.current) >= AT_END;

  /** After each drawing: go where it was wished, stay at the end, or keep what was on the screen where it was. */
  useLayoutEffect(() => {
    const box = scroller.current;
    if (!box || !timeline.isLoaded) return;
    const wanted = wish.current;
    if (wanted === 'unread' && line > 0) {
      const mark = box.querySelector('.unread-line');
      if (mark) {
        wish.current = undefined;
        box.scrollTop += mark.getBoundingClientRect().top - box.getBoundingClientRect().top - box.clientHeight / 4;
      } else if (timeline.indexOf(line) < entries.length && entries[timeline.indexOf(line)]?.seq === line) {
        setEnd(line + WINDOW / 2);
        return;
      }
    } else if (typeof wanted === 'object') {
      wish.current = undefined;
      const row = box.querySelector(`[data-seq="${wanted.seq}"]`);
      if (row) row.scrollIntoView({ block: 'center' });
    } else if (wanted !== undefined || (isAtEnd && showsEnd && !hasLeftEnd)) {
      wish.current = undefined;
      box.scrollTop = box.scrollHeight;
    } else if (anchor.current) {
      const row = box.querySelector(`[data-seq="${anchor.current.seq}"]`);
      if (row) box.scrollTop += row.getBoundingClientRect().top - box.getBoundingClientRect().top - anchor.current.top;
    }
    lastTop.current = box.scrollTop;
    if (to !== held) setEnd(entries[to - 1]?.seq ?? end);
    looked();
  });

  const load = async (work: () => Promise<void>) => {
    if (loading.current) return;
    loading.current = true;
    const { first, last } = timeline;
    try {
      await work();
    } finally {
      loading.current = false;
    }
    // A short page may leave the end in sight, and nothing to scroll: the drawing that follows loads more.
    if (timeline.first !== first || timeline.last !== last) draw((count) => count + 1);
  };

  /** Says what was read, and moves the window or loads when an end is near. */
  const looked = () => {
    const box = scroller.current;
    if (!box) return;
    if (isSeen) markRead(app, chat, box);
    const below = distanceToEnd(box);
    const atEnd = showsEnd && below < AT_END;
    if (atEnd !== isAtEnd) setAtEnd(atEnd);
    if (box.scrollTop < NEAR) {
      // The drawing that follows moves the window.
      if (from > 0) draw((count) => count + 1);
      else if (!timeline.atStart) void load(() => app.pages.older(chat));
    } else if (below < NEAR && !showsEnd) {
      if (to < entries.length) {
        const next = entries[to + STEP - 1];
        setEnd(next ? next.seq : Number.POSITIVE_INFINITY);
      } else if (!timeline.atEnd) void load(() => app.pages.newer(chat));
    }
    // Away from the end the window stays where it is, whatever comes.
    if (atEnd && end !== Number.POSITIVE_INFINITY) setEnd(Number.POSITIVE_INFINITY);
    else if (!atEnd && end === Number.POSITIVE_INFINITY && isAtEnd) setEnd(entries[to - 1]?.seq ?? end);
  };

  useEffect(() => {
    const show = (event: Event) => {
      const seq = (event as CustomEvent<number>).detail;
      wish.current = { seq };
      setEnd(seq + WINDOW / 2);
      chat.touch();
    };
    document.addEventListener('iris:show', show);
    return () => document.removeEventListener('iris:show', show);
  }, [chat]);

  const toEnd = async () => {
    app.unreadLine.value = 0;
    if (!timeline.atEnd) {
      await app.pages.load(chat, 0);
      // A message that was sent meanwhile may be missing from that page.
      if (timeline.last < chat.lastSeq.value) await app.pages.newer(chat);
    }
    wish.current = 'end';
    setEnd(Number.POSITIVE_INFINITY);
    setAtEnd(true);
    chat.touch();
  };

  useLayoutEffect(() => {
    const show = () => void toEnd();
    document.addEventListener('iris:end', show);
    return () => document.removeEventListener('iris:end', show);
  }, [chat]);

  useRetries(app, chat, entries.some(isUndecrypted));

  const lines = linesOf(chat, app.keys.warnings.value, app.user);
  const rows = [];
  for (let at = from; at < to; at += 1) {
    const entry = entries[at];
    if (!entry) continue;
    const own = authorOf(entry) === app.user;
    const found = query !== '' && fold(textOf(entry)).includes(query);
    const place = placeOf(entries, at, line);
    if (lines.has(at)) rows.push(<Lines key={`before-${entry.seq}`} app={app} lines={lines.get(at)} />);
    rows.push(
      <Row
        key={entry.seq}
        entry={entry}
        place={place}
        own={own}
        tick={tick(app, chat, entry)}
        showsName={chat.isGroup && !own}
        found={found}
        isAfterLoss={timeline.isAfterLoss(entry.seq)}
        me={app.user}
      />,
    );
  }

  return (
    <div class="timeline-frame">
      <div class="timeline" ref={scroller} onScroll={looked} tabIndex={0} role="log" aria-label={`Messages with ${chat.name.value}`} aria-live="off">
        <div class="timeline-column">
          {!timeline.isLoaded && <Skeletons />}
          {timeline.isLoaded && timeline.atStart && from === 0 && <Beginning app={app} chat={chat} />}
          {timeline.isLoaded && !timeline.atStart && from === 0 && <span class="spinner spinner-line" aria-hidden="true" />}
          {rows}
          {showsEnd && timeline.endsWithLoss && <Lost />}
          {showsEnd && <Lines app={app} lines={lines.get(entries.length)} />}
          {showsEnd && chat.lost.value.map((message) => <LostByServer key={`lost-${message.outbox_number}`} app={app} message={message} />)}
          {showsEnd &&
            chat.waiting.value.map((outgoing, at) => (
              <Waiting key={`waiting-${outgoing.number}`} app={app} chat={chat} outgoing={outgoing} opens={at === 0} />
            ))}
          {chat.typing.value.size > 0 && showsEnd && <Typing chat={chat} />}
        </div>
      </div>
      {!isAtEnd && timeline.isLoaded && (
        <div class="to-end">
          {chat.unread > 0 && <span class="badge">{chat.unread > 99 ? '99+' : chat.unread}</span>}
          <IconButton icon="down" label="To the newest message" onClick={() => void toEnd()} />
        </div>
      )}
    </div>
  );
}

/** Returns the number of pixels below the visible part of the timeline. */
function distanceToEnd(box: HTMLElement): number {
  return box.scrollHeight - box.scrollTop - box.clientHeight;
}

/** Reads the messages without keys again, less and less often, for as long as there are some. */
function useRetries(app: App, chat: Chat, isWanted: boolean): void {
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isOver = !isWanted;
    const retry = (ms: number) => {
      if (isOver) return;
      timer = setTimeout(() => void app.pages.retryUndecrypted(chat).then(() => retry(Math.min(2 * ms, RETRY_MS_MAX))), ms);
    };
    retry(RETRY_MS_MIN);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [chat, isWanted]);
}

/** A dialog is in front, or a panel that takes the whole width of a phone. */
function isCovered(app: App): boolean {
  return app.dialog.value !== 'none' || (app.panel.value !== 'none' && matchMedia('(max-width: 720px)').matches);
}

/** The last entry that is wholly on the screen of somebody who looks was read. */
function markRead(app: App, chat: Chat, box: HTMLElement): void {
  if (chat.unread === 0) return;
  if (chat.timeline.atEnd && chat.timeline.entries.length === 0) {
    // Nothing of it may be shown any more.
    app.readUpTo(chat, chat.lastSeq.value);
    return;
  }
  const bottom = box.getBoundingClientRect().bottom;
  const rows = box.querySelectorAll<HTMLElement>('[data-seq]');
  for (let at = rows.length - 1; at >= 0; at -= 1) {
    const row = rows[at];
    if (row && row.getBoundingClientRect().bottom <= bottom + 8) {
      // Lost messages behind the last one cannot be read, and do not stay unread.
      const { entries, atEnd, last } = chat.timeline;
      const seq = Number(row.dataset.seq);
      app.readUpTo(chat, atEnd && seq === entries.at(-1)?.seq ? last : seq);
      return;
    }
  }
}

function Beginning({ app, chat }: { app: App; chat: Chat }) {
  const isStranger = chat.user !== undefined && chat.user !== app.user && isUnlisted(chat.user) && !isAnswered(chat);
  return (
    <div class="beginning">
      <p>
        {chat.lastSeq.value === 0 ? 'Say hello to ' : chat.isGroup ? 'The beginning of ' : 'The beginning of your chat with '}
        <strong>{chat.name.value}</strong>
      </p>
      {isStranger && <p>{aboutName({ is: 'unknown', user: chat.user ?? '' })}</p>}
    </div>
  );
}

function Typing({ chat }: { chat: Chat }) {
  return (
    <div class="message opens closes">
      <div class="bubble bubble-typing" role="status" aria-label={`${[...chat.typing.value].map(displayName).join(', ')} typing`}>
        <span />
        <span />
        <span />
      </div>
    </div>
  );
}

function Skeletons() {
  return (
    <div class="timeline-skeleton" role="status" aria-label="Loading messages">
      {[62, 38, 70, 30, 52, 44].map((width, at) => (
        <span key={at} class={`skeleton skeleton-bubble w-${width}${at % 3 === 1 ? ' is-own' : ''}`} />
      ))}
    </div>
  );
}
