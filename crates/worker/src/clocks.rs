//! The worker's view of the wall clock and the monotonic clock, whose times the driver passes with each input.

use iris_server_limits::CLOCK_STEP_MS;
use iris_types::{Monotonic, Timestamp};
use iris_vnode::Times;
use iris_vnode::settled::{ClockDoubt, SettledClock, SettledTime};

/// Times of the current input, and the earlier times that decisions compare with them.
#[derive(Debug)]
pub(crate) struct Clocks {
    pub(crate) now: Timestamp,
    pub(crate) mono: Monotonic,
    /// Time at which this worker started, not counting restarts after defects. Logins that are dated earlier are
    /// refused: the worker does not know their nonces, so they may be replays.
    pub(crate) started: Monotonic,
    /// Time at which the wall clock was last set back, or at which the worker started if that never happened. A stored
    /// timestamp that lies in the future must have been written before this time. A jump back that is in doubt
    /// counts from the end of the doubt, because revocations are dated by the clock without the jump until then.
    pub(crate) set_back: Monotonic,
    pub(crate) settled_clock: SettledClock,
    settling_ms: u64,
}

impl Clocks {
    pub(crate) const fn new(now: Timestamp, mono: Monotonic, settling_ms: u64) -> Self {
        Self { now, mono, started: mono, set_back: mono, settled_clock: SettledClock::new(now), settling_ms }
    }

    /// Takes the times of the next input, and notices if the wall clock was set back.
    pub(crate) fn set(&mut self, now: Timestamp, mono: Monotonic) {
        if now == self.now && mono == self.mono {
            return;
        }
        let was_behind = self.is_behind();
        self.settled_clock.advance(now, mono.millis_since(self.mono), self.settling_ms);
        let expected = self.now.plus_millis(mono.millis_since(self.mono));
        self.now = now;
        self.mono = self.mono.max(mono);
        if now.plus_millis(CLOCK_STEP_MS) < expected || was_behind && !self.is_behind() {
            self.set_back = self.mono;
        }
    }

    /// Goes on with a clock that an operator has confirmed.
    pub(crate) fn replace_settled(&mut self, clock: SettledClock) {
        if self.is_behind() {
            self.set_back = self.mono;
        }
        self.settled_clock = clock;
    }

    fn is_behind(&self) -> bool {
        self.settled_clock.doubt() == Some(ClockDoubt::Behind)
    }

    /// Returns the time by which data may be destroyed.
    pub(crate) fn settled(&self) -> SettledTime {
        self.settled_clock.time(self.now)
    }

    /// Returns the wall-clock times that a decision needs: the current time, the time at which the worker started, and
    /// the time at which the clock was last set back.
    pub(crate) fn times(&self) -> Times {
        self.times_since(self.started)
    }

    /// Returns the same as `times`, but uses `claimed_at` as the start time if it is later than the worker's start.
    /// `claimed_at` is the time at which this worker claimed the user's vnode. The worker does not know the nonces of
    /// earlier logins, so it must refuse them as possible replays.
    pub(crate) fn times_since(&self, claimed_at: Monotonic) -> Times {
        let dated = |moment| self.now.minus_millis(self.mono.millis_since(moment));
        Times {
            now: self.now,
            started_at: dated(self.started.max(claimed_at)),
            set_back_at: dated(self.set_back),
            settled: self.settled(),
            expected: self.settled_clock.doubt().map_or(self.now, |_| self.settled_clock.expected()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn jump_back_counts_from_the_end_of_its_doubt() {
        const DAY_MS: u64 = 86_400_000;
        for is_confirmed in [true, false] {
            let mut clocks = Clocks::new(Timestamp(100 * DAY_MS), Monotonic(0), 3 * DAY_MS);
            for day in 0..=if is_confirmed { 1 } else { 3 } {
                assert_eq!(clocks.set_back, Monotonic(0));
                clocks.set(Timestamp(day * DAY_MS), Monotonic(day * DAY_MS));
            }
            if is_confirmed {
                clocks.replace_settled(SettledClock::new(clocks.now));
            }
            assert_eq!(clocks.times().set_back_at, clocks.now);
        }
    }
}
