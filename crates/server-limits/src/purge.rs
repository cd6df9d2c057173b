//! Limits of retention and of the purge, which takes the bytes of removed messages out of the store within 7 days.

/// Longest retention that an organisation can set, in days (10 years).
pub const RETENTION_DAYS_MAX: u32 = 3_650;
/// Milliseconds for which a new retention only hides messages, so that an administrator can correct a mistake.
pub const RETENTION_CAUTION_MS: u64 = 3_600_000;
/// Days for which removed bodies gather before the purge rewrites their runs. With [`ERASE_INTERVAL_MS`], this leaves
/// three of the 7 days for the merges.
pub const PURGE_DELAY_DAYS: u32 = 3;
/// Milliseconds between two checks of a worker for vnodes whose purge is due.
pub const PURGE_CHECK_INTERVAL_MS: u64 = 3_600_000;
/// Milliseconds after which a worker trims its log even if it is short, and after which the engine on files erases
/// what was trimmed or dropped (1 day).
pub const ERASE_INTERVAL_MS: u64 = 24 * 3_600_000;
/// Milliseconds from a start to the first erasure on files. It is short, because some servers restart every day.
pub const FIRST_ERASE_MS: u64 = 3_600_000;
/// Milliseconds between two rewrites of an erasure, so that flushes and merges get their turn.
pub const ERASE_PAUSE_MS: u64 = 100;
