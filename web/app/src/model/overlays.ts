/** The menus and views that components have opened over a chat. Back closes them one by one, like all layers. */

import { signal } from '@preact/signals';

export interface Overlay {
  close: () => void;
}

/** From the bottom to the top. */
export const overlays = signal<readonly Overlay[]>([]);
