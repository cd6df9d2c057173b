/** The gestures of a finger on a message: a long press, and a swipe to the right. */

import type { DOMAttributes } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** Milliseconds after which a resting finger is a long press. */
const PRESS_MS = 450;
/** Pixels that a resting finger may move. */
const REST_PIXELS = 10;
/** Pixels from which a swipe counts, and up to which the message follows it. */
const SWIPE_PIXELS = 56;
const FOLLOW_PIXELS_MAX = 72;

interface Touch {
  x: number;
  y: number;
  isSwipe: boolean;
}

interface Gestures {
  press: (x: number, y: number) => void;
  /** Missing where a swipe does nothing. */
  swipe: (() => void) | undefined;
}

type Handlers = Pick<DOMAttributes<HTMLElement>, 'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel' | 'onTouchMove' | 'onTouchEnd'>;

/** Returns the handlers for an element. Its style `--swipe` follows the finger, from 0 to 1 and a little further. */
export function useGestures({ press, swipe }: Gestures): Handlers {
  const touch = useRef<Touch | undefined>(undefined);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const hasPressed = useRef(false);
  useEffect(() => () => clearTimeout(timer.current), []);
  const end = (element: HTMLElement): void => {
    clearTimeout(timer.current);
    touch.current = undefined;
    element.style.removeProperty('--swipe');
  };
  return {
    onPointerDown: ({ pointerType, target, currentTarget, clientX: x, clientY: y }) => {
      if (pointerType === 'mouse' || (target as Element).closest('dialog, input, video')) return;
      end(currentTarget);
      hasPressed.current = false;
      touch.current = { x, y, isSwipe: false };
      timer.current = setTimeout(() => {
        end(currentTarget);
        hasPressed.current = true;
        press(x, y);
      }, PRESS_MS);
    },
    onPointerMove: ({ currentTarget, clientX, clientY }) => {
      const start = touch.current;
      if (!start) return;
      const right = clientX - start.x;
      const down = clientY - start.y;
      if (!start.isSwipe && Math.hypot(right, down) < REST_PIXELS) return;
      clearTimeout(timer.current);
      start.isSwipe ||= swipe !== undefined && right > Math.abs(down);
      if (start.isSwipe) currentTarget.style.setProperty('--swipe', String(Math.max(0, Math.min(right, FOLLOW_PIXELS_MAX)) / SWIPE_PIXELS));
      else end(currentTarget);
    },
    onPointerUp: ({ currentTarget, clientX }) => {
      const start = touch.current;
      end(currentTarget);
      if (start?.isSwipe && clientX - start.x >= SWIPE_PIXELS) swipe?.();
    },
    onPointerCancel: ({ currentTarget }) => end(currentTarget),
    // Otherwise Chromium takes a quick swipe for a fling, and the next tap only stops that.
    onTouchMove: (event) => touch.current?.isSwipe && event.cancelable && event.preventDefault(),
    // Lifting the finger must not click on what the long press has opened below it.
    onTouchEnd: (event) => hasPressed.current && event.cancelable && event.preventDefault(),
  };
}
