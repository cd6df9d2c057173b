/** API keys of bots, and the tokens that a client gets for one. */
import { IrisError, RefusedKey } from './error.js';
const PREFIX = 'iris_';
/** Bytes of a key's id and secret. They follow the name of its bot. */
const ID_AND_SECRET_BYTES = 8 + 32;
/** Problems after which another attempt with the same key cannot succeed. */
const FINAL_CODES = ['unauthenticated', 'missing_scope', 'suspended', 'token_revoked'];
/**
 * Returns the options with which a bot connects and renews its tokens: `Iris.connectUnnamed({ ...apiKeyLogin({ url, key }) })`.
 * If the server refuses the key, the client's state becomes `stopped` with `token_revoked`.
 *
 * A key never belongs in a web page, and the server refuses it from one. Throws `bad_command` for a text that is no key.
 */
export function apiKeyLogin(options) {
    // Editors add a byte order mark and line breaks, and word processors change hyphens.
    const key = options.key.replace(/[\s\p{Cf}]/gu, '').replace(/[\p{Pd}\u2212]/gu, '-');
    const user = botOf(key);
    const address = new URL('/api/v2/me/tokens', options.url.replace(/^ws/, 'http')).href;
    const send = options.fetch ?? ((url, request) => fetch(url, request));
    const token = async (device) => {
        const headers = { Authorization: `Bearer ${key}`, 'Content-Type': 'application/json' };
        const response = await send(address, { method: 'POST', headers, body: JSON.stringify({ device }), redirect: 'error' });
        const answer = ((await response.json().catch(() => null)) ?? {});
        if (response.ok && answer.token !== undefined)
            return answer.token;
        const detail = answer.detail ?? `the server answers ${response.status}: is it older than API keys?`;
        throw FINAL_CODES.includes(answer.code ?? '') ? new RefusedKey(detail) : new IrisError('unavailable', detail, true);
    };
    return { url: options.url, user, token };
}
function botOf(key) {
    const encoded = key.slice(PREFIX.length);
    const isEncoded = key.startsWith(PREFIX) && /^[\w-]+$/.test(encoded) && encoded.length % 4 !== 1;
    const user = isEncoded ? atob(encoded.replaceAll('-', '+').replaceAll('_', '/')).slice(0, -ID_AND_SECRET_BYTES) : '';
    if (/^[\w.@+-]{1,64}$/.test(user))
        return user;
    throw new IrisError('bad_command', 'that is not an API key: one begins with `iris_`, and `iris admin bot create` prints it');
}
