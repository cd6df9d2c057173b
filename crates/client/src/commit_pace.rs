//! Decides when the next commit to the local database may begin.

use std::time::{Duration, Instant};

use iris_types::limits::CLIENT_COMMIT_PAUSE_MS_MAX;

/// Lets a busy client pause after a commit for half as long as the commit took.
///
/// A commit has consequences that come a moment later: the server's answers, and the application's next messages. Without
/// the pause they would just miss the next commit, and need one of their own. A client is busy if changes were waiting
/// when a commit ended, so a lone message never waits.
#[derive(Debug, Default)]
pub(crate) struct CommitPace {
    began: Option<Instant>,
    pause_until: Option<Instant>,
}

impl CommitPace {
    /// Returns `true` if a commit may begin at `now`, and then records that it does.
    pub(crate) fn begin(&mut self, now: Instant) -> bool {
        if self.pause_until.is_some_and(|until| now < until) {
            return false;
        }
        self.pause_until = None;
        self.began = Some(now);
        true
    }

    pub(crate) fn end(&mut self, now: Instant, is_busy: bool) {
        let took = self.began.take().map_or(Duration::ZERO, |began| now.duration_since(began));
        let pause = (took / 2).min(Duration::from_millis(CLIENT_COMMIT_PAUSE_MS_MAX));
        self.pause_until = is_busy.then_some(now + pause);
    }

    /// Returns the end of the current pause, `None` if there is none.
    pub(crate) const fn deadline(&self) -> Option<Instant> {
        self.pause_until
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::Clock;

    #[test]
    fn only_a_busy_client_pauses_and_never_for_long() {
        let start = Clock::instant_after(Duration::ZERO);
        let at = |ms| start + Duration::from_millis(ms);
        let mut pace = CommitPace::default();
        assert!(pace.begin(at(0)));
        pace.end(at(8), false);
        assert!(pace.begin(at(8)));
        pace.end(at(16), true);
        assert!(!pace.begin(at(19)));
        assert!(pace.begin(at(20)));
        assert_eq!(pace.deadline(), None);
        pace.end(at(5_000), true);
        assert_eq!(pace.deadline(), Some(at(5_000 + CLIENT_COMMIT_PAUSE_MS_MAX)));
    }
}
