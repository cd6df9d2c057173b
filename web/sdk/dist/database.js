/**
 * The local database of one device, in IndexedDB: outbox, cursor, messages, and entries that the application has not
 * processed.
 *
 * Each list of operations is one transaction with durability `strict`, so it is on the disk when `apply` resolves. All
 * tabs of a browser profile share the database. Only the tab that holds the connection writes the machine's part.
 */
import { IrisError } from './error.js';
import { withOf } from './events.js';
import { SETTLED_KEYS_MAX } from './limits.js';
const LAYOUT = 3;
const STORES = [
    'counters',
    'unsent',
    'settled',
    'messages',
    'targets',
    'readMarks',
    'waiting',
    'failed',
    'sends',
    /** Ids of messages that were received before the server was restored to an earlier state. */
    'former',
];
export class Database {
    #engine;
    /** `former` may have ids. */
    #hasFormer = true;
    constructor(engine) {
        this.#engine = engine;
        // Lets another version of the SDK change the layout.
        engine.onversionchange = () => engine.close();
    }
    /** Opens the database of a device, or creates it. */
    static async open(factory, user, device) {
        const opening = factory.open(databaseName(user, device), LAYOUT);
        opening.onupgradeneeded = () => create(opening.result);
        return new Database(await answer(opening));
    }
    /** Returns the contents for a machine that starts. */
    async restore() {
        const transaction = this.#transaction(STORES, 'readonly');
        const store = (name) => transaction.objectStore(name);
        const [cursor, fingerprint, base, lastNumber, unsent, settled, waiting, targets, readMarks] = await Promise.all([
            answer(store('counters').get('cursor')),
            answer(store('counters').get('fingerprint')),
            answer(store('counters').get('base')),
            answer(store('counters').get('lastNumber')),
            answer(store('unsent').getAll()),
            answer(store('settled').getAll()),
            answer(store('waiting').getAll()),
            entries(store('targets')),
            entries(store('readMarks')),
        ]);
        this.#hasFormer = base !== undefined;
        const undelivered = await Promise.all(waiting.map(async (entry) => {
            if ('event' in entry)
                return entry;
            const found = await answer(store('messages').get([entry.conversation, entry.seq]));
            if (!found)
                throw new IrisError('database_failed', 'an undelivered message is missing');
            return { offset: entry.offset, event: eventOf(found) };
        }));
        return {
            cursor: cursor ?? 0,
            fingerprint: fingerprint ?? null,
            base: base ?? 0,
            last_number: lastNumber ?? 0,
            unsent,
            settled,
            undelivered,
            targets,
            read_marks: readMarks.map(([key, upTo]) => [withFrom(key), upTo]),
        };
    }
    /**
     * Applies all operations in order and durably, or none. Returns the offsets of messages that the database had before the
     * server was restored, ascending.
     */
    async apply(operations) {
        const repeated = [];
        await this.#write((transaction) => {
            for (const operation of operations) {
                applyOne(transaction, operation);
                if (operation.type === 'start_over')
                    this.#hasFormer = true;
                if (operation.type === 'put_received' && this.#hasFormer)
                    skipFormer(transaction, operation, repeated);
            }
        });
        return repeated.sort((one, other) => one - other);
    }
    /** Returns the offset at which the server was last restored to an earlier state. 0: never. */
    async restoredAt() {
        return (await answer(this.#store('counters').get('base'))) ?? 0;
    }
    /** Returns the newest stored entries of a conversation before a `seq`, ascending. */
    async messages(conversation, before, limit) {
        const range = IDBKeyRange.bound([conversation, 0], [conversation, before], false, true);
        const store = this.#store('messages');
        const found = [];
        await eachBackwards(store.openCursor(range, 'prev'), (message) => {
            found.push(plain(message));
            return found.length < limit;
        });
        return found.reverse();
    }
    /** Returns the entries with an offset greater than `after` and up to `upTo`, ascending. */
    async receivedBetween(after, upTo) {
        if (upTo <= after)
            return [];
        const index = this.#store('messages').index('offset');
        return answer(index.getAll(IDBKeyRange.bound(after, upTo, true, false)));
    }
    /** Returns the sends that wait for the server, in the order of acceptance. */
    async unsent() {
        return answer(this.#store('unsent').getAll());
    }
    /** Returns the sends that have failed, in the order of acceptance. */
    async failed() {
        return answer(this.#store('failed').getAll());
    }
    /** Returns a send that has failed. */
    async failedSend(number) {
        return answer(this.#store('failed').get(number));
    }
    /** Removes a send that has failed, and returns it. */
    async takeFailed(number) {
        let found;
        await this.#write((transaction) => {
            const store = transaction.objectStore('failed');
            const request = store.get(number);
            request.onsuccess = () => {
                found = request.result;
                store.delete(number);
            };
        });
        return found;
    }
    /** Returns a send by the key that its tab gave it. */
    async sendOf(key) {
        const store = this.#store('sends');
        return answer(store.index('key').get(key));
    }
    close() {
        this.#engine.close();
    }
    #store(name) {
        return this.#transaction([name], 'readonly').objectStore(name);
    }
    /** Throws if the database was deleted, or the browser has closed it. */
    #transaction(names, mode) {
        try {
            return this.#engine.transaction(names, mode, { durability: 'strict' });
        }
        catch (error) {
            throw new IrisError('database_failed', error instanceof Error ? error.message : String(error));
        }
    }
    #write(work) {
        return new Promise((resolve, reject) => {
            const transaction = this.#transaction(STORES, 'readwrite');
            const failed = () => reject(new IrisError('database_failed', transaction.error?.message ?? 'aborted'));
            transaction.oncomplete = () => resolve();
            transaction.onabort = failed;
            try {
                work(transaction);
            }
            catch (error) {
                transaction.abort();
                throw error;
            }
        });
    }
}
/** Returns the name of a device's database. */
export function databaseName(user, device) {
    return `iris:${user}:${device}`;
}
/** Returns the devices of a user that have a database here. None if the browser does not list databases. */
export async function devicesOf(factory, user) {
    const start = databaseName(user, '');
    const all = (await factory.databases?.().catch(() => undefined)) ?? [];
    return all.flatMap(({ name }) => (name?.startsWith(start) ? name.slice(start.length) : []));
}
/** Deletes a device's database. Resolves when it is gone, or when it will be gone once the last tab has closed it. */
export function deleteDatabase(factory, user, device) {
    const request = factory.deleteDatabase(databaseName(user, device));
    return new Promise((resolve, reject) => {
        request.onsuccess = () => resolve();
        request.onblocked = () => resolve();
        request.onerror = () => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
    });
}
function create(engine) {
    // Stores of another layout, which was never released.
    for (const name of [...engine.objectStoreNames])
        engine.deleteObjectStore(name);
    engine.createObjectStore('counters');
    engine.createObjectStore('unsent', { keyPath: 'number' });
    engine.createObjectStore('settled', { keyPath: 'number' });
    engine.createObjectStore('messages', { keyPath: ['conversation', 'seq'] }).createIndex('offset', 'offset');
    engine.createObjectStore('former');
    engine.createObjectStore('targets');
    engine.createObjectStore('readMarks');
    engine.createObjectStore('waiting', { keyPath: 'offset' });
    engine.createObjectStore('failed', { keyPath: 'unsent.number' });
    engine.createObjectStore('sends', { keyPath: 'number' }).createIndex('key', 'key');
}
function applyOne(transaction, operation) {
    const store = (name) => transaction.objectStore(name);
    switch (operation.type) {
        case 'put_unsent': {
            const { unsent } = operation;
            raise(store('counters'), 'lastNumber', unsent.number);
            store('unsent').put(unsent);
            const key = unsent.ref?.key;
            if (key !== undefined)
                store('sends').put({ number: unsent.number, key, outcome: null });
            break;
        }
        case 'settle':
            settle(transaction, operation.settled);
            break;
        case 'drop_settled':
            store('settled').delete(operation.number);
            break;
        case 'put_sent':
            putEntry(transaction, operation.event);
            break;
        case 'put_received': {
            const { offset, event } = operation;
            const entry = putEntry(transaction, event, offset);
            const waiting = entry ? { offset, conversation: entry.conversation, seq: entry.seq } : { offset, event };
            store('waiting').put(waiting);
            break;
        }
        case 'put_read_mark':
            store('readMarks').put(operation.up_to, keyOf(operation.target));
            break;
        case 'drop_read_mark':
            store('readMarks').delete(keyOf(operation.target));
            break;
        case 'set_shown':
            store('waiting').delete(IDBKeyRange.upperBound(operation.offset));
            break;
        case 'set_cursor':
            store('counters').put(operation.offset, 'cursor');
            store('counters').put(operation.fingerprint, 'fingerprint');
            break;
        case 'start_over':
            startOver(transaction, operation.at);
            break;
    }
}
/** Adds a message or a change of a group to its conversation. Returns undefined for other events. */
function putEntry(transaction, event, offset) {
    const entry = entryOf(event);
    if (!entry)
        return undefined;
    const stored = offset === undefined ? entry : { ...entry, offset };
    transaction.objectStore('messages').put(stored);
    transaction.objectStore('targets').put(withOf(entry), entry.conversation);
    return entry;
}
/**
 * Drops what the server may have lost. Entries that the application has not processed stay whole. Nothing is received
 * before this is committed, so no newer message is dropped.
 */
function startOver(transaction, at) {
    const [messages, waiting] = [transaction.objectStore('messages'), transaction.objectStore('waiting')];
    transaction.objectStore('counters').put(at, 'base');
    transaction.objectStore('readMarks').clear();
    const request = waiting.getAll();
    request.onsuccess = () => {
        for (const entry of request.result) {
            if ('event' in entry)
                continue;
            const found = messages.get([entry.conversation, entry.seq]);
            found.onsuccess = () => {
                if (found.result)
                    waiting.put({ offset: entry.offset, event: eventOf(found.result) });
            };
        }
        waiting.put({ offset: at, event: { restored: {} } });
        rememberIds(transaction);
    };
}
/** Drops all messages but keeps their ids. */
function rememberIds(transaction) {
    const messages = transaction.objectStore('messages');
    const request = messages.openCursor();
    request.onsuccess = () => {
        const cursor = request.result;
        if (cursor) {
            transaction.objectStore('former').put(true, cursor.value.id);
            cursor.continue();
        }
        else {
            messages.clear();
        }
    };
}
/** Removes a message from those that wait for the application if it was received before the server was restored. */
function skipFormer(transaction, { offset, event }, repeated) {
    const entry = entryOf(event);
    if (!entry)
        return;
    const request = transaction.objectStore('former').getKey(entry.id);
    request.onsuccess = () => {
        if (request.result === undefined)
            return;
        repeated.push(offset);
        transaction.objectStore('waiting').delete(offset);
        transaction.objectStore('messages').put(entry);
    };
}
/** Moves a send from the outbox to the outcomes. One that has failed is also kept to be sent again. */
function settle(transaction, settled) {
    const { number, event } = settled;
    const unsent = transaction.objectStore('unsent');
    if ('error' in event) {
        const request = unsent.get(number);
        request.onsuccess = () => {
            if (request.result) {
                const failed = { unsent: request.result, refusal: event.error };
                transaction.objectStore('failed').put(failed);
            }
            unsent.delete(number);
        };
    }
    else {
        unsent.delete(number);
    }
    transaction.objectStore('settled').put(settled);
    const key = ('error' in event ? event.error : 'sent' in event ? event.sent : event.accepted).ref?.key;
    const sends = transaction.objectStore('sends');
    if (key !== undefined)
        sends.put({ number, key, outcome: event });
    if (number > SETTLED_KEYS_MAX)
        forgetSends(sends, number - SETTLED_KEYS_MAX);
}
/** Removes the settled sends up to a number. */
function forgetSends(sends, upTo) {
    const request = sends.openCursor(IDBKeyRange.upperBound(upTo));
    request.onsuccess = () => {
        const cursor = request.result;
        if (!cursor)
            return;
        if (cursor.value.outcome)
            cursor.delete();
        cursor.continue();
    };
}
function raise(counters, name, value) {
    const request = counters.get(name);
    request.onsuccess = () => {
        if (value > (request.result ?? 0))
            counters.put(value, name);
    };
}
function keyOf(target) {
    return 'with' in target ? `u:${target.with}` : `g:${target.group}`;
}
function withFrom(key) {
    const name = key.slice(2);
    return key.startsWith('u:') ? { with: name } : { group: name };
}
/** All keys and values of a store. */
async function entries(store) {
    const [keys, values] = await Promise.all([answer(store.getAllKeys()), answer(store.getAll())]);
    return values.map((value, at) => [String(keys[at]), value]);
}
function plain(stored) {
    const { offset: _, ...entry } = stored;
    return entry;
}
function entryOf(event) {
    if ('message' in event)
        return event.message;
    return 'member' in event ? event.member : undefined;
}
function eventOf(stored) {
    const entry = plain(stored);
    return 'change' in entry ? { member: entry } : { message: entry };
}
function answer(request) {
    return new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
    });
}
function eachBackwards(request, take) {
    return new Promise((resolve, reject) => {
        request.onerror = () => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
        request.onsuccess = () => {
            const cursor = request.result;
            if (!cursor || !take(cursor.value))
                resolve();
            else
                cursor.continue();
        };
    });
}
