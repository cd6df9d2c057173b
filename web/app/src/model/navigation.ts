/**
 * Back and Forward of the browser: what is opened over the list of chats (a chat, then a panel or a dialog) is an entry
 * of the history each, so Back closes what was opened last and leaves the page only from the list.
 */

import { effect } from '@preact/signals';

/** What is open, from the bottom to the top; each as a word that {@link Options.show} understands. */
export type Layers = readonly string[];

/** The state of an entry of the history: as many layers as lie entries before it. */
interface Entry {
  /** Whose page it was: the next person on this machine starts with their own. */
  user: string;
  layers: Layers;
}

interface Options {
  user: string;
  /** What is open now; reads signals. */
  read: () => Layers;
  /** Opens and closes, so that exactly this is open. */
  show: (layers: Layers) => void;
}

export function followHistory({ user, read, show }: Options): void {
  const shown = () => layersOf(history.state, user);
  const entry = (layers: Layers): Entry => ({ user, layers });
  let depth = shown().length;
  /** The browser was asked to go back, and has not yet. */
  let isMoving = false;
  let isDue = false;
  // A page that is loaded again shows what it showed before.
  show(shown());

  const settle = () => {
    isDue = false;
    if (isMoving) return;
    const layers = read();
    if (layers.length < depth) {
      isMoving = true;
      history.go(layers.length - depth);
      return;
    }
    const here = layers.slice(0, depth);
    if (here.join() !== shown().join()) history.replaceState(entry(here), '');
    while (depth < layers.length) {
      depth += 1;
      history.pushState(entry(layers.slice(0, depth)), '');
    }
  };

  addEventListener('popstate', () => {
    depth = shown().length;
    if (!isMoving) show(shown());
    isMoving = false;
    settle();
  });

  effect(() => {
    read();
    // One dialog may close and a chat open in the same moment: only the result counts.
    if (!isDue) queueMicrotask(settle);
    isDue = true;
  });
}

function layersOf(state: unknown, user: string): Layers {
  const entry = state as Partial<Entry> | null;
  return entry?.user === user && Array.isArray(entry.layers) ? entry.layers : [];
}
