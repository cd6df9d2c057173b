/** The entry point under Node: the same exports as in browsers, and the option `state` works. */
export * from '../index.js';
