/** Invitation keys, for programs that invite people through the HTTP API. */
import { loadMachine, withEntropy } from './machine.js';
import { createInvitation as create } from './wasm/iris_client_web.js';
/** Makes a new invitation key. `wasm` is the option of that name of `Iris.connect`. */
export async function createInvitation(wasm) {
    await loadMachine(wasm);
    const { key, invitation } = JSON.parse(withEntropy(create));
    return { key, invitation: btoa(String.fromCharCode(...invitation)) };
}
