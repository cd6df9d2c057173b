//! Limits of the pace at which a worker commits.

/// Size in bytes from which a chunk shows that the worker is busy: about four messages.
pub const BUSY_CHUNK_BYTES: usize = 2 * 1_024;
/// Least time between two appends of a busy worker, as a multiple of the time that its commits take. A commit costs as much
/// processor time as ten messages on files, and as thirty on a database. It takes longer when processors are short, so the worker
/// then commits less often.
pub const APPEND_INTERVAL_IN_COMMITS: u64 = 3;
/// Longest such time in milliseconds, so that a fail-over of the database slows nothing afterwards.
pub const APPEND_INTERVAL_MS_MAX: u64 = 35;
/// Longest time in milliseconds for which receipts, cursors and confirms wait for a commit that something else needs. It is well
/// below [`crate::STREAM_RESEND_MS`].
pub const RIDE_MS_MAX: u64 = 250;
/// Milliseconds by which a worker may be late for acknowledgements, read markers, receipts and renewals of watches. Waking its
/// thread costs more than any of these, so they wait for other work, or share one timer.
pub const WAKE_SLACK_MS: u64 = 16;
