//! The cluster as one member sees it, for operators and for the driver.

use iris_types::VnodeId;

use crate::calls::members::MemberRecord;
use crate::config::WorkerIndex;

/// The cluster as one member sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterStatus {
    /// All members that have a record, including this one and some that have left, ordered by their index.
    pub members: Vec<MemberStatus>,
    /// The owner of each vnode, by the vnode's number. `None` if no member that is alive serves it.
    pub owners: Vec<Option<WorkerIndex>>,
    /// Vnodes that have no owner, or whose owner is not their target. Empty if no vnode has to move.
    pub unsettled: Vec<VnodeId>,
    /// Vnodes that operators have pinned to a member.
    pub pinned: Vec<VnodeId>,
    /// `true` if the reporting member has missed several of its own heartbeats. This status may then be out of date.
    pub is_in_doubt: bool,
}

/// Status of one member of the cluster, as the reporting member sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberStatus {
    pub index: WorkerIndex,
    pub record: MemberRecord,
    /// `true` if the member writes no heartbeats although it has not left.
    pub is_suspect: bool,
    /// `true` if an operator has told the member to serve no vnodes.
    pub is_drained: bool,
}
