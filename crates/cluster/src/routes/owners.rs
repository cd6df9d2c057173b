//! The owner of each vnode, as an edge knows it from the lists that the cores send.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use iris_types::limits::LINK_LOSS_MS_MAX;
use iris_types::{Epoch, Monotonic, VnodeId};

/// Number of a link to a core. The caller of [`super::Routes`] chooses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkId(pub u32);

/// The core that serves a vnode, and the epoch under which it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Owner {
    pub(super) link: LinkId,
    pub(super) epoch: Epoch,
}

/// Owners of all vnodes.
#[derive(Debug, Default)]
pub(super) struct Owners {
    /// Latest list of each core to which there is a link.
    lists: BTreeMap<LinkId, Arc<[(VnodeId, Epoch)]>>,
    owners: BTreeMap<VnodeId, Owner>,
    /// Highest epoch of each vnode. A core that lists a lower one has not noticed yet that it has lost the vnode.
    highest: BTreeMap<VnodeId, Epoch>,
    /// Vnodes that have lost their owner, with the time at which the connections of their users are closed.
    leases: BTreeMap<VnodeId, Monotonic>,
}

impl Owners {
    pub(super) fn of(&self, vnode: VnodeId) -> Option<Owner> {
        self.owners.get(&vnode).copied()
    }

    /// Returns the number of vnodes that have an owner.
    pub(super) fn count(&self) -> usize {
        self.owners.len()
    }

    pub(super) fn set_list(&mut self, link: LinkId, list: Arc<[(VnodeId, Epoch)]>) {
        self.lists.insert(link, list);
    }

    pub(super) fn remove_list(&mut self, link: LinkId) {
        self.lists.remove(&link);
    }

    /// Chooses the owners by the present lists. Returns the vnodes whose owner has changed, each with `true` if it has one.
    pub(super) fn choose(&mut self, now: Monotonic) -> BTreeMap<VnodeId, bool> {
        let mut chosen = BTreeMap::new();
        for (link, list) in &self.lists {
            for (vnode, epoch) in list.iter() {
                let (owner, highest) =
                    (Owner { link: *link, epoch: *epoch }, self.highest.entry(*vnode).or_default());
                // Two links may lead to the same core. Then the one that is in use stays.
                let is_preferred = !chosen.contains_key(vnode) || self.owners.get(vnode) == Some(&owner);
                if *epoch > *highest || (*epoch == *highest && is_preferred) {
                    *highest = *epoch;
                    chosen.insert(*vnode, owner);
                }
            }
        }
        let before = std::mem::replace(&mut self.owners, chosen);
        let mut changed = BTreeMap::new();
        for vnode in before.keys().filter(|vnode| !self.owners.contains_key(vnode)) {
            self.leases.entry(*vnode).or_insert(now.plus_millis(LINK_LOSS_MS_MAX));
            changed.insert(*vnode, false);
        }
        let new = self.owners.iter().filter(|(vnode, owner)| before.get(vnode) != Some(owner));
        changed.extend(new.map(|(vnode, _)| (*vnode, true)));
        changed
    }

    /// Records that the owner of a vnode gets the sessions of its users, so that revocations reach them again.
    pub(super) fn renew_lease(&mut self, vnode: VnodeId) {
        self.leases.remove(&vnode);
    }

    /// Returns the time at which the next lease ends.
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.leases.values().min().copied()
    }

    /// Returns the vnodes whose lease has ended, and forgets the epochs of those without an owner, as an edge does that
    /// starts again. Otherwise the edge would never follow a core whose data were restored from a backup.
    pub(super) fn end_leases(&mut self, now: Monotonic) -> BTreeSet<VnodeId> {
        let ended: BTreeSet<VnodeId> =
            self.leases.iter().filter(|(_, at)| **at <= now).map(|(vnode, _)| *vnode).collect();
        for vnode in &ended {
            self.leases.remove(vnode);
            if !self.owners.contains_key(vnode) {
                self.highest.remove(vnode);
            }
        }
        ended
    }
}
