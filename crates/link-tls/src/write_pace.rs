//! Gathers the output of a busy link into fewer writes.

use iris_server_limits::{LINK_LARGE_WRITE_BYTES, LINK_WRITE_BURST, LINK_WRITE_INTERVAL_MS};
use iris_types::Monotonic;

/// Token bucket for the small writes to one link. A link with little traffic writes at once. A busy one writes every
/// [`LINK_WRITE_INTERVAL_MS`]. Large writes are not counted, so the link's bandwidth is not limited.
#[derive(Default)]
pub(crate) struct WritePace {
    /// Time at which the bucket is full again.
    full_at: Monotonic,
}

impl WritePace {
    /// Returns the time until which the next write has to wait, or `None` if it may begin now.
    pub(crate) fn pause_end(&self, now: Monotonic) -> Option<Monotonic> {
        let end = Monotonic(self.full_at.0.saturating_sub((LINK_WRITE_BURST - 1) * LINK_WRITE_INTERVAL_MS));
        (now < end).then_some(end)
    }

    /// Counts a write of `bytes` that begins now. 0 bytes are no write.
    pub(crate) fn count(&mut self, bytes: usize, now: Monotonic) {
        if (1..LINK_LARGE_WRITE_BYTES).contains(&bytes) {
            self.full_at = self.full_at.max(now).plus_millis(LINK_WRITE_INTERVAL_MS);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the number of writes in one second, if `bytes` are ready to be written every `step_ms`.
    fn writes_in_a_second(bytes: usize, step_ms: usize) -> u64 {
        let mut pace = WritePace::default();
        let writes = (0..1_000).step_by(step_ms).map(Monotonic).filter(|now| {
            let may_write = pace.pause_end(*now).is_none();
            pace.count(if may_write { bytes } else { 0 }, *now);
            may_write
        });
        writes.count() as u64
    }

    #[test]
    fn only_frequent_small_writes_wait() {
        assert_eq!(writes_in_a_second(100, 1), LINK_WRITE_BURST + 999 / LINK_WRITE_INTERVAL_MS);
        assert_eq!(writes_in_a_second(100, 10), 100);
        assert_eq!(writes_in_a_second(LINK_LARGE_WRITE_BYTES, 1), 1_000);
    }
}
