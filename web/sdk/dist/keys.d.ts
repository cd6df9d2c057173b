/**
 * Encrypts the machine's keys for the local database, under a key that the browser gives to no script.
 *
 * That makes a copy of the database's rows useless elsewhere. It protects neither against a script of this origin, which
 * can use the key, nor against a copy of the whole profile, in which most browsers keep the key as it is.
 */
/** A value of the store `keys`. */
export interface StoredKey {
    nonce: Uint8Array<ArrayBuffer>;
    ciphertext: ArrayBuffer;
}
export declare function makeStorageKey(): Promise<CryptoKey>;
export declare function encryptKey(key: CryptoKey, name: string, hexadecimal: string): Promise<StoredKey>;
export declare function decryptKey(key: CryptoKey, name: string, { nonce, ciphertext }: StoredKey): Promise<string>;
