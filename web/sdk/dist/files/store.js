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
export class BrowserFileStore {
    #begin;
    /** `begin` starts a transaction over {@link FILE_STORES}. */
    constructor(begin) {
        this.#begin = begin;
    }
    async part(id, part) {
        return answer(this.#begin('readonly').objectStore('parts').get([id, part]));
    }
    async whole(file, parts) {
        const transaction = this.#begin('readonly');
        const [count, copy] = await Promise.all([
            answer(transaction.objectStore('parts').count(partsOf(file.id))),
            answer(transaction.objectStore('copies').get(file.id)),
        ]);
        return copy && count === parts ? { file, parts, sealedSize: copy.bytes } : undefined;
    }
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
    async use(id) {
        const transaction = this.#begin('readwrite', 'relaxed');
        const done = completion(transaction);
        const uploads = transaction.objectStore('uploads').getAllKeys();
        const all = transaction.objectStore('copies').getAll();
        all.onsuccess = () => {
            const used = all.result.find((copy) => copy.id === id);
            if (used)
                transaction.objectStore('copies').put({ ...used, usedAt: Date.now() }, id);
            for (const surplus of surplusCopies(all.result, id, uploads.result))
                dropCopy(transaction, surplus);
        };
        await done;
    }
    async drop(id) {
        const transaction = this.#begin('readwrite');
        dropCopy(transaction, id);
        transaction.objectStore('uploads').delete(id);
        await completion(transaction);
    }
    async uploads() {
        const all = await answer(this.#begin('readonly').objectStore('uploads').getAll());
        return all.sort((one, other) => one.order - other.order);
    }
    async nextOrder() {
        return orderAfter(await this.uploads());
    }
    async putUpload(upload) {
        const transaction = this.#begin('readwrite');
        transaction.objectStore('uploads').put(upload, upload.file.id);
        await completion(transaction);
    }
    async finishUpload(id) {
        const transaction = this.#begin('readwrite');
        transaction.objectStore('uploads').delete(id);
        await completion(transaction);
        await this.use(id);
    }
}
/** Returns the ids of the copies that are beyond the bounds. The one that is `used` now stays, and so do those of `uploads`. */
export function surplusCopies(copies, used, uploads) {
    const others = copies.filter(({ id }) => id !== used && !uploads.includes(id)).sort((one, other) => other.usedAt - one.usedAt);
    const surplus = [];
    let bytes = copies.find(({ id }) => id === used)?.bytes ?? 0;
    for (const [at, copy] of others.entries()) {
        bytes += copy.bytes;
        if (bytes > COPIES_BYTES_MAX || at + 1 >= COPIES_MAX)
            surplus.push(copy.id);
    }
    return surplus;
}
/** Returns the number for an upload that follows these, or throws `busy` if there are too many. */
export function orderAfter(uploads) {
    if (uploads.length >= UPLOADS_MAX)
        throw new IrisError('busy', `${UPLOADS_MAX} files wait to be sent: wait for them, or cancel some`, true);
    return (uploads.at(-1)?.order ?? 0) + 1;
}
/** Deletes the parts of a file in a transaction that includes {@link FILE_STORES}. */
export function dropCopy(transaction, id) {
    transaction.objectStore('parts').delete(partsOf(id));
    transaction.objectStore('copies').delete(id);
}
function partsOf(id) {
    return IDBKeyRange.bound([id], [id, []]);
}
