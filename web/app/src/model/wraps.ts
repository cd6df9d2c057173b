/** Wraps: recovery keys, encrypted with the wrapping key of a password or passkey. `docs/accounts.md` has the layout. */

import { type Bytes, decode, encode } from './base64url.js';

const NONCE_BYTES = 12;
/** Crockford's Base32, in which recovery keys are written. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const KEY_CHARACTERS = 52;

/** Returns a new recovery key as people write it: 256 random bits, of which the last character has one. */
export function newRecoveryKey(): string {
  const random = crypto.getRandomValues(new Uint8Array(KEY_CHARACTERS));
  return tidyRecoveryKey(Array.from(random, (byte, at) => ALPHABET[byte & (at === KEY_CHARACTERS - 1 ? 16 : 31)]).join(''));
}

/** Returns a typed recovery key in capitals and in groups of four. */
export function tidyRecoveryKey(typed: string): string {
  const characters = typed.toUpperCase().replace(/[\s-]/g, '').replace(/[IL]/g, '1').replaceAll('O', '0');
  return characters.replace(/.{4}(?=.)/g, '$&-');
}

export async function wrap(user: string, wrappingKey: string, keys: readonly string[]): Promise<string> {
  const nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES));
  const sealed = await crypto.subtle.encrypt(cipher(user, nonce), await imported(wrappingKey), new TextEncoder().encode(keys.join(' ')));
  return encode(Uint8Array.of(...nonce, ...new Uint8Array(sealed)));
}

/** Returns the keys in a wrap, the newest first. There are none if it was not made with this wrapping key. */
export async function unwrap(user: string, wrappingKey: string, text: string): Promise<string[]> {
  const bytes = decode(text);
  const key = await imported(wrappingKey);
  const opened = await crypto.subtle.decrypt(cipher(user, bytes.slice(0, NONCE_BYTES)), key, bytes.slice(NONCE_BYTES)).catch(() => undefined);
  return opened ? new TextDecoder().decode(opened).split(' ') : [];
}

function cipher(user: string, iv: Bytes): AesGcmParams {
  return { name: 'AES-GCM', iv, additionalData: new TextEncoder().encode(`iris recovery wrap ${user}`) };
}

function imported(wrappingKey: string): Promise<CryptoKey> {
  return crypto.subtle.importKey('raw', decode(wrappingKey), 'AES-GCM', false, ['encrypt', 'decrypt']);
}
