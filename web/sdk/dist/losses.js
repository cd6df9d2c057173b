/** What a restore of the server has lost. The device repeats its own messages and removals, and reports the rest. */
export {};
