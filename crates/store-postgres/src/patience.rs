//! Timeouts for connecting to PostgreSQL and for SQL statements.

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

/// Initial time limit for connecting to the database, or for a small statement. Both normally take milliseconds.
const ANSWER_TIME: Duration = Duration::from_secs(1);
/// Time that is added to the time limit of a statement for each MiB that it sends or receives.
const TIME_PER_MIB: Duration = Duration::from_secs(1);
/// Maximum number of times that the time limits for the database's answers are doubled. Each timeout doubles them once,
/// and the next answer resets them.
const DOUBLINGS: u32 = 4;

/// Adaptive time limits for connecting to the database and for statements. Each timeout doubles the limits, so that a
/// temporarily slow database can still complete statements. The next answer resets them.
#[derive(Default)]
pub(crate) struct Patience {
    doublings: AtomicU32,
}

impl Patience {
    /// Returns the time limit of a statement that sends and receives about this number of bytes.
    pub(crate) fn limit(&self, bytes: usize) -> Duration {
        let transfer = TIME_PER_MIB.mul_f64(bytes as f64 / f64::from(1 << 20));
        (ANSWER_TIME + transfer) * (1 << self.doublings.load(Ordering::Relaxed))
    }

    pub(crate) fn answered(&self) {
        self.doublings.store(0, Ordering::Relaxed);
    }

    pub(crate) fn timed_out(&self) {
        let longer = self.doublings.load(Ordering::Relaxed) + 1;
        self.doublings.store(longer.min(DOUBLINGS), Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limit_grows_until_an_answer_comes() {
        let patience = Patience::default();
        let seconds = |patience: &Patience| patience.limit(0).as_secs();
        assert_eq!((seconds(&patience), patience.limit(3 << 20).as_secs()), (1, 4));
        let limits: Vec<u64> = (0..6)
            .map(|_| {
                patience.timed_out();
                seconds(&patience)
            })
            .collect();
        assert_eq!(limits, [2, 4, 8, 16, 16, 16]);
        patience.answered();
        assert_eq!(seconds(&patience), 1);
    }
}
