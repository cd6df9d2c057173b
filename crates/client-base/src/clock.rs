//! Estimates the current time of the server's clock. A device hides by that time, but erases only when its own clock agrees.

use iris_types::limits::ID_AHEAD_MS_MAX;
use iris_types::{MessageId, Monotonic, Timestamp};

const DAY_MS: u64 = 86_400_000; // layout
/// Milliseconds by which two clocks may differ and still agree.
const TOLERANCE_MS: u64 = 2 * ID_AHEAD_MS_MAX;
/// Milliseconds for which the server's clock has to keep a lead before the device's own counts as the wrong one. The server
/// waits as long before it deletes by a clock that has jumped.
const LEAD_WAIT_MS: u64 = 3 * DAY_MS;

/// The time on the device's wall clock and on its monotonic clock, read together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Now {
    /// Wall-clock time of the device, which can be wrong or jump. The client uses it in logins and message ids until
    /// the server has sent its own time.
    pub wall: Timestamp,
    pub monotonic: Monotonic,
}

/// Estimator of the server's current time, based on the last timestamp received from the server. Until the first
/// timestamp arrives, it uses the device's wall clock.
#[derive(Clone, Copy, Debug, Default)]
pub struct ServerClock {
    /// Last timestamp received from the server, and the device's clocks at its arrival. `None` until the first one.
    last: Option<(Timestamp, Now)>,
    /// `None` if the device's wall clock was not behind the last timestamp.
    pub lead: Option<Lead>,
    pub stored_lead: Option<Lead>,
}

/// A lead of the server's clock over the device's wall clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lead {
    pub ms: u64,
    /// The device's time at the last timestamp that has added to `lasted_ms`.
    pub seen_at: Timestamp,
    /// One timestamp adds at most a day, so that the same mistake, made twice, does not pass for a lasting one.
    pub lasted_ms: u64,
}

impl ServerClock {
    pub fn correct(&mut self, server_time: Timestamp, now: Now) {
        self.last = Some((server_time, now));
        let ms = server_time.millis_since(now.wall);
        self.lead = match self.lead {
            _ if ms <= TOLERANCE_MS => None,
            Some(lead) if lead.ms.abs_diff(ms) <= TOLERANCE_MS => Some(lead.seen_again(now.wall)),
            _ => Some(Lead { ms, seen_at: now.wall, lasted_ms: 0 }),
        };
    }

    /// Returns the server's estimated time, for new message ids: its last timestamp plus the time elapsed since then.
    ///
    /// The elapsed time is taken from whichever device clock has advanced more, because in many browsers the monotonic
    /// clock stops during sleep. Estimating too late a time is the safer error: the server refuses the id and sends its
    /// time, and the client retries with a new id. An id that is days too old can be refused for good.
    pub fn read(&self, now: Now) -> Timestamp {
        let Some((server_time, at)) = self.last else { return now.wall };
        let elapsed_ms = now.monotonic.millis_since(at.monotonic).max(now.wall.millis_since(at.wall));
        server_time.plus_millis(elapsed_ms)
    }

    /// Returns the time by which data may be erased: one that the server has certainly reached, and the device's wall clock
    /// nearly. `None` until the first timestamp arrives.
    pub fn agreed(&self, now: Now) -> Option<Timestamp> {
        let (server_time, at) = self.last?;
        let reached = server_time.plus_millis(now.monotonic.millis_since(at.monotonic));
        let accepted_ms = self.lead.filter(|_| !self.is_disputed()).map_or(0, |lead| lead.ms);
        Some(reached.min(now.wall.plus_millis(accepted_ms).plus_millis(TOLERANCE_MS)))
    }

    /// Returns `true` if the server's clock is ahead of the device's, and either may be the wrong one.
    pub fn is_disputed(&self) -> bool {
        self.lead.is_some_and(|lead| lead.lasted_ms < LEAD_WAIT_MS)
    }
}

/// Returns a new message id with the estimated time of the server's clock.
pub fn new_message_id(clock: &ServerClock, random: &mut fastrand::Rng, now: Now) -> MessageId {
    let mut bytes = [0; 10];
    random.fill(&mut bytes);
    MessageId::from_parts(clock.read(now), bytes)
}

impl Lead {
    /// Returns the lead after a timestamp that shows it again.
    fn seen_again(self, wall: Timestamp) -> Self {
        let passed_ms = wall.millis_since(self.seen_at);
        // Each change is stored, and refusals can bring many timestamps.
        if passed_ms < TOLERANCE_MS || self.lasted_ms >= LEAD_WAIT_MS {
            return self;
        }
        Self { seen_at: wall, lasted_ms: self.lasted_ms + passed_ms.min(DAY_MS), ..self }
    }
}

#[cfg(test)]
mod tests {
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
