/** Requests to the server's HTTP API. The secret of a session is in a cookie, which this page cannot read. */

import { explain, explainCode } from './errors.js';
import { harmless } from './hidden.js';
import { hasWords, t } from './words.js';

/** A refusal of the API, or a failure to reach it. Its message is a sentence for people. */
export class ApiError extends Error {
  constructor(
    readonly code: string,
    message: string,
    /** All fields of the refusal. */
    readonly fields: Record<string, unknown> = {},
  ) {
    super(message);
  }
}

/** Returns a sentence for anything thrown. */
export function sentenceOf(error: unknown): string {
  return error instanceof ApiError ? error.message : explain(error);
}

/** The answer to a sign-in or a renewal. */
export interface Granted {
  user: string;
  device: string;
  name: string;
  token: string;
  expires_in_s: number;
}

/** Codes that the client protocol has, too. The page has better words for them than the server. */
const OF_PROTOCOL = ['busy', 'data_corrupt', 'draining', 'rate_limited', 'storage_full', 'too_many_devices', 'unavailable'];

/** Fields whose texts people have chosen. */
const NAMES = ['name', 'title', 'label', 'taken_by'];

/** The user of this page, if that user has tokens in place of a session. */
let holder: { user: string; device: string; token: () => Promise<string> } | undefined;

/** Sends a token with each further request of this user. The server takes it for display names, notifications and recovery. */
export function sendTokens(of: NonNullable<typeof holder>): void {
  holder = of;
}

export async function post<T>(path: string, body: object): Promise<T> {
  const own = 'user' in body && body.user === holder?.user ? holder : undefined;
  const response = await fetch(`/api/v1/${path}`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...(own && { Authorization: `Bearer ${await own.token()}` }) },
    body: JSON.stringify({ device: own?.device, ...body }),
    // With the page's own policy, some browsers would send the origin `null`.
    referrerPolicy: 'same-origin',
  }).catch(() => undefined);
  const answer = (await response?.text().then(parse).catch(() => undefined)) as (T & { code?: string; detail?: string }) | undefined;
  if (response?.ok && answer) return answer;
  const code = answer?.code ?? 'unavailable';
  throw new ApiError(code, refusalText(code, answer?.detail), { ...answer });
}

/** Returns the sentence for a refusal. The server's own `detail` is in English, so it comes after the catalogue. */
function refusalText(code: string, detail: string | undefined): string {
  if (hasWords(`api-${code}`)) return t(`api-${code}`);
  return OF_PROTOCOL.includes(code) || detail === undefined ? explainCode(code) : detail;
}

function parse(text: string): unknown {
  return JSON.parse(text, (field, value: unknown) => (NAMES.includes(field) && typeof value === 'string' ? harmless(value) : value));
}
