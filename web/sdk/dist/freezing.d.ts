/**
 * Tells when the browser freezes this page, as Chrome on Android does with a hidden one.
 *
 * Such a page still gets messages, but no timers and no answers of its database. If it acted on them, it would look alive to other
 * tabs, and would begin transactions that never end and that block those tabs.
 */
export interface FreezeWatcher {
    freeze: () => void;
    resume: () => void;
}
export declare function isFrozen(): boolean;
/** Runs a task now, or when the page is no longer frozen. */
export declare function whenAwake(task: () => void): void;
/** Returns the function that ends the watch. */
export declare function watchFreezing(watcher: FreezeWatcher): () => void;
