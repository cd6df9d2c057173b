//! The owner of each vnode, as far as this worker knows. The information may be outdated, and is used only to address
//! messages to other workers. A former owner drops such a message, and the sender repeats it.

use std::collections::BTreeSet;

use iris_types::placement::VnodeCount;
use iris_types::{Epoch, VnodeId};

use crate::config::{Placement, WorkerIndex};

/// Epoch and owner of each vnode, by the vnode's number. `None` for a vnode of which no owner is known.
#[derive(Debug)]
pub(crate) struct Owners(Vec<Option<(Epoch, WorkerIndex)>>);

impl Owners {
    /// Returns the owner of each vnode according to `placement`, for a server that is not a member of a cluster. These
    /// owners never change.
    pub(crate) fn fixed(vnodes: VnodeCount, placement: Placement) -> Self {
        Self(vnodes.all().map(|vnode| Some((Epoch(0), placement.worker_of(vnode)))).collect())
    }

    pub(crate) fn none(vnodes: VnodeCount) -> Self {
        Self(vnodes.all().map(|_| None).collect())
    }

    /// Records that `worker` owns `vnode` in `epoch`, unless an owner with a later epoch is known already.
    pub(crate) fn add(&mut self, vnode: VnodeId, epoch: Epoch, worker: WorkerIndex) {
        if let Some(owner) = self.0.get_mut(usize::from(vnode.0)) {
            *owner = Some((epoch, worker)).max(*owner);
        }
    }

    /// Returns the worker that owns a vnode. Returns `None` if no owner is known, because the vnode is moving to
    /// another worker or its owner has failed.
    pub(crate) fn of(&self, vnode: VnodeId) -> Option<WorkerIndex> {
        self.0.get(usize::from(vnode.0))?.map(|(_, worker)| worker)
    }

    /// Returns the vnodes that have got a new owner or a new epoch since the earlier state `before`. Vnodes that have
    /// no owner now are left out.
    pub(crate) fn newer_than(&self, before: &Self) -> BTreeSet<VnodeId> {
        let pairs = (0..=u16::MAX).zip(self.0.iter().zip(&before.0));
        pairs.filter(|(_, (now, before))| now.is_some() && now != before).map(|(id, _)| VnodeId(id)).collect()
    }
}
