//! Estimates the current time of the server's clock.

use iris_types::Timestamp;

use crate::Now;

/// Estimator of the server's current time, based on the last timestamp received from the server. Until the first
/// timestamp arrives, it uses the device's wall clock.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ServerClock {
    /// Last timestamp received from the server, and the device's clocks at its arrival. `None` until the first one.
    last: Option<(Timestamp, Now)>,
}

impl ServerClock {
    pub(crate) fn correct(&mut self, server_time: Timestamp, now: Now) {
        self.last = Some((server_time, now));
    }

    /// Returns the server's estimated time, for new message ids: its last timestamp plus the time elapsed since then.
    ///
    /// The elapsed time is taken from whichever device clock has advanced more, because in many browsers the monotonic
    /// clock stops during sleep. Estimating too late a time is the safer error: the server refuses the id and sends its
    /// time, and the client retries with a new id. An id that is days too old can be refused for good.
    pub(crate) fn read(&self, now: Now) -> Timestamp {
        let Some((server_time, at)) = self.last else { return now.wall };
        let elapsed_ms = now.monotonic.millis_since(at.monotonic).max(now.wall.millis_since(at.wall));
        server_time.plus_millis(elapsed_ms)
    }

    /// Returns a time that the server has certainly reached, whatever the device's wall clock says. `None` until the first
    /// timestamp arrives.
    pub(crate) fn confirmed(&self, now: Now) -> Option<Timestamp> {
        let (server_time, at) = self.last?;
        Some(server_time.plus_millis(now.monotonic.millis_since(at.monotonic)))
    }
}

#[cfg(test)]
mod tests {
    use iris_types::Monotonic;

    use super::*;

    #[test]
    fn server_time_continues_over_a_sleep_and_never_goes_back() {
        let now = |wall, monotonic| Now { wall: Timestamp(wall), monotonic: Monotonic(monotonic) };
        let mut clock = ServerClock::default();
        assert_eq!(clock.read(now(5_000, 10)), Timestamp(5_000));
        clock.correct(Timestamp(9_000), now(5_000, 10));
        // The clock of the device was set back.
        assert_eq!(clock.read(now(70, 25)), Timestamp(9_015));
        // The monotonic clock has stopped.
        assert_eq!(clock.read(now(5_700, 25)), Timestamp(9_700));
    }
}
