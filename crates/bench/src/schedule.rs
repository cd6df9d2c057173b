//! Computes the times at which messages are to be sent at a fixed rate. A late message does not delay the following
//! ones.

/// Minimum time in microseconds between two checks of the schedule. Messages that become due in between are sent
/// together, a little late. This delay is part of the measured latencies, which begin when a message was due.
pub(crate) const TICK_US: u64 = 1_000;

/// Computes the times at which messages are to be sent at a fixed rate.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    start_us: u64,
    interval_us: f64,
    given: u64,
}

impl Schedule {
    pub fn new(per_second: f64, start_us: u64) -> Self {
        Self { start_us, interval_us: 1e6 / per_second.max(0.001), given: 0 }
    }

    /// Returns the scheduled send time of the next message, in microseconds, and advances the schedule by one message.
    /// Returns `None` if that time is after `now_us`.
    pub fn due(&mut self, now_us: u64) -> Option<u64> {
        let at_us = self.next_us();
        (at_us <= now_us).then(|| {
            self.given += 1;
            at_us
        })
    }

    /// Returns how many microseconds the caller can wait before the next message is due, but at least `TICK_US`.
    pub fn wait_us(&self, now_us: u64) -> u64 {
        self.next_us().saturating_sub(now_us).max(TICK_US)
    }

    #[allow(clippy::cast_precision_loss, clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    fn next_us(&self) -> u64 {
        self.start_us + (self.given as f64 * self.interval_us) as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_missed_is_still_due_at_its_time() {
        let mut schedule = Schedule::new(4.0, 1_000_000);
        assert_eq!(schedule.due(999_999), None);
        assert_eq!((schedule.due(1_600_000), schedule.due(1_600_000)), (Some(1_000_000), Some(1_250_000)));
        assert_eq!((schedule.due(1_600_000), schedule.due(1_600_000)), (Some(1_500_000), None));
        assert_eq!((schedule.wait_us(1_600_000), schedule.wait_us(1_900_000)), (150_000, TICK_US));
    }
}
