/**
 * Files in the local database: unfinished uploads, and copies of what was sent or downloaded.
 *
 * Parts are stored encrypted, as the server has them, and their key is only in the message. Any tab may write them.
 */
import { IrisError } from '../error.js';
import { COPIES_BYTES_MAX, COPIES_MAX, UPLOADS_MAX } from '../limits.js';
import { answer, completion } from '../requests.js';
/** `parts` has bytes by id and number, `copies` a {@link Copy} for each id in `parts`, and `uploads` an {@link Upload} by id. */
export const FILE_STORES = ['parts', 'copies', 'uploads'];
export class FileStore {
    #begin;
    /** `begin` starts a transaction over {@link FILE_STORES}. */
    constructor(begin) {
        this.#begin = begin;
    }
    async part(id, part) {
        return answer(this.#begin('readonly').objectStore('parts').get([id, part]));
    }
    /** Returns the copy of a file as an upload needs it, or undefined unless it has all of its `parts`. */
    async whole(file, parts) {
        const transaction = this.#begin('readonly');
        const [count, copy] = await Promise.all([
            answer(transaction.objectStore('parts').count(partsOf(file.id))),
            answer(transaction.objectStore('copies').get(file.id)),
        ]);
        return copy && count === parts ? { file, parts, sealedSize: copy.bytes } : undefined;
    }
    /** Stores a part. Parts come in ascending order. Only those of an upload have to survive a power cut. */
    async putPart(id, part, bytes, durability) {
        const transaction = this.#begin('readwrite', durability);
        const copies = transaction.objectStore('copies');
        const known = copies.get(id);
        const former = transaction.objectStore('parts').getKey([id, part]);
        former.onsuccess = () => {
            if (former.result !== undefined)
                return;
            transaction.objectStore('parts').put(bytes, [id, part]);
            copies.put({ id, bytes: (known.result?.bytes ?? 0) + bytes.length, usedAt: Date.now() }, id);
        };
        await completion(transaction);
    }
    /** Marks a copy as used, and deletes those that were used longest ago until the others are within the bounds. */
    async use(id) {
        const transaction = this.#begin('readwrite', 'relaxed');
        const done = completion(transaction);
        const uploads = transaction.objectStore('uploads').getAllKeys();
        const all = transaction.objectStore('copies').getAll();
        all.onsuccess = () => {
            const used = all.result.find((copy) => copy.id === id);
            if (used)
                transaction.objectStore('copies').put({ ...used, usedAt: Date.now() }, id);
            const others = all.result.filter((copy) => copy !== used && !uploads.result.includes(copy.id));
            let bytes = used?.bytes ?? 0;
            for (const [at, copy] of others.sort((one, other) => other.usedAt - one.usedAt).entries()) {
                bytes += copy.bytes;
                if (bytes > COPIES_BYTES_MAX || at + 1 >= COPIES_MAX)
                    dropCopy(transaction, copy.id);
            }
        };
        await done;
    }
    /** Deletes the parts of a file, and its upload if it has one. */
    async drop(id) {
        const transaction = this.#begin('readwrite');
        dropCopy(transaction, id);
        transaction.objectStore('uploads').delete(id);
        await completion(transaction);
    }
    /** Returns the unfinished uploads, the oldest first. */
    async uploads() {
        const all = await answer(this.#begin('readonly').objectStore('uploads').getAll());
        return all.sort((one, other) => one.order - other.order);
    }
    /** Returns the number for the next upload, or throws `busy` if there are too many. */
    async nextOrder() {
        const all = await this.uploads();
        if (all.length >= UPLOADS_MAX)
            throw new IrisError('busy', `${UPLOADS_MAX} files wait to be sent: wait for them, or cancel some`, true);
        return (all.at(-1)?.order ?? 0) + 1;
    }
    async putUpload(upload) {
        const transaction = this.#begin('readwrite');
        transaction.objectStore('uploads').put(upload, upload.file.id);
        await completion(transaction);
    }
    /** Ends an upload. Its parts stay as a copy, so that the sender need not download them. */
    async finishUpload(id) {
        const transaction = this.#begin('readwrite');
        transaction.objectStore('uploads').delete(id);
        await completion(transaction);
        await this.use(id);
    }
}
/** Deletes the parts of a file in a transaction that includes {@link FILE_STORES}. */
export function dropCopy(transaction, id) {
    transaction.objectStore('parts').delete(partsOf(id));
    transaction.objectStore('copies').delete(id);
}
function partsOf(id) {
    return IDBKeyRange.bound([id], [id, []]);
}
