/** The gestures of fingers and the mouse on a picture in the viewer: tap, drag, pinch, swipe and the wheel. */

import type { DOMAttributes } from 'preact';
import { useRef } from 'preact/hooks';
import type { Point, View, Zoom } from '../model/zoom.js';

/** Pixels that a tap may move, and from which a drag is a swipe. */
const TAP_PIXELS = 8;
const SWIPE_PIXELS = 60;
/** Milliseconds within which a second tap belongs to the first, so that a double tap zooms once. */
const DOUBLE_TAP_MS = 350;
/** Pixels of the wheel that double the scale. A touchpad reports a pinch as small turns with Ctrl. */
const WHEEL_PIXELS = 300;
const PINCH_WHEEL_PIXELS = 70;

export interface Stage {
  zoom: Zoom;
  view: View;
  change: (next: (view: View) => View) => void;
  /** Goes to the next picture, or to the one before. */
  step: (by: number) => void;
  close: () => void;
}

type Handlers = Pick<DOMAttributes<HTMLElement>, 'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel' | 'onWheel'>;

export function useViewerGestures({ zoom, view, change, step, close }: Stage): Handlers {
  const pointers = useRef(new Map<number, Point>()).current;
  /** Where the only pointer has come down. A second one makes it undefined. */
  const start = useRef<Point | undefined>(undefined);
  const tappedAt = useRef(Number.NEGATIVE_INFINITY);

  const end = (at: Point, from: Point, time: number): void => {
    const { x, y } = minus(at, from);
    if (Math.hypot(x, y) < TAP_PIXELS) {
      if (time - tappedAt.current > DOUBLE_TAP_MS) change((former) => zoom.toggled(former, at));
      tappedAt.current = time;
    } else if (Math.abs(x) > Math.max(SWIPE_PIXELS, Math.abs(y)) && zoom.isNarrow(view)) step(-Math.sign(x));
    else if (y > 2 * SWIPE_PIXELS && zoom.isWhole(view)) close();
  };

  return {
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      pointers.set(event.pointerId, pointOf(event));
      start.current = pointers.size === 1 ? pointOf(event) : undefined;
    },
    onPointerMove: (event) => {
      const before = pointers.get(event.pointerId);
      if (!before) return;
      const now = pointOf(event);
      const other = [...pointers.values()].find((point) => point !== before);
      pointers.set(event.pointerId, now);
      if (other) change((former) => zoom.scaled(former, distance(now, other) / distance(before, other), other));
      else change((former) => zoom.moved(former, minus(now, before)));
    },
    onPointerUp: (event) => {
      if (pointers.delete(event.pointerId) && start.current) end(pointOf(event), start.current, event.timeStamp);
    },
    onPointerCancel: ({ pointerId }) => void pointers.delete(pointerId),
    onWheel: (event) => {
      const { deltaX, deltaY, ctrlKey } = event;
      const at = pointOf(event);
      event.preventDefault();
      // An enlarged picture scrolls like a page.
      if (!ctrlKey && !zoom.isWhole(view)) change((former) => zoom.moved(former, { x: -deltaX, y: -deltaY }));
      else change((former) => zoom.scaled(former, 2 ** Math.max(-1, Math.min(1, -deltaY / (ctrlKey ? PINCH_WHEEL_PIXELS : WHEEL_PIXELS))), at));
    },
  };
}

function pointOf({ clientX, clientY, currentTarget }: MouseEvent & { currentTarget: HTMLElement }): Point {
  const { left, top } = currentTarget.getBoundingClientRect();
  return { x: clientX - left, y: clientY - top };
}

function minus(one: Point, other: Point): Point {
  return { x: one.x - other.x, y: one.y - other.y };
}

function distance(one: Point, other: Point): number {
  return Math.max(1, Math.hypot(one.x - other.x, one.y - other.y));
}
