/** Recovery keys that an application makes and keeps for its users. */
/**
 * Returns a new recovery key of 256 random bits, for the option `encryption.recoveryKey`. Every device that is given the user's
 * key approves itself. So whoever has the key and a token reads all of the user's messages.
 */
export declare function newRecoveryKey(): string;
