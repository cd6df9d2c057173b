/** The id of a bot's answer, which is the same whenever the same message is answered. */
import type { Message } from './events.js';
/** The fields of a message that its answer needs. */
export type Answered = Pick<Message, 'conversation' | 'from' | 'id' | 'sent_at' | 'to' | 'group'>;
/**
 * Returns a UUID version 7 with the time of the message, and a hash in place of random bits. The hash leaves out `seq`, which a
 * restore of the server can change. The SDK for Python makes the same ids.
 */
export declare function answerId({ conversation, from, id, sent_at }: Answered, part: number): Promise<string>;
