/**
 * The tables of a state directory's database. They have the rows of the browser's stores (`stores.ts`), as JSON in `row`.
 *
 * `user_version` is the layout. A change of the tables needs a new one, and a conversion here.
 */
import { IrisError } from '../error.js';
const LAYOUT = 1;
/** "Iris" in ASCII. */
const APPLICATION_ID = 0x49726973;
const TABLES = `
  CREATE TABLE owner (user TEXT NOT NULL, device TEXT NOT NULL) STRICT;
  CREATE TABLE counters (name TEXT PRIMARY KEY, row TEXT NOT NULL) STRICT, WITHOUT ROWID;
  CREATE TABLE keys (name TEXT PRIMARY KEY, bytes BLOB NOT NULL) STRICT;
  CREATE TABLE unsent (number INTEGER PRIMARY KEY, row TEXT NOT NULL) STRICT;
  CREATE TABLE settled (number INTEGER PRIMARY KEY, row TEXT NOT NULL) STRICT;
  CREATE TABLE failed (number INTEGER PRIMARY KEY, row TEXT NOT NULL) STRICT;
  CREATE TABLE sends (number INTEGER PRIMARY KEY, key TEXT NOT NULL, is_settled INTEGER NOT NULL, row TEXT NOT NULL) STRICT;
  CREATE INDEX sends_by_key ON sends (key);
  CREATE TABLE messages (
    conversation TEXT NOT NULL, seq INTEGER NOT NULL, inbox_offset INTEGER, row TEXT NOT NULL, PRIMARY KEY (conversation, seq)
  ) STRICT;
  CREATE INDEX messages_by_offset ON messages (inbox_offset) WHERE inbox_offset IS NOT NULL;
  CREATE TABLE waiting (inbox_offset INTEGER PRIMARY KEY, row TEXT NOT NULL) STRICT;
  CREATE TABLE targets (conversation TEXT PRIMARY KEY, row TEXT NOT NULL) STRICT, WITHOUT ROWID;
  CREATE TABLE read_marks (target TEXT PRIMARY KEY, up_to INTEGER NOT NULL) STRICT, WITHOUT ROWID;
  CREATE TABLE former (name TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;
  CREATE TABLE kept (name TEXT PRIMARY KEY, row TEXT NOT NULL) STRICT;
  CREATE TABLE timeline (key TEXT PRIMARY KEY, bytes BLOB NOT NULL) STRICT, WITHOUT ROWID;
  CREATE TABLE parts (id TEXT NOT NULL, part INTEGER NOT NULL, bytes BLOB NOT NULL, PRIMARY KEY (id, part)) STRICT;
  CREATE TABLE copies (id TEXT PRIMARY KEY, bytes INTEGER NOT NULL, used_at INTEGER NOT NULL) STRICT, WITHOUT ROWID;
  CREATE TABLE uploads (id TEXT PRIMARY KEY, row TEXT NOT NULL) STRICT;
  PRAGMA application_id = ${APPLICATION_ID};
  PRAGMA user_version = ${LAYOUT};
`;
/**
 * Locks the database until it is closed, and returns its owner. An empty one gets its tables, and `first` as its owner.
 *
 * @throws `unsupported` for an unknown layout. The database is unchanged then.
 */
export function claim(sql, first) {
    // The operating system releases this lock when the process ends, so a crash leaves none behind.
    sql.execute('PRAGMA locking_mode = EXCLUSIVE');
    const isEmpty = sql.column('SELECT count(*) FROM sqlite_schema')[0] === 0;
    if (!isEmpty)
        checkLayout(sql);
    // `fullfsync` is for macOS, whose `fsync` leaves data in the disk's cache.
    sql.execute('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON');
    // Deleted keys and texts are overwritten in the database, and no temporary file has a copy. The log has one until it is reused.
    sql.execute('PRAGMA secure_delete = ON; PRAGMA temp_store = MEMORY');
    const [owner] = sql.transaction(() => {
        if (isEmpty) {
            sql.execute(TABLES);
            sql.run('INSERT INTO owner VALUES (?, ?)', first.user, first.device);
        }
        return sql.all('SELECT user, device FROM owner');
    });
    if (!owner)
        throw new IrisError('database_failed', `${sql.path}: its owner is missing`);
    // A crash may have come between a deletion and this step.
    sql.emptyLog();
    return owner;
}
function checkLayout(sql) {
    const isOurs = sql.column('PRAGMA application_id')[0] === APPLICATION_ID;
    if (isOurs && sql.column('PRAGMA user_version')[0] === LAYOUT)
        return;
    const writer = isOurs ? 'a newer version of Iris' : 'another program';
    throw new IrisError('unsupported', `${sql.path} was written by ${writer}, and is left as it is: use that, or another state directory`);
}
