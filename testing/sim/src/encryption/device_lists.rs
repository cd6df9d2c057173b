//! The users' device lists, as the real server has given them out.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_e2ee::{DeviceList, ListChange, ListMark, Member};
use iris_types::keys::DeviceListPage;
use iris_types::{Timestamp, UserId};
use iris_worker::{KeyWrite, Revocation, Revoked};

/// The entries of one user's device lists, by their positions.
#[derive(Default)]
pub(super) struct Entries(BTreeMap<u32, Bytes>);

/// Every state that a user's device list has had, the oldest first.
#[derive(Default)]
pub(super) struct States(pub(super) Vec<DeviceList>);

impl Entries {
    pub(super) fn add(&mut self, page: &DeviceListPage) {
        for (position, entry) in (page.after + 1..).zip(&page.entries) {
            self.insert(position, entry);
        }
    }

    /// Records an entry. If it takes the place of one that a restore has lost, those behind it are lost, too.
    pub(super) fn insert(&mut self, position: u32, entry: &Bytes) {
        if self.0.insert(position, entry.clone()).is_some_and(|lost| lost != entry) {
            self.0.retain(|known, _| *known <= position);
        }
    }

    pub(super) fn last(&self) -> u32 {
        self.0.last_key_value().map_or(0, |(position, _)| *position)
    }

    /// Returns the records that the server makes of the entries.
    pub(super) fn records(&self, user: &UserId) -> impl Iterator<Item = Revocation> {
        let mut identity = 0;
        self.0.iter().map(move |(&position, entry)| {
            if DeviceList::first(user, entry).is_ok() {
                identity = position;
            }
            let write = KeyWrite { identity, position, generation: 0, name: None, bytes: entry.clone() };
            Revocation { user: user.clone(), at: Timestamp(0), revoked: Revoked::Keys(Box::new(write)) }
        })
    }

    pub(super) fn states(&self, user: &UserId) -> States {
        let mut states: Vec<DeviceList> = Vec::new();
        for entry in self.0.values() {
            let extended = states.last().cloned().and_then(|mut list| list.append(entry).ok().map(|_| list));
            states.extend(extended.or_else(|| DeviceList::first(user, entry).ok()));
        }
        States(states)
    }
}

impl States {
    pub(super) fn newest(&self) -> Option<&DeviceList> {
        self.0.last()
    }

    pub(super) fn has_one_identity(&self) -> bool {
        self.0.first().map(DeviceList::identity) == self.newest().map(DeviceList::identity)
    }

    /// Returns the number of the state that a mark names.
    pub(super) fn position(&self, mark: ListMark) -> Option<usize> {
        self.0.iter().position(|list| ListMark::of(list) == mark)
    }

    /// Returns the number of the first state from which on none of these keys is listed, `None` if one still is.
    pub(super) fn withdrawal(&self, keys: &[Member]) -> Option<usize> {
        let last = self.0.iter().rposition(|list| keys.iter().any(|key| list.has(key)));
        Some(last.map_or(0, |last| last + 1)).filter(|first| *first < self.0.len())
    }

    /// Returns `true` if this state has begun with the loss of a device, or with a new identity.
    pub(super) fn begins_with_distrust(&self, position: usize) -> bool {
        let change = self.0.get(position).and_then(|list| list.changes().next_back());
        matches!(
            change,
            Some((
                ListChange::Remove { is_lost: true, .. }
                    | ListChange::RemoveLost { .. }
                    | ListChange::Create(_),
                _
            ))
        )
    }
}
