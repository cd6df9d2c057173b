//! The checker's own account of *floors*: the key event before which a user has no rights in a conversation.
//!
//! A user gets a floor where the key log admits another identity than before, and keeps it after leaving. Whomever such a
//! user admits inherits the floor, and so does whoever joins a history that such a user has opened.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{Admissions, ListMark};
use iris_types::{ConversationId, KeyEventNumber, UserId};

use super::Scenario;
use super::messages::Committed;

/// The floors of one conversation.
#[derive(Default)]
pub(super) struct Floors {
    /// The admitted users of each key epoch, with their device lists and floors. The floor zero takes nothing away.
    epochs: BTreeMap<KeyEventNumber, BTreeMap<UserId, (Option<ListMark>, KeyEventNumber)>>,
}

/// The state of a walk through a key log.
#[derive(Default)]
struct Walk {
    before: Admissions,
    identities: BTreeMap<UserId, [u8; 16]>,
    own: BTreeMap<UserId, KeyEventNumber>,
    inherited: BTreeMap<UserId, KeyEventNumber>,
    of_history: KeyEventNumber,
}

impl Walk {
    fn floor(&self, user: &UserId) -> KeyEventNumber {
        self.own.get(user).max(self.inherited.get(user)).copied().unwrap_or_default()
    }

    fn step(&mut self, number: KeyEventNumber, signer: &UserId, next: Admissions) {
        for (user, mark) in next.users.iter().filter_map(|(user, terms)| Some((user, terms.list?))) {
            if self.identities.insert(user.clone(), mark.identity).is_some_and(|last| last != mark.identity) {
                self.own.insert(user.clone(), number);
            }
        }
        let of_signer = self.floor(signer);
        if self.before.history_from.is_none() {
            self.of_history = if next.history_from.is_some() { of_signer } else { KeyEventNumber::ZERO };
        }
        for user in next.users.keys().filter(|user| !self.before.users.contains_key(*user)) {
            self.inherited.insert(user.clone(), of_signer.max(self.of_history));
        }
        self.before = next;
    }
}

impl Floors {
    /// Returns the key epoch of a message.
    fn epoch(&self, message: &Committed) -> Option<KeyEventNumber> {
        self.epochs.range(..=message.body.key_event()?).next_back().map(|(number, _)| *number)
    }

    /// Returns `true` if the author of `change` had no rights over `target` in the key epoch of `change`.
    pub(super) fn forbids(&self, change: &Committed, target: &Committed) -> bool {
        let floor = self.epoch(change).and_then(|epoch| self.epochs.get(&epoch)?.get(&change.author));
        floor.zip(self.epoch(target)).is_some_and(|((_, floor), epoch)| epoch < *floor)
    }

    /// Returns `true` if a message lies below each floor that a user has had with a device list that `counts`.
    pub(super) fn hides(
        &self,
        message: &Committed,
        user: &UserId,
        counts: impl Fn(Option<ListMark>) -> bool,
    ) -> bool {
        let terms = self.epochs.values().filter_map(|users| users.get(user));
        let lowest = terms.filter(|(list, _)| counts(*list)).map(|(_, floor)| *floor).min();
        lowest.zip(self.epoch(message)).is_some_and(|(floor, epoch)| epoch < floor)
    }
}

impl Scenario {
    /// Returns the floors of all conversations.
    pub(super) fn floors(&self) -> BTreeMap<ConversationId, Floors> {
        let conversations =
            BTreeSet::from_iter(self.wire.key_logs.keys().map(|(conversation, _)| *conversation));
        conversations.into_iter().map(|conversation| (conversation, self.floors_of(conversation))).collect()
    }

    fn floors_of(&self, conversation: ConversationId) -> Floors {
        let mut floors = Floors::default();
        let mut walk = Walk::default();
        for event in self.wire.key_log(conversation) {
            let Some(admissions) = event.admissions() else { continue }; // It begins no key epoch.
            walk.step(event.number, &event.author, admissions);
            let users =
                walk.before.users.iter().map(|(user, terms)| (user.clone(), (terms.list, walk.floor(user))));
            floors.epochs.insert(event.number, users.collect());
        }
        floors
    }
}
