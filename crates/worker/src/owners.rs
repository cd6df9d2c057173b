//! The owner of each vnode, as far as this worker knows. It only decides where messages are sent: a message that reaches
//! a former owner is dropped there, and its sender repeats it.

use std::collections::BTreeSet;

use iris_types::placement::VnodeCount;
use iris_types::{Epoch, VnodeId};

use crate::config::{Placement, WorkerIndex};

/// Epoch and owner of each vnode, by the vnode's number. `None` for a vnode of which no owner is known.
#[derive(Debug)]
pub(crate) struct Owners(Vec<Option<(Epoch, WorkerIndex)>>);

impl Owners {
    /// Returns the owners of a server that is not a member of a cluster. They never change.
    pub(crate) fn fixed(vnodes: VnodeCount, placement: Placement) -> Self {
        Self(vnodes.all().map(|vnode| Some((Epoch(0), placement.worker_of(vnode)))).collect())
    }

    pub(crate) fn none(vnodes: VnodeCount) -> Self {
        Self(vnodes.all().map(|_| None).collect())
    }

    /// Records that a worker serves a vnode, unless another one does so with a later epoch.
    pub(crate) fn add(&mut self, vnode: VnodeId, epoch: Epoch, worker: WorkerIndex) {
        if let Some(owner) = self.0.get_mut(usize::from(vnode.0)) {
            *owner = Some((epoch, worker)).max(*owner);
        }
    }

    /// Returns the owner of a vnode. `None` while it moves or its owner has failed.
    pub(crate) fn of(&self, vnode: VnodeId) -> Option<WorkerIndex> {
        self.0.get(usize::from(vnode.0))?.map(|(_, worker)| worker)
    }

    /// Returns the vnodes that have an owner now, and had none or another epoch in `before`.
    pub(crate) fn newer_than(&self, before: &Self) -> BTreeSet<VnodeId> {
        let pairs = (0..=u16::MAX).zip(self.0.iter().zip(&before.0));
        pairs.filter(|(_, (now, before))| now.is_some() && now != before).map(|(id, _)| VnodeId(id)).collect()
    }
}
