/** Takes files that are dropped anywhere on the page for the open chat. */

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';

export function DropZone({ app, chat }: { app: App; chat: Chat }): JSX.Element | null {
  // The pointer enters an element before it leaves the former one, so it is over the page while this is above 0.
  const [depth, setDepth] = useState(0);
  useEffect(() => {
    const follow = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      // Otherwise the browser would open the file in place of Iris.
      event.preventDefault();
      if (event.type === 'dragenter') setDepth((former) => former + 1);
      if (event.type === 'dragleave') setDepth((former) => Math.max(0, former - 1));
      if (event.type !== 'drop') return;
      setDepth(0);
      void chat.offer.add(app, [...event.dataTransfer.files]);
    };
    const listening = new AbortController();
    for (const name of ['dragenter', 'dragover', 'dragleave', 'drop'] as const) addEventListener(name, follow, { signal: listening.signal });
    return () => listening.abort();
  }, [app, chat]);
  if (depth === 0) return null;
  return (
    <div class="drop-zone">
      <Icon name="download" size={36} />
      <p>{t('chat-drop', { name: chat.name.value })}</p>
    </div>
  );
}
