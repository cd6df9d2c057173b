//! The identities of a conversation's users, from which changes of their keys are noticed.

use std::collections::BTreeMap;

use iris_e2ee::IdentityHash;
use iris_types::{Seq, Timestamp, UserId};

use crate::KeyChange;

/// The beginning of an identity hash, as admissions have it.
pub(crate) type Identity = [u8; 16];

pub(crate) fn identity_of(hash: IdentityHash) -> Identity {
    std::array::from_fn(|at| hash.0[at])
}

#[derive(Debug, Default)]
pub(crate) struct Resets {
    /// The former identities that have taken part, each with the `seq` below which its end is shown.
    pub(crate) ended: BTreeMap<UserId, BTreeMap<Identity, Seq>>,
    /// Time of the oldest known message of a direct conversation. Both users have taken part since.
    pub(crate) oldest: Option<Timestamp>,
    pub(crate) unstored: Unstored,
}

#[derive(Debug, Default)]
pub(crate) struct Unstored {
    /// `true` if the places may differ from `reported`.
    pub(crate) is_due: bool,
    pub(crate) reported: Vec<KeyChange>,
}
