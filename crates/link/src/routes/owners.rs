//! The owner of each vnode, as an edge knows it from the lists that the cores send.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use iris_server_limits::{LINK_HEARTBEAT_MS, LINK_LOSS_MS_MAX, LINK_SILENCE_MS_MAX, RELAY_HOPS};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Epoch, Monotonic, VnodeId};

/// Milliseconds for which a vnode's new owner has to stay before the edge assumes that its messages arrive there. If
/// they did not, the owner would have closed the silent link within this time, and the edge would have noticed.
const PROBATION_MS: u64 = 2 * LINK_SILENCE_MS_MAX + LINK_HEARTBEAT_MS;
/// The same for an owner behind gateways. The messages may be held up on each link, and so may the news of their loss.
const RELAYED_PROBATION_MS: u64 = 2 * RELAY_HOPS * LINK_SILENCE_MS_MAX + LINK_HEARTBEAT_MS;

/// Id of an edge's link to a core. The caller of [`super::Routes`] chooses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkId(pub u32);

/// The owner of a vnode: the link to the core that serves it, and the vnode's epoch there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Owner {
    pub(super) link: LinkId,
    pub(super) epoch: Epoch,
}

/// Result of a change of a vnode's owner. It decides what happens to the vnode's unanswered requests.
#[derive(Clone, Copy, Debug)]
pub(super) struct OwnerChange {
    pub(super) has_owner: bool,
    /// `true` if the vnode had an owner before this change, and that owner had stayed for at least [`PROBATION_MS`].
    pub(super) was_stable: bool,
}

/// Grace period of a vnode that has lost its owner. Its users stay connected although revocations cannot reach them.
/// They are disconnected at `ends_at`, unless a new owner has got their sessions by then.
#[derive(Clone, Copy, Debug)]
struct Lease {
    ends_at: Monotonic,
    /// Time from which the new owner is assumed to have the vnode's sessions, so that the lease is removed. `None`
    /// until the registrations of the sessions are queued.
    renewed_at: Option<Monotonic>,
}

/// The owners of all vnodes as an edge knows them, and the leases of vnodes that have lost their owner.
#[derive(Debug, Default)]
pub(super) struct Owners {
    /// Vnodes that each linked core serves, with their epochs, as the core has last reported them.
    lists: BTreeMap<LinkId, Arc<[(VnodeId, Epoch)]>>,
    owners: BTreeMap<VnodeId, Owner>,
    /// For each vnode with an owner, the time at which that owner will have stayed for [`PROBATION_MS`].
    stable_at: BTreeMap<VnodeId, Monotonic>,
    /// Highest epoch that any core has reported for each vnode. A core that reports a lower one has lost the vnode
    /// without noticing, and is ignored.
    highest: BTreeMap<VnodeId, Epoch>,
    /// Vnodes that have lost their owner, and whose sessions may not have reached a new one.
    leases: BTreeMap<VnodeId, Lease>,
    /// `true` once an owner was offered by a gateway.
    pub(super) is_relayed: bool,
}

impl Owners {
    pub(super) fn of(&self, vnode: VnodeId) -> Option<Owner> {
        self.owners.get(&vnode).copied()
    }

    /// Returns the number of vnodes that have an owner.
    pub(super) fn count(&self) -> usize {
        self.owners.len()
    }

    /// Returns the links to the cores that serve at least one vnode.
    pub(super) fn serving_links(&self) -> impl Iterator<Item = LinkId> {
        self.lists.iter().filter(|(_, list)| !list.is_empty()).map(|(link, _)| *link)
    }

    pub(super) fn set_list(&mut self, link: LinkId, list: Arc<[(VnodeId, Epoch)]>) {
        self.lists.insert(link, list);
    }

    pub(super) fn remove_list(&mut self, link: LinkId) {
        self.lists.remove(&link);
    }

    /// Recomputes the owner of each vnode from the cores' latest lists: the core with the highest epoch wins. Returns
    /// the vnodes whose owner has changed.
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

    /// Records a change of the vnode's owner. Starts the `PROBATION_MS` of the new owner, or a lease if there is no
    /// owner. A running lease is not extended, so that a link that keeps breaking cannot keep users connected for ever.
    fn note_change(&mut self, vnode: VnodeId, now: Monotonic) -> OwnerChange {
        let stable_at = self.stable_at.remove(&vnode);
        let was_stable = stable_at.is_some_and(|at| at <= now);
        let has_owner = self.owners.contains_key(&vnode);
        if has_owner {
            let is_far = self.is_relayed && !is_planted(Bug::ProbationOfOneHop);
            let probation_ms = if is_far { RELAYED_PROBATION_MS } else { PROBATION_MS };
            self.stable_at.insert(vnode, now.plus_millis(probation_ms));
        }
        // Another gateway may take over at once, although its route is broken, too.
        let is_rerouted = self.is_relayed && stable_at.is_some();
        if let Some(lease) = self.leases.get_mut(&vnode) {
            lease.renewed_at = None;
        } else if !has_owner || is_rerouted {
            self.leases.insert(vnode, Lease { ends_at: now.plus_millis(LINK_LOSS_MS_MAX), renewed_at: None });
        }
        OwnerChange { has_owner, was_stable }
    }

    /// Records that the registrations of a vnode's sessions are queued for its new owner. The vnode's lease is removed
    /// once that owner has stayed for `PROBATION_MS`.
    pub(super) fn note_registration(&mut self, vnode: VnodeId) {
        if let Some(lease) = self.leases.get_mut(&vnode) {
            lease.renewed_at = self.stable_at.get(&vnode).copied();
        }
    }

    /// Removes the vnode's lease, because its owner has proved that it has the sessions of its users. Revocations reach
    /// them again.
    pub(super) fn renew_lease(&mut self, vnode: VnodeId) {
        self.leases.remove(&vnode);
    }

    fn remove_renewed_leases(&mut self, now: Monotonic) {
        self.leases.retain(|_, lease| lease.renewed_at.is_none_or(|at| now < at));
    }

    /// Returns the earliest time at which a lease runs out, so that `end_leases` has to be called. `None` if there are
    /// no leases.
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.leases.values().map(|lease| lease.ends_at).min()
    }

    /// Removes the leases that have run out, and returns their vnodes. The caller closes the connections of these
    /// vnodes' users. Also forgets the highest epoch of such a vnode if it has no owner, so that a core restored from a
    /// backup with lower epochs is accepted.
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
