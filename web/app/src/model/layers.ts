/** What is open over the list of chats, as entries of the browser's history. */

import { batch } from '@preact/signals';
import type { App, Dialog, Panel, Tool } from './app.js';
import type { Layers } from './navigation.js';
import { overlays } from './overlays.js';

export function layersOf({ open, tool, panel, dialog }: App): Layers {
  const layers = [
    ['chat', open.value?.key ?? 'none'],
    ['tool', tool.value],
    ['panel', panel.value],
    ['dialog', dialog.value],
    ...overlays.value.map((_, at) => ['overlay', String(at)]),
  ];
  return layers.filter(([, value]) => value !== 'none').map((layer) => layer.join(' '));
}

/** Opens and closes, so that exactly these layers are open. An overlay cannot be opened again. */
export function showLayers(app: App, layers: Layers): void {
  const value = (kind: string) => layers.find((layer) => layer.startsWith(`${kind} `))?.slice(kind.length + 1);
  const kept = overlays.value.slice(0, layers.filter((layer) => layer.startsWith('overlay ')).length);
  for (const overlay of overlays.value.slice(kept.length)) overlay.close();
  overlays.value = kept;
  const chat = value('chat');
  app.openChat(chat === undefined ? undefined : app.chatOf(chat));
  batch(() => {
    app.tool.value = (value('tool') ?? 'none') as Tool;
    app.panel.value = (value('panel') ?? 'none') as Panel;
    app.dialog.value = (value('dialog') ?? 'none') as Dialog;
  });
}
