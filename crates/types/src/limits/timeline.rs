//! Limits of the timeline that a device keeps of its conversations.

/// Maximum number of rows that the timeline folds, searches or erases in one step. Queries run between the steps.
pub const TIMELINE_BATCH_ROWS: usize = 256;
/// Maximum number of arrivals that share a row of the intake. With the longest texts, such a row has 1 MiB.
pub const TIMELINE_ROW_ARRIVALS_MAX: usize = 32;
/// Maximum number of rows of the intake that one step reads.
pub const TIMELINE_INTAKE_ROWS_MAX: usize = 32;
/// Maximum number of arrivals whose folding a page waits for. A device that catches up on a longer inbox shows what it
/// has, and withholds its acknowledgements, because storing further entries would delay each read.
pub const TIMELINE_AWAITED_ARRIVALS_MAX: u64 = 512;
/// Maximum number of reads by which one page skips items that have expired, but are not erased yet.
pub const TIMELINE_SCANS_MAX: usize = 8;
/// Maximum number of stubs between two items that are checked for an explanation, the newest first.
pub const TIMELINE_STUBS_MAX: usize = 16;
/// Maximum number of separate ranges of history that a conversation remembers. Older ones are fetched again.
pub const TIMELINE_RANGES_MAX: usize = 64;
/// Maximum number of a conversation's changes of the timer that explain stubs. The newest ones are kept.
pub const TIMELINE_TIMERS_MAX: usize = 64;
/// Maximum number of changes by users with floors that wait for one message to arrive. The newest ones are kept.
pub const TIMELINE_DEFERRED_MAX: usize = 256;
/// Maximum number of pages of history that a device fetches at once. It leaves room for the application's requests.
pub const TIMELINE_FETCHES_MAX: usize = 3;
/// Maximum number of conversations that wait for history. The one that has waited longest is forgotten.
pub const TIMELINE_DEMANDS_MAX: usize = 4_096;
/// Milliseconds between two pages of history in the background, so that the device and the server have time for people.
pub const TIMELINE_BACKGROUND_PAUSE_MS: u64 = 100;
/// Milliseconds before the same shown messages are fetched again, because they lack keys.
pub const TIMELINE_RECHECK_MS: u64 = 60_000;
/// Maximum number of milliseconds between two looks at the clock while messages wait to expire. Timers stop in sleep.
pub const TIMELINE_CLOCK_CHECK_MS: u64 = 60_000;
/// Maximum length in bytes of the text of a quote.
pub const QUOTE_BYTES_MAX: usize = 256;
