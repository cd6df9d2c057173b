/** A directory with the database of one device. The keys are not encrypted there, so only its owner may enter it. */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { randomName } from '../device-name.js';
import { IrisError } from '../error.js';
import { SqliteDatabase } from './database.js';
import { claim } from './layout.js';
import { loadSqlite, Sql } from './sql.js';
const FILE = 'iris.sqlite';
/** Windows has no modes, and cannot sync a directory. */
const IS_POSIX = process.platform !== 'win32';
export class StateDirectory {
    locks = undefined;
    factory = undefined;
    #directory;
    #file;
    constructor(path) {
        if (typeof path !== 'string' || path === '')
            throw new IrisError('bad_command', 'state: the path of a directory');
        // An old Node is refused before anything is created.
        loadSqlite();
        this.#directory = resolve(path);
        this.#file = join(this.#directory, FILE);
    }
    async deviceName(user) {
        const [sql, owner] = this.#claim({ user, device: randomName() });
        sql.close();
        return owner.device;
    }
    async open(user, device, mayUpgrade) {
        if (!mayUpgrade && !existsSync(this.#file))
            throw new IrisError('unsupported', `${this.#file} is missing: start the application first`);
        const [sql, owner] = this.#claim({ user, device });
        if (owner.user === user && owner.device === device)
            return new SqliteDatabase(sql);
        sql.close();
        throw new IrisError('bad_command', `${this.#directory} belongs to the device ${owner.device} of ${owner.user}: give each device its own state directory`);
    }
    #claim(first) {
        try {
            this.#create();
        }
        catch (error) {
            throw new IrisError('database_failed', `the state directory cannot be used: ${error.message}`);
        }
        const sql = new Sql(this.#file);
        try {
            return [sql, claim(sql, first)];
        }
        catch (error) {
            sql.close();
            throw error;
        }
    }
    /** Creates the directory and the file, unless they exist. SQLite gives its log the mode of the file. */
    #create() {
        const topmost = mkdirSync(this.#directory, { recursive: true, mode: 0o700 });
        if (IS_POSIX && (statSync(this.#directory).mode & 0o077) !== 0) {
            throw new Error(`other users have access to ${this.#directory}: name a new directory, or give it the mode 700 with chmod`);
        }
        if (IS_POSIX && statSync(this.#directory).uid !== process.geteuid?.()) {
            throw new Error(`${this.#directory} belongs to another user: name a new directory, or run as that user`);
        }
        // Closing any descriptor of an existing file would release the lock of another client in this process.
        if (existsSync(this.#file))
            return;
        closeSync(openSync(this.#file, 'a', 0o600));
        if (IS_POSIX)
            syncDirectories(this.#directory, topmost === undefined ? this.#directory : dirname(topmost));
    }
}
/** Makes the new names in a directory durable, and those in the directories above it up to `last`. */
function syncDirectories(directory, last) {
    const descriptor = openSync(directory, 'r');
    try {
        fsyncSync(descriptor);
    }
    finally {
        closeSync(descriptor);
    }
    if (directory.length > last.length)
        syncDirectories(dirname(directory), last);
}
