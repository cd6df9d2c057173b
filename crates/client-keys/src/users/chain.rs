//! The entries that the server has of one user, read as a series of device lists.

use iris_e2ee::{AppendError, DeviceList, IdentityHash};
use iris_types::UserId;
use iris_types::limits::FORMER_IDENTITIES_MAX;

/// A user's device lists, and the place at the server up to which they were read.
///
/// Anybody with the user's token can append anything. So an invalid entry takes a position and has no effect, and only a
/// valid first entry begins an identity, whatever the server says.
#[derive(Clone, Debug, Default)]
pub(super) struct Chain {
    /// The oldest identity first. The last one is current.
    pub(super) lists: Vec<DeviceList>,
    pub(super) position: u32,
    /// The entry at `position`. The next read begins with it, and so notices if the server's entries have changed.
    pub(super) last: Vec<u8>,
}

/// Relation of the server's entries to the stored ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relation {
    /// The server has all entries of the stored list, and perhaps more.
    Continues,
    NewIdentity,
    /// The server lacks entries of the stored list, or all of it.
    Cut,
    /// The server has another branch of the stored list, which may replace it.
    OtherBranch,
    Forked,
}

impl Chain {
    pub(super) fn push(&mut self, user: &UserId, entry: &[u8]) {
        self.position = self.position.saturating_add(1);
        self.last = entry.to_vec();
        let appended = self.lists.last_mut().map(|list| list.append(entry));
        if matches!(appended, None | Some(Err(AppendError::OtherIdentity)))
            && let Ok(first) = DeviceList::first(user, entry)
            // Otherwise a copy of an old first entry would bring back a list from before its removals.
            && !has_identity(&self.lists, &first)
        {
            self.lists.push(first);
            if self.lists.len() > FORMER_IDENTITIES_MAX + 1 {
                self.lists.remove(0);
            }
        }
    }

    pub(super) fn relation_to(&self, stored: Option<&DeviceList>, former: &[DeviceList]) -> Relation {
        match (self.lists.last(), stored) {
            (_, None) => Relation::Continues,
            (None, Some(_)) => Relation::Cut,
            (Some(read), Some(stored)) if read.identity() == stored.identity() => {
                if read.entries().starts_with(stored.entries()) {
                    Relation::Continues
                } else if stored.entries().starts_with(read.entries()) {
                    Relation::Cut
                } else if stored.yields_to(read) {
                    Relation::OtherBranch
                } else {
                    Relation::Forked
                }
            }
            (Some(read), Some(_)) if has_identity(former, read) => Relation::Cut,
            (Some(_), Some(_)) => Relation::NewIdentity,
        }
    }
}

/// Adds `list` to the former lists of a user. It replaces one of the same identity only if it continues that,
/// or is a branch that may replace it.
///
/// The list of `trusted` never has to make room. It could otherwise come back without its removals, and be trusted again.
pub(super) fn add_former(former: &mut Vec<DeviceList>, list: DeviceList, trusted: Option<IdentityHash>) {
    match former.iter_mut().find(|known| known.identity() == list.identity()) {
        Some(known) if list.newest() >= known.newest() && known.yields_to(&list) => *known = list,
        Some(_) => {}
        None => former.push(list),
    }
    if former.len() > FORMER_IDENTITIES_MAX {
        let keeps_oldest = former.first().map(DeviceList::identity) == trusted;
        former.remove(keeps_oldest.into());
    }
}

fn has_identity(lists: &[DeviceList], list: &DeviceList) -> bool {
    lists.iter().any(|known| known.identity() == list.identity())
}
