//! The users whom a restore of the server can have brought into a group against what this device knows.
//!
//! The device gives them no keys. But they have done nothing wrong, and their texts are their own, so those are not marked.
//! Each was admitted once, left before the first admissions that the device has seen, or is in admissions that one of them has
//! signed. So the server cannot invent one, except by such an early departure, or by a false reset of a member's identity.

use iris_e2ee::{Admissions, ListMark, Member};
use iris_types::{Seq, Target, UserId};

use super::state::known_users::KnownUser;
use super::state::{Conversation, Work};

/// Number of users that a group remembers. Beyond it, those who are no longer admitted are forgotten.
const KNOWN_USERS_MAX: usize = 2 * Admissions::USERS_MAX;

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
            let known = self.known_users.users.entry(user.clone()).or_default();
            known.identity = mark.identity;
            known.has_left_early = false;
        }
    }

    /// Records a user whose departure at `seq` lies before the first admissions that the device has seen.
    pub(super) fn note_early_departure(&mut self, user: &UserId, seq: Seq) {
        let began_after = self.readers.began_after;
        let is_early = self.record.encrypted_after.is_none_or(|after| seq <= after.max(began_after));
        let users = &mut self.known_users.users;
        if is_early && users.len() < KNOWN_USERS_MAX {
            users.entry(user.clone()).or_insert(KnownUser { has_left_early: true, ..KnownUser::default() });
        }
    }

    /// Records that a restore can have lost the departure of any known user.
    pub(super) fn expect_returns(&mut self) {
        self.note_members();
        self.known_users.users.values_mut().for_each(|known| known.may_be_back = true);
    }

    /// Returns `true` if a restore explains that the roster has a user whose admission this device has seen end.
    pub(super) fn is_back_by_a_restore(&self, user: &UserId) -> bool {
        self.known_users.users.get(user).is_some_and(|known| known.may_be_back)
            && self.readers.may_have_left(user)
    }

    /// Updates the known users for a key event of `signer` that replaces the admissions by `next`.
    pub(super) fn carry_known_users(&mut self, w: &Work<'_>, signer: &Member, next: &Admissions) {
        self.note_members();
        let list = w.users.lists().get(&signer.user).filter(|list| list.has(signer));
        if list.is_some_and(|list| self.known_users.may_be_back(w.users, &signer.user, list.identity())) {
            for (user, mark) in marks(next).filter(|(user, _)| !self.record.departed.contains(*user)) {
                let known = KnownUser { identity: mark.identity, has_left_early: false, may_be_back: true };
                self.known_users.users.insert(user.clone(), known);
            }
        }
        if self.known_users.users.len() > KNOWN_USERS_MAX {
            self.known_users.users.retain(|user, _| next.users.contains_key(user));
        }
    }
}
