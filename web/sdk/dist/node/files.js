/** Unfinished uploads and copies of files, in SQLite. */
import { orderAfter, surplusCopies } from '../files/store.js';
export class SqliteFileStore {
    #sql;
    constructor(sql) {
        this.#sql = sql;
    }
    async part(id, part) {
        return this.#sql.column('SELECT bytes FROM parts WHERE id = ? AND part = ?', id, part)[0];
    }
    async whole(file, parts) {
        const [count] = this.#sql.column('SELECT count(*) FROM parts WHERE id = ?', file.id);
        const [sealedSize] = this.#sql.column('SELECT bytes FROM copies WHERE id = ?', file.id);
        return sealedSize !== undefined && count === parts ? { file, parts, sealedSize } : undefined;
    }
    async putPart(id, part, bytes) {
        const sql = this.#sql;
        sql.transaction(() => {
            const added = sql.column("INSERT INTO parts VALUES (?, ?, coalesce(?, x'')) ON CONFLICT DO NOTHING RETURNING part", id, part, bytes);
            if (added.length === 0)
                return;
            const statement = 'INSERT INTO copies VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET bytes = bytes + excluded.bytes, used_at = excluded.used_at';
            sql.run(statement, id, bytes.length, Date.now());
        });
    }
    async use(id) {
        const sql = this.#sql;
        sql.transaction(() => {
            sql.run('UPDATE copies SET used_at = ? WHERE id = ?', Date.now(), id);
            const copies = sql.all('SELECT id, bytes, used_at AS usedAt FROM copies ORDER BY id');
            for (const surplus of surplusCopies(copies, id, sql.column('SELECT id FROM uploads')))
                dropCopy(sql, surplus);
        });
    }
    async drop(id) {
        this.#sql.transaction(() => {
            dropCopy(this.#sql, id);
            this.#sql.run('DELETE FROM uploads WHERE id = ?', id);
        });
    }
    async uploads() {
        return this.#sql.json('SELECT row FROM uploads ORDER BY id').sort((one, other) => one.order - other.order);
    }
    async nextOrder() {
        return orderAfter(await this.uploads());
    }
    async putUpload(upload) {
        this.#sql.run('REPLACE INTO uploads VALUES (?, ?)', upload.file.id, JSON.stringify(upload));
    }
    async finishUpload(id) {
        this.#sql.run('DELETE FROM uploads WHERE id = ?', id);
        await this.use(id);
    }
}
/** Deletes the parts of a file in the open transaction. */
export function dropCopy(sql, id) {
    sql.run('DELETE FROM parts WHERE id = ?', id);
    sql.run('DELETE FROM copies WHERE id = ?', id);
}
