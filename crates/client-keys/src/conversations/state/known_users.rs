//! The users whom this device has known in a group.

use std::collections::BTreeMap;

use iris_e2ee::IdentityHash;
use iris_types::UserId;

use super::resets::Identity;
use crate::users::Users;

/// The present and former members of a group whose admission this device has accepted, or who left before the first one.
#[derive(Debug, Default)]
pub(crate) struct KnownUsers {
    pub(crate) users: BTreeMap<UserId, KnownUser>,
}

#[derive(Debug, Default)]
pub(crate) struct KnownUser {
    /// The identity that the user's last admission has named.
    pub(crate) identity: Identity,
    /// `true` if the user left before the first admissions that the device has seen, so that none has named an identity.
    pub(crate) has_left_early: bool,
    /// `true` from a restore, or from a removal by this user, until the inbox or the key log shows the user's next departure.
    pub(crate) may_be_back: bool,
}

impl KnownUsers {
    /// Returns `true` if a restore explains that a user is in the group with this identity. As without a restore, an identity
    /// that has replaced the known one counts unless it waits for acceptance.
    pub(crate) fn may_be_back(&self, users: &Users, user: &UserId, identity: IdentityHash) -> bool {
        let Some(known) = self.users.get(user).filter(|known| known.may_be_back) else { return false }; // No restore.
        let is_known = |identity: IdentityHash| identity.0.starts_with(&known.identity);
        let is_replaced = users.former_lists(user).iter().any(|list| is_known(list.identity()));
        let is_accepted = !users.is_former(user, identity) && !users.blocks_sending(user);
        is_known(identity) || (is_replaced || known.has_left_early) && is_accepted
    }

    /// Sets the flag of a user. One who is not known yet gets an identity with the next admission that the device accepts.
    pub(crate) fn set_may_be_back(&mut self, user: &UserId, may_be_back: bool) {
        if may_be_back || self.users.contains_key(user) {
            self.users.entry(user.clone()).or_default().may_be_back = may_be_back;
        }
    }
}
