//! Limits of accounts, sessions and the HTTP API.

/// Milliseconds for which the HTTP API waits for an answer from a core. It is longer than a fail-over.
pub const API_CALL_MS_MAX: u64 = super::HELD_REQUEST_MS_MAX + 5_000;

/// Maximum size in bytes of a response that the terminal client reads from the HTTP API.
pub const API_RESPONSE_BYTES_MAX: u64 = 64 * 1_024;

/// Maximum number of users whose display names one request asks for.
pub const PROFILES_MAX: usize = 50;
