/** One HTTP request for a file. It ends when it makes no progress, however long it takes otherwise. */
import { FILE_BYTES_PER_SECOND_MIN, FILE_PART_BYTES, FILE_STALL_MS_MAX } from '../limits.js';
/** No answer is longer than a part. The rest is room for what its encryption adds. */
const BODY_BYTES_MAX = 2 * FILE_PART_BYTES;
/** Returns the answer with its whole body. `custom` is the application's own `fetch`, if it has one. */
export async function request(given, custom) {
    const { url, ticket, body, progress } = given;
    const stalled = new AbortController();
    const startedAt = performance.now();
    let timer;
    // An application's own `fetch` may ignore the signal, and the timer would then keep Node from ending.
    const abort = () => {
        clearTimeout(timer);
        stalled.abort();
    };
    // The system reports bytes as sent when they are in its buffers, which may hold a whole part.
    const waitFor = (sent) => {
        const drainedAt = startedAt + (1_000 * sent) / FILE_BYTES_PER_SECOND_MIN;
        clearTimeout(timer);
        timer = setTimeout(abort, FILE_STALL_MS_MAX + Math.max(0, drainedAt - performance.now()));
    };
    const moved = (bytes) => {
        waitFor(body ? bytes : 0);
        progress(bytes);
    };
    given.signal.addEventListener('abort', abort);
    try {
        // Only XMLHttpRequest tells the progress of an upload in all browsers.
        if (body && !custom && typeof XMLHttpRequest !== 'undefined') {
            waitFor(0);
            return await put({ ...given, signal: stalled.signal, progress: moved });
        }
        waitFor(body?.length ?? 0);
        const init = { headers: { Authorization: `Bearer ${ticket}` }, signal: stalled.signal, credentials: 'omit', redirect: 'error' };
        const response = await (custom ?? fetch)(url, body ? { ...init, method: 'PUT', body } : { ...init, method: 'GET' });
        return await withBody(response, response.ok && !body ? moved : () => waitFor(0));
    }
    finally {
        clearTimeout(timer);
        given.signal.removeEventListener('abort', abort);
    }
}
function put({ url, ticket, body, signal, progress }) {
    return new Promise((resolve, reject) => {
        const upload = new XMLHttpRequest();
        upload.open('PUT', url);
        upload.setRequestHeader('Authorization', `Bearer ${ticket}`);
        upload.upload.onprogress = ({ loaded }) => progress(loaded);
        upload.onloadend = () => {
            const { status, responseText } = upload;
            if (status < 200 || status > 599)
                reject(new TypeError('the request for a file has no answer'));
            else
                resolve(new Response(responseText || null, { status, headers: { 'Retry-After': upload.getResponseHeader('Retry-After') ?? '' } }));
        };
        signal.addEventListener('abort', () => upload.abort());
        upload.send(body);
    });
}
/** Reads the body of a response as it comes, and returns a response that has all of it. */
async function withBody(response, progress) {
    const reader = response.body?.getReader();
    if (!reader)
        return response;
    const chunks = [];
    let bytes = 0;
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
        chunks.push(read.value);
        bytes += read.value.length;
        if (bytes > BODY_BYTES_MAX) {
            await reader.cancel();
            throw new TypeError('the answer is longer than a part of a file');
        }
        progress(bytes);
    }
    return new Response(bytes > 0 ? new Blob(chunks) : null, response);
}
