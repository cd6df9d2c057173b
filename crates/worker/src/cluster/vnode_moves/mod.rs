//! Moves of vnodes between members of a cluster, while their other vnodes are served. The owner *releases* a vnode, and
//! the next owner *claims* it. A vnode whose owner has failed is claimed after that owner's log was sealed.

pub(crate) mod claim;
pub(crate) mod release;

use std::collections::BTreeMap;

use iris_types::{Monotonic, VnodeId};

use crate::cluster::vnode_moves::claim::{Claim, ReservedCheckpoint};
use crate::cluster::vnode_moves::release::Release;
use crate::context::Context;
use crate::memory::vnodes::Vnodes;
use crate::storage::Storage;

/// Releases and claims that are under way.
#[derive(Debug, Default)]
pub(crate) struct Moves {
    releases: BTreeMap<VnodeId, Release>,
    /// The claim that is under way, if any. There is one at a time, for any number of vnodes.
    claim: Option<Box<Claim>>,
    /// `true` if another claim is needed. One claim takes only released vnodes or only those of one failed owner, and
    /// the last claim has left others out.
    has_more: bool,
    /// Vnodes whose claim has failed, each with the earliest time of the next attempt.
    paused: BTreeMap<VnodeId, Monotonic>,
    /// Checkpoints of vnodes that are being claimed. The log is not trimmed beyond them, because the directory may name
    /// these checkpoints.
    reserved: BTreeMap<VnodeId, ReservedCheckpoint>,
}

impl Moves {
    /// Continues all releases and the claim as far as possible.
    pub(crate) fn proceed(&mut self, vnodes: &mut Vnodes, cx: &mut Context, storage: &mut Storage) {
        if !self.releases.is_empty() {
            self.continue_releases(vnodes, cx, storage);
        }
        if self.claim.is_some() {
            self.continue_claim(vnodes, cx);
        }
    }

    pub(crate) const fn is_claiming(&self) -> bool {
        self.claim.is_some()
    }

    /// Returns `true` if another claim is needed for vnodes that the last one has left out, and resets that flag.
    pub(crate) fn take_has_more(&mut self) -> bool {
        std::mem::take(&mut self.has_more)
    }

    /// Returns the number of releases that are under way.
    pub(crate) fn releasing(&self) -> usize {
        self.releases.len()
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.claim.as_ref().and_then(|claim| claim.deadline())
    }
}
