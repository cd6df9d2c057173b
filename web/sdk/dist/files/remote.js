/** Files on the server, over HTTP. A request is repeated until it has a definite answer. */
import { IrisError } from '../error.js';
import { FILE_PROGRESS_MS_MIN, FILE_REQUESTS_MAX, FILE_RETRY_MS_MAX, FILE_RETRY_MS_MIN } from '../limits.js';
import { request } from './request.js';
export class Remote {
    #base;
    #fetch;
    #running = 0;
    #queue = [];
    /** `url` is that of the WebSocket. The same server has the files. */
    constructor(url, fetch) {
        this.#base = url;
        this.#fetch = fetch;
    }
    /** Returns the numbers of the parts that the server has. */
    async parts(exchange) {
        const bytes = await this.#request(exchange, '', { body: undefined, progress: () => undefined });
        return JSON.parse(new TextDecoder().decode(bytes)).parts;
    }
    /** `progress` is called now and then with the bytes of the part that have gone. */
    async put(exchange, part, bytes, progress) {
        await this.#request(exchange, `/${part}`, { body: bytes, progress: spaced(progress) });
    }
    get(exchange, part, progress) {
        return this.#request(exchange, `/${part}`, { body: undefined, progress: spaced(progress) });
    }
    async #request(exchange, path, load) {
        for (let pause = FILE_RETRY_MS_MIN;; pause = Math.min(2 * pause, FILE_RETRY_MS_MAX)) {
            try {
                return await unless(exchange.signal, () => this.#inTurn(() => this.#attempt(exchange, path, load)));
            }
            catch (error) {
                if (exchange.signal.aborted)
                    throw cancelled();
                if (error instanceof IrisError && !error.retryable)
                    throw error;
                exchange.ticket = undefined;
                exchange.waits();
                await sleep(Math.max(pause, error instanceof IrisError ? error.retryAfterMs : 0), exchange.signal);
            }
        }
    }
    async #attempt(exchange, path, load) {
        const { id, signal } = exchange;
        exchange.ticket ??= await unless(signal, () => exchange.askTicket());
        const { ticket } = exchange;
        const url = new URL(`/files/${id}${path}`, new URL(this.#base, globalThis.location?.href)).href.replace(/^ws/, 'http');
        const response = await unless(signal, () => request({ ...load, url, ticket, signal }, this.#fetch));
        if (!response.ok)
            throw await refusalOf(response);
        return new Uint8Array(await response.arrayBuffer());
    }
    /** Runs requests in the order of their arrival, so that a small file waits for single parts of a large one, not for all. */
    async #inTurn(work) {
        if (this.#running < FILE_REQUESTS_MAX)
            this.#running += 1;
        else
            await new Promise((resolve) => this.#queue.push(resolve));
        try {
            return await work();
        }
        finally {
            const next = this.#queue.shift();
            if (next)
                next();
            else
                this.#running -= 1;
        }
    }
}
/** Returns a function that passes a report on if the one before, or the start, is long enough ago. */
function spaced(progress) {
    let last = performance.now();
    return (bytes) => {
        if (performance.now() < last + FILE_PROGRESS_MS_MIN)
            return;
        last = performance.now();
        progress(bytes);
    };
}
async function refusalOf(response) {
    const { status, headers } = response;
    const { error, message } = (await response.json().catch(() => ({})));
    if (error === 'no_part')
        return new IrisError('file_gone', 'the server lacks a part of the file: ask its sender to send it again');
    // After 401 the next attempt has a new ticket. The others come from a busy server, or from a proxy while it restarts.
    const isTemporary = [401, 408, 429, 502, 503, 504].includes(status);
    const retryAfterMs = Math.min(1_000 * Number(headers.get('Retry-After')) || 0, FILE_RETRY_MS_MAX);
    return new IrisError(error ?? 'unavailable', message ?? `a request for a file was answered with the status ${status}`, isTemporary, retryAfterMs);
}
export function cancelled() {
    return new IrisError('cancelled', 'the transfer was cancelled');
}
/** Returns the result of `work`, or throws `cancelled` as soon as the signal is aborted. */
function unless(signal, work) {
    if (signal.aborted)
        return Promise.reject(cancelled());
    return new Promise((resolve, reject) => {
        const abort = () => reject(cancelled());
        signal.addEventListener('abort', abort);
        void work().then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
    });
}
async function sleep(ms, signal) {
    let timer;
    const elapsed = () => new Promise((resolve) => (timer = setTimeout(resolve, ms)));
    await unless(signal, elapsed).finally(() => clearTimeout(timer));
}
