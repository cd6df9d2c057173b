//! Decides when the open chunk is appended.
//!
//! A commit costs as much as many messages. So a busy worker waits a multiple of the time that its commits take, and one with little
//! load waits for nothing. No person waits for receipts, read markers, cursors and confirms: they *ride along* with the next commit
//! that something else needs, if one is to be expected soon.

use iris_server_limits::APPEND_INTERVAL_MS_MAX;
use iris_types::Monotonic;

use crate::config::WorkerLimits;
use crate::context::Context;

/// The latest of the samples in a mean counts one part in so many.
const MEAN_WEIGHT: u64 = 8; // layout

#[derive(Debug, Default)]
pub(crate) struct Cadence {
    /// Time since which something waits for the open chunk.
    urgent_since: Option<Monotonic>,
    /// Time since which the open chunk has work that rides along.
    riding_since: Option<Monotonic>,
    /// `true` while the worker does such work.
    is_riding: bool,
    /// Earliest time at which a chunk that is not full is appended.
    next_append: Monotonic,
    /// Mean time from an append to its commit, in microseconds.
    commit_us: u64,
    /// Time of the last append of an urgent chunk.
    last_urgent: Monotonic,
    /// Mean time between two such appends, in microseconds. `None` before the first.
    urgent_gap_us: Option<u64>,
}

/// Runs `work`. If it `rides`, the events and effects that it adds to the open chunk do not hurry the commit.
pub(crate) fn ride_along_if(rides: bool, cx: &mut Context, work: impl FnOnce(&mut Context)) {
    let before = std::mem::replace(&mut cx.log.cadence.is_riding, rides && !cx.lifecycle.is_draining());
    work(cx);
    cx.log.cadence.is_riding = before;
}

impl Cadence {
    /// Records that the open chunk has got an event or an effect.
    #[inline]
    pub(crate) fn note_work(&mut self, now: Monotonic) {
        let since = if self.is_riding { &mut self.riding_since } else { &mut self.urgent_since };
        since.get_or_insert(now);
    }

    /// Makes the open chunk urgent.
    pub(super) fn hurry(&mut self, now: Monotonic) {
        self.urgent_since.get_or_insert(now);
    }

    /// Returns the time from which on the open chunk is appended although it is not full. `None` if it is empty.
    pub(super) fn append_due(&self, limits: &WorkerLimits) -> Option<Monotonic> {
        let urgent = self.urgent_since.map(|since| since.plus_millis(limits.linger_ms));
        let riding = self
            .riding_since
            .map(|since| since.plus_millis(self.ride_ms(since, limits).max(limits.linger_ms)));
        Some(urgent.into_iter().chain(riding).min()?.max(self.next_append))
    }

    /// Returns how long work waits that has begun to ride at `since`. On a quiet worker no commit would come, and the ticks of a
    /// message would only be late.
    fn ride_ms(&self, since: Monotonic, limits: &WorkerLimits) -> u64 {
        let is_frequent = self.urgent_gap_us.is_some_and(|gap_us| gap_us < 1_000 * limits.ride_ms);
        let is_recent = since.millis_since(self.last_urgent) < 2 * limits.ride_ms;
        if is_frequent && is_recent { limits.ride_ms } else { 0 }
    }

    /// Records that the open chunk is appended.
    pub(super) fn close_chunk(&mut self, now: Monotonic, limits: &WorkerLimits) {
        self.riding_since = None;
        if self.urgent_since.take().is_some() {
            // A night without messages must not count for minutes afterwards.
            let longest_us = 4_000 * limits.ride_ms;
            let gap_us = now.millis_since(self.last_urgent).saturating_mul(1_000).min(longest_us);
            self.urgent_gap_us =
                Some(self.urgent_gap_us.map_or(longest_us, |mean_us| with_sample(mean_us, gap_us)));
            self.last_urgent = now;
        }
    }

    /// Records the commit of a chunk of `bytes` that was appended at `began`.
    pub(super) fn committed(
        &mut self,
        bytes: usize,
        began: Monotonic,
        now: Monotonic,
        limits: &WorkerLimits,
    ) {
        self.commit_us =
            with_sample(self.commit_us, 1_000 * now.millis_since(began).min(APPEND_INTERVAL_MS_MAX));
        if bytes >= limits.pacing.busy_chunk_bytes {
            let interval_ms = self.commit_us * limits.pacing.append_interval_in_commits / 1_000;
            self.next_append = began.plus_millis(interval_ms.min(APPEND_INTERVAL_MS_MAX));
        }
    }
}

const fn with_sample(mean: u64, sample: u64) -> u64 {
    (mean * (MEAN_WEIGHT - 1) + sample) / MEAN_WEIGHT
}

#[cfg(test)]
mod tests {
    use iris_server_limits::{APPEND_INTERVAL_IN_COMMITS, BUSY_CHUNK_BYTES, RIDE_MS_MAX};

    use super::*;

    fn limits() -> WorkerLimits {
        WorkerLimits { ride_ms: RIDE_MS_MAX, ..WorkerLimits::default() }
    }

    /// Returns the cadence after 100 urgent chunks of `bytes`, and the time of the last append.
    fn after_chunks(bytes: usize, gap_ms: u64, commit_ms: u64) -> (Cadence, Monotonic) {
        let mut cadence = Cadence::default();
        for number in 1..=100 {
            let now = Monotonic(number * gap_ms);
            cadence.note_work(now);
            cadence.close_chunk(now, &limits());
            cadence.committed(bytes, now, now.plus_millis(commit_ms), &limits());
        }
        (cadence, Monotonic(100 * gap_ms))
    }

    /// Adds work to the open chunk, and returns the milliseconds until that is due.
    fn wait_ms(cadence: &mut Cadence, is_riding: bool, now: Monotonic) -> Option<u64> {
        cadence.is_riding = is_riding;
        cadence.note_work(now);
        cadence.append_due(&limits()).map(|due| due.millis_since(now))
    }

    #[test]
    fn only_a_busy_worker_waits_and_that_by_the_time_of_its_commits() {
        let waits = |bytes, commit_ms| {
            let (mut cadence, last) = after_chunks(bytes, 1_000, commit_ms);
            wait_ms(&mut cadence, false, last)
        };
        assert_eq!(waits(BUSY_CHUNK_BYTES - 1, 5), Some(0));
        assert_eq!(waits(BUSY_CHUNK_BYTES, 0), Some(0));
        // The mean approaches the samples from below.
        assert_eq!(waits(BUSY_CHUNK_BYTES, 5), Some(5 * APPEND_INTERVAL_IN_COMMITS - 1));
        assert_eq!(waits(BUSY_CHUNK_BYTES, 900), Some(APPEND_INTERVAL_MS_MAX));
    }

    #[test]
    fn receipts_ride_along_only_where_another_commit_is_to_be_expected() {
        let waits = |gap_ms, silence_ms| {
            let (mut cadence, last) = after_chunks(1, gap_ms, 0);
            wait_ms(&mut cadence, true, last.plus_millis(silence_ms))
        };
        assert_eq!(waits(50, 10), Some(RIDE_MS_MAX));
        assert_eq!(waits(50, 2 * RIDE_MS_MAX), Some(0));
        assert_eq!(waits(2 * RIDE_MS_MAX, 10), Some(0));
    }

    #[test]
    fn urgent_work_takes_the_riders_with_it() {
        let (mut cadence, last) = after_chunks(1, 50, 0);
        assert_eq!(cadence.append_due(&limits()), None);
        assert_eq!(wait_ms(&mut cadence, true, last), Some(RIDE_MS_MAX));
        assert_eq!(wait_ms(&mut cadence, true, last.plus_millis(20)), Some(RIDE_MS_MAX - 20));
        assert_eq!(wait_ms(&mut cadence, false, last.plus_millis(30)), Some(0));
    }
}
