/** API keys of bots, and the tokens that a client gets for one. */
import type { Fetch } from './files/remote.js';
export interface ApiKeyOptions {
    /** `wss://…/ws`, as in the options of a client. */
    url: string;
    /** The key as `iris admin bot create` has printed it. It needs the scope `chat`. */
    key: string;
    fetch?: Fetch;
}
/** The options of a client that follow from an API key. */
export interface ApiKeyLogin {
    url: string;
    /** The user name of the key's bot. */
    user: string;
    /** Returns a new token for a device of the bot. */
    token: (device: string) => Promise<string>;
}
/**
 * Returns the options with which a bot connects and renews its tokens: `Iris.connectUnnamed({ ...apiKeyLogin({ url, key }) })`.
 * If the server refuses the key, the client's state becomes `stopped` with `token_revoked`.
 *
 * A key never belongs in a web page, and the server refuses it from one. Throws `bad_command` for a text that is no key.
 */
export declare function apiKeyLogin(options: ApiKeyOptions): ApiKeyLogin;
