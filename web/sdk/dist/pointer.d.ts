/** References to messages in commands. */
import type { ItemHead } from './items.js';
/** A message that a command is about: `from` and `id`, or the `outbox_number` of an unsent one. An `Item` or a `message` will do. */
export type MessagePointer = Partial<Pick<ItemHead, 'from' | 'id' | 'outbox_number' | 'sending'>>;
/** Returns only the fields that name the message. An unsent one is named by its number, because its id can still change. */
export declare function pointerOf({ from, id, outbox_number, sending }: MessagePointer): MessagePointer;
