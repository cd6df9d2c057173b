//! Counters of notifications, for the metrics and the log.

use std::sync::{Mutex, MutexGuard, PoisonError};

use iris_worker::account::NotificationOutcome as Outcome;

/// Numbers of notifications by their outcome.
#[derive(Default)]
pub(crate) struct Outcomes(Mutex<Counts>);

#[derive(Default)]
struct Counts {
    /// One number for each of [`Outcome::ALL`].
    all: [u64; Outcome::ALL.len()],
    /// Number of failures since the last line in the log.
    failures: u64,
    /// Reason for the last of those failures that had one. It names neither a user nor the path of an endpoint.
    reason: Option<String>,
}

impl Outcomes {
    /// Returns the name and the count of each outcome.
    pub(crate) fn counts(&self) -> impl Iterator<Item = (&'static str, u64)> + use<> {
        Outcome::ALL.map(Outcome::name).into_iter().zip(self.lock().all)
    }

    pub(super) fn count(&self, outcome: Outcome) {
        let mut counts = self.lock();
        counts.all[outcome as usize] += 1;
        counts.failures += u64::from(!matches!(outcome, Outcome::Sent | Outcome::Gone));
    }

    pub(super) fn explain(&self, reason: String) {
        self.lock().reason = Some(reason);
    }

    /// Logs the failures since the last call, if there were any.
    pub(super) fn log_failures(&self) {
        let mut counts = self.lock();
        let (failures, reason) = (std::mem::take(&mut counts.failures), counts.reason.take());
        drop(counts);
        if failures > 0 {
            let reason = reason.unwrap_or_else(|| "too many were waiting".to_owned());
            tracing::warn!(
                "notifications that were not sent in the last minute: {failures}; last reason: {reason}"
            );
        }
    }

    fn lock(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
