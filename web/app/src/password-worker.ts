/** The worker that runs Argon2id on a password, so that the page does not freeze. `docs/operate/accounts.md` has the derivation. */

import { argon2id } from 'hash-wasm';
import { decode, encode } from './model/base64url.js';
import type { Derived, PasswordJob, Secrets } from './model/password.js';

/** The server has the same costs for clients that send it a password. Other ones would end all passwords. */
const DERIVATION = { memorySize: 64 * 1024, iterations: 3, hashLength: 64 };
/** The costs with which release 0.2 has hashed passwords. */
const OLD_HASH = { memorySize: 19 * 1024, iterations: 2, hashLength: 32 };

async function run({ user, typed, nameSalt, isUnsaltedWanted, oldSalt }: PasswordJob): Promise<Derived> {
  const password = typed.normalize('NFKC');
  const hash = (salt: Uint8Array, costs: typeof DERIVATION) => argon2id({ password, salt, parallelism: 1, outputType: 'binary', ...costs });
  const secretsOf = async (salt: ArrayBuffer): Promise<Secrets> => {
    const output = await hash(new Uint8Array(salt, 0, 16), DERIVATION);
    return { signInSecret: encode(output.slice(0, 32)), wrappingKey: encode(output.slice(32)) };
  };
  const named = `iris password ${user.toLowerCase()}`;
  const derived: Derived = {};
  if (nameSalt !== undefined) derived.salted = await secretsOf(await digest(`${named} `, decode(nameSalt)));
  if (isUnsaltedWanted) derived.unsalted = await secretsOf(await digest(named));
  if (oldSalt === undefined) return derived;
  const old = await hash(decode(oldSalt), OLD_HASH);
  const client = encode(await digest('iris old hash, client', old));
  const server = encode(await digest('iris old hash, server', old));
  return { ...derived, oldHashProofs: { client, server } };
}

function digest(text: string, bytes: Uint8Array = new Uint8Array()): Promise<ArrayBuffer> {
  return crypto.subtle.digest('SHA-256', Uint8Array.of(...new TextEncoder().encode(text), ...bytes));
}

// A reported error reaches the page as the worker's `error` event.
addEventListener('message', ({ data }: MessageEvent<PasswordJob>) => void run(data).then((result) => postMessage(result), reportError));
