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
/** Loads the module only when it is needed, because programs that bring their own IndexedDB run on a Node without it. */
export declare function loadSqlite(): Sqlite;
export declare class Sql {
    #private;
    readonly path: string;
    constructor(path: string);
    /** Runs statements without values. */
    execute(statements: string): void;
    run(statement: string, ...values: Value[]): void;
    all<Row>(statement: string, ...values: Value[]): Row[];
    /** Returns the first column of each row. */
    column<T extends Value>(statement: string, ...values: Value[]): T[];
    /** Returns the first column of each row, which is JSON. */
    json<T>(statement: string, ...values: Value[]): T[];
    parse<T>(text: string): T;
    /** Commits all changes of `work`, or none if it throws. */
    transaction<T>(work: () => T): T;
    /** Empties the write-ahead log, in which deleted rows would stay readable. */
    emptyLog(): void;
    close(): void;
}
export {};
