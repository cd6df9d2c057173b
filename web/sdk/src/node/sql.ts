/// <reference types="node" />

/** A connection of `node:sqlite`, whose failures are an {@link IrisError}. */

import { IrisError } from '../error.js';

export type Value = string | number | Uint8Array | null;

/** The parts of `node:sqlite` that are used. */
interface Sqlite {
  DatabaseSync: new (path: string) => Connection;
}

interface Connection {
  exec(statements: string): void;
  prepare(statement: string): Statement;
  close(): void;
}

interface Statement {
  run(...values: Value[]): unknown;
  all(...values: Value[]): Record<string, Value>[];
}

const SQLITE_BUSY = 5;

/** Loads the module only when it is needed, because programs that bring their own IndexedDB run on a Node without it. */
export function loadSqlite(): Sqlite {
  const sqlite = process.getBuiltinModule?.('node:sqlite') as Sqlite | undefined;
  if (!sqlite) throw new IrisError('unsupported', `the option \`state\` needs Node 26 or later, and this is ${process.version}`);
  return sqlite;
}

export class Sql {
  readonly #statements = new Map<string, Statement>();
  #connection: Connection | undefined;

  constructor(readonly path: string) {
    try {
      this.#connection = new (loadSqlite().DatabaseSync)(path);
    } catch (error) {
      throw this.#failure(error);
    }
  }

  /** Runs statements without values. */
  execute(statements: string): void {
    this.#attempt((connection) => connection.exec(statements));
  }

  run(statement: string, ...values: Value[]): void {
    this.#attempt((connection) => this.#prepared(connection, statement).run(...values));
  }

  all<Row>(statement: string, ...values: Value[]): Row[] {
    return this.#attempt((connection) => this.#prepared(connection, statement).all(...values)) as Row[];
  }

  /** Returns the first column of each row. */
  column<T extends Value>(statement: string, ...values: Value[]): T[] {
    return this.all<Record<string, T>>(statement, ...values).map((row) => Object.values(row)[0] as T);
  }

  /** Returns the first column of each row, which is JSON. */
  json<T>(statement: string, ...values: Value[]): T[] {
    return this.column<string>(statement, ...values).map((text) => this.parse<T>(text));
  }

  parse<T>(text: string): T {
    try {
      return JSON.parse(text) as T;
    } catch {
      // The parser's message would quote the row, which can be the text of a message.
      throw new IrisError('database_failed', `${this.path}: a row is damaged`);
    }
  }

  /** Commits all changes of `work`, or none if it throws. */
  transaction<T>(work: () => T): T {
    this.execute('BEGIN EXCLUSIVE');
    try {
      const result = work();
      this.execute('COMMIT');
      return result;
    } catch (error) {
      this.#rollBack();
      throw error;
    }
  }

  /** Empties the write-ahead log, in which deleted rows would stay readable. */
  emptyLog(): void {
    this.execute('PRAGMA wal_checkpoint(TRUNCATE)');
  }

  close(): void {
    this.#connection?.close();
    this.#connection = undefined;
  }

  #rollBack(): void {
    try {
      this.execute('ROLLBACK');
    } catch {
      // SQLite has rolled back by itself, for example because the disk is full.
    }
  }

  #prepared(connection: Connection, text: string): Statement {
    const statement = this.#statements.get(text) ?? connection.prepare(text);
    this.#statements.set(text, statement);
    return statement;
  }

  #attempt<T>(work: (connection: Connection) => T): T {
    if (!this.#connection) throw new IrisError('closed', 'the client was closed');
    try {
      return work(this.#connection);
    } catch (error) {
      throw this.#failure(error);
    }
  }

  #failure(error: unknown): IrisError {
    const { errcode, message } = error as Error & { errcode?: number };
    const reason = errcode === SQLITE_BUSY ? 'another client uses this state directory: end it, or give each its own' : message;
    return new IrisError('database_failed', `${this.path}: ${reason}`);
  }
}
