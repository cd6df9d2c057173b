//! The cluster as one member sees it, for operators and for the driver.

use iris_types::VnodeId;

use crate::config::WorkerIndex;
use crate::engine::members::MemberRecord;

/// The cluster as one member sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterStatus {
    /// All members that the cluster has had, this one included, by number.
    pub members: Vec<MemberStatus>,
    /// The owner of each vnode, by the vnode's number. `None` if no member that is alive serves it.
    pub owners: Vec<Option<WorkerIndex>>,
    /// Vnodes that have no owner, or another one than they should have. The cluster is settled if there are none.
    pub unsettled: Vec<VnodeId>,
    /// Vnodes that operators have pinned to a member.
    pub pinned: Vec<VnodeId>,
    /// `true` if this member has missed several of its own heartbeats, so that its knowledge may be old and others may
    /// own its vnodes.
    pub is_in_doubt: bool,
}

/// One member of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberStatus {
    pub index: WorkerIndex,
    pub record: MemberRecord,
    /// `true` if the member writes no heartbeats although it has not left.
    pub is_suspect: bool,
    /// `true` if an operator has told the member to serve no vnodes.
    pub is_drained: bool,
}
