/** Invitation keys, for programs that invite people through the HTTP API. */

import { loadMachine, withEntropy } from './machine.js';
import { createInvitation as create } from './wasm/iris_client_web.js';

/** The two halves of an invitation key. */
export interface Invitation {
  /** The secret, which is appended to the link as `&key=…`. It must never reach the server. */
  key: string;
  /** The public key in Base64, which `admin/invite` takes. */
  invitation: string;
}

/** Makes a new invitation key. `wasm` is the option of that name of `Iris.connect`. */
export async function createInvitation(wasm?: BufferSource | URL | string): Promise<Invitation> {
  await loadMachine(wasm);
  const { key, invitation } = JSON.parse(withEntropy(create)) as { key: string; invitation: number[] };
  return { key, invitation: btoa(String.fromCharCode(...invitation)) };
}
