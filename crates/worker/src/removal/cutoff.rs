//! The times by which a worker hides and deletes expired messages.

use iris_server_limits::RETENTION_CAUTION_MS;
use iris_types::{Format, Timestamp};
use iris_vnode::purge::Cutoff;
use iris_vnode::removal::Redaction;

use crate::context::Context;
use crate::memory::vnode::Vnode;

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
