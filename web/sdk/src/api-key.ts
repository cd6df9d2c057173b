/** API keys of bots, and the tokens that a client gets for one. */

import { IrisError, RefusedKey } from './error.js';
import type { Fetch } from './files/remote.js';

const PREFIX = 'iris_';
/** Bytes of a key's id and secret. They follow the name of its bot. */
const ID_AND_SECRET_BYTES = 8 + 32;
/** Problems after which another attempt with the same key cannot succeed. */
const FINAL_CODES = ['unauthenticated', 'missing_scope', 'suspended', 'token_revoked'];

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
export function apiKeyLogin(options: ApiKeyOptions): ApiKeyLogin {
  // Editors add a byte order mark and line breaks, and word processors change hyphens.
  const key = options.key.replace(/[\s\p{Cf}]/gu, '').replace(/[\p{Pd}\u2212]/gu, '-');
  const user = botOf(key);
  const address = new URL('/api/v2/me/tokens', options.url.replace(/^ws/, 'http')).href;
  const send: Fetch = options.fetch ?? ((url, request) => fetch(url, request));
  const token = async (device: string): Promise<string> => {
    const headers = { Authorization: `Bearer ${key}`, 'Content-Type': 'application/json' };
    const response = await send(address, { method: 'POST', headers, body: JSON.stringify({ device }), redirect: 'error' });
    const answer = ((await response.json().catch(() => null)) ?? {}) as { token?: string; code?: string; detail?: string };
    if (response.ok && answer.token !== undefined) return answer.token;
    const detail = answer.detail ?? `the server answers ${response.status}: is it older than API keys?`;
    throw FINAL_CODES.includes(answer.code ?? '') ? new RefusedKey(detail) : new IrisError('unavailable', detail, true);
  };
  return { url: options.url, user, token };
}

function botOf(key: string): string {
  const encoded = key.slice(PREFIX.length);
  const isEncoded = key.startsWith(PREFIX) && /^[\w-]+$/.test(encoded) && encoded.length % 4 !== 1;
  const user = isEncoded ? atob(encoded.replaceAll('-', '+').replaceAll('_', '/')).slice(0, -ID_AND_SECRET_BYTES) : '';
  if (/^[\w.@+-]{1,64}$/.test(user)) return user;
  throw new IrisError('bad_command', 'that is not an API key: one begins with `iris_`, and `iris admin bot create` prints it');
}
