/** Receipts that came while this page was away. */

import type { App } from './app.js';
import type { Chat } from './chat.js';

/** Asks how far the others are with the user's last message. */
export async function lookAtMarks(app: App, chat: Chat): Promise<void> {
  const seq = chat.timeline.items.findLast(({ type, from, sending }) => type === 'message' && from === app.user && !sending)?.seq;
  if (seq === undefined || seq <= chat.readByOthers.value || chat.standing.value !== 'member') return;
  try {
    const { by, delivered, read, members } = await app.iris.receipts(chat.target, seq);
    const [first] = by;
    const isChanged = chat.isGroup
      ? chat.marks(delivered >= members ? seq : 0, read >= members ? seq : 0)
      : first !== undefined && chat.marks(first.delivered, first.read);
    if (isChanged) app.remember(chat);
  } catch {
    // Shown or not: nobody asked for it.
  }
}
