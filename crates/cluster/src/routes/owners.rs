//! The owner of each vnode, as an edge knows it from the lists that the cores send.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use iris_types::limits::{LINK_HEARTBEAT_MS, LINK_LOSS_MS_MAX, LINK_SILENCE_MS_MAX};
use iris_types::{Epoch, Monotonic, VnodeId};

/// Milliseconds after which a new owner has proved that messages reach it. Otherwise it would have given up the silent
/// link by then, and the edge would have noticed that.
const PROBATION_MS: u64 = 2 * LINK_SILENCE_MS_MAX + LINK_HEARTBEAT_MS;

/// Number of a link to a core. The caller of [`super::Routes`] chooses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkId(pub u32);

/// The core that serves a vnode, and the epoch under which it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Owner {
    pub(super) link: LinkId,
    pub(super) epoch: Epoch,
}

/// A change of the owner of a vnode.
#[derive(Clone, Copy, Debug)]
pub(super) struct OwnerChange {
    pub(super) has_owner: bool,
    /// `true` if there was an owner before, and it has stayed for [`PROBATION_MS`].
    pub(super) was_stable: bool,
}

/// The time for which the users of a vnode stay connected although no revocation may reach them.
#[derive(Clone, Copy, Debug)]
struct Lease {
    ends_at: Monotonic,
    /// End of the probation of the present owner, once the sessions are on their way to it.
    renewed_at: Option<Monotonic>,
}

/// Owners of all vnodes.
#[derive(Debug, Default)]
pub(super) struct Owners {
    /// Vnodes that each linked core serves, with their epochs, as the core has last reported them.
    lists: BTreeMap<LinkId, Arc<[(VnodeId, Epoch)]>>,
    owners: BTreeMap<VnodeId, Owner>,
    /// Time at which each of `owners` has stayed for [`PROBATION_MS`].
    stable_at: BTreeMap<VnodeId, Monotonic>,
    /// Highest epoch of each vnode. A core that lists a lower one has not noticed yet that it has lost the vnode.
    highest: BTreeMap<VnodeId, Epoch>,
    /// Vnodes that have lost their owner, and whose sessions may not have reached a new one.
    leases: BTreeMap<VnodeId, Lease>,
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

    /// Chooses the owners by the present lists. Returns the vnodes whose owner has changed.
    pub(super) fn choose(&mut self, now: Monotonic) -> BTreeMap<VnodeId, OwnerChange> {
        self.remove_renewed_leases(now);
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
        let all = before.keys().chain(self.owners.keys()).copied();
        let changed: BTreeSet<VnodeId> = all.filter(|one| before.get(one) != self.owners.get(one)).collect();
        changed.into_iter().map(|vnode| (vnode, self.note_change(vnode, now))).collect()
    }

    /// Ends the probation of a vnode's last owner, and begins that of the new one. A lease that runs already is not
    /// extended, so that links which break again and again do not keep it alive.
    fn note_change(&mut self, vnode: VnodeId, now: Monotonic) -> OwnerChange {
        let was_stable = self.stable_at.remove(&vnode).is_some_and(|at| at <= now);
        let has_owner = self.owners.contains_key(&vnode);
        if has_owner {
            self.stable_at.insert(vnode, now.plus_millis(PROBATION_MS));
        }
        if let Some(lease) = self.leases.get_mut(&vnode) {
            lease.renewed_at = None;
        } else if !has_owner {
            self.leases.insert(vnode, Lease { ends_at: now.plus_millis(LINK_LOSS_MS_MAX), renewed_at: None });
        }
        OwnerChange { has_owner, was_stable }
    }

    /// Records that the sessions of a vnode are on their way to its owner. The lease is renewed if that owner stays.
    pub(super) fn note_registration(&mut self, vnode: VnodeId) {
        if let Some(lease) = self.leases.get_mut(&vnode) {
            lease.renewed_at = self.stable_at.get(&vnode).copied();
        }
    }

    /// Records that the owner of a vnode has got the sessions of its users, so that revocations reach them again.
    pub(super) fn renew_lease(&mut self, vnode: VnodeId) {
        self.leases.remove(&vnode);
    }

    fn remove_renewed_leases(&mut self, now: Monotonic) {
        self.leases.retain(|_, lease| lease.renewed_at.is_none_or(|at| now < at));
    }

    /// Returns the time at which the next lease ends, unless it is renewed before.
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.leases.values().map(|lease| lease.ends_at).min()
    }

    /// Returns the vnodes that lost their owner so long ago that the connections of their users have to be closed.
    /// Forgets the highest epoch of those that still have no owner. Otherwise the edge would never accept a core with
    /// lower epochs, whose data were restored from a backup.
    pub(super) fn end_leases(&mut self, now: Monotonic) -> BTreeSet<VnodeId> {
        self.remove_renewed_leases(now);
        let ended: BTreeSet<VnodeId> =
            self.leases.iter().filter(|(_, lease)| lease.ends_at <= now).map(|(vnode, _)| *vnode).collect();
        for vnode in &ended {
            self.leases.remove(vnode);
            if !self.owners.contains_key(vnode) {
                self.highest.remove(vnode);
            }
        }
        ended
    }
}
