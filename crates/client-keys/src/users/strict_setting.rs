//! The stored values of the strict behaviour: the setting, and the former identities that the user has accepted.

use std::collections::BTreeMap;

use iris_client_base::StoredKeys;
use iris_e2ee::{CollectTree, IdentityHash, Malformed, Reader, Stored};
use iris_types::UserId;

pub(super) const SETTING: &str = "u/strict";

pub(super) const PREFIX: &str = "u/accepted/";

pub(super) const STORED: Stored = Stored::new(159, "stored value of the strict behaviour");

#[derive(Debug, Default)]
pub(super) struct Strict {
    pub(super) is_on: bool,
    pub(super) accepted: BTreeMap<UserId, Accepted>,
}

/// The former identities of a user to which this device has written without a question, or after its user's answer.
#[derive(Debug, Default)]
pub(super) struct Accepted {
    /// `true` if the user had compared the safety number of one of them.
    pub(super) was_compared: bool,
    /// The oldest first.
    pub(super) identities: Vec<IdentityHash>,
}

impl Strict {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        let rows = stored.take_all(PREFIX);
        let accepted = rows.iter().filter_map(|(_, bytes)| decode(bytes).ok()).collect_tree();
        Self { is_on: stored.take(SETTING).is_some(), accepted }
    }
}

fn decode(bytes: &[u8]) -> Result<(UserId, Accepted), Malformed> {
    let mut reader = Reader::stored(bytes, STORED)?;
    let user = reader.user()?;
    let mut accepted = Accepted { was_compared: reader.flag()?, identities: Vec::new() };
    while !reader.rest().is_empty() {
        accepted.identities.push(IdentityHash(*reader.array()?));
    }
    Ok((user, accepted))
}
