/** Chooses the place of the local database from a client's options. */
import type { Options } from './options.js';
import type { Storage } from './storage.js';
/** Enables the option `state`. Only the entry point for Node calls it, so that no bundle for browsers has Node's modules. */
export declare function provideStateDirectories(open: (path: string) => Storage): void;
export declare function chooseStorage({ state, indexedDB, locks }: Pick<Options, 'state' | 'indexedDB' | 'locks'>): Storage;
