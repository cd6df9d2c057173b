//! State of the removal of messages.

use iris_types::{Epoch, Monotonic};
use iris_vnode::settled::SettledTime;

/// State of the removal of messages that all vnodes share.
#[derive(Debug, Default)]
pub(crate) struct RemovalState {
    pub(super) retention_days: Option<u32>,
    pub(super) retention_since: Monotonic,
    /// Start of the day of the latest expiry. It is 0 for a short time after a start.
    pub(crate) settled_day: SettledTime,
    /// Epoch and number of the last report of the retention.
    pub(super) reported_retention: Option<(Epoch, u64)>,
    /// `true` if the worker should check soon for vnodes whose purge is due.
    pub(crate) is_check_wanted: bool,
}

impl RemovalState {
    pub(crate) fn set_retention(&mut self, days: Option<u32>, mono: Monotonic) {
        if self.retention_days != days {
            self.retention_days = days;
            self.retention_since = mono;
        }
    }

    /// Returns the state for a restarted worker, which keeps the retention.
    pub(crate) fn restarted(&self) -> Self {
        Self { retention_days: self.retention_days, retention_since: self.retention_since, ..Self::default() }
    }
}
