//! The time of an event loop under load: pauses between its turns, and the share of handshakes.
//!
//! Each write to a socket costs the kernel about 5 µs, whatever its size. Waking a worker and appending to its log has
//! a fixed cost too, about that of one message. To save these costs by batching, the event loop pauses after a turn
//! with many writes, and then handles together all that has arrived. The pause is as long as the turn took, clamped
//! between [`LOOP_REST_MS_MIN`] and [`LOOP_REST_MS_MAX`].

use std::time::{Duration, Instant};

use iris_server_limits::{HANDSHAKE_TURN_MS, LOOP_REST_MS_MAX, LOOP_REST_MS_MIN};
use iris_types::load::Level;
use rustix::event::{Timespec, poll};
use rustix::time::{ClockId, clock_gettime};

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

/// Time limit for the new connections of one turn.
pub(crate) struct Slice(Instant);

impl Slice {
    #[allow(clippy::disallowed_methods, reason = "measures work, decides nothing about a connection")]
    pub(crate) fn begin() -> Self {
        Self(Instant::now())
    }

    pub(crate) fn is_over(&self) -> bool {
        self.0.elapsed() >= Duration::from_millis(HANDSHAKE_TURN_MS)
    }
}

/// Limit of the share of an event loop's time that goes to handshakes. Under overload that share is a half.
#[derive(Default)]
pub(crate) struct HandshakeShare {
    /// Beginning and length of the last slice in which handshakes were answered.
    last: Option<(Instant, Duration)>,
}

impl HandshakeShare {
    /// Begins a slice for handshakes. Returns `None` if they have to leave the time to the connected clients.
    pub(crate) fn begin(&self, level: Level) -> Option<Slice> {
        let slice = Slice::begin();
        self.allows(level, slice.0).then_some(slice)
    }

    pub(crate) fn end(&mut self, slice: &Slice) {
        self.last = Some((slice.0, slice.0.elapsed()));
    }

    fn allows(&self, level: Level, now: Instant) -> bool {
        level < Level::ShedsReads || self.last.is_none_or(|(began, length)| now >= began + 2 * length)
    }
}

/// Returns the processor time that the calling thread has used, in microseconds.
pub(crate) fn thread_cpu_us() -> u64 {
    let used = clock_gettime(ClockId::ThreadCPUTime);
    used.tv_sec.unsigned_abs() * 1_000_000 + used.tv_nsec.unsigned_abs() / 1_000
}

fn rest_after(worked: Duration, writes: u64) -> Option<Duration> {
    let (least, most) = (Duration::from_millis(LOOP_REST_MS_MIN), Duration::from_millis(LOOP_REST_MS_MAX));
    (writes >= WRITES_MIN).then(|| worked.clamp(least, most))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn handshakes_get_half_of_the_time_from_level_4() {
        let Slice(began) = Slice::begin();
        let share = HandshakeShare { last: Some((began, Duration::from_millis(8))) };
        let allows = |level, millis| share.allows(level, began + Duration::from_millis(millis));
        assert!(allows(Level::DelaysReceipts, 8));
        assert!(!allows(Level::ShedsReads, 15));
        assert!(allows(Level::ShedsReads, 16));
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
