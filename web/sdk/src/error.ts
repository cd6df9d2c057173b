/** Errors with stable codes. */

import type { Refusal } from './events.js';

/** Codes that the protocol's section 11 does not have. */
export type LocalCode =
  /** An argument breaks a rule; nothing has changed. */
  | 'bad_command'
  /** Too much is waiting. The same may succeed later. */
  | 'busy'
  /** The client was closed. */
  | 'closed'
  /** The local database failed; the client has stopped. */
  | 'database_failed'
  /** This client or its server does not know the feature. */
  | 'unsupported';

export class IrisError extends Error {
  constructor(
    /** A name of section 11, or a {@link LocalCode}. */
    readonly code: string,
    message: string,
    /** The same may succeed later. */
    readonly retryable = false,
    readonly retryAfterMs = 0,
  ) {
    super(message);
    this.name = 'IrisError';
  }

  static refused(refusal: Refusal): IrisError {
    const { name, reason = name.replaceAll('_', ' '), retryable, retry_after_ms } = refusal;
    return new IrisError(name, reason, retryable, retry_after_ms);
  }

  /** Returns an error that came from another tab. */
  static from(plain: PlainError): IrisError {
    return new IrisError(plain.code, plain.message, plain.retryable, plain.retryAfterMs);
  }

  plain(): PlainError {
    const { code, message, retryable, retryAfterMs } = this;
    return { code, message, retryable, retryAfterMs };
  }
}

/** Error of an API key that can never get a token. A client stops at it. */
export class RefusedKey extends IrisError {
  constructor(detail: string) {
    super('token_revoked', `the server refuses the API key: ${detail}`);
  }
}

export interface PlainError {
  code: string;
  message: string;
  retryable: boolean;
  retryAfterMs: number;
}

/** Returns anything thrown as an {@link IrisError}. */
export function asIrisError(thrown: unknown): IrisError {
  if (thrown instanceof IrisError) return thrown;
  return new IrisError('bad_command', thrown instanceof Error ? thrown.message : String(thrown));
}
