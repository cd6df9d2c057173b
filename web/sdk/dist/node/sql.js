/// <reference types="node" />
/** A connection of `node:sqlite`, whose failures are an {@link IrisError}. */
import { IrisError } from '../error.js';
const SQLITE_BUSY = 5;
/** Loads the module only when it is needed, because programs that bring their own IndexedDB run on a Node without it. */
export function loadSqlite() {
    const sqlite = process.getBuiltinModule?.('node:sqlite');
    if (!sqlite)
        throw new IrisError('unsupported', `the option \`state\` needs Node 26 or later, and this is ${process.version}`);
    return sqlite;
}
export class Sql {
    path;
    #statements = new Map();
    #connection;
    constructor(path) {
        this.path = path;
        try {
            this.#connection = new (loadSqlite().DatabaseSync)(path);
        }
        catch (error) {
            throw this.#failure(error);
        }
    }
    /** Runs statements without values. */
    execute(statements) {
        this.#attempt((connection) => connection.exec(statements));
    }
    run(statement, ...values) {
        this.#attempt((connection) => this.#prepared(connection, statement).run(...values));
    }
    all(statement, ...values) {
        return this.#attempt((connection) => this.#prepared(connection, statement).all(...values));
    }
    /** Returns the first column of each row. */
    column(statement, ...values) {
        return this.all(statement, ...values).map((row) => Object.values(row)[0]);
    }
    /** Returns the first column of each row, which is JSON. */
    json(statement, ...values) {
        return this.column(statement, ...values).map((text) => this.parse(text));
    }
    parse(text) {
        try {
            return JSON.parse(text);
        }
        catch {
            // The parser's message would quote the row, which can be the text of a message.
            throw new IrisError('database_failed', `${this.path}: a row is damaged`);
        }
    }
    /** Commits all changes of `work`, or none if it throws. */
    transaction(work) {
        this.execute('BEGIN EXCLUSIVE');
        try {
            const result = work();
            this.execute('COMMIT');
            return result;
        }
        catch (error) {
            this.#rollBack();
            throw error;
        }
    }
    /** Empties the write-ahead log, in which deleted rows would stay readable. */
    emptyLog() {
        this.execute('PRAGMA wal_checkpoint(TRUNCATE)');
    }
    close() {
        this.#connection?.close();
        this.#connection = undefined;
    }
    #rollBack() {
        try {
            this.execute('ROLLBACK');
        }
        catch {
            // SQLite has rolled back by itself, for example because the disk is full.
        }
    }
    #prepared(connection, text) {
        const statement = this.#statements.get(text) ?? connection.prepare(text);
        this.#statements.set(text, statement);
        return statement;
    }
    #attempt(work) {
        if (!this.#connection)
            throw new IrisError('closed', 'the client was closed');
        try {
            return work(this.#connection);
        }
        catch (error) {
            throw this.#failure(error);
        }
    }
    #failure(error) {
        const { errcode, message } = error;
        const reason = errcode === SQLITE_BUSY ? 'another client uses this state directory: end it, or give each its own' : message;
        return new IrisError('database_failed', `${this.path}: ${reason}`);
    }
}
