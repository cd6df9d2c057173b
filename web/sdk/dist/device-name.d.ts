/** The device name that the SDK chooses for a browser profile, if the application gives none. */
/**
 * Returns the name of the user's device in this profile, and makes one at the first call. It is kept in IndexedDB, so a browser
 * that clears a site's data drops it together with the device's keys.
 */
export declare function ownDeviceName(factory: IDBFactory, user: string): Promise<string>;
/** Deletes the name, so that the next start is a new device. */
export declare function forgetDeviceName(factory: IDBFactory, user: string): Promise<void>;
export declare function randomName(): string;
