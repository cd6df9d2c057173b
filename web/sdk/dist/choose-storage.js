/** Chooses the place of the local database from a client's options. */
import { BrowserDatabase } from './browser-database.js';
import { ownDeviceName } from './device-name.js';
import { IrisError } from './error.js';
let stateDirectory;
/** Enables the option `state`. Only the entry point for Node calls it, so that no bundle for browsers has Node's modules. */
export function provideStateDirectories(open) {
    stateDirectory = open;
}
export function chooseStorage({ state, indexedDB, locks }) {
    if (state === undefined)
        return browserProfile(indexedDB ?? globalThis.indexedDB, locks === undefined ? globalThis.navigator?.locks : (locks ?? undefined));
    if (!stateDirectory)
        throw new IrisError('unsupported', 'the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`');
    if (indexedDB)
        throw new IrisError('bad_command', 'give either the option `state` or `indexedDB`');
    return stateDirectory(state);
}
function browserProfile(factory, locks) {
    if (!factory)
        throw new IrisError('unsupported', 'there is no IndexedDB here: under Node, name a directory for the keys in the option `state`');
    return {
        locks,
        factory,
        deviceName: (user) => ownDeviceName(factory, user),
        open: (user, device, mayUpgrade) => BrowserDatabase.open(factory, user, device, locks, mayUpgrade),
    };
}
