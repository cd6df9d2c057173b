import { useLayoutEffect, useRef } from 'preact/hooks';
import { overlays } from '../model/overlays.js';

/** Makes a component an entry of the browser's history while it is shown. Back calls `close`. */
export function useOverlay(close: () => void): void {
  const overlay = useRef({ close }).current;
  overlay.close = close;
  useLayoutEffect(() => {
    overlays.value = [...overlays.peek(), overlay];
    return (): void => {
      overlays.value = overlays.peek().filter((other) => other !== overlay);
    };
  }, [overlay]);
}
