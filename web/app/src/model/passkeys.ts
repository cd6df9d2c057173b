/** Passkeys: the browser's WebAuthn, in the form that the HTTP API takes. */

import { ApiError, post } from './api.js';

/** ES256, EdDSA and RS256, by their numbers in COSE. */
const ALGORITHMS = [-7, -8, -257];

/** Returns `true` if passkeys can work here. They need a server with a name, not only an address. */
export function hasPasskeys(): boolean {
  return 'PublicKeyCredential' in globalThis && !/^[\d.]+$|^\[/.test(location.hostname);
}

/** Makes a passkey. A device that has one of the ids in `existing` refuses, because it would replace that one. */
export async function createPasskey(user: string, name: string, existing: readonly string[] = []): Promise<object> {
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: await challenge(),
    rp: { name: 'Iris' },
    // The id comes back with each signature, and leads the server to the account.
    user: { id: new TextEncoder().encode(user), name: user, displayName: name },
    pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
    excludeCredentials: existing.map(descriptor),
    authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
  };
  const { id, response } = await ceremony<AuthenticatorAttestationResponse>(navigator.credentials.create({ publicKey }));
  return {
    id,
    algorithm: response.getPublicKeyAlgorithm(),
    public_key: encode(response.getPublicKey()),
    client_data: encode(response.clientDataJSON),
    authenticator_data: encode(response.getAuthenticatorData()),
  };
}

/** Lets the person choose one of the passkeys with these ids, or any if there are none. Returns its user and its signature. */
export async function signWithPasskey(ids: readonly string[] = []): Promise<{ user: string; passkey: object }> {
  const publicKey: PublicKeyCredentialRequestOptions = { challenge: await challenge(), allowCredentials: ids.map(descriptor), userVerification: 'required' };
  const { id, response } = await ceremony<AuthenticatorAssertionResponse>(navigator.credentials.get({ publicKey }));
  const passkey = {
    id,
    client_data: encode(response.clientDataJSON),
    authenticator_data: encode(response.authenticatorData),
    signature: encode(response.signature),
  };
  return { user: new TextDecoder().decode(response.userHandle ?? undefined), passkey };
}

async function ceremony<T>(asked: Promise<Credential | null>): Promise<{ id: string; response: T }> {
  // Browsers do not tell a refusal from a missing passkey.
  const credential = (await asked.catch(() => null)) as PublicKeyCredential | null;
  if (!credential) throw new ApiError('no_passkey', 'The browser gave no passkey. Try again, or use a password.');
  return { id: credential.id, response: credential.response as T };
}

async function challenge(): Promise<Uint8Array<ArrayBuffer>> {
  return decode((await post<{ challenge: string }>('passkey-challenge', {})).challenge);
}

function descriptor(id: string): PublicKeyCredentialDescriptor {
  return { type: 'public-key', id: decode(id) };
}

function decode(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
}

function encode(bytes: ArrayBuffer | null): string {
  const text = btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))));
  return text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}
