//! Thresholds of the service level indicators, and limits of the probe and of traces.

/// Milliseconds within which a send has to be answered to count as available.
pub const SEND_ANSWER_TARGET_MS: u64 = 5_000;
/// Milliseconds from the sender's edge to the recipient's socket within which a live delivery counts as in time.
pub const DELIVERY_TARGET_MS: u64 = 100;
/// The same threshold for a delivery across regions.
pub const REGION_DELIVERY_TARGET_MS: u64 = 500;
/// Milliseconds between two searches of an event loop for sends that have missed [`SEND_ANSWER_TARGET_MS`].
pub const OVERDUE_SENDS_SCAN_MS: u64 = 1_000;
/// Number of messages whose arrival times an edge remembers, to time their deliveries (512 KiB).
pub const ARRIVAL_TIMES_MAX: usize = 65_536;
/// Milliseconds for which the wait that an event loop has measured for a send stands for the sends of other edges.
pub const MEASURED_WAIT_AGE_MS_MAX: u64 = 1_000;

/// Maximum number of spans that wait for their export. Further ones are dropped.
pub const SPANS_WAITING_MAX: usize = 8_192;
/// Maximum number of spans in one request to a collector (about 250 KiB).
pub const SPANS_PER_EXPORT_MAX: usize = 1_024;
/// Milliseconds for which spans gather after an export that was not full, or has failed.
pub const SPAN_EXPORT_INTERVAL_MS: u64 = 1_000;
/// Milliseconds that a collector gets for one attempt to export spans.
pub const COLLECTOR_MS_MAX: u64 = 10_000;
/// Maximum size in bytes of the body of a collector's answer.
pub const COLLECTOR_ANSWER_BYTES_MAX: usize = 64 * 1_024;
