/** The pinned messages of a chat. The server has their list, and the device's timeline their present texts. */

import type { Iris, MessageItem } from '@iris/sdk';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { announce } from './voice.js';
import { t } from './words.js';

/** Pins in one chat, as the server says. A further one takes the place of the oldest. */
export const PINS_MAX = 16;

/** Keeps `chat.pins` up to date, until the returned function is called. Unless the page `isLive`, it goes by the last list. */
export function followPins(app: App, chat: Chat, isLive: boolean): () => void {
  const { iris } = app;
  let reads = 0;
  const resolve = async (): Promise<void> => {
    const read = ++reads;
    const items = await Promise.all(chat.pinList.map((pin) => messageAt(iris, chat, pin)));
    if (read === reads) chat.pins.value = items.filter((item) => item !== undefined);
  };
  const list = async (): Promise<void> => {
    if (isLive) chat.pinList = await iris.pins(chat.with);
    await resolve();
  };
  // After a failure the bar shows what it had, and the next connection asks again.
  const quietly = (work: () => Promise<void>): void => void work().catch(() => undefined);
  const ends = [
    iris.notices.on('pin', (change) => app.chatAt(change) === chat && quietly(list)),
    iris.on('gap', () => quietly(list)),
    iris.onNotice('timeline_stale', () => quietly(list)),
    iris.onNotice('timeline_changed', (change) => chat.pinList.length > 0 && app.chatAt(change) === chat && quietly(resolve)),
  ];
  quietly(resolve);
  quietly(list);
  return () => {
    reads += 1;
    for (const end of ends) end();
  };
}

/** Returns the pinned message unless it is deleted or unreadable. The device fetches it if it lacks it. */
async function messageAt(iris: Iris, chat: Chat, { seq, id }: { seq: number; id: string }): Promise<MessageItem | undefined> {
  const { items } = await iris.items(chat.with, { around: { seq }, limit: 1 });
  return items.find((item): item is MessageItem => item.type === 'message' && item.id === id);
}

export async function setPin(app: App, chat: Chat, item: MessageItem, on: boolean): Promise<void> {
  const { done } = await app.iris.pin(chat.with, item, on);
  // The outbox tells of a refusal.
  done.then(
    () => {
      chat.ownPinChanges.value += 1;
      announce(t(on ? 'pins-pinned' : 'pins-unpinned'));
    },
    () => undefined,
  );
}
