//! The server's clock at the time of a decision, and two earlier times that can be compared with it.
//!
//! The clock may be set while the server runs, on many machines within seconds after booting. Dates from before the
//! change cannot be compared with dates from after it. So earlier times are remembered on the monotonic clock, and
//! converted to dates of the current clock when they are needed.

use iris_types::Timestamp;
use iris_types::limits::CLOCK_STEP_MS;

/// The current time, and two earlier moments with which a decision checks dates. All are dates of the server's clock as
/// it is set now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Times {
    pub now: Timestamp,
    /// Time at which this worker started. The worker does not know the nonces of earlier logins.
    pub started_at: Timestamp,
    /// Time at which the clock was last set back, or the start if it never was. A stored date after `now` was written
    /// before this time.
    pub set_back_at: Timestamp,
}

impl Times {
    /// Corrects a date that was stored while the clock was ahead. Returns `true` if the date was wrong. A valid date is
    /// at most `ahead_ms` in the future. A later one was stored before the clock was set back, and is replaced by the
    /// latest date that was valid at that time.
    pub(crate) fn correct(&self, date: &mut Timestamp, ahead_ms: u64) -> bool {
        let is_wrong = *date > self.now.plus_millis(ahead_ms + CLOCK_STEP_MS);
        if is_wrong {
            *date = self.set_back_at.plus_millis(ahead_ms);
        }
        is_wrong
    }
}
