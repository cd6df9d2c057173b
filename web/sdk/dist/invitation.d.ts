/** Invitation keys, for programs that invite people through the HTTP API. */
/** The two halves of an invitation key. */
export interface Invitation {
    /** The secret, which is appended to the link as `&key=…`. It must never reach the server. */
    key: string;
    /** The public key in Base64, which `admin/invite` takes. */
    invitation: string;
}
/** Makes a new invitation key. `wasm` is the option of that name of `Iris.connect`. */
export declare function createInvitation(wasm?: BufferSource | URL | string): Promise<Invitation>;
