//! Counters of notifications, for the metrics and the log.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use iris_server_limits::WEB_PUSH_REASONS_MAX;
use iris_worker::account::NotificationOutcome as Outcome;

/// Numbers of notifications, by the outcome of their last attempt.
#[derive(Default)]
pub(crate) struct Outcomes(Mutex<Counts>);

#[derive(Default)]
struct Counts {
    /// One number for each of [`Outcome::ALL`].
    all: [u64; Outcome::ALL.len()],
    /// Number of failed attempts since the last line in the log.
    failures: u64,
    /// Reason for the last of those failures at each push service. It names neither a user nor the path of an endpoint.
    reasons: BTreeMap<String, String>,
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

    /// Records a failed attempt that another one will follow. Only the log shows it.
    pub(super) fn note_retry(&self) {
        self.lock().failures += 1;
    }

    /// Keeps the reason for a failure at `service` for the log, unless too many other services have failed.
    pub(super) fn explain(&self, service: &str, reason: &str) {
        let reasons = &mut self.lock().reasons;
        if reasons.len() < WEB_PUSH_REASONS_MAX || reasons.contains_key(service) {
            reasons.insert(service.to_owned(), reason.to_owned());
        }
    }

    /// Logs the failures since the last call, if there were any.
    pub(super) fn log_failures(&self) {
        let mut counts = self.lock();
        let failures = std::mem::take(&mut counts.failures);
        let reasons = std::mem::take(&mut counts.reasons);
        drop(counts);
        if failures > 0 {
            let reasons: Vec<_> =
                reasons.iter().map(|(service, reason)| format!("{service}: {reason}")).collect();
            let reasons =
                if reasons.is_empty() { "too many were waiting".to_owned() } else { reasons.join("; ") };
            tracing::warn!(
                "failed attempts to send a notification in the last minute: {failures}; last reasons: {reasons}"
            );
        }
    }

    fn lock(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
