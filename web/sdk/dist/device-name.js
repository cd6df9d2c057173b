/** The device name that the SDK chooses for a browser profile, if the application gives none. */
import { answer } from './requests.js';
const STORE = 'name';
const KEY = 'device';
const RANDOM_BYTES = 8;
/**
 * Returns the name of the user's device in this profile, and makes one at the first call. It is kept in IndexedDB, so a browser
 * that clears a site's data drops it together with the device's keys.
 */
export async function ownDeviceName(factory, user) {
    const opening = factory.open(nameDatabase(user));
    opening.onupgradeneeded = () => {
        // Only one of the tabs that start at the same time creates the database, and all read the name that it has stored.
        opening.result.createObjectStore(STORE).add(randomName(), KEY);
    };
    const database = await answer(opening);
    try {
        return await answer(database.transaction(STORE).objectStore(STORE).get(KEY));
    }
    finally {
        database.close();
    }
}
/** Deletes the name, so that the next start is a new device. */
export async function forgetDeviceName(factory, user) {
    await answer(factory.deleteDatabase(nameDatabase(user)));
}
function nameDatabase(user) {
    return `iris-device:${user}`;
}
export function randomName() {
    const bytes = crypto.getRandomValues(new Uint8Array(RANDOM_BYTES));
    return `app-${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`;
}
