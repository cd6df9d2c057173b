//! The member to which each vnode belongs, by rendezvous hashing (Thaler and Ravishankar, 1998) over the members' names.
//! A member that joins takes vnodes from all others, and no vnode moves between the others. A member that returns under
//! its name gets the same vnodes again.

use std::collections::BTreeMap;

use iris_types::VnodeId;
use iris_types::placement::name_hash;

use crate::config::WorkerIndex;

/// Inputs from which the target of each vnode is computed: the members that accept vnodes, and the operators' pins.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Targets {
    pub(super) candidates: Vec<Candidate>,
    pub(super) pins: BTreeMap<VnodeId, WorkerIndex>,
}

/// A member of the cluster that may be chosen as the target of vnodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Candidate {
    index: WorkerIndex,
    name_hash: u64,
    weight: u8,
}

impl Candidate {
    pub(super) fn new(index: WorkerIndex, name: &str, weight: u8) -> Self {
        Self { index, name_hash: name_hash(name.as_bytes()), weight }
    }

    /// Returns the member's rendezvous hashing score for a vnode. The member with the highest score is the vnode's
    /// target. The score is the greatest of `weight` hashes, so a member wins in proportion to its weight. The usual
    /// formula is not used, because its floating-point logarithm can differ between machines.
    fn score(self, vnode: VnodeId) -> u64 {
        let mut bytes = [0; 11];
        bytes[..8].copy_from_slice(&self.name_hash.to_be_bytes());
        bytes[8..10].copy_from_slice(&vnode.0.to_be_bytes());
        let hash = |draw| {
            bytes[10] = draw;
            name_hash(&bytes)
        };
        (0..self.weight).map(hash).max().unwrap_or(0)
    }
}

impl Targets {
    /// Returns the vnode's target: the candidate to which it is pinned, or else the one with the highest score. `None`
    /// if there are no candidates.
    pub(super) fn of(&self, vnode: VnodeId) -> Option<WorkerIndex> {
        self.candidates.iter().max_by_key(|one| self.order(**one, vnode)).map(|one| one.index)
    }

    /// Returns the place of `member` in the order of preferred owners of the vnode, where 0 is the target. `None` if
    /// `member` is not a candidate.
    pub(super) fn rank(&self, member: WorkerIndex, vnode: VnodeId) -> Option<u64> {
        let own = self.order(*self.candidates.iter().find(|one| one.index == member)?, vnode);
        Some(self.candidates.iter().filter(|one| self.order(**one, vnode) > own).count() as u64)
    }

    fn order(&self, candidate: Candidate, vnode: VnodeId) -> (bool, u64, WorkerIndex) {
        (self.pins.get(&vnode) == Some(&candidate.index), candidate.score(vnode), candidate.index)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn targets(weights: &[u8]) -> Targets {
        let candidate = |(index, weight): (u16, &u8)| {
            Candidate::new(WorkerIndex(index), &format!("core-{index}"), *weight)
        };
        Targets { candidates: (0..).zip(weights).map(candidate).collect(), pins: BTreeMap::new() }
    }

    fn owners(targets: &Targets, vnodes: u16) -> Vec<u16> {
        (0..vnodes).map(|vnode| targets.of(VnodeId(vnode)).unwrap().0).collect()
    }

    /// Checks that the assignment of vnodes never changes. Members of two versions would otherwise pass vnodes back and
    /// forth.
    #[test]
    fn targets_are_unchanged() {
        assert_eq!(owners(&targets(&[1, 1, 2]), 12), [2, 0, 2, 0, 2, 2, 2, 2, 2, 2, 2, 1]);
    }

    #[test]
    fn vnodes_move_only_to_a_member_that_joins() {
        let (before, after) = (owners(&targets(&[1; 3]), 4_096), owners(&targets(&[1; 4]), 4_096));
        let moved: Vec<u16> =
            before.iter().zip(after).filter(|(old, new)| *old != new).map(|(_, new)| new).collect();
        assert!(moved.iter().all(|new| *new == 3));
        assert!((900..1_150).contains(&moved.len()), "{} of 4,096", moved.len());
    }

    #[test]
    fn share_of_a_member_follows_its_weight() {
        let heavy = owners(&targets(&[1, 3]), 4_096).iter().filter(|owner| **owner == 1).count();
        assert!((2_950..3_200).contains(&heavy), "{heavy} of 4,096");
    }

    #[test]
    fn pin_counts_only_while_its_member_takes_vnodes() {
        let (mut targets, vnode) = (targets(&[1; 3]), VnodeId(0));
        let by_hash = targets.of(vnode).unwrap();
        let pinned = WorkerIndex((by_hash.0 + 1) % 3);
        targets.pins.insert(vnode, pinned);
        assert_eq!((targets.of(vnode), targets.rank(by_hash, vnode)), (Some(pinned), Some(1)));
        targets.candidates.retain(|one| one.index != pinned);
        assert_eq!((targets.of(vnode), targets.rank(pinned, vnode)), (Some(by_hash), None));
    }
}
