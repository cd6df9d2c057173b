//! Counters and gauges of one worker.

use iris_types::shedding::ShedCounts;

use iris_store::keys::KeyEpoch;
use iris_types::LogId;

/// Statistics of one worker. Fields marked "gauge" are current values. The others count from the creation of the
/// worker.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statistics {
    /// New messages that were accepted, including creations and changes of groups.
    pub sends: u64,
    /// Retries of messages that were already accepted. Each was answered with the original result.
    pub duplicates: u64,
    /// Messages that were refused because their authors exceeded the send quota.
    pub rate_limited: u64,
    /// Requests and logins that were refused, for any reason.
    pub refusals: u64,
    /// Typing notices, changes of presence and receipts that were dropped or delayed because of overload.
    pub shed: ShedCounts,
    /// Entries that were appended to inboxes.
    pub inbox_entries: u64,
    /// Changes that were sent to another vnode as forwards.
    pub forwards: u64,
    /// Changes that were applied directly at another vnode of this worker, without a forward.
    pub shortcuts: u64,
    /// Forwards that are parked, because the rows that they need cannot be read (gauge).
    pub forwards_parked: u64,
    /// Forwards that were dropped, because too many were parked, or because they stopped the worker too often by
    /// defects.
    pub forwards_dropped: u64,
    /// Streams that are stalled, because the stored row of an unconfirmed forward is damaged (gauge).
    pub streams_stopped: u64,
    /// Messages that were answered with Queued.
    pub sends_queued: u64,
    /// Users who were handed over to another cell.
    pub homes_moved: u64,
    /// Users whose rows are being copied to another cell or deleted, or wait for that (gauge).
    pub homes_moving: u64,
    /// Forwards that were passed on to the next home of their users.
    pub forwards_passed_on: u64,
    /// Bytes of forwards that other cells have not confirmed (gauge).
    pub cell_queue_bytes: u64,
    /// The latest epoch before which this worker needs no data key any more, and its log at that time (gauge).
    pub rekeyed_log: Option<(KeyEpoch, LogId)>,
    pub chunks: u64,
    pub chunk_bytes: u64,
    pub flushes: u64,
    /// Runs that were written by flushes, merges and expiry.
    pub runs: u64,
    /// Bytes of the runs that were written.
    pub run_bytes: u64,
    pub merges: u64,
    /// Purges of vnodes that have ended.
    pub purges: u64,
    /// Removal rows of all vnodes at the last check of the purge (gauge).
    pub removal_rows: u64,
    /// Days for which the oldest removed body had waited for the purge at its last check (gauge).
    pub purge_wait_days: u64,
    /// Calls that read rows from runs. One call contains several reads.
    pub loads: u64,
    /// Pages of an inbox or a history for which all runs had to be searched, which is slow. This happens if a row is
    /// not in the run in which its offset or seq is expected.
    pub pages_of_all_runs: u64,
    /// Files that have got their message, and now need a seal.
    pub files_bound: u64,
    /// Files that administrators have removed, and that now need a collection.
    pub files_removed: u64,
    /// Files whose rows are gone.
    pub files_released: u64,
    /// Number of times that a command or forward was resumed after waiting for a user or a user conversation to be
    /// loaded.
    pub resumed: u64,
    pub evictions: u64,
    /// Restarts of the worker after a defect, or after it has lost its vnodes to other members of the cluster.
    pub restarts: u64,
    /// Vnodes that this worker has claimed as a member of a cluster.
    pub claims: u64,
    /// Vnodes that this worker has released as a member of a cluster.
    pub releases: u64,
    /// Vnodes visited by loops over all vnodes, summed over all such loops. These loops are expensive, so the counter
    /// should grow only at a start and in periodic maintenance.
    pub vnodes_walked: u64,
    /// Total bytes of the memory tables of all vnodes (gauge).
    pub dirty_bytes: u64,
    /// Bytes of users and conversations in memory (gauge).
    pub state_bytes: u64,
    /// Logged-in connections of this worker's users (gauge).
    pub sessions: u64,
    /// Users of this worker with at least one such connection (gauge).
    pub users_online: u64,
    /// Requests that wait until rows are read, or until earlier requests of their conversation are decided (gauge).
    pub waiting: u64,
    /// Bytes of memory that the indexes of all runs take (gauge). Each vnode's share is measured only when its set of
    /// runs changes, and after its warm-up.
    pub index_bytes: u64,
    /// Bytes of the worker's log after the oldest checkpoint (gauge).
    pub log_tail_bytes: u64,
    /// Histogram of write latencies: the time from the arrival of a request that changes something until its chunk is
    /// durable.
    pub storage_write: Histogram,
}

/// Histogram of durations in milliseconds. From 8 ms on, each power of two is divided into four buckets, so the buckets
/// begin at 0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 14, 16, 20, ... ms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Histogram {
    counts: [u64; Self::BUCKETS],
    max_ms: u64,
    sum_ms: u64,
}

impl Default for Histogram {
    fn default() -> Self {
        Self { counts: [0; Self::BUCKETS], max_ms: 0, sum_ms: 0 }
    }
}

impl Histogram {
    /// Number of buckets. They cover durations up to 2^20 ms.
    pub const BUCKETS: usize = 76;

    pub fn record_ms(&mut self, ms: u64) {
        if let Some(count) = self.counts.get_mut(bucket(ms)) {
            *count += 1;
        }
        self.max_ms = self.max_ms.max(ms);
        self.sum_ms = self.sum_ms.wrapping_add(ms);
    }

    #[must_use]
    pub fn count(&self) -> u64 {
        self.counts.iter().sum()
    }

    #[must_use]
    pub const fn max_ms(&self) -> u64 {
        self.max_ms
    }

    /// Returns the sum of all recorded durations in milliseconds.
    #[must_use]
    pub const fn sum_ms(&self) -> u64 {
        self.sum_ms
    }

    /// Returns the number of recorded durations up to the end of the bucket that contains `ms`.
    #[must_use]
    pub fn count_up_to(&self, ms: u64) -> u64 {
        self.counts.iter().take(bucket(ms) + 1).sum()
    }

    /// Returns a percentile of the recorded durations in milliseconds, rounded up to the end of its bucket. `share` is
    /// from 0.0 to 1.0, for example 0.99 for the 99th percentile. Returns 0 if nothing was recorded.
    #[must_use]
    #[allow(clippy::cast_precision_loss, clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    pub fn percentile_ms(&self, share: f64) -> u64 {
        let wanted = (self.count() as f64 * share).ceil() as u64;
        let mut seen = 0;
        for (index, count) in self.counts.iter().enumerate() {
            seen += count;
            if seen >= wanted && seen > 0 {
                return upper(index).min(self.max_ms);
            }
        }
        self.max_ms
    }

    /// Adds the values of another histogram.
    pub fn add(&mut self, other: &Self) {
        for (mine, theirs) in self.counts.iter_mut().zip(other.counts) {
            *mine += theirs;
        }
        self.max_ms = self.max_ms.max(other.max_ms);
        self.sum_ms = self.sum_ms.wrapping_add(other.sum_ms);
    }
}

/// Returns the index of the histogram bucket for a duration of `ms` milliseconds. Each duration below 8 ms has its own
/// bucket. From 8 ms on, there are four buckets for each power of two.
fn bucket(ms: u64) -> usize {
    if ms < 8 {
        return usize::try_from(ms).unwrap_or(0);
    }
    let power = ms.ilog2();
    let quarter = (ms >> (power - 2)) & 3;
    let index = 8 + u64::from(power - 3) * 4 + quarter;
    usize::try_from(index).unwrap_or(usize::MAX).min(Histogram::BUCKETS - 1)
}

fn upper(index: usize) -> u64 {
    if index < 8 {
        return index as u64;
    }
    let (power, quarter) = ((index - 8) / 4 + 3, (index - 8) % 4);
    ((4 + quarter as u64 + 1) << (power - 2)) - 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_value_lies_in_its_bucket() {
        for ms in (0..5_000).chain([100_000, 1 << 19]) {
            let index = bucket(ms);
            assert!(ms <= upper(index), "{ms}");
            assert!(index == 0 || ms > upper(index - 1), "{ms}");
        }
    }

    #[test]
    fn percentiles_match_the_recorded_values() {
        let mut histogram = Histogram::default();
        (0..100).for_each(|ms| histogram.record_ms(ms));
        assert_eq!((histogram.count(), histogram.max_ms()), (100, 99));
        assert_eq!((histogram.count_up_to(31), histogram.sum_ms()), (32, 4_950));
        assert_eq!(histogram.percentile_ms(1.0), 99);
        assert!((48..=55).contains(&histogram.percentile_ms(0.5)));
        assert_eq!(Histogram::default().percentile_ms(0.99), 0);
    }
}
