/** Sends stored uploads to the server, and then their messages to the outbox. It runs in the tab that leads. */
import { asIrisError, IrisError } from '../error.js';
import { FILE_PART_BYTES, UPLOAD_ROUNDS_MAX } from '../limits.js';
/** The files of one conversation go one after the other, so that their messages keep their order. */
export class Uploader {
    #options;
    #tasks = new Map();
    /** The end of the last change of the tasks. Each waits for the one before, so that none works on rows that are outdated. */
    #changed = Promise.resolve();
    #isStopped = false;
    constructor(options) {
        this.#options = options;
    }
    /** Takes up the uploads that any tab has stored, and returns all that have not ended. */
    load() {
        return this.#change(async () => {
            for (const upload of await this.#options.store.uploads()) {
                if (this.#tasks.has(upload.file.id))
                    continue;
                const task = { upload, transfer: transferOf(upload), run: undefined };
                this.#tasks.set(upload.file.id, task);
                this.#options.tell(task.transfer);
            }
            this.#startNext();
            return [...this.#tasks.values()].map(({ transfer }) => transfer);
        });
    }
    /** Continues an upload that has failed. */
    resume(id) {
        return this.#change(async () => {
            const task = this.#tasks.get(id);
            if (task?.transfer.state !== 'failed')
                return;
            const { error: _, ...upload } = task.upload;
            await this.#options.store.putUpload(upload);
            task.upload = upload;
            task.transfer = transferOf(upload);
            this.#options.tell(task.transfer);
            this.#startNext();
        });
    }
    /** Ends an upload and deletes its parts, unless its message is in the outbox already. */
    cancel(id) {
        return this.#change(async () => {
            const task = this.#tasks.get(id);
            if (!task)
                return;
            task.run?.controller.abort();
            await task.run?.ended;
            if (task.transfer.state === 'done')
                return;
            this.#tasks.delete(id);
            await this.#options.store.drop(id);
            this.#update(task, { state: 'cancelled' });
            this.#startNext();
        });
    }
    /** Leaves the uploads to the next tab that leads. */
    stop() {
        this.#isStopped = true;
        for (const { run } of this.#tasks.values())
            run?.controller.abort();
    }
    #change(work) {
        const result = this.#changed.then(work);
        this.#changed = result.catch(() => undefined);
        return result;
    }
    #startNext() {
        const busy = new Set();
        for (const task of this.#tasks.values()) {
            const conversation = keyOf(task.upload.target);
            if (this.#isStopped || busy.has(conversation) || ['failed', 'done'].includes(task.transfer.state))
                continue;
            busy.add(conversation);
            if (task.run)
                continue;
            const controller = new AbortController();
            task.run = { controller, ended: this.#run(task, controller.signal) };
        }
    }
    async #run(task, signal) {
        const { store, send, isSent } = this.#options;
        const { id } = task.upload.file;
        let end;
        try {
            if (!(await isSent(task.upload)))
                await this.#sendParts(task, signal);
            if (signal.aborted)
                return;
            const number = await send(task.upload);
            this.#update(task, { state: 'done', done: task.transfer.size, number });
            end = async () => {
                await store.finishUpload(id);
                this.#tasks.delete(id);
            };
        }
        catch (thrown) {
            if (signal.aborted)
                return;
            const error = asIrisError(thrown).plain();
            task.upload = { ...task.upload, error };
            this.#update(task, { state: 'failed', error });
            end = async () => {
                if (this.#tasks.has(id))
                    await store.putUpload(task.upload);
            };
        }
        task.run = undefined;
        // If the database fails, the next start repeats the upload's last step, which does no harm.
        this.#change(end).catch(() => undefined);
        this.#startNext();
    }
    /** Resolves when the server lists all parts. */
    async #sendParts(task, signal) {
        const { store, remote, askTicket } = this.#options;
        const { file, parts, sealedSize } = task.upload;
        const exchange = { id: file.id, signal, askTicket: () => askTicket(task.upload), waits: () => this.#update(task, { state: 'waiting' }) };
        for (let round = 0; round < UPLOAD_ROUNDS_MAX; round += 1) {
            // A ticket outlives an upload that the server drops. A new one begins the upload again in that case.
            exchange.ticket = undefined;
            const present = new Set(await remote.parts(exchange));
            const missing = Array.from({ length: parts }, (_, part) => part).filter((part) => !present.has(part));
            if (missing.length === 0)
                return;
            for (const [at, part] of missing.entries()) {
                const before = (parts - missing.length + at) * FILE_PART_BYTES;
                const progress = (bytes) => this.#update(task, { state: 'running', done: Math.floor(file.size * Math.min(1, (before + bytes) / sealedSize)) });
                progress(0);
                const bytes = await store.part(file.id, part);
                if (!bytes)
                    throw new IrisError('file_damaged', 'the browser has lost a part of the file: cancel it, and send it again');
                await remote.put(exchange, part, bytes, progress);
            }
        }
        throw new IrisError('unavailable', 'the server does not keep the parts of the file: resume the upload later');
    }
    #update(task, change) {
        task.transfer = { ...task.transfer, ...change };
        this.#options.tell(task.transfer);
    }
}
export function transferOf({ target, file, message: { text }, error }) {
    const { id, name, type, size } = file;
    return { ...target, id, name, type, size, done: 0, ...(text && { text }), ...(error ? { state: 'failed', error } : { state: 'waiting' }) };
}
function keyOf(target) {
    return 'to' in target ? `u:${target.to}` : `g:${target.group}`;
}
