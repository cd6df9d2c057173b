//! Times with which a decision checks dates: the current time, the worker's start, and the last time the clock was set
//! back.
//!
//! The clock may be set while the server runs, on many machines within seconds after booting. Dates from before the
//! change cannot be compared with dates from after it. So earlier times are remembered on the monotonic clock, and
//! converted to dates of the current clock when they are needed.

use iris_server_limits::CLOCK_STEP_MS;
use iris_types::Timestamp;

use crate::settled::SettledTime;

/// The current time, the worker's start, and the last time the clock was set back. Decisions check the dates of logins
/// and of stored data against them. All three are expressed in the server's clock as it is set now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Times {
    pub now: Timestamp,
    /// Time at which this worker started. Logins with an earlier date are refused, because the worker does not know all
    /// of their nonces and could miss a replay.
    pub started_at: Timestamp,
    /// Time at which the clock was last set back, or the start if it never was. A stored date after `now` was written
    /// before this time.
    pub set_back_at: Timestamp,
    /// Time by which records of revocations are forgotten.
    pub settled: SettledTime,
    /// The time without a jump of the clock that may be a mistake. It is `now` if there was none.
    pub expected: Timestamp,
}

impl Times {
    /// Corrects a date that was stored while the clock was ahead, and returns `true` if it has changed `date`. A date
    /// counts as wrong if it is more than `ahead_ms` in the future. It is then replaced by `set_back_at` plus
    /// `ahead_ms`.
    pub(crate) fn correct(&self, date: &mut Timestamp, ahead_ms: u64) -> bool {
        let is_wrong = *date > self.now.plus_millis(ahead_ms + CLOCK_STEP_MS);
        if is_wrong {
            *date = self.set_back_at.plus_millis(ahead_ms);
        }
        is_wrong
    }

    /// Does the same as [`Self::correct`] for the date of a revocation, but not while the clock has jumped back and may be
    /// the wrong one. Tokens that the revocation covers would be valid again once the clock is right.
    pub(crate) fn correct_revocation(&self, date: &mut Timestamp, ahead_ms: u64) -> bool {
        self.latest() == self.now && self.correct(date, ahead_ms)
    }

    /// Returns the latest time that it may be. A revocation has to cover the tokens up to that.
    #[must_use]
    pub fn latest(&self) -> Timestamp {
        self.now.max(self.expected)
    }
}
