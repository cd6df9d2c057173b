//! Limits on the memory use and the network output that one user, or all connections together, can cause.

/// Number of intervals after the wait of a `rate_limited` in which a connection's messages go to the core one at a time.
/// An interval is the time in which the send quota gains one message.
pub const QUOTA_PROBE_INTERVALS: u64 = 4;
/// Longest such interval in milliseconds. The wait after a large message is longer, but says nothing about the rate.
pub const QUOTA_PROBE_INTERVAL_MS_MAX: u32 = 1_000;
