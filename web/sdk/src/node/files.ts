/** Unfinished uploads and copies of files, in SQLite. */

import type { FileInfo } from '../events.js';
import type { Sealed } from '../files/cipher.js';
import { type Copy, type FileStore, orderAfter, surplusCopies, type Upload } from '../files/store.js';
import type { Sql } from './sql.js';

export class SqliteFileStore implements FileStore {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  async part(id: string, part: number): Promise<Uint8Array | undefined> {
    return this.#sql.column<Uint8Array>('SELECT bytes FROM parts WHERE id = ? AND part = ?', id, part)[0];
  }

  async whole(file: FileInfo, parts: number): Promise<Sealed | undefined> {
    const [count] = this.#sql.column<number>('SELECT count(*) FROM parts WHERE id = ?', file.id);
    const [sealedSize] = this.#sql.column<number>('SELECT bytes FROM copies WHERE id = ?', file.id);
    return sealedSize !== undefined && count === parts ? { file, parts, sealedSize } : undefined;
  }

  async putPart(id: string, part: number, bytes: Uint8Array): Promise<void> {
    const sql = this.#sql;
    sql.transaction(() => {
      const added = sql.column("INSERT INTO parts VALUES (?, ?, coalesce(?, x'')) ON CONFLICT DO NOTHING RETURNING part", id, part, bytes);
      if (added.length === 0) return;
      const statement = 'INSERT INTO copies VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET bytes = bytes + excluded.bytes, used_at = excluded.used_at';
      sql.run(statement, id, bytes.length, Date.now());
    });
  }

  async use(id: string): Promise<void> {
    const sql = this.#sql;
    sql.transaction(() => {
      sql.run('UPDATE copies SET used_at = ? WHERE id = ?', Date.now(), id);
      const copies = sql.all<Copy>('SELECT id, bytes, used_at AS usedAt FROM copies ORDER BY id');
      for (const surplus of surplusCopies(copies, id, sql.column<string>('SELECT id FROM uploads'))) dropCopy(sql, surplus);
    });
  }

  async drop(id: string): Promise<void> {
    this.#sql.transaction(() => {
      dropCopy(this.#sql, id);
      this.#sql.run('DELETE FROM uploads WHERE id = ?', id);
    });
  }

  async uploads(): Promise<Upload[]> {
    return this.#sql.json<Upload>('SELECT row FROM uploads ORDER BY id').sort((one, other) => one.order - other.order);
  }

  async nextOrder(): Promise<number> {
    return orderAfter(await this.uploads());
  }

  async putUpload(upload: Upload): Promise<void> {
    this.#sql.run('REPLACE INTO uploads VALUES (?, ?)', upload.file.id, JSON.stringify(upload));
  }

  async finishUpload(id: string): Promise<void> {
    this.#sql.run('DELETE FROM uploads WHERE id = ?', id);
    await this.use(id);
  }
}

/** Deletes the parts of a file in the open transaction. */
export function dropCopy(sql: Sql, id: string): void {
  sql.run('DELETE FROM parts WHERE id = ?', id);
  sql.run('DELETE FROM copies WHERE id = ?', id);
}
