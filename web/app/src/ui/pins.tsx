/** The bar with the last pinned message, and the list of all. */

import type { MessageItem } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { displayName } from '../model/directory.js';
import { shortTime } from '../model/format.js';
import { lineOf } from '../model/items.js';
import { followPins, setPin } from '../model/pins.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { Dialog, IconButton } from './parts.js';

interface Props {
  app: App;
  chat: Chat;
}

export function PinBar({ app, chat }: Props): JSX.Element | null {
  const [isListing, setListing] = useState(false);
  const isLive = app.state.value.status === 'live';
  const isMember = chat.standing.value === 'member';
  const hasMessages = chat.lastSeq.value > 0;
  useEffect(() => (isMember && hasMessages ? followPins(app, chat, isLive) : undefined), [isLive, isMember, hasMessages, chat.lastChange.value, chat.ownPinChanges.value]);
  // Nothing follows the deletions in a chat that is not open.
  const forget = (): void => {
    chat.pins.value = [];
  };
  useEffect(() => forget, [chat]);
  const pins = isMember ? chat.pins.value : [];
  const [last] = pins;
  if (!last) return null;
  return (
    <section class="pin-bar" aria-label={t('pins-title')}>
      <button type="button" class="pin-line" onClick={() => show(chat, last)}>
        <Icon name="pin" size={16} />
        <span dir="auto">{textOf(app, chat, last)}</span>
      </button>
      {pins.length > 1 && (
        <button type="button" class="link" onClick={() => setListing(true)}>
          {t('pins-all', { count: pins.length })}
        </button>
      )}
      {isListing && <PinList app={app} chat={chat} close={() => setListing(false)} />}
    </section>
  );
}

function PinList({ app, chat, close }: Props & { close: () => void }): JSX.Element {
  const choose = (item: MessageItem): void => {
    close();
    show(chat, item);
  };
  return (
    <Dialog title={t('pins-title')} close={close}>
      <ul class="pin-list">
        {chat.pins.value.map((item) => (
          <li key={item.key}>
            <button type="button" class="pick" onClick={() => choose(item)}>
              <small>
                {displayName(item.from)} · {shortTime(item.sent_at)}
              </small>
              <span dir="auto">{textOf(app, chat, item)}</span>
            </button>
            {chat.mayDescribe && chat.isWritable && <IconButton icon="close" label={t('pins-unpin')} onClick={() => void app.run(() => setPin(app, chat, item, false))} />}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

function textOf(app: App, chat: Chat, item: MessageItem): string {
  return chat.folds(item.from) ? t('blocks-folded') : lineOf(item, app.user);
}

function show(chat: Chat, { key }: MessageItem): void {
  chat.timeline.go({ to: 'item', item: key, takesFocus: true });
}
