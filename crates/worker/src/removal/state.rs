//! The times by which a worker hides and deletes expired messages.

use iris_types::limits::RETENTION_CAUTION_MS;
use iris_types::{Format, Monotonic, Timestamp};
use iris_vnode::purge::Cutoff;
use iris_vnode::removal::Redaction;

use crate::context::Context;
use crate::memory::vnode::Vnode;

/// State of the removal of messages that all vnodes share.
#[derive(Debug, Default)]
pub(crate) struct RemovalState {
    retention_days: Option<u32>,
    retention_since: Monotonic,
    /// Start of the latest day on which the wall clock was steady. It is 0 for a short time after a start.
    pub(crate) trusted_time: Timestamp,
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

/// Returns the cutoff for reads and new messages. It follows the wall clock and the setting at once.
pub(crate) fn cutoff(cx: &Context) -> Cutoff {
    let retention_days = cx.removal.retention_days.filter(|_| cx.format >= Format::ATTRIBUTES);
    Cutoff { now: cx.clocks.now, retention_days }
}

/// Returns the cutoff for deleting data. It ignores a jump of the wall clock and a new retention for a while, because
/// either may be a mistake.
pub(crate) fn final_cutoff(cx: &Context) -> Cutoff {
    let is_settled = cx.clocks.mono.millis_since(cx.removal.retention_since) >= RETENTION_CAUTION_MS;
    let now = cx.removal.trusted_time;
    let retention_days = cutoff(cx).retention_days.filter(|_| is_settled && now > Timestamp(0));
    Cutoff { now, retention_days }
}

impl Vnode {
    /// Returns the rules by which reads of this vnode replace bodies by stubs now.
    pub(crate) fn redaction(&self, cx: &Context) -> Redaction {
        self.purge_rows.redaction(cutoff(cx))
    }
}
