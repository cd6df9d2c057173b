/** References to messages in commands. */
import { IrisError } from './error.js';
/** Returns only the fields that name the message. An unsent one is named by its number, because its id can still change. */
export function pointerOf({ from, id, outbox_number, sending }) {
    if (outbox_number !== undefined && (sending !== undefined || id === undefined))
        return { outbox_number };
    if (from !== undefined && id !== undefined)
        return { from, id };
    throw new IrisError('bad_command', 'a message is named by from and id, or by outbox_number');
}
