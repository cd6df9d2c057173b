/** References to messages in commands. */
import type { MessagePointer } from './items.js';
/** Returns only the fields that name the message. An unsent one is named by its number, because its id can still change. */
export declare function pointerOf({ from, id, outbox_number, sending }: MessagePointer): MessagePointer;
