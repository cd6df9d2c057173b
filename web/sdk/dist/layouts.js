/**
 * Opens the local database, whatever its layout. An earlier layout is converted, and an unknown one is left as it is.
 *
 * | layout | written by |
 * |---|---|
 * | 1 | release 0.1 |
 * | 2 | no release; it is refused |
 * | 3 | no release; it is layout 4 without keys |
 * | 4 | release 0.2; it is layout 5 without timeline and files |
 * | 5 | later releases |
 */
import { asIrisError, IrisError } from './error.js';
import { FILE_STORES } from './files/store.js';
import { convertLayout1, stopOldTab } from './layout1.js';
import { abort, answer } from './requests.js';
const LAYOUT = 5;
/**
 * Opens a database in the present layout. Unless `mayUpgrade` is set, it has to have that layout already.
 *
 * @throws `unsupported` for an unknown layout, `database_failed` otherwise. The database is unchanged then.
 */
export async function openEngine(factory, name, user, locks, mayUpgrade) {
    if (!mayUpgrade)
        return openUnchanged(factory, name);
    const opening = factory.open(name, LAYOUT);
    let found = LAYOUT;
    let failure;
    opening.onupgradeneeded = ({ oldVersion }) => {
        const transaction = opening.transaction;
        found = oldVersion;
        upgrade(transaction, oldVersion, user).catch((error) => {
            failure = error instanceof IrisError ? error : new IrisError('database_failed', `layout ${oldVersion}: ${asIrisError(error).message}`);
            abort(transaction);
        });
    };
    const engine = await answer(opening).catch((error) => {
        if (opening.error?.name === 'VersionError')
            throw unknownLayout('a newer version of Iris');
        throw failure ?? error;
    });
    // Lets another version of the SDK change the layout.
    engine.onversionchange = () => engine.close();
    if (found === 1 && locks)
        await stopOldTab(locks, name);
    return engine;
}
/** Asks for no layout, because that request alone would make the tabs of an earlier release close their database. */
export async function openUnchanged(factory, name) {
    const opening = factory.open(name);
    opening.onupgradeneeded = () => opening.transaction?.abort();
    const engine = await answer(opening).catch(() => undefined);
    if (engine?.version !== LAYOUT) {
        engine?.close();
        throw new IrisError('unsupported', 'the local database is missing or has another layout: open the application first');
    }
    engine.onversionchange = () => engine.close();
    return engine;
}
export async function readHeritage(engine) {
    const stored = await answer(engine.transaction('counters').objectStore('counters').get('heritage'));
    return stored ?? { isPlain: false, tabs: engine.name };
}
/** Brings a database from the layout `from` to the present one. A new database has the layout 0. */
async function upgrade(transaction, from, user) {
    const engine = transaction.db;
    if (from === 0) {
        create(engine);
    }
    else if (from === 1) {
        await convertLayout1(transaction, user);
        // No name of a user or a device has a slash.
        transaction.objectStore('counters').put({ isPlain: true, tabs: `${engine.name}/converted` }, 'heritage');
    }
    else if (from !== 3 && from !== 4) {
        throw unknownLayout(`a version of Iris that was not released (layout ${from})`);
    }
    if (from < 4)
        engine.createObjectStore('keys');
    for (const name of ['timeline', ...FILE_STORES])
        engine.createObjectStore(name);
}
/** Creates the stores of layout 3. */
function create(engine) {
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
function unknownLayout(writer) {
    return new IrisError('unsupported', `the local database was written by ${writer}, and is left as it is: use that version, or delete it with Iris.forget`);
}
