/** The id of a bot's answer, which is the same whenever the same message is answered. */
import { hexadecimalOf } from './bytes.js';
/**
 * Returns a UUID version 7 with the time of the message, and a hash in place of random bits. The hash leaves out `seq`, which a
 * restore of the server can change. The SDK for Python makes the same ids.
 */
export async function answerId({ conversation, from, id, sent_at }, part) {
    const name = new TextEncoder().encode(`answer ${part} to ${conversation} ${from} ${id}`);
    const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', name));
    const bits = new DataView(hash.buffer);
    bits.setUint8(0, 0x70 | (bits.getUint8(0) & 0x0f));
    bits.setUint8(2, 0x80 | (bits.getUint8(2) & 0x3f));
    const digits = sent_at.toString(16).padStart(12, '0') + hexadecimalOf(hash.subarray(0, 10));
    return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
