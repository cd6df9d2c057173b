//! Clocks of the edge. Each turn of an event loop reads them once, and passes the time on as an argument.

use std::time::{Instant, SystemTime, UNIX_EPOCH};

use iris_types::{Monotonic, Timestamp};

/// The wall-clock time and the monotonic time, read together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Now {
    /// Wall-clock time, for comparisons with timestamps from tokens and clients. It can jump when the system's clock is
    /// corrected.
    pub wall: Timestamp,
    /// Time that never jumps, for deadlines.
    pub monotonic: Monotonic,
}

/// Source of the time for event loops. Tests replace it.
pub trait Clock: Send + Sync {
    fn now(&self) -> Now;
}

/// The clocks of the system. Monotonic time starts at 0 when the value is created.
#[derive(Debug)]
pub struct SystemClock {
    started: Instant,
}

impl SystemClock {
    #[must_use]
    #[allow(clippy::disallowed_methods, reason = "the one clock of the edge")]
    pub fn new() -> Self {
        Self { started: Instant::now() }
    }
}

impl Default for SystemClock {
    fn default() -> Self {
        Self::new()
    }
}

impl Clock for SystemClock {
    #[allow(clippy::disallowed_methods, reason = "the one clock of the edge")]
    fn now(&self) -> Now {
        let wall = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let monotonic = self.started.elapsed();
        Now {
            wall: Timestamp(saturated(wall.as_millis())),
            monotonic: Monotonic(saturated(monotonic.as_millis())),
        }
    }
}

fn saturated(millis: u128) -> u64 {
    u64::try_from(millis).unwrap_or(u64::MAX)
}
