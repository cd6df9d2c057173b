/** Errors with stable codes. */
import type { Refusal } from './events.js';
/** Codes that the protocol's section 11 does not have. */
export type LocalCode = 
/** An argument breaks a rule; nothing has changed. */
'bad_command'
/** Too much is waiting. The same may succeed later. */
 | 'busy'
/** The client was closed. */
 | 'closed'
/** The local database failed; the client has stopped. */
 | 'database_failed'
/** This client or its server does not know the feature. */
 | 'unsupported';
export declare class IrisError extends Error {
    /** A name of section 11, or a {@link LocalCode}. */
    readonly code: string;
    /** The same may succeed later. */
    readonly retryable: boolean;
    readonly retryAfterMs: number;
    constructor(
    /** A name of section 11, or a {@link LocalCode}. */
    code: string, message: string, 
    /** The same may succeed later. */
    retryable?: boolean, retryAfterMs?: number);
    static refused(refusal: Refusal): IrisError;
    /** Returns an error that came from another tab. */
    static from(plain: PlainError): IrisError;
    plain(): PlainError;
}
/** Error of an API key that can never get a token. A client stops at it. */
export declare class RefusedKey extends IrisError {
    constructor(detail: string);
}
export interface PlainError {
    code: string;
    message: string;
    retryable: boolean;
    retryAfterMs: number;
}
/** Returns anything thrown as an {@link IrisError}. */
export declare function asIrisError(thrown: unknown): IrisError;
