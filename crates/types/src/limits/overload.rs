//! Limits by which workers and event loops detect overload, and change their level.

/// Greatest time in milliseconds that a client is told to wait after its request was shed.
pub const OVERLOAD_RETRY_AFTER_MS_MAX: u32 = 5_000;
/// Milliseconds after which other users are chosen for the share whose sends are refused.
pub const SHED_USERS_INTERVAL_MS: u64 = 10_000;
