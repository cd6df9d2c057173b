//! Limits of the settled time, by which the server destroys data.

/// Milliseconds of running for which the wall clock has to keep a lead before data are destroyed by it (72 hours). That is
/// longer than a weekend, and no longer than [`crate::PURGE_DELAY_DAYS`], so that the two waits overlap.
pub const SETTLING_MS: u64 = 72 * 3_600_000;
/// Milliseconds by which the clock of a running server has to jump for a warning: more than any correction of a working
/// clock, and less than a time window.
pub const CLOCK_JUMP_MS: u64 = 12 * 3_600_000;
/// Milliseconds between a stop and the next start above which the clock may be wrong, which is a warning (7 days).
pub const CLOCK_GAP_MS: u64 = 7 * 24 * 3_600_000;
/// Milliseconds by which the wall clock has to gain before that counts as a lead. Less occurs between two readings.
pub const CLOCK_LEAD_MS_MIN: u64 = 1_000;
/// Maximum number of leads that wait to settle. A further one replaces the newest.
pub const CLOCK_LEADS_MAX: usize = 128;
/// Milliseconds between two readings of the clocks for the stored settled time.
pub const CLOCK_READ_MS: u64 = 1_000;
/// Milliseconds between two writes of the settled time. A restart lets it fall behind by that much, for [`SETTLING_MS`].
pub const CLOCK_STORE_MS: u64 = 600_000;
