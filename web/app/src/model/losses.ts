/** Gives each chat what a restore of the server has lost for good: own messages, and removals of members. */

import { batch } from '@preact/signals';
import type { App } from './app.js';
import type { Chat } from './chat.js';

/** Reads the losses now, and again whenever they change. */
export function followLosses(app: App): void {
  let reads = 0;
  const read = async (): Promise<void> => {
    const number = ++reads;
    const { lost, brought_back } = await app.iris.losses();
    if (number !== reads) return;
    batch(() => {
      // A group that the server has lost altogether is in no list of conversations.
      for (const message of lost) {
        const chat = 'with' in message ? app.chatWith(message.with) : app.chatIn(message.group);
        chat.conversation ??= message.conversation;
      }
      for (const chat of app.chats.value.values()) {
        chat.lost.value = lost.filter((loss) => belongsTo(chat, loss));
        chat.broughtBack.value = brought_back.filter((loss) => belongsTo(chat, loss));
      }
    });
  };
  const update = (): void => void app.run(read);
  for (const name of ['lost', 'brought_back', 'loss_ended'] as const) app.iris.onNotice(name, update);
  update();
}

function belongsTo(chat: Chat, loss: { with: string } | { group: string }): boolean {
  return 'with' in loss ? loss.with === chat.user : loss.group === chat.group;
}
