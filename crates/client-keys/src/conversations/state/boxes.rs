//! The record of the members whom the boxes of a conversation reach.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::MessageNumber;
use iris_e2ee::{BoxTag, CollectTree, KeyEventIndex};
use iris_types::{KeyEventNumber, Target, UserId};

use crate::{FirstKey, KeysEvent};

/// The stored facts about a conversation's boxes.
#[derive(Debug, Default)]
pub(crate) struct Boxes {
    /// The names of the items in the key event that began the current key epoch.
    pub(crate) tags: BTreeSet<BoxTag>,
    /// The reach of this device's messages from each of these key events on.
    pub(crate) reaches: BTreeMap<KeyEventNumber, Reach>,
    /// `true` if the reaches are from an earlier copy of the database, and lack what the device has sent since. Not stored.
    pub(crate) is_outdated: bool,
}

/// The other members who have no box for a user key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Reach {
    pub(crate) without_keys: BTreeSet<UserId>,
    /// The members with a box for an invitation key, each with `true` if the server holds its secret.
    pub(crate) first_keys: BTreeMap<UserId, bool>,
}

impl Boxes {
    /// Records the boxes of a key event that begins a key epoch. `index` is `None` if it is malformed.
    pub(crate) fn begin_epoch(&mut self, index: Option<&KeyEventIndex>) {
        self.tags = index.into_iter().flat_map(KeyEventIndex::tags).collect_tree();
    }

    /// Returns the notice for a sent message that names the key event `named`, unless all members have a box for a user key.
    /// `named` is `None` if the device cannot tell which bytes were committed. The latest reach then stands in, unless it is outdated.
    pub(crate) fn notice(
        &self,
        number: MessageNumber,
        with: &Target,
        named: Option<KeyEventNumber>,
    ) -> Option<KeysEvent> {
        let named = if self.is_outdated { Some(named?) } else { named };
        let (_, reach) = self.reaches.range(..=named.unwrap_or(KeyEventNumber(u64::MAX))).next_back()?;
        let first_keys = reach.first_keys.iter().map(|(user, is_held)| FirstKey::new(user.clone(), *is_held));
        let without_keys = reach.without_keys.iter().cloned().collect();
        (*reach != Reach::default()).then(|| KeysEvent::Reach {
            number,
            with: with.clone(),
            without_keys,
            first_keys: first_keys.collect(),
        })
    }
}
