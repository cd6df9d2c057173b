//! Facts about the user's own device list that follow from the order of its entries.

use iris_e2ee::{DeviceKey, DeviceList, ListChange, Member, PublicKey, RecoveryKey};
use iris_types::DeviceId;

/// Chance that somebody outside the device list knows the secrets of the key backup that it names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Exposure {
    #[default]
    None,
    /// A device was retired, or has got a new key.
    Possible,
    /// A device was lost, or the recovery key was replaced.
    Likely,
}

#[derive(Clone, Debug, Default)]
pub(super) struct ListFacts {
    /// The change that names the current recovery key.
    recovery_key: Option<ListChange>,
    /// `true` if that key has signed an entry. Anybody can name a public key in a false list, but cannot sign with it.
    pub(super) is_signed_by_recovery_key: bool,
    pub(super) names_backup: bool,
    pub(super) exposure: Exposure,
}

impl ListFacts {
    pub(super) fn of(list: &DeviceList) -> Self {
        let mut facts = Self::default();
        for (change, signer) in list.changes() {
            facts.is_signed_by_recovery_key |= signer.is_none();
            match change {
                ListChange::RecoveryKey { .. } if facts.recovery_key.as_ref() != Some(&change) => {
                    if facts.recovery_key.replace(change).is_some() {
                        facts.exposure = Exposure::Likely;
                    }
                    facts.is_signed_by_recovery_key = false;
                }
                ListChange::KeyBackup { .. } => (facts.names_backup, facts.exposure) = (true, Exposure::None),
                ListChange::Remove { is_lost: true, .. } | ListChange::RemoveLost { .. } => {
                    facts.exposure = Exposure::Likely
                }
                ListChange::Remove { .. } | ListChange::Renew(_) => {
                    facts.exposure = facts.exposure.max(Exposure::Possible);
                }
                ListChange::Create(_) | ListChange::Add(_) | ListChange::RecoveryKey { .. } => {}
            }
        }
        facts
    }

    pub(super) fn names(&self, key: &RecoveryKey) -> bool {
        matches!(self.recovery_key, Some(ListChange::RecoveryKey { key: named, .. }) if named == key.public_key())
    }

    /// Returns `true` if the list is that of the user who has this recovery key.
    pub(super) fn belongs_to(&self, key: &RecoveryKey) -> bool {
        self.is_signed_by_recovery_key && self.names(key)
    }
}

/// Returns the key that has signed the first entry of the list.
pub(super) fn first_key(list: &DeviceList) -> Option<PublicKey> {
    first_member(list).map(|member| member.key)
}

/// Returns the device that has begun the list.
pub(super) fn first_member(list: &DeviceList) -> Option<Member> {
    if let Some((ListChange::Create(first), _)) = list.changes().next() {
        Some(first.member().clone())
    } else {
        None
    }
}

/// Returns the device that has put `key` into the list. `None` if the recovery key has, or if the list begins with it.
pub(super) fn approver_of(list: &DeviceList, key: &DeviceKey) -> Option<DeviceId> {
    list.changes().find_map(|(change, signer)| match change {
        ListChange::Add(added) | ListChange::Renew(added) if added.member() == key.member() => signer,
        _ => None,
    })
}

/// Returns `true` if `key` has signed the first entry of the list.
pub(super) fn has_begun(list: &DeviceList, key: &DeviceKey) -> bool {
    matches!(list.changes().next(), Some((ListChange::Create(first), _)) if first.member() == key.member())
}
