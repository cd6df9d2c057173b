/** Reports of messages to the administrators. A report is an ordinary direct message, so the server learns nothing from it. */
import { IrisError } from './error.js';
const RECIPIENTS_MAX = 8;
/** Characters that a report keeps of each of its parts. */
const TEXT_CHARS_MAX = 2_000;
/**
 * Returns the text to send. The reported words are in a block of code that they cannot end, so they make no link or mention, and
 * cannot pass for the comment.
 */
export function reportText({ heading, origin, text, comment }) {
    const fence = '```';
    const quoted = `${cut(origin)}\n\n${cut(text)}`.replaceAll(fence, "'''");
    return [heading, fence, quoted, fence, cut(comment)].join('\n').trimEnd();
}
function cut(text) {
    const characters = [...text];
    return characters.length > TEXT_CHARS_MAX ? `${characters.slice(0, TEXT_CHARS_MAX).join('')}…` : text;
}
/** Asks the server at `socketUrl` for its administrators, and returns those who are not in `leftOut`. */
export async function administrators(send, socketUrl, token, leftOut) {
    const address = new URL('/api/v2/administrators', new URL(socketUrl, globalThis.location?.href).href.replace(/^ws/, 'http')).href;
    const response = await send(address, { headers: { Authorization: `Bearer ${token}` }, redirect: 'error' }).catch(() => undefined);
    const answer = ((await response?.json().catch(() => null)) ?? {});
    if (!response?.ok || !Array.isArray(answer.administrators)) {
        throw new IrisError('unavailable', answer.detail ?? 'the server has not listed its administrators: is it reachable, and new enough?', true);
    }
    return answer.administrators.filter((user) => !leftOut.includes(user)).slice(0, RECIPIENTS_MAX);
}
