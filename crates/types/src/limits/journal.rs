//! Limits of the journal from which a device repeats what a restore of the server has lost.

/// Milliseconds for which the journal keeps the content of an acknowledged message. The server refuses older ids.
pub const JOURNAL_KEPT_MS: u64 = super::DEDUP_WINDOW_MS;
/// Milliseconds by which contents may leave the journal early, so that many leave in one transaction.
pub const JOURNAL_EARLY_MS: u64 = 3_600_000;
/// Maximum number of messages whose content the journal keeps. It keeps the ids of as many older ones, and as many
/// messages that were reported as lost.
pub const JOURNAL_MESSAGES_MAX: usize = 10_000;
/// Maximum size in bytes of the contents and readers in the journal. A client has all of them in memory.
pub const JOURNAL_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Number of older messages whose ids are one stored value (about 20 KiB).
pub const JOURNAL_BLOCK_MESSAGES: u64 = 256;
/// Maximum number of removals and departures in the journal. The most recent ones are kept.
pub const JOURNAL_DEPARTURES_MAX: usize = 1_024;
/// Maximum number of unanswered requests by which a device compares its journal with the server. It leaves room for the
/// application's own requests for pages.
pub const JOURNAL_REQUESTS_IN_FLIGHT_MAX: usize = 2;
/// Milliseconds for which a new connection waits for the inbox entry of an acknowledged message. The device then looks
/// for the message in the history.
pub const JOURNAL_ENTRY_WAIT_MS: u64 = 5_000;
