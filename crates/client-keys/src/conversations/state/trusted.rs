//! The admissions that limit what a device believes of a key log.

use iris_e2ee::{Admissions, ListMark};
use iris_types::{KeyEventNumber, UserId};

/// Admissions that this device trusts more than a key log that it follows from an unchecked beginning: the members with
/// whom its user has created the group, or the admissions from before the server lost key events.
#[derive(Debug, Default)]
pub(crate) struct Trusted {
    pub(crate) admissions: Admissions,
    /// The last key event that the device had followed.
    pub(crate) last: KeyEventNumber,
    /// `true` once all other users count as departed.
    pub(crate) is_applied: bool,
    /// The first key event that this device has signed since. No root key from there on can be one of the lost key log.
    pub(crate) own_from: Option<KeyEventNumber>,
}

impl Trusted {
    /// Returns `true` if these are the founders of a group, and the key log has not been compared with them.
    pub(crate) fn awaits_first_admissions(&self) -> bool {
        self.last == KeyEventNumber::ZERO && !self.is_applied
    }

    /// Returns the first key epoch whose root key a user may get with the identity `list`, whatever a key log says.
    pub(crate) fn first_epoch(&self, user: &UserId, list: Option<ListMark>) -> KeyEventNumber {
        let granted = self.granted_before(user, list);
        self.own_from.map_or(granted, |own| own.min(granted))
    }

    /// Returns the first key epoch of the lost key log that these admissions grant to a user with the identity `list`.
    fn granted_before(&self, user: &UserId, list: Option<ListMark>) -> KeyEventNumber {
        let admission = self.admissions.users.get(user).copied().unwrap_or_default();
        self.or_later(
            admission.since.or(self.admissions.history_from).filter(|_| !admission.has_other_identity(list)),
        )
    }

    /// Takes from `admissions` the grants of root keys that these do not have.
    pub(crate) fn limit(&self, admissions: &mut Admissions) {
        for (user, admission) in &mut admissions.users {
            admission.since =
                admission.since.map(|since| since.max(self.granted_before(user, admission.list)));
        }
        admissions.history_from =
            admissions.history_from.map(|from| from.max(self.or_later(self.admissions.history_from)));
    }

    /// Returns `from`, or the first key epoch about which these admissions say nothing if that is earlier.
    fn or_later(&self, from: Option<KeyEventNumber>) -> KeyEventNumber {
        let later = KeyEventNumber(self.last.0.saturating_add(1));
        from.map_or(later, |from| from.min(later))
    }
}
