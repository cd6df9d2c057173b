/** Pictures and files: encrypted on the device, stored by the server in parts, and named by a message. */
import { bytesOf, hexadecimalOf } from './bytes.js';
import { IrisError } from './error.js';
import { asPicture, open, read, seal } from './files/cipher.js';
import { removeMetadata } from './files/metadata.js';
import { cancelled } from './files/remote.js';
import { transferOf } from './files/uploader.js';
import { FILE_PART_BYTES, THUMBNAIL_BYTES_MAX } from './limits.js';
import { checkSend } from './machine.js';
import { pointerOf } from './pointer.js';
import { wellFormed } from './text.js';
/** Uploads and downloads. Texts never wait for them. */
export class Files {
    #store;
    #remote;
    #call;
    #closed;
    /** The end of the last encryption. Each waits for the one before, so that files keep their order. */
    #sealed = Promise.resolve();
    /** @internal */
    constructor(store, remote, call, closed) {
        this.#store = store;
        this.#remote = remote;
        this.#call = call;
        this.#closed = closed;
    }
    /**
     * Sends a file of at most 100 MiB, connected or not. When it resolves, the encrypted file is in the local database. The upload
     * goes on by itself, also after a reload, and reports by `transfer` notices. Then its message enters the outbox.
     *
     * @throws `file_too_large`, `file_unreadable`, `busy` with 32 unfinished uploads, `cancelled`, or `database_failed` without space.
     */
    async upload(given, { signal } = {}) {
        const stored = this.#sealed.then(() => this.#storeUpload(given, signal));
        this.#sealed = stored.catch(() => undefined);
        const upload = await stored;
        await this.#call('uploads', {});
        if (signal?.aborted)
            await this.cancel(upload.file.id);
        return transferOf(upload);
    }
    /**
     * Returns a copy of a picture or video without its location and other metadata. Pixels and orientation stay. The format is
     * recognised by the bytes, and any other file is returned itself.
     *
     * @throws `metadata_unremovable` if a location could remain, `file_too_large` or `file_unreadable`.
     */
    withoutMetadata(blob) {
        return removeMetadata(blob);
    }
    /** Returns the uploads of all tabs that have not ended, the oldest first. */
    uploads() {
        return this.#call('uploads', {});
    }
    /** Ends an upload, unless its message is in the outbox already. */
    async cancel(id) {
        await this.#call('cancelUpload', { id });
    }
    /** Continues an upload that has failed, with the parts that the server lacks. */
    async resume(id) {
        await this.#call('resumeUpload', { id });
    }
    /**
     * Returns the file of a message, from the local copy or the server, after checking its hash. Waits while there is no connection.
     * Its type is `application/octet-stream`, unless it is audio or video, or its bytes are JPEG, PNG, WebP or GIF.
     *
     * @throws `file_damaged`, `file_gone` or `cancelled`.
     */
    async download(place, { file }, options = {}) {
        if (!file)
            throw new IrisError('bad_command', 'the message has no file');
        const { id, size } = file;
        const controller = new AbortController();
        const abort = () => controller.abort();
        const signals = options.signal ? [options.signal, this.#closed] : [this.#closed];
        if (signals.some(({ aborted }) => aborted))
            throw cancelled();
        for (const signal of signals)
            signal.addEventListener('abort', abort);
        const exchange = { id, signal: controller.signal, askTicket: () => this.#call('ticket', { place, id }), waits: () => undefined };
        try {
            return await open(file, async (part) => {
                const progress = (bytes) => options.onProgress?.(Math.min(size, part * FILE_PART_BYTES + bytes), size);
                const bytes = await this.#part(exchange, part, progress);
                progress(bytes.length);
                return bytes;
            });
        }
        catch (error) {
            if (error instanceof IrisError && ['file_damaged', 'file_gone'].includes(error.code))
                await this.#store.drop(id);
            throw error;
        }
        finally {
            for (const signal of signals)
                signal.removeEventListener('abort', abort);
            await this.#store.use(id).catch(() => undefined);
        }
    }
    /** Returns the small picture that a message carries, if it is JPEG, PNG, WebP or GIF. */
    thumbnail({ thumbnail }) {
        return thumbnail === undefined ? undefined : asPicture(bytesOf(thumbnail));
    }
    async #part(exchange, part, progress) {
        if (exchange.signal.aborted)
            throw cancelled();
        const copy = await this.#store.part(exchange.id, part);
        if (copy)
            return copy;
        const bytes = await this.#remote.get(exchange, part, progress);
        // Without space for a copy the download works all the same.
        await this.#store.putPart(exchange.id, part, bytes, 'relaxed').catch(() => undefined);
        return bytes;
    }
    async #storeUpload(given, signal) {
        const { blob, text, reply_to, forwarded, ref } = given;
        const target = 'to' in given ? { to: given.to } : { group: given.group };
        const message = { ...(text && { text: wellFormed(text) }), ...(reply_to && { reply_to: pointerOf(reply_to) }), ...(forwarded && { forwarded }), ref };
        const details = await detailsOf(given);
        const order = await this.#store.nextOrder();
        let id;
        try {
            const sealed = await seal(blob, wellFormed(given.name ?? blob.name ?? ''), (file, part, bytes) => {
                id = file;
                if (signal?.aborted)
                    throw cancelled();
                return this.#store.putPart(file, part, bytes, 'strict');
            });
            const upload = { ...sealed, file: { ...sealed.file, ...details }, target, message, order };
            checkSend({ ...target, ...message, file: upload.file });
            if (signal?.aborted)
                throw cancelled();
            await this.#store.putUpload(upload);
            return upload;
        }
        catch (error) {
            if (id !== undefined)
                await this.#store.drop(id).catch(() => undefined);
            throw error;
        }
    }
}
/** Returns the optional fields of a file, in whole numbers. */
async function detailsOf({ width, height, duration_ms, thumbnail }) {
    if (thumbnail && thumbnail.size > THUMBNAIL_BYTES_MAX)
        throw new IrisError('bad_command', `thumbnail: at most ${THUMBNAIL_BYTES_MAX} bytes`);
    return {
        ...(width && { width: Math.round(width) }),
        ...(height && { height: Math.round(height) }),
        ...(duration_ms && { duration_ms: Math.round(duration_ms) }),
        ...(thumbnail && { thumbnail: hexadecimalOf(await read(thumbnail)) }),
    };
}
