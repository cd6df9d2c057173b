//! The calls to the engine whose results the worker waits for.

use std::collections::BTreeSet;

use iris_types::{RunName, VnodeId};
use iris_vnode::Map;

use crate::calls::call::{CallId, Work};
use crate::loading::state::LoadPurpose;

/// Purpose of a call to the engine. The worker keeps it until the call's result arrives, to choose the function that
/// handles the result.
#[derive(Debug)]
pub(crate) enum CallPurpose {
    Append,
    Resolve,
    AwaitCopies,
    Takeover,
    Load(Vec<LoadPurpose>),
    Flush,
    Merge,
    Expire,
    Publish,
    /// The call creates the log of a worker that is joining a cluster.
    Join,
    Heartbeat,
    /// A call that a member of a cluster makes to claim vnodes.
    Claim,
    CollectLogs,
    PublishInDoubt,
    Trim,
    ListRuns,
    DropRuns(Vec<RunName>),
    Discard,
    WarmUp(VnodeId),
}

/// Unfinished calls to the engine, and the numbering of calls.
#[derive(Debug, Default)]
pub(crate) struct PendingCalls {
    purposes: Map<CallId, CallPurpose>,
    /// Ids of the unfinished calls that read runs. A run is not deleted while one of these calls may still need it.
    readers: BTreeSet<CallId>,
    /// Number of the last call.
    last: u64,
    /// Number of the last call before the worker's latest restart, or 0 if it never restarted.
    last_before_restart: u64,
}

impl PendingCalls {
    /// Returns the state for the restarted worker: no call is pending, and the numbering continues.
    pub(crate) fn restarted(&self) -> Self {
        Self { last: self.last, last_before_restart: self.last, ..Self::default() }
    }

    /// Records a new call, and returns its id.
    pub(crate) fn begin(&mut self, work: &Work, purpose: CallPurpose) -> CallId {
        self.last += 1;
        let id = CallId(self.last);
        if matches!(work, Work::Load { .. } | Work::WarmUp { .. } | Work::Merge { .. } | Work::Expire(_)) {
            self.readers.insert(id);
        }
        self.purposes.insert(id, purpose);
        id
    }

    /// Removes a call whose result has arrived, and returns its purpose. `None` if the call is not pending.
    pub(crate) fn finish(&mut self, id: CallId) -> Option<CallPurpose> {
        self.readers.remove(&id);
        self.purposes.remove(&id)
    }

    /// Returns `true` if the call was made before the worker's latest restart, so that nothing waits for its result.
    pub(crate) const fn is_before_restart(&self, id: CallId) -> bool {
        id.0 <= self.last_before_restart
    }

    /// Returns the id that the next call to the engine will get. A run that has been replaced by now can be deleted
    /// once all calls with smaller ids have finished.
    pub(crate) const fn next_id(&self) -> CallId {
        CallId(self.last + 1)
    }

    /// Returns `true` if a call with a smaller id is unfinished.
    pub(crate) fn has_any_before(&self, id: CallId) -> bool {
        self.purposes.keys().any(|pending| *pending < id)
    }

    /// Returns the oldest unfinished call that reads runs.
    pub(crate) fn oldest_reader(&self) -> Option<CallId> {
        self.readers.first().copied()
    }

    /// Returns the purposes of all reads that are under way.
    pub(crate) fn loads(&self) -> impl Iterator<Item = &LoadPurpose> {
        let loads = self.purposes.values().filter_map(|purpose| match purpose {
            CallPurpose::Load(purposes) => Some(purposes),
            _ => None,
        });
        loads.flatten()
    }
}
