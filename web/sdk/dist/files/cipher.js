/** Encryption of files part by part, by the WebAssembly module. */
import { IrisError } from '../error.js';
import { withEntropy } from '../machine.js';
import { Opener, safeMediaType, Sealer } from '../wasm/iris_client_web.js';
/** Bytes of an id and a key. */
const SEED_BYTES = 48;
/** Encrypts a file under a new key. One part at a time is in memory. */
export async function seal(blob, name, put) {
    const sealer = failingAs('file_too_large', () => withEntropy((seed) => new Sealer(seed, blob.size), SEED_BYTES));
    try {
        const sealed = { sealedSize: 0, parts: 0 };
        let start = 0;
        for (let length = sealer.nextBytes(); length !== undefined; length = sealer.nextBytes()) {
            const plain = await read(blob.slice(start, start + length));
            const part = failingAs('file_unreadable', () => sealer.seal(plain));
            await put(sealer.id(), sealed.parts, part);
            start += length;
            sealed.sealedSize += part.length;
            sealed.parts += 1;
        }
        return { ...sealed, file: JSON.parse(failingAs('bad_command', () => sealer.finish(name, blob.type))) };
    }
    finally {
        sealer.free();
    }
}
/**
 * Decrypts a file, and returns it only if its hash is that of the message.
 *
 * @throws `file_damaged` otherwise.
 */
export async function open(file, partOf) {
    const opener = failingAs('file_damaged', () => new Opener(file.key));
    try {
        const parts = opener.parts();
        const plain = [];
        let type;
        for (let part = 0; part < parts; part += 1) {
            const sealed = await partOf(part);
            const bytes = failingAs('file_damaged', () => opener.open(sealed));
            type ??= safeMediaType(bytes, file.type);
            // A browser can move blobs to its disk.
            plain.push(new Blob([bytes]));
        }
        failingAs('file_damaged', () => opener.finish());
        return new Blob(plain, { type: type ?? '' });
    }
    finally {
        opener.free();
    }
}
/** Returns the number of a file's encrypted parts. */
export function countParts(file) {
    const opener = failingAs('file_damaged', () => new Opener(file.key));
    try {
        return opener.parts();
    }
    finally {
        opener.free();
    }
}
/** Returns the bytes as a picture, or undefined unless they are JPEG, PNG, WebP or GIF. */
export function asPicture(bytes) {
    const type = safeMediaType(bytes, 'image/png');
    return type.startsWith('image/') ? new Blob([bytes], { type }) : undefined;
}
export async function read(blob) {
    try {
        return new Uint8Array(await blob.arrayBuffer());
    }
    catch {
        throw new IrisError('file_unreadable', 'the file cannot be read: it is a folder, or was changed or moved since it was chosen');
    }
}
/** Runs a call of the module, which throws a sentence. */
function failingAs(code, call) {
    try {
        return call();
    }
    catch (error) {
        throw new IrisError(code, String(error));
    }
}
