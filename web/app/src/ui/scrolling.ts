/** The scrolling of a chat: it stays at the end or keeps its place, moves the window of items, and marks what is seen as read. */

import type { Item } from '@iris/sdk';
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import { isLookedAt } from '../model/attention.js';
import type { Chat } from '../model/chat.js';
import { closedCount } from '../model/past.js';
import type { Move } from '../model/timeline.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';

/** Distance in pixels from the first or last item below which more items are loaded. */
const NEAR = 900;
/** Distance in pixels from the end below which the chat follows new messages. */
const AT_END = 40;

/** A row on the screen, and its distance from the top of the timeline. */
interface Anchor {
  key: string;
  top: number;
}

export interface Scrolling {
  scroller: RefObject<HTMLDivElement | null>;
  isAtEnd: boolean;
  /** The key of the item to which the last jump has led. */
  found: string | undefined;
  onScroll: () => void;
  /** Gives up a move that waits for older history, because the person scrolls. */
  onGesture: () => void;
}

export function useScrolling(app: App, chat: Chat, firstUnread: Item | undefined): Scrolling {
  const scroller = useRef<HTMLDivElement>(null);
  const [isAtEnd, setAtEnd] = useState(true);
  const [found, setFound] = useState<string>();
  const lastTop = useRef(0);
  const { timeline } = chat;
  const { has_older, has_newer, fetching, loading } = timeline.state.value;
  const move = timeline.move.value;
  const canFetch = fetching && app.state.value.status !== 'connecting';
  // Messages count as read only while the window has the focus and nothing covers them.
  const isSeen = isLookedAt.value && !isCovered(app);

  // This render may add or remove rows above the visible ones. `keepPlace` needs their positions from before the page changes.
  const anchors = scroller.current ? anchorsOf(scroller.current) : [];
  // The scroll event comes a frame late, so `isAtEnd` can be outdated. A render in that frame must not jump back to the end.
  const hasLeftEnd = scroller.current !== null && scroller.current.scrollTop < lastTop.current && distanceToEnd(scroller.current) >= AT_END;

  /** Scrolls to the destination of a move. Returns `false` while its message is being fetched. */
  const arrive = (box: HTMLElement, destination: Move): boolean => {
    if (destination.to === 'item') {
      const row = rowOf(box, timeline.find(destination.item)?.key);
      if (!row && canFetch) return false;
      if (!row) say(fetching ? t('chat-jump-offline') : t('chat-jump-gone'));
      row?.scrollIntoView({ block: 'center' });
      if (destination.takesFocus) row?.focus({ preventScroll: true });
      setFound(row?.dataset.key);
      return true;
    }
    if (destination.to === 'unread' && !firstUnread && canFetch) return false;
    const line = destination.to === 'unread' ? box.querySelector('.unread-line') : null;
    box.scrollTop = line ? box.scrollTop + topIn(box, line) - box.clientHeight / 4 : box.scrollHeight;
    setFound(undefined);
    return true;
  };

  /** Marks the visible items as read, and loads more items when the first or last one is near. */
  const looked = (): void => {
    const box = scroller.current;
    if (!box || loading || timeline.move.peek()) return;
    if (isSeen) markRead(app, chat, box);
    const below = distanceToEnd(box);
    const atEnd = !has_newer && below < AT_END;
    setAtEnd(atEnd);
    const isNearEdge = (has_older && box.scrollTop < NEAR && closedCount(chat, app.user) === 0) || (has_newer && below < NEAR);
    if (atEnd) {
      timeline.followEnd();
      return;
    }
    const middle = middleKey(box);
    if (isNearEdge || timeline.followsEnd || timeline.isFarFromMiddle(middle)) timeline.holdAt(middle);
  };

  // After each render: carry out a requested jump, stay at the end, or keep the visible rows in their places.
  useLayoutEffect(() => {
    const box = scroller.current;
    if (!box || loading) return;
    if (move?.isRead && arrive(box, move)) timeline.arrived();
    else if (isAtEnd && !has_newer && !hasLeftEnd) box.scrollTop = box.scrollHeight;
    else keepPlace(box, anchors);
    lastTop.current = box.scrollTop;
    looked();
  });

  // A growing field or a phone's keyboard must not cover the newest message.
  const staysAtEnd = useRef(isAtEnd);
  staysAtEnd.current = isAtEnd;
  useLayoutEffect(() => {
    const box = scroller.current;
    if (!box) return undefined;
    const observer = new ResizeObserver(() => {
      if (staysAtEnd.current && box.scrollTop >= lastTop.current) box.scrollTop = box.scrollHeight;
    });
    for (const element of [box, ...box.children]) observer.observe(element);
    return (): void => observer.disconnect();
  }, []);

  const onGesture = (): void => {
    if (!move?.isRead || !scroller.current) return;
    timeline.arrived();
    timeline.holdAt(middleKey(scroller.current));
  };

  return { scroller, isAtEnd, found: move ? undefined : found, onScroll: looked, onGesture };
}

/** Returns the rows that are on the screen, wholly or in part. */
function visibleRows(box: HTMLElement): HTMLElement[] {
  const frame = box.getBoundingClientRect();
  return [...box.querySelectorAll<HTMLElement>('[data-key]')].filter((row) => {
    const { top, bottom } = row.getBoundingClientRect();
    return bottom >= frame.top && top <= frame.bottom;
  });
}

function anchorsOf(box: HTMLElement): Anchor[] {
  return visibleRows(box).map((row) => ({ key: row.dataset.key ?? '', top: topIn(box, row) }));
}

/** Puts the first anchor that is still there back to its place. */
function keepPlace(box: HTMLElement, anchors: readonly Anchor[]): void {
  for (const { key, top } of anchors) {
    const row = rowOf(box, key);
    if (!row) continue;
    // Setting the same position would stop a finger's fling.
    const shift = topIn(box, row) - top;
    if (Math.abs(shift) >= 1) box.scrollTop += shift;
    return;
  }
}

function middleKey(box: HTMLElement): string | undefined {
  const rows = visibleRows(box);
  return rows[rows.length >> 1]?.dataset.key;
}

function rowOf(box: HTMLElement, key: string | undefined): HTMLElement | null {
  return key === undefined ? null : box.querySelector<HTMLElement>(`[data-key="${CSS.escape(key)}"]`);
}

function topIn(box: HTMLElement, element: Element): number {
  return element.getBoundingClientRect().top - box.getBoundingClientRect().top;
}

/** Returns the number of pixels below the visible part of the timeline. */
function distanceToEnd(box: HTMLElement): number {
  return box.scrollHeight - box.scrollTop - box.clientHeight;
}

/** A dialog is in front, or a panel that takes the whole width of a phone. */
function isCovered(app: App): boolean {
  return app.dialog.value !== 'none' || (app.panel.value !== 'none' && matchMedia('(max-width: 720px)').matches);
}

/**
 * Marks the last item whose end is on the screen as read. With the newest one, all that is hidden behind it is read, too.
 * A message that waits for its key has not been read, and so the mark stays before it.
 */
function markRead(app: App, chat: Chat, box: HTMLElement): void {
  const { items, has_newer, last_seq } = chat.timeline.state.value;
  const newest = items.findLast(({ seq }) => seq !== undefined)?.seq ?? 0;
  if (chat.unread === 0 && newest <= chat.read.value) return;
  const bottom = box.getBoundingClientRect().bottom;
  const row = [...box.querySelectorAll<HTMLElement>('[data-seq]')].findLast((one) => one.getBoundingClientRect().bottom <= bottom + 8);
  const seq = Number(row?.dataset.seq ?? 0);
  const seen = !has_newer && seq === newest ? Math.max(seq, last_seq) : seq;
  const waiting = items.find((item) => item.type === 'unreadable' && item.unreadable === 'waiting' && (item.seq ?? 0) > chat.read.value);
  void app.readUpTo(chat, Math.min(seen, (waiting?.seq ?? Infinity) - 1));
}
