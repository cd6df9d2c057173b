/** The local database of one device, in SQLite. It has one client, which holds the file's lock. */

import { setImmediate as nextTask } from 'node:timers/promises';
import { hexadecimalOf } from '../bytes.js';
import { IrisError } from '../error.js';
import type { Entry, With } from '../events.js';
import type { Heritage } from '../layouts.js';
import { PASSING_EVENTS_MAX } from '../limits.js';
import type { Recognised, Restored, StoreOperation, Undelivered, Unsent } from '../machine.js';
import type { Database } from '../storage.js';
import { eventOf, type FailedSend, isShown, type KnownSend, plain, type StoredEntry, withFrom } from '../stores.js';
import type { Waiting } from '../waiting.js';
import type { NamedEvent } from '../types.js';
import { SqliteFileStore } from './files.js';
import { applyOne, counter, messageAt, setCounter } from './operations.js';
import type { Sql } from './sql.js';

export class SqliteDatabase implements Database {
  readonly files: SqliteFileStore;
  readonly heritage: Heritage;
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
    this.files = new SqliteFileStore(sql);
    this.heritage = { isPlain: false, tabs: sql.path };
  }

  async endPlain(): Promise<void> {
    // No state directory is from before encryption.
  }

  async restore(): Promise<Restored> {
    await nextTask();
    const sql = this.#sql;
    const targets = sql.all<{ conversation: string; row: string }>('SELECT conversation, row FROM targets ORDER BY conversation');
    const readMarks = sql.all<{ target: string; up_to: number }>('SELECT target, up_to FROM read_marks ORDER BY target');
    const keys = sql.all<{ name: string; bytes: Uint8Array }>('SELECT name, bytes FROM keys ORDER BY name');
    return {
      cursor: counter<number>(sql, 'cursor') ?? 0,
      fingerprint: counter<number | null>(sql, 'fingerprint') ?? null,
      base: counter<number>(sql, 'base') ?? 0,
      last_number: counter<number>(sql, 'lastNumber') ?? 0,
      unsent: await this.unsent(),
      settled: sql.json('SELECT row FROM settled ORDER BY number'),
      undelivered: sql.json<Waiting>('SELECT row FROM waiting ORDER BY inbox_offset').map((entry) => this.#undelivered(entry)),
      targets: targets.map(({ conversation, row }) => [conversation, sql.parse<With>(row)]),
      read_marks: readMarks.map(({ target, up_to }) => [withFrom(target), up_to]),
      keys: keys.map(({ name, bytes }) => [name, hexadecimalOf(bytes)]),
    };
  }

  async apply(operations: readonly StoreOperation[]): Promise<Recognised> {
    // A commit blocks the thread. Without this pause, a long run of commits would keep sockets and timers waiting.
    await nextTask();
    const found: Recognised = { repeated: [], kept: [], scans: [], messages: [] };
    this.#sql.transaction(() => {
      for (const operation of operations) applyOne(this.#sql, operation, found);
    });
    if (operations.some(({ type }) => type === 'erase')) this.#sql.emptyLog();
    found.repeated.sort((one, other) => one - other);
    return found;
  }

  async restoredAt(): Promise<number> {
    return counter<number>(this.#sql, 'base') ?? 0;
  }

  async messages(conversation: string, before: number, limit: number): Promise<Entry[]> {
    const statement = 'SELECT row FROM messages WHERE conversation = ? AND seq < ? ORDER BY seq DESC LIMIT ?';
    const found: Entry[] = [];
    let end = before;
    while (found.length < limit) {
      const wanted = Math.min(Math.ceil(limit - found.length), Number.MAX_SAFE_INTEGER);
      const rows = this.#sql.json<StoredEntry>(statement, conversation, end, wanted);
      const oldest = rows.at(-1);
      if (!oldest) break;
      for (const row of rows.filter(isShown)) found.push(plain(row));
      end = oldest.seq;
    }
    return found.reverse();
  }

  async receivedBetween(after: number, upTo: number): Promise<StoredEntry[]> {
    const statement = 'SELECT row FROM messages WHERE inbox_offset > ? AND inbox_offset <= ? ORDER BY inbox_offset';
    return this.#sql.json<StoredEntry>(statement, after, upTo).filter(isShown);
  }

  async unsent(): Promise<Unsent[]> {
    return this.#sql.json('SELECT row FROM unsent ORDER BY number');
  }

  async failed(): Promise<FailedSend[]> {
    return this.#sql.json('SELECT row FROM failed ORDER BY number');
  }

  async failedSend(number: number): Promise<FailedSend | undefined> {
    return this.#sql.json<FailedSend>('SELECT row FROM failed WHERE number = ?', number)[0];
  }

  async takeFailed(number: number): Promise<FailedSend | undefined> {
    return this.#sql.json<FailedSend>('DELETE FROM failed WHERE number = ? RETURNING row', number)[0];
  }

  async sendOf(key: string): Promise<KnownSend | undefined> {
    return this.#sql.json<KnownSend>('SELECT row FROM sends WHERE key = ? ORDER BY number LIMIT 1', key)[0];
  }

  async keepUnseen(event: NamedEvent): Promise<void> {
    const unseen = counter<NamedEvent[]>(this.#sql, 'unseen') ?? [];
    setCounter(this.#sql, 'unseen', [...unseen, event].slice(-PASSING_EVENTS_MAX));
  }

  async takeUnseen(): Promise<NamedEvent[]> {
    return this.#sql.json<NamedEvent[]>("DELETE FROM counters WHERE name = 'unseen' RETURNING row")[0] ?? [];
  }

  close(): void {
    this.#sql.close();
  }

  #undelivered(entry: Waiting): Undelivered {
    if ('event' in entry) return entry;
    const found = messageAt(this.#sql, entry);
    if (!found) throw new IrisError('database_failed', 'an undelivered message is missing');
    return { offset: entry.offset, event: eventOf(found) };
  }
}
