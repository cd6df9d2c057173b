//! The health and the counters of something that a process needs: a service, or a directory.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use iris_server_limits::{
    DEPENDENCY_FAILING_MS_MAX, DEPENDENCY_FAILURE_KEPT_MS, DEPENDENCY_REASON_CHARACTERS_MAX,
};
use tokio::time::Instant;

const TOLERATED: Duration = Duration::from_millis(DEPENDENCY_FAILING_MS_MAX);
const KEPT: Duration = Duration::from_millis(DEPENDENCY_FAILURE_KEPT_MS);

/// The results of the requests to one service. Its caller records them, because only that knows which answers are good.
///
/// Each *kind* of request has its own health, so that a bucket which is read does not hide that it takes no writes.
#[derive(Debug, Default)]
pub struct Dependency(Mutex<State>);

/// Numbers of requests since the start of the process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub ok: u64,
    pub failed: u64,
    /// Attempts that have failed, and that another one has followed.
    pub retried: u64,
}

/// Requests of one kind that have failed, without a success between them.
#[derive(Clone, Debug)]
pub struct Failure {
    pub kind: &'static str,
    /// Reason for the last of them, in one line.
    pub reason: String,
    since: Instant,
    until: Instant,
}

#[derive(Debug, Default)]
struct State {
    counts: Counts,
    succeeded_at: BTreeMap<&'static str, Instant>,
    failures: BTreeMap<&'static str, Failure>,
}

impl Dependency {
    /// Counts a request that says nothing about the health of the service, or whose caller reports that health itself.
    pub fn count(&self, is_ok: bool) {
        let counts = &mut self.lock().counts;
        counts.ok += u64::from(is_ok);
        counts.failed += u64::from(!is_ok);
    }

    /// Counts a request that has just ended, and updates the health of its kind. `error` is `None` after a success.
    pub fn record(&self, kind: &'static str, began: Instant, error: Option<&str>) {
        self.count(error.is_none());
        let mut state = self.lock();
        let earlier = state.failures.remove(kind);
        let now = Instant::now();
        if let Some(error) = error {
            // One request that hangs while others succeed is no lasting failure.
            let began = state.succeeded_at.get(kind).map_or(began, |success| began.max(*success));
            let since = earlier.map_or(began, |earlier| earlier.since.min(began));
            state.failures.insert(kind, Failure { kind, reason: short_line(error), since, until: now });
        } else {
            state.succeeded_at.insert(kind, now);
        }
    }

    /// Returns `true` if the last request of this kind has failed.
    pub fn has_failed(&self, kind: &str) -> bool {
        self.lock().failures.contains_key(kind)
    }

    /// Returns the failures that have lasted long enough to be problems.
    pub fn lasting_failures(&self) -> Vec<Failure> {
        self.lock().failures.values().filter(|it| it.until - it.since >= TOLERATED).cloned().collect()
    }

    pub fn counts(&self) -> Counts {
        self.lock().counts
    }

    pub(crate) fn count_retry(&self) {
        self.lock().counts.retried += 1;
    }

    /// Returns the state, without outdated failures.
    fn lock(&self) -> MutexGuard<'_, State> {
        let mut state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        state.failures.retain(|_, failure| failure.until.elapsed() < KEPT);
        state
    }
}

/// Makes a text of another service fit for the log.
pub fn short_line(text: &str) -> String {
    let letters = text.chars().take(DEPENDENCY_REASON_CHARACTERS_MAX);
    letters.map(|letter| if letter.is_control() { ' ' } else { letter }).collect()
}

#[cfg(test)]
mod tests {
    use tokio::time::advance;

    use super::*;

    fn reasons(dependency: &Dependency) -> Vec<String> {
        dependency.lasting_failures().into_iter().map(|failure| failure.reason).collect()
    }

    #[tokio::test(start_paused = true)]
    async fn failure_has_to_last_and_only_a_success_of_its_kind_ends_it() {
        let dependency = Dependency::default();
        dependency.record("write", Instant::now(), Some("first"));
        advance(TOLERATED).await;
        assert!(dependency.has_failed("write") && reasons(&dependency).is_empty());
        dependency.record("write", Instant::now(), Some("two\nlines"));
        dependency.record("read", Instant::now(), None);
        assert_eq!(reasons(&dependency), ["two lines"]);
        dependency.record("write", Instant::now(), None);
        assert!(reasons(&dependency).is_empty());
        assert_eq!(dependency.counts(), Counts { ok: 2, failed: 2, retried: 0 });
    }

    #[tokio::test(start_paused = true)]
    async fn request_that_hangs_counts_unless_another_succeeds_and_is_forgotten_at_last() {
        let dependency = Dependency::default();
        let began = Instant::now();
        advance(TOLERATED).await;
        dependency.record("read", began, None);
        dependency.record("read", began, Some("slow read"));
        dependency.record("write", began, Some("slow write"));
        assert_eq!(reasons(&dependency), ["slow write"]);
        advance(KEPT).await;
        assert!(reasons(&dependency).is_empty());
    }
}
