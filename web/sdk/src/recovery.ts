/** Recovery keys that an application makes and keeps for its users. */

/** Crockford's Base32, in which recovery keys are written. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CHARACTERS = 52;

/**
 * Returns a new recovery key of 256 random bits, for the option `encryption.recoveryKey`. Every device that is given the user's
 * key approves itself. So whoever has the key and a token reads all of the user's messages.
 */
export function newRecoveryKey(): string {
  const random = crypto.getRandomValues(new Uint8Array(CHARACTERS));
  // The last character has only one bit of the key.
  const characters = Array.from(random, (byte, at) => ALPHABET[byte & (at === CHARACTERS - 1 ? 16 : 31)]);
  return characters.join('').replace(/.{4}(?=.)/g, '$&-');
}
