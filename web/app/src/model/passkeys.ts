/** Passkeys: the browser's WebAuthn, in the form that the HTTP API takes. */

import { ApiError, post } from './api.js';
import { decode, encode } from './base64url.js';
import { isName } from './names.js';
import type { Proof } from './proofs.js';
import { t } from './words.js';

/** ES256, EdDSA and RS256, by their numbers in COSE. */
const ALGORITHMS = [-7, -8, -257];
/** The input of the PRF extension. Its output is the passkey's wrapping key, and never leaves the page. */
const PRF = { prf: { eval: { first: new TextEncoder().encode('iris recovery wrap') } } };

export interface CreatedPasskey {
  id: string;
  /** The fields for the server. */
  passkey: object;
  hasPrf: boolean;
}

/** Returns `true` if passkeys can work here. They need a server with a name, not only an address. */
export function hasPasskeys(): boolean {
  return 'PublicKeyCredential' in globalThis && !/^[\d.]+$|^\[/.test(location.hostname);
}

/**
 * Makes a passkey for the holder of `link`, or else for the user's session. A device that has one of the ids in `existing` refuses,
 * because it would replace that one.
 */
export async function createPasskey(user: string, name: string, { link, existing = [] }: { link?: string; existing?: readonly string[] | undefined }): Promise<CreatedPasskey> {
  const [fresh, { user_handle }] = await Promise.all([challenge(), post<{ user_handle: string }>('passkey-handle', { user, link })]);
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: fresh,
    rp: { name: 'Iris' },
    // The id comes back with each signature, and leads the server to the account.
    user: { id: decode(user_handle), name: user, displayName: name },
    pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key', alg })),
    excludeCredentials: existing.map(descriptor),
    authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
    extensions: { prf: {} },
  };
  const { id, response, prf } = await ceremony<AuthenticatorAttestationResponse>(navigator.credentials.create({ publicKey }));
  // Password managers often lack the methods of the response, or return nothing from them.
  const passkey = { id, client_data: encode(response.clientDataJSON), attestation_object: encode(response.attestationObject) };
  return { id, passkey, hasPrf: prf?.enabled === true };
}

/**
 * Gets the wrapping key of a new passkey in the way in which a sign-in gets it, because some devices give another or none
 * while they make the passkey. Returns nothing if the person declines.
 */
export async function proveNewPasskey({ id, hasPrf }: CreatedPasskey): Promise<Proof | undefined> {
  if (!hasPrf) return { credential: id, wrappingKey: undefined };
  return signWithPasskey([id]).then(({ proof }) => proof, () => undefined);
}

/** Lets the person choose one of the passkeys with these ids, or any if there are none. Returns its user handle and its signature. */
export async function signWithPasskey(ids: readonly string[] = []): Promise<{ handle: string; passkey: object; proof: Proof }> {
  const publicKey: PublicKeyCredentialRequestOptions = { challenge: await challenge(), allowCredentials: ids.map(descriptor), userVerification: 'required', extensions: PRF };
  const { id, response, prf } = await ceremony<AuthenticatorAssertionResponse>(navigator.credentials.get({ publicKey }));
  const passkey = {
    id,
    client_data: encode(response.clientDataJSON),
    authenticator_data: encode(response.authenticatorData),
    signature: encode(response.signature),
  };
  // Some password managers return an array or a view instead of a buffer.
  const output = new Uint8Array((prf?.results?.first as ArrayBuffer | undefined) ?? new ArrayBuffer(0));
  const proof = { credential: id, wrappingKey: output.length === 32 ? encode(output) : undefined };
  return { handle: encode(response.userHandle), passkey, proof };
}

/** Returns the user of a passkey that has signed. The handle of one from release 0.2 is the user name. */
export async function userOfPasskey(handle: string, passkey: object): Promise<string> {
  const text = new TextDecoder().decode(decode(handle));
  return isName(text) ? text : (await post<{ user: string }>('passkey-user', { user_handle: handle, passkey })).user;
}

async function ceremony<T>(asked: Promise<Credential | null>): Promise<{ id: string; response: T; prf: AuthenticationExtensionsPRFOutputs | undefined }> {
  // Browsers do not tell a refusal from a missing passkey.
  const credential = (await asked.catch(() => null)) as PublicKeyCredential | null;
  if (!credential) throw new ApiError('no_passkey', t('passkeys-browser-gave-no-passkey'));
  return { id: credential.id, response: credential.response as T, prf: prfOf(credential) };
}

/** Returns the output of the PRF extension. A password manager that knows no extensions may have no method for them. */
function prfOf(credential: PublicKeyCredential): AuthenticationExtensionsPRFOutputs | undefined {
  try {
    return credential.getClientExtensionResults().prf;
  } catch {
    return undefined;
  }
}

async function challenge(): Promise<Uint8Array<ArrayBuffer>> {
  return decode((await post<{ challenge: string }>('passkey-challenge', {})).challenge);
}

function descriptor(id: string): PublicKeyCredentialDescriptor {
  return { type: 'public-key', id: decode(id) };
}
