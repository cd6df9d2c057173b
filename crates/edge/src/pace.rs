//! Pauses between the turns of an event loop under load.
//!
//! Each write to a socket costs the kernel about 5 µs, whatever its size. Waking a worker and appending to its log has
//! a fixed cost too, about that of one message. To save these costs by batching, the event loop pauses after a turn
//! with many writes, and then handles together all that has arrived. The pause is as long as the turn took, clamped
//! between [`LOOP_REST_MS_MIN`] and [`LOOP_REST_MS_MAX`].

use std::time::{Duration, Instant};

use iris_types::limits::{LOOP_REST_MS_MAX, LOOP_REST_MS_MIN};
use rustix::event::{Timespec, poll};

/// Least number of writes to sockets in one turn after which the event loop pauses. During the pause, more output
/// gathers, which then needs fewer writes.
const WRITES_MIN: u64 = 16; // layout

/// Measurement of one turn of an event loop, to decide whether the loop pauses afterwards. It holds the turn's start
/// time, and the loop's total of socket writes at that time.
pub(crate) struct Turn {
    began: Instant,
    writes_before: u64,
}

impl Turn {
    #[allow(clippy::disallowed_methods, reason = "measures work, decides nothing about a connection")]
    pub(crate) fn begin(writes: u64) -> Self {
        Self { began: Instant::now(), writes_before: writes }
    }

    /// Ends the turn, and sleeps briefly if it made many writes to sockets, so that the next turn can batch more work.
    /// `writes` is the event loop's total of socket writes since it started.
    pub(crate) fn rest(self, writes: u64) {
        if let Some(rest) = rest_after(self.began.elapsed(), writes - self.writes_before) {
            let timeout = Timespec { tv_sec: 0, tv_nsec: i64::from(rest.subsec_nanos()) };
            // A signal can end the pause early. That does no harm.
            let _ = poll(&mut [], Some(&timeout));
        }
    }
}

fn rest_after(worked: Duration, writes: u64) -> Option<Duration> {
    let (least, most) = (Duration::from_millis(LOOP_REST_MS_MIN), Duration::from_millis(LOOP_REST_MS_MAX));
    (writes >= WRITES_MIN).then(|| worked.clamp(least, most))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pause_is_as_long_as_the_turn_within_limits() {
        let millis = Duration::from_millis;
        assert_eq!(rest_after(millis(5), 1_000), Some(millis(5)));
        assert_eq!(rest_after(millis(500), 1_000), Some(millis(LOOP_REST_MS_MAX)));
        assert_eq!(rest_after(millis(0), WRITES_MIN), Some(millis(LOOP_REST_MS_MIN)));
        assert_eq!(rest_after(millis(5), WRITES_MIN - 1), None);
    }
}
