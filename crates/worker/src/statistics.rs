//! Counters and gauges of one worker.

/// Counters, which begin at 0 when the worker is created, and gauges, which are current values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statistics {
    /// New messages that were accepted, including creations and changes of groups.
    pub sends: u64,
    /// Repeated messages, which were answered with the earlier result.
    pub duplicates: u64,
    /// Messages that were refused because their authors exceeded the send quota.
    pub rate_limited: u64,
    /// Refused requests.
    pub refusals: u64,
    /// New inbox entries.
    pub inbox_entries: u64,
    /// Changes that were sent to another vnode as forwards.
    pub forwards: u64,
    /// Changes that were applied directly at another vnode of this worker, without a forward.
    pub shortcuts: u64,
    /// Parked forwards (gauge).
    pub forwards_parked: u64,
    /// Forwards that were dropped, because too many were parked, or because they stopped the worker too often by
    /// defects.
    pub forwards_dropped: u64,
    /// Streams that cannot go on, because the stored row of an unconfirmed forward is damaged (gauge).
    pub streams_stopped: u64,
    pub chunks: u64,
    pub chunk_bytes: u64,
    pub flushes: u64,
    /// Runs that were written by flushes, merges and expiry.
    pub runs: u64,
    /// Bytes of the runs that were written.
    pub run_bytes: u64,
    pub merges: u64,
    /// Calls that read rows from runs. One call contains several reads.
    pub loads: u64,
    /// Pages of an inbox or a history that took the slow way of reading all runs, because a row was not in the run in
    /// which its offset or seq was expected.
    pub pages_of_all_runs: u64,
    /// Number of times that work continued after it had waited for a load.
    pub resumed: u64,
    pub evictions: u64,
    /// Restarts of the worker after a defect, or after it has lost its vnodes to other members of the cluster.
    pub restarts: u64,
    /// Vnodes that a member of a cluster has claimed.
    pub claims: u64,
    /// Vnodes that a member of a cluster has released.
    pub releases: u64,
    /// Total number of vnodes that loops over all vnodes have visited. Such loops should run only at starts and once a
    /// day.
    pub vnodes_walked: u64,
    /// Bytes of memory tables (gauge).
    pub dirty_bytes: u64,
    /// Bytes of users and conversations in memory (gauge).
    pub state_bytes: u64,
    /// Sessions (gauge).
    pub sessions: u64,
    /// Requests that wait until rows are read, or until earlier requests of their conversation are decided (gauge).
    pub waiting: u64,
    /// Bytes of the runs' roots, the part of their indexes that stays in memory, at the last change of the runs
    /// (gauge).
    pub index_bytes: u64,
    /// Bytes of the worker's log after the oldest checkpoint (gauge).
    pub log_tail_bytes: u64,
    /// Durations from the arrival of a request that changes something until its chunk was durable.
    pub storage_write: Histogram,
}

/// Histogram of durations. The buckets are a quarter of a power of two wide: 0, 1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 14, 16,
/// 20, ... ms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Histogram {
    counts: [u64; Self::BUCKETS],
    max_ms: u64,
}

impl Default for Histogram {
    fn default() -> Self {
        Self { counts: [0; Self::BUCKETS], max_ms: 0 }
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
    }

    #[must_use]
    pub fn count(&self) -> u64 {
        self.counts.iter().sum()
    }

    #[must_use]
    pub const fn max_ms(&self) -> u64 {
        self.max_ms
    }

    /// Returns the milliseconds within which the given share (0.0 to 1.0) of all durations lies, rounded up to the end
    /// of a bucket.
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
    }
}

/// Returns the index of a duration's bucket. 0 to 7 have a bucket each, and from 8 on there are four buckets for each
/// power of two.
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
        assert_eq!(histogram.percentile_ms(1.0), 99);
        assert!((48..=55).contains(&histogram.percentile_ms(0.5)));
        assert_eq!(Histogram::default().percentile_ms(0.99), 0);
    }
}
