//! Pacing: how a worker divides its writes to the engine over time.
//!
//! A database sends all writes to its standbys in one stream, so a commit of messages waits behind every run that was
//! written before it. So a worker on a database writes runs in small pieces with pauses between them.
//! Files do not need that, but merges at full speed
//! delay the reads of the same disk. So while clients write, merges on files keep step with the log.
//!
//! All vnodes fill at the same rate, so their flushes and merges become due together. Pauses are therefore long at first,
//! and shrink as the work falls behind. This spreads such a wave over the time until the next one.

use iris_server_limits::{
    APPEND_INTERVAL_IN_COMMITS, BUSY_CHUNK_BYTES, BUSY_LOG_BYTES_PER_SECOND, DATABASE_CACHED_RUN_BYTES_MAX,
    DATABASE_FLUSH_BYTES, DATABASE_MERGE_BYTES, DATABASE_PAUSE_FACTOR, FLUSH_CYCLE_BYTES_MAX,
    LARGE_DECISION_BYTES, LARGE_ROWS_PER_CHUNK_BYTES, LATE_MERGE_RUNS, MERGE_BATCH_BYTES, MERGE_PAUSE_MS_MAX,
    MERGED_PER_LOGGED_BYTE, PAUSE_MS_MAX,
};
use iris_types::Monotonic;

/// Sizes of a worker's writes to the engine, and the pauses between them.
#[derive(Clone, Copy, Debug)]
pub struct Pacing {
    /// Size in bytes from which a chunk shows that many requests arrive at the same time.
    pub busy_chunk_bytes: usize,
    /// Least time from the append of such a chunk to the next append, as a multiple of the time that commits take. A full chunk
    /// does not wait. After a smaller chunk nothing waits, so a server with little load answers at once.
    pub append_interval_in_commits: u64,
    /// A decision is large if its new rows take at least this many bytes. It may then wait for memory or for a later chunk.
    pub large_decision_bytes: usize,
    /// Bytes of rows from large decisions, such as messages to large groups, after which further ones wait for the next chunk.
    pub large_rows_per_chunk_bytes: usize,
    /// Bytes of memory tables that one flush writes, unless flushing is urgent. A flush takes at least one vnode.
    pub flush_bytes: usize,
    /// Bytes that the merges of one call read. A call takes at least one merge.
    pub merge_bytes: u64,
    /// Greatest length of the pause after a flush or a call of merges, as a multiple of the time that it took. An urgent
    /// flush does not wait for the end of a pause.
    pub pause_factor: u64,
    /// Bytes that merges may read for each byte that is appended to the log meanwhile. They wait for the log for at most
    /// [`MERGE_PAUSE_MS_MAX`] after each call. `None` if merges pause by `pause_factor` instead.
    pub merged_per_logged_byte: Option<u64>,
    /// Size in bytes up to which a new run is put into the block cache, and up to which a merge reads through that cache.
    /// Small runs are merged again soon, and reading each from a database costs a statement.
    pub cached_run_bytes_max: u64,
}

/// Amount of work that waits to be flushed or merged. All fields have the same unit.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Backlog {
    pub(crate) size: u64,
    /// Size at which the work begins. Up to it, pauses have their full length.
    pub(crate) due: u64,
    /// Size from which there are no pauses.
    pub(crate) overdue: u64,
}

impl Backlog {
    pub(crate) const fn is_overdue(self) -> bool {
        self.size >= self.overdue
    }

    /// Shortens a pause in proportion to how far the backlog has grown from due towards overdue.
    fn shorten(self, pause: u64) -> u64 {
        let span = self.overdue.saturating_sub(self.due).max(1);
        pause.saturating_mul(self.overdue.saturating_sub(self.size).min(span)) / span
    }
}

/// A time, and the number of bytes that were appended to the worker's log until then.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Progress {
    pub(crate) time: Monotonic,
    pub(crate) log_bytes: u64,
}

impl Progress {
    /// Returns `true` if neither the time nor the log has reached `end`.
    pub(crate) fn is_before(self, end: Self) -> bool {
        self.time < end.time && self.log_bytes < end.log_bytes
    }
}

impl Pacing {
    /// Large writes, because creating and syncing a file costs more than writing it.
    pub const FILES: Self = Self {
        busy_chunk_bytes: BUSY_CHUNK_BYTES,
        append_interval_in_commits: APPEND_INTERVAL_IN_COMMITS,
        large_decision_bytes: LARGE_DECISION_BYTES,
        large_rows_per_chunk_bytes: LARGE_ROWS_PER_CHUNK_BYTES,
        flush_bytes: FLUSH_CYCLE_BYTES_MAX,
        merge_bytes: MERGE_BATCH_BYTES,
        pause_factor: 0,
        merged_per_logged_byte: Some(MERGED_PER_LOGGED_BYTE),
        cached_run_bytes_max: 0,
    };

    /// Small writes of runs with pauses.
    pub const DATABASE: Self = Self {
        flush_bytes: DATABASE_FLUSH_BYTES,
        merge_bytes: DATABASE_MERGE_BYTES,
        pause_factor: DATABASE_PAUSE_FACTOR,
        merged_per_logged_byte: None,
        cached_run_bytes_max: DATABASE_CACHED_RUN_BYTES_MAX,
        ..Self::FILES
    };

    /// Returns the pacing for each of several workers that share a disk. When all are busy, they commit together as often as one
    /// would alone.
    #[must_use]
    pub const fn shared_by(self, workers: u16) -> Self {
        Self {
            busy_chunk_bytes: self.busy_chunk_bytes * workers as usize,
            append_interval_in_commits: self.append_interval_in_commits * workers as u64,
            ..self
        }
    }

    /// Returns the end of the pause after a flush or a call of merges that began at `began` and has ended `now`.
    pub(crate) fn pause_end(&self, began: Monotonic, now: Monotonic, backlog: Backlog) -> Monotonic {
        let longest_ms = now.millis_since(began).saturating_mul(self.pause_factor).min(PAUSE_MS_MAX);
        now.plus_millis(backlog.shorten(longest_ms))
    }

    /// Returns the end of the pause after a call of merges that has read `bytes` from `began` until `now`.
    pub(crate) fn merge_pause_end(
        &self,
        bytes: u64,
        began: Progress,
        now: Progress,
        backlog: Backlog,
    ) -> Progress {
        match self.merged_per_logged_byte {
            None => Progress { time: self.pause_end(began.time, now.time, backlog), log_bytes: u64::MAX },
            Some(ratio) => {
                // Merges get more than their ratio only when they are late, because wide merges cost less for each row.
                let backlog = Backlog { due: LATE_MERGE_RUNS as u64, ..backlog };
                let logged = now.log_bytes.saturating_sub(began.log_bytes);
                let per_second = logged.saturating_mul(1_000) / now.time.millis_since(began.time).max(1);
                // A server with few writes has time to spare, so its pauses are shorter.
                let longest_ms = MERGE_PAUSE_MS_MAX * per_second.min(BUSY_LOG_BYTES_PER_SECOND)
                    / BUSY_LOG_BYTES_PER_SECOND;
                Progress {
                    time: now.time.plus_millis(longest_ms),
                    log_bytes: began.log_bytes + backlog.shorten(bytes / ratio.max(1)),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pause_shrinks_to_nothing_while_the_backlog_grows_from_due_to_overdue() {
        let pacing = Pacing { pause_factor: 10, ..Pacing::DATABASE };
        let pause_ms = |size| {
            let now = Monotonic(40);
            pacing.pause_end(Monotonic(0), now, Backlog { size, due: 8, overdue: 16 }).millis_since(now)
        };
        assert_eq!([0, 8, 10, 12, 15, 16, 99].map(pause_ms), [400, 400, 300, 200, 50, 0, 0]);
    }

    #[test]
    fn merges_on_files_pause_less_with_fewer_writes_and_with_a_greater_backlog() {
        let pause_end = |log_bytes, size| {
            let began = Progress { time: Monotonic(0), log_bytes: 0 };
            let now = Progress { time: Monotonic(100), log_bytes };
            Pacing::FILES.merge_pause_end(16_000_000, began, now, Backlog { size, due: 8, overdue: 16 })
        };
        let pause_ms = |log_bytes| pause_end(log_bytes, 8).time.0 - 100;
        assert_eq!([0, 500, 40_000, 200_000, 900_000].map(pause_ms), [0, 5, 400, 2_000, 2_000]);
        let megabytes = |size| pause_end(200_000, size).log_bytes / 1_000_000;
        assert_eq!([0, 12, 13, 15, 16, 32].map(megabytes), [8, 8, 6, 2, 0, 0]);
    }
}
