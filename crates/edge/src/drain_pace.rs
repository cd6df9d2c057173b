//! The pace at which a draining edge sends its clients away, so that they do not all log in again at once.

use std::time::Duration;

use iris_protocol::DrainHint;
use iris_server_limits::{
    DRAIN_GRACE_MS, DRAIN_SPREAD_MS_MAX, RECONNECT_AFTER_MS, RECONNECT_PERIOD_MS_MAX, RECONNECT_PERIOD_MS_MIN,
};

use crate::control::Statistics;

/// Schedule of a drain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DrainPace {
    /// Time at which a client reconnects, counted from the moment at which it is told to leave.
    pub hint: DrainHint,
    /// Milliseconds over which the clients are told to leave, one after the other. Until then each is served.
    pub spread_ms: u64,
    /// Milliseconds after the end of `spread_ms` at which the remaining connections are closed.
    pub grace_ms: u64,
}

impl DrainPace {
    /// Returns the pace at which the sessions of an edge return at half the rate at which it has answered handshakes.
    /// Without other edges all clients are told at once, because they cannot return before this edge has stopped.
    #[must_use]
    pub fn new(edge: &Statistics, has_other_edges: bool) -> Self {
        let event_loops = edge.event_loop_cpu_us.len().max(1) as u64;
        let handshake_us = edge.hello_cpu_us / edge.hellos_answered.max(1);
        let all_ms = edge.sessions.saturating_mul(handshake_us) / event_loops / 1_000;
        let period_ms = (2 * all_ms).clamp(RECONNECT_PERIOD_MS_MIN, RECONNECT_PERIOD_MS_MAX);
        let spread_ms =
            if has_other_edges { (period_ms - RECONNECT_PERIOD_MS_MIN).min(DRAIN_SPREAD_MS_MAX) } else { 0 };
        let jitter_ms = u32::try_from(period_ms - spread_ms).unwrap_or(u32::MAX);
        let hint = DrainHint { reconnect_after_ms: RECONNECT_AFTER_MS, jitter_ms };
        Self { hint, spread_ms, grace_ms: DRAIN_GRACE_MS }
    }

    /// Returns the time from the beginning of the drain until the remaining connections are closed.
    #[must_use]
    pub const fn duration(&self) -> Duration {
        Duration::from_millis(self.spread_ms + self.grace_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_return_at_half_the_measured_rate_within_limits() {
        let pace = |sessions, has_other_edges| {
            // Two event loops answer 4,000 handshakes a second.
            let edge = Statistics {
                sessions,
                hellos_answered: 10,
                hello_cpu_us: 5_000,
                event_loop_cpu_us: vec![0; 2],
                ..Statistics::default()
            };
            let pace = DrainPace::new(&edge, has_other_edges);
            (pace.spread_ms, pace.hint.jitter_ms)
        };
        let counts = [0, 20_000, 1_000_000];
        assert_eq!(counts.map(|sessions| pace(sessions, false)), [(0, 1_000), (0, 10_000), (0, 60_000)]);
        assert_eq!(
            counts.map(|sessions| pace(sessions, true)),
            [(0, 1_000), (9_000, 1_000), (15_000, 45_000)]
        );
    }
}
