/** The local database of one device, in SQLite. It has one client, which holds the file's lock. */
import { setImmediate as nextTask } from 'node:timers/promises';
import { hexadecimalOf } from '../bytes.js';
import { IrisError } from '../error.js';
import { PASSING_EVENTS_MAX } from '../limits.js';
import { eventOf, isShown, plain, withFrom } from '../stores.js';
import { SqliteFileStore } from './files.js';
import { applyOne, counter, messageAt, setCounter } from './operations.js';
export class SqliteDatabase {
    files;
    heritage;
    #sql;
    constructor(sql) {
        this.#sql = sql;
        this.files = new SqliteFileStore(sql);
        this.heritage = { isPlain: false, tabs: sql.path };
    }
    async endPlain() {
        // No state directory is from before encryption.
    }
    async restore() {
        await nextTask();
        const sql = this.#sql;
        const targets = sql.all('SELECT conversation, row FROM targets ORDER BY conversation');
        const readMarks = sql.all('SELECT target, up_to FROM read_marks ORDER BY target');
        const keys = sql.all('SELECT name, bytes FROM keys ORDER BY name');
        return {
            cursor: counter(sql, 'cursor') ?? 0,
            fingerprint: counter(sql, 'fingerprint') ?? null,
            base: counter(sql, 'base') ?? 0,
            last_number: counter(sql, 'lastNumber') ?? 0,
            unsent: await this.unsent(),
            settled: sql.json('SELECT row FROM settled ORDER BY number'),
            undelivered: sql.json('SELECT row FROM waiting ORDER BY inbox_offset').map((entry) => this.#undelivered(entry)),
            targets: targets.map(({ conversation, row }) => [conversation, sql.parse(row)]),
            read_marks: readMarks.map(({ target, up_to }) => [withFrom(target), up_to]),
            keys: keys.map(({ name, bytes }) => [name, hexadecimalOf(bytes)]),
        };
    }
    async apply(operations) {
        // A commit blocks the thread. Without this pause, a long run of commits would keep sockets and timers waiting.
        await nextTask();
        const found = { repeated: [], kept: [], scans: [], messages: [] };
        this.#sql.transaction(() => {
            for (const operation of operations)
                applyOne(this.#sql, operation, found);
        });
        if (operations.some(({ type }) => type === 'erase'))
            this.#sql.emptyLog();
        found.repeated.sort((one, other) => one - other);
        return found;
    }
    async restoredAt() {
        return counter(this.#sql, 'base') ?? 0;
    }
    async messages(conversation, before, limit) {
        const statement = 'SELECT row FROM messages WHERE conversation = ? AND seq < ? ORDER BY seq DESC LIMIT ?';
        const found = [];
        let end = before;
        while (found.length < limit) {
            const wanted = Math.min(Math.ceil(limit - found.length), Number.MAX_SAFE_INTEGER);
            const rows = this.#sql.json(statement, conversation, end, wanted);
            const oldest = rows.at(-1);
            if (!oldest)
                break;
            for (const row of rows.filter(isShown))
                found.push(plain(row));
            end = oldest.seq;
        }
        return found.reverse();
    }
    async receivedBetween(after, upTo) {
        const statement = 'SELECT row FROM messages WHERE inbox_offset > ? AND inbox_offset <= ? ORDER BY inbox_offset';
        return this.#sql.json(statement, after, upTo).filter(isShown);
    }
    async unsent() {
        return this.#sql.json('SELECT row FROM unsent ORDER BY number');
    }
    async failed() {
        return this.#sql.json('SELECT row FROM failed ORDER BY number');
    }
    async failedSend(number) {
        return this.#sql.json('SELECT row FROM failed WHERE number = ?', number)[0];
    }
    async takeFailed(number) {
        return this.#sql.json('DELETE FROM failed WHERE number = ? RETURNING row', number)[0];
    }
    async sendOf(key) {
        return this.#sql.json('SELECT row FROM sends WHERE key = ? ORDER BY number LIMIT 1', key)[0];
    }
    async keepUnseen(event) {
        const unseen = counter(this.#sql, 'unseen') ?? [];
        setCounter(this.#sql, 'unseen', [...unseen, event].slice(-PASSING_EVENTS_MAX));
    }
    async takeUnseen() {
        return this.#sql.json("DELETE FROM counters WHERE name = 'unseen' RETURNING row")[0] ?? [];
    }
    close() {
        this.#sql.close();
    }
    #undelivered(entry) {
        if ('event' in entry)
            return entry;
        const found = messageAt(this.#sql, entry);
        if (!found)
            throw new IrisError('database_failed', 'an undelivered message is missing');
        return { offset: entry.offset, event: eventOf(found) };
    }
}
