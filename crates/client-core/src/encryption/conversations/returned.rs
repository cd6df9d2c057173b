//! The users whom a restore of the server can have brought into a group against what this device knows.
//!
//! The device gives them no keys. But they have done nothing wrong, and their texts are their own, so those are not marked.
//! Each was admitted once, or is in admissions that one of them has signed. So the server cannot invent one, except by a
//! false reset of a member's identity.

use std::collections::BTreeMap;

use iris_e2ee::{Admissions, IdentityHash, ListMark, Member};
use iris_types::{Target, UserId};

use super::resets::Identity;
use super::state::{Conversation, Work};
use crate::encryption::users::Users;

/// Number of users that a group remembers. Beyond it, those who are no longer admitted are forgotten.
const KNOWN_USERS_MAX: usize = 2 * Admissions::USERS_MAX;

/// The present and former members of a group whose admission this device has accepted.
#[derive(Debug, Default)]
pub(super) struct KnownUsers {
    pub(super) users: BTreeMap<UserId, KnownUser>,
}

#[derive(Debug, Default)]
pub(super) struct KnownUser {
    /// The identity that the user's last admission has named.
    pub(super) identity: Identity,
    /// `true` from a restore, or from a removal by this user, until the inbox or the key log shows the user's next departure.
    pub(super) may_be_back: bool,
}

impl KnownUsers {
    /// Returns `true` if a restore explains that a user is in the group with this identity. As without a restore, an identity
    /// that has replaced the known one counts unless it waits for acceptance.
    pub(super) fn may_be_back(&self, users: &Users, user: &UserId, identity: IdentityHash) -> bool {
        let Some(known) = self.users.get(user).filter(|known| known.may_be_back) else { return false }; // No restore.
        let is_known = |identity: IdentityHash| identity.0.starts_with(&known.identity);
        let is_replaced = users.former_lists(user).iter().any(|list| is_known(list.identity()));
        is_known(identity) || is_replaced && !users.is_former(user, identity) && !users.blocks_sending(user)
    }

    /// Sets the flag of a user. One who is not known yet gets an identity with the next admission that the device accepts.
    pub(super) fn set_may_be_back(&mut self, user: &UserId, may_be_back: bool) {
        if may_be_back || self.users.contains_key(user) {
            self.users.entry(user.clone()).or_default().may_be_back = may_be_back;
        }
    }
}

/// Returns the admitted users who have a device list.
fn marks(admissions: &Admissions) -> impl Iterator<Item = (&UserId, ListMark)> {
    admissions.users.iter().filter_map(|(user, admission)| Some((user, admission.list?)))
}

impl Conversation {
    /// Records the users of the current admissions, unless the device drops them or has yet to check them.
    pub(super) fn note_members(&mut self) {
        let is_checked = self.trusted.as_ref().is_none_or(|trusted| trusted.is_applied);
        let is_group = matches!(self.target, Target::Group(_));
        let admitted = self.admissions.iter().filter(|_| is_checked && is_group).flat_map(marks);
        for (user, mark) in admitted.filter(|(user, _)| !self.record.departed.contains(*user)) {
            self.known_users.users.entry(user.clone()).or_default().identity = mark.identity;
        }
    }

    /// Records that a restore can have lost the departure of any known user.
    pub(super) fn expect_returns(&mut self) {
        self.note_members();
        self.known_users.users.values_mut().for_each(|known| known.may_be_back = true);
    }

    /// Updates the known users for a key event of `signer` that replaces the admissions by `next`.
    pub(super) fn carry_known_users(&mut self, w: &Work<'_>, signer: &Member, next: &Admissions) {
        self.note_members();
        let list = w.users.lists().get(&signer.user).filter(|list| list.has(signer));
        if list.is_some_and(|list| self.known_users.may_be_back(w.users, &signer.user, list.identity())) {
            for (user, mark) in marks(next).filter(|(user, _)| !self.record.departed.contains(*user)) {
                let known = KnownUser { identity: mark.identity, may_be_back: true };
                self.known_users.users.insert(user.clone(), known);
            }
        }
        if self.known_users.users.len() > KNOWN_USERS_MAX {
            self.known_users.users.retain(|user, _| next.users.contains_key(user));
        }
    }
}
