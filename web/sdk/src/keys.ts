/**
 * Encrypts the machine's keys for the local database, under a key that the browser gives to no script.
 *
 * That makes a copy of the database's rows useless elsewhere. It protects neither against a script of this origin, which
 * can use the key, nor against a copy of the whole profile, in which most browsers keep the key as it is.
 */

import { bytesOf, hexadecimalOf } from './bytes.js';
import { IrisError } from './error.js';

/** A value of the store `keys`. */
export interface StoredKey {
  nonce: Uint8Array<ArrayBuffer>;
  ciphertext: ArrayBuffer;
}

const NONCE_BYTES = 12;

export function makeStorageKey(): Promise<CryptoKey> {
  return crypto.subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt']);
}

export async function encryptKey(key: CryptoKey, name: string, hexadecimal: string): Promise<StoredKey> {
  const nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES));
  return { nonce, ciphertext: await crypto.subtle.encrypt(parameters(name, nonce), key, bytesOf(hexadecimal)) };
}

export async function decryptKey(key: CryptoKey, name: string, { nonce, ciphertext }: StoredKey): Promise<string> {
  try {
    return hexadecimalOf(new Uint8Array(await crypto.subtle.decrypt(parameters(name, nonce), key, ciphertext)));
  } catch {
    throw new IrisError('database_failed', 'a stored key is damaged');
  }
}

/** Binds a value to its name, so that two rows cannot be swapped. */
function parameters(name: string, iv: Uint8Array<ArrayBuffer>): AesGcmParams {
  return { name: 'AES-GCM', iv, additionalData: new TextEncoder().encode(name) };
}
