/** Errors with stable codes. */
export class IrisError extends Error {
    code;
    retryable;
    retryAfterMs;
    constructor(
    /** A name of section 11, or a {@link LocalCode}. */
    code, message, 
    /** The same may succeed later. */
    retryable = false, retryAfterMs = 0) {
        super(message);
        this.code = code;
        this.retryable = retryable;
        this.retryAfterMs = retryAfterMs;
        this.name = 'IrisError';
    }
    static refused(refusal) {
        const { name, reason = name.replaceAll('_', ' '), retryable, retry_after_ms } = refusal;
        return new IrisError(name, reason, retryable, retry_after_ms);
    }
    /** Returns an error that came from another tab. */
    static from(plain) {
        return new IrisError(plain.code, plain.message, plain.retryable, plain.retryAfterMs);
    }
    plain() {
        const { code, message, retryable, retryAfterMs } = this;
        return { code, message, retryable, retryAfterMs };
    }
}
/** Error of an API key that can never get a token. A client stops at it. */
export class RefusedKey extends IrisError {
    constructor(detail) {
        super('token_revoked', `the server refuses the API key: ${detail}`);
    }
}
/** Returns anything thrown as an {@link IrisError}. */
export function asIrisError(thrown) {
    if (thrown instanceof IrisError)
        return thrown;
    return new IrisError('bad_command', thrown instanceof Error ? thrown.message : String(thrown));
}
