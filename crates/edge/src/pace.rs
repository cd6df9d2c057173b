//! Pauses between the turns of an event loop under load.
//!
//! Each write to a socket costs the kernel about 5 µs, whatever its size. Waking a worker and appending to its log has
//! a fixed cost too, about that of one message. To save these costs by batching, the event loop pauses after a turn
//! with many writes, and then handles together all that has arrived. The pause is as long as the turn took, clamped
//! between [`LOOP_REST_MS_MIN`] and [`LOOP_REST_MS_MAX`]. A page of a history or a response of the HTTP API ends it.
//! The next pause then has its full length, so that one client cannot switch off batching for all others.

use std::os::fd::BorrowedFd;
use std::time::{Duration, Instant};

use iris_types::limits::{LOOP_REST_MS_MAX, LOOP_REST_MS_MIN};
use rustix::event::{PollFd, PollFlags, Timespec, poll};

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
}

/// The pauses of one event loop.
#[derive(Default)]
pub(crate) struct Pauses {
    last_ended_early: bool,
}

impl Pauses {
    /// Sleeps briefly if `turn` made many writes to sockets, so that the next turn can batch more work. `writes` is the event
    /// loop's total of socket writes since it started. The pause ends when `wake_up` is readable, unless the last one did.
    pub(crate) fn after(&mut self, turn: &Turn, writes: u64, wake_up: BorrowedFd<'_>) {
        if let Some(rest) = rest_after(turn.began.elapsed(), writes - turn.writes_before) {
            let timeout = Timespec { tv_sec: 0, tv_nsec: i64::from(rest.subsec_nanos()) };
            let mut watched = (!self.last_ended_early).then(|| PollFd::new(&wake_up, PollFlags::IN));
            // A signal can end the pause, too. That does no harm.
            self.last_ended_early = poll(watched.as_mut_slice(), Some(&timeout)) == Ok(1);
        }
    }
}

fn rest_after(worked: Duration, writes: u64) -> Option<Duration> {
    let (least, most) = (Duration::from_millis(LOOP_REST_MS_MIN), Duration::from_millis(LOOP_REST_MS_MAX));
    (writes >= WRITES_MIN).then(|| worked.clamp(least, most))
}

#[cfg(test)]
mod tests {
    use std::os::fd::AsFd as _;

    use rustix::event::{EventfdFlags, eventfd};

    use super::*;

    #[test]
    fn at_most_every_second_pause_ends_early() -> rustix::io::Result<()> {
        for (wake_ups, expected) in [(0, [false; 4]), (1, [true, false, true, false])] {
            let (wake_up, mut pauses) = (eventfd(wake_ups, EventfdFlags::CLOEXEC)?, Pauses::default());
            let ended_early = std::array::from_fn(|_| {
                pauses.after(&Turn::begin(0), WRITES_MIN, wake_up.as_fd());
                // A turn without a pause does not count.
                pauses.after(&Turn::begin(0), 1, wake_up.as_fd());
                pauses.last_ended_early
            });
            assert_eq!(ended_early, expected);
        }
        Ok(())
    }

    #[test]
    fn pause_is_as_long_as_the_turn_within_limits() {
        let millis = Duration::from_millis;
        assert_eq!(rest_after(millis(5), 1_000), Some(millis(5)));
        assert_eq!(rest_after(millis(500), 1_000), Some(millis(LOOP_REST_MS_MAX)));
        assert_eq!(rest_after(millis(0), WRITES_MIN), Some(millis(LOOP_REST_MS_MIN)));
        assert_eq!(rest_after(millis(5), WRITES_MIN - 1), None);
    }
}
