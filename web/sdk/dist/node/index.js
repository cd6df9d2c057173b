/** The entry point under Node: the same exports as in browsers, and the option `state` works. */
import { provideStateDirectories } from '../choose-storage.js';
import { StateDirectory } from './state-directory.js';
export * from '../index.js';
provideStateDirectories((path) => new StateDirectory(path));
