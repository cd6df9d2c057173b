//! The users whom a restore of the server can have brought into a group against what this device knows.
//!
//! The device gives them no keys. But they have done nothing wrong, and their texts are their own, so those are not marked.
//! The server cannot name such a user: each was a member, or is in admissions that one of them has signed.

use std::collections::BTreeMap;

use iris_e2ee::{Admissions, Member};
use iris_types::{Target, UserId};

use super::apply::lists_of;
use super::state::{Conversation, Work};

/// Number of users that a group remembers. Beyond it, those who are no longer admitted are forgotten.
const KNOWN_USERS_MAX: usize = 2 * Admissions::USERS_MAX;

/// The present and former members of a group whose admission this device has accepted.
#[derive(Debug, Default)]
pub(super) struct KnownUsers {
    /// `true` for a user whose departure the key log has not shown since a restore.
    pub(super) may_be_back: BTreeMap<UserId, bool>,
}

impl KnownUsers {
    pub(super) fn may_be_back(&self, user: &UserId) -> bool {
        self.may_be_back.get(user) == Some(&true)
    }

    /// Records that the key log has a user's departure.
    pub(super) fn departure_logged(&mut self, user: &UserId) {
        if let Some(may_be_back) = self.may_be_back.get_mut(user) {
            *may_be_back = false;
        }
    }
}

impl Conversation {
    /// Records the users of the current admissions, unless the device drops them or has yet to check them.
    pub(super) fn note_members(&mut self) {
        let is_checked = self.trusted.as_ref().is_none_or(|trusted| trusted.is_applied);
        let is_group = matches!(self.target, Target::Group(_));
        let users = self.admissions.iter().filter(|_| is_checked && is_group).flat_map(|it| it.users.keys());
        for user in users.filter(|user| !self.record.departed.contains(*user)) {
            self.known_users.may_be_back.entry(user.clone()).or_default();
        }
    }

    /// Records that a restore can have lost the departure of any known user.
    pub(super) fn expect_returns(&mut self) {
        self.note_members();
        self.known_users.may_be_back.values_mut().for_each(|may_be_back| *may_be_back = true);
    }

    /// Records that a restore has lost the departure of a user.
    pub(super) fn expect_return(&mut self, user: &UserId) {
        self.note_members();
        if let Some(may_be_back) = self.known_users.may_be_back.get_mut(user) {
            *may_be_back = true;
        }
    }

    /// Updates the known users for a key event of `signer` that replaces the admissions by `next`.
    pub(super) fn carry_known_users(&mut self, w: &Work<'_>, signer: &Member, next: &Admissions) {
        self.note_members();
        let is_lost = lists_of(w.users, &signer.user).iter().any(|list| list.has_lost(signer));
        if self.known_users.may_be_back(&signer.user) && !is_lost && !w.users.blocks_sending(&signer.user) {
            for user in next.users.keys().filter(|user| !self.record.departed.contains(*user)) {
                self.known_users.may_be_back.insert(user.clone(), true);
            }
        }
        if self.known_users.may_be_back.len() > KNOWN_USERS_MAX {
            self.known_users.may_be_back.retain(|user, _| next.users.contains_key(user));
        }
    }
}
