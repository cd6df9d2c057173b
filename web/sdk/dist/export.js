/** Exports. The WebAssembly module decides what to read and writes the ZIP file, and this file serves its requests. */
import { placeOf } from './commands.js';
import { asIrisError, IrisError } from './error.js';
import { read } from './files/cipher.js';
import { cancelled } from './files/remote.js';
import { FILE_PART_BYTES } from './limits.js';
import { Exporter } from './wasm/iris_client_web.js';
/** Errors that end the export, because they are of this device and not of one file. */
const FATAL = ['cancelled', 'closed', 'database_failed'];
const NO_BYTES = new Uint8Array();
export async function runExport(source, destination, options) {
    const { place, language = 'en', account } = options;
    const exporter = new Exporter(JSON.stringify({ user: source.user, now: Date.now(), language, place: place && placeOf(place), account }));
    const writer = destination.getWriter();
    const signal = AbortSignal.any(options.signal ? [options.signal, source.closed] : [source.closed]);
    try {
        const progress = await serve(exporter, source, writer, { ...options, signal });
        await writer.close().catch(failWriting);
        return progress;
    }
    catch (error) {
        // A stream that has failed itself cannot be aborted.
        await writer.abort(error).catch(() => undefined);
        throw error;
    }
    finally {
        exporter.free();
        writer.releaseLock();
    }
}
async function serve(exporter, source, writer, options) {
    const { signal } = options;
    /** The part of the open file that is not read yet. */
    let rest = new Blob();
    let answer;
    let bytes = NO_BYTES;
    for (;;) {
        if (signal.aborted)
            throw cancelled();
        const request = JSON.parse(exporter.step(JSON.stringify(answer ?? null), bytes));
        answer = undefined;
        bytes = NO_BYTES;
        if ('done' in request)
            return request.done;
        if ('failed' in request)
            throw new IrisError(request.failed.code, request.failed.message);
        if ('ask' in request) {
            answer = await unlessAborted(ask(source.call, request.ask), signal);
        }
        else if ('names' in request) {
            answer = await unlessAborted(Promise.resolve(options.names?.(request.names)), signal);
        }
        else if ('open' in request) {
            const opened = await source.files.download(request.open.place, request.open, { signal }).catch(reasonOf);
            if (typeof opened === 'string')
                answer = opened;
            else
                rest = opened;
        }
        else if ('read' in request) {
            // A browser that has no room for a blob fails only when the blob is read.
            bytes = await read(rest.slice(0, FILE_PART_BYTES)).catch(() => Promise.reject(noRoom()));
            rest = rest.slice(bytes.length);
        }
        else {
            const written = exporter.takeBytes();
            if (written.length > 0)
                await writer.write(written).catch(failWriting);
            options.onProgress?.(request.write);
        }
    }
}
/** Runs a command, and returns the event that answers it, which may be `error`. */
async function ask(call, request) {
    const [command = '', fields = {}] = Object.entries(request)[0] ?? [];
    try {
        return command === 'losses' ? { losses: await call('losses', {}) } : (await call('ask', { command, fields }))[0];
    }
    catch (error) {
        return { error: { name: reasonOf(error) } };
    }
}
/** Returns the name of an error that the export notes. Throws the others. */
function reasonOf(error) {
    const { code } = asIrisError(error);
    if (FATAL.includes(code))
        throw error;
    return code;
}
function unlessAborted(work, signal) {
    return new Promise((resolve, reject) => {
        const abort = () => reject(cancelled());
        signal.addEventListener('abort', abort);
        work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
    });
}
function noRoom() {
    return new IrisError('no_room', 'there is no room for the export: make room, or choose another place; no message is lost');
}
function failWriting(error) {
    // A browser names the error, and Node gives it a code.
    const { name, code } = Object(error);
    if (name === 'QuotaExceededError' || ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(code ?? ''))
        throw noRoom();
    throw new IrisError('file_unwritable', `the export cannot be written: ${asIrisError(error).message}`);
}
