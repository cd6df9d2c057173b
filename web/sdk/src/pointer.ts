/** References to messages in commands. */

import { IrisError } from './error.js';
import type { ItemHead } from './items.js';

/** A message that a command is about: `from` and `id`, or the `outbox_number` of an unsent one. An `Item` or a `message` will do. */
export type MessagePointer = Partial<Pick<ItemHead, 'from' | 'id' | 'outbox_number' | 'sending'>>;

/** Returns only the fields that name the message. An unsent one is named by its number, because its id can still change. */
export function pointerOf({ from, id, outbox_number, sending }: MessagePointer): MessagePointer {
  if (outbox_number !== undefined && (sending !== undefined || id === undefined)) return { outbox_number };
  if (from !== undefined && id !== undefined) return { from, id };
  throw new IrisError('bad_command', 'a message is named by from and id, or by outbox_number');
}
