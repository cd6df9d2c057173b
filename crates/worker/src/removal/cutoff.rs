//! The times by which a worker hides and deletes expired messages.

use iris_server_limits::RETENTION_CAUTION_MS;
use iris_types::{Format, Timestamp};
use iris_vnode::purge::{Cutoff, FinalCutoff};
use iris_vnode::removal::Redaction;

use crate::context::Context;
use crate::memory::vnode::Vnode;

/// Returns the cutoff for reads and new messages. It follows the wall clock and the setting at once.
pub(crate) fn cutoff(cx: &Context) -> Cutoff {
    let retention_days = cx.removal.retention_days.filter(|_| cx.format >= Format::ATTRIBUTES);
    Cutoff { now: cx.clocks.now, retention_days }
}

/// Returns the cutoff for deleting data. It follows the settled time, and ignores a new retention for a while, because
/// that may be a mistake.
pub(crate) fn purge_cutoff(cx: &Context) -> FinalCutoff {
    let is_settled = cx.clocks.mono.millis_since(cx.removal.retention_since) >= RETENTION_CAUTION_MS;
    let now = cx.removal.settled_day;
    let retention_days = cutoff(cx).retention_days.filter(|_| is_settled && now.get() > Timestamp(0));
    FinalCutoff { now, retention_days }
}

/// Returns [`purge_cutoff`] for a read whose result deletes data.
pub(crate) fn final_cutoff(cx: &Context) -> Cutoff {
    purge_cutoff(cx).into()
}

impl Vnode {
    /// Returns the rules by which reads of this vnode replace bodies by stubs now.
    pub(crate) fn redaction(&self, cx: &Context) -> Redaction {
        self.purge_rows.redaction(cutoff(cx))
    }
}
