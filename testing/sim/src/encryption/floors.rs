//! The checker's own account of *floors*: the key event before which a user has no rights in a conversation.
//!
//! A member gets a floor where the key log admits another identity than before. Whomever such a user admits inherits the floor,
//! and so does whoever joins a history that such a user has opened. A user whom a member without a floor adds reads like any
//! newcomer. An *agreement* is a key event that lowers a `since`: it ends the floor, unless its signer has that floor, too.
//!
//! While the *marker* of an open group stands without a floor, all members read its open history, whatever their own floors are.
//!
//! An identity never edits what was written before it. Its other changes of that need an agreement.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_core::Content;
use iris_e2ee::{Admissions, ListMark};
use iris_types::{ConversationId, KeyEventNumber, UserId, everybody};

use super::Scenario;
use super::messages::Committed;

/// The floors of one conversation.
#[derive(Default)]
pub(super) struct Floors {
    /// The admitted users of each key epoch.
    epochs: BTreeMap<KeyEventNumber, BTreeMap<UserId, Rights>>,
    /// The users to whom a key event has agreed, each with the identity.
    agreed: BTreeSet<(UserId, [u8; 16])>,
}

/// The rights of a user in one key epoch. Each number is the first key epoch that they reach.
#[derive(Clone, Copy, Default)]
struct Rights {
    list: Option<ListMark>,
    reads: KeyEventNumber,
    /// The key event of the new identity from which `reads` comes.
    cause: KeyEventNumber,
    edits: KeyEventNumber,
    changes: KeyEventNumber,
    /// The first key epoch that the user may read as a member of an open group.
    opened: Option<KeyEventNumber>,
    /// `reads`, as limited by the `since`, and `changes` from before the new identity.
    former: Option<(KeyEventNumber, KeyEventNumber)>,
}

impl Rights {
    fn first_readable(&self) -> KeyEventNumber {
        self.opened.map_or(self.reads, |from| from.min(self.reads))
    }
}

/// The state of a walk through a key log.
#[derive(Default)]
struct Walk {
    before: Admissions,
    users: BTreeMap<UserId, Rights>,
    /// The floor of the history, and its cause.
    of_history: (KeyEventNumber, KeyEventNumber),
}

impl Walk {
    /// Follows a key event. `is_first` tells if a device list is its user's first. Returns the users to whom it agrees.
    fn step(
        &mut self,
        number: KeyEventNumber,
        signer: &UserId,
        next: Admissions,
        is_first: impl Fn(&UserId, ListMark) -> bool,
    ) -> Vec<UserId> {
        for (user, terms) in &next.users {
            let rights = self.users.entry(user.clone()).or_default();
            let old = self.before.users.get(user);
            let is_new = terms.list.is_some_and(|mark| match rights.list {
                Some(last) => last.identity != mark.identity,
                None => old.is_some() && !is_first(user, mark),
            });
            rights.list = terms.list.or(rights.list);
            if is_new {
                let since = old.map(|old| old.since.or(self.before.history_from).unwrap_or(number));
                let former = rights.former.or(since.map(|since| (since.max(rights.reads), rights.changes)));
                *rights = Rights {
                    reads: number,
                    cause: number,
                    edits: number,
                    changes: number,
                    former,
                    ..*rights
                };
            }
        }
        let of_signer = self.users.get(signer).map(|it| (it.reads, it.cause)).unwrap_or_default();
        if self.before.history_from.is_none() || next.history_from.is_none() {
            self.of_history = next.history_from.map(|_| of_signer).unwrap_or_default();
        }
        let mut agreed = Vec::new();
        for (user, terms) in &next.users {
            let old = self.before.users.get(user);
            let rights = self.users.entry(user.clone()).or_default();
            if old.is_none() {
                (rights.reads, rights.cause) = of_signer;
                rights.former = None;
            }
            match (old.and_then(|old| old.since), terms.since) {
                (None, Some(_)) => {
                    (rights.reads, rights.cause) = self.of_history.max((rights.reads, rights.cause))
                }
                (Some(old), Some(since)) if since < old && of_signer.0 < rights.reads => {
                    self.agree(user, since, of_signer);
                    agreed.push(user.clone());
                }
                _ => {}
            }
        }
        let has_marker = next.users.contains_key(&everybody())
            && self.users.get(&everybody()).is_some_and(|marker| marker.reads == KeyEventNumber::ZERO);
        for (user, rights) in &mut self.users {
            let is_member = next.users.get(user).is_some_and(|terms| terms.since.is_some());
            rights.opened = next.history_from.filter(|_| has_marker && is_member);
        }
        self.before = next;
        agreed
    }

    fn agree(&mut self, user: &UserId, since: KeyEventNumber, of_signer: (KeyEventNumber, KeyEventNumber)) {
        let rights = self.users.entry(user.clone()).or_default();
        let cause = rights.cause;
        let reach = since.max(of_signer.0);
        let floor = match rights.former.take_if(|(reads, _)| reach <= *reads) {
            Some((_, changes)) => {
                rights.changes = changes;
                of_signer
            }
            None => (reach, cause),
        };
        let heirs = self.users.values_mut().filter(|it| it.cause == cause && it.former.is_none());
        for rights in heirs {
            (rights.reads, rights.cause) = floor;
        }
        self.users.entry(user.clone()).and_modify(|rights| rights.reads = floor.0);
        if self.of_history.1 == cause {
            self.of_history = floor;
        }
    }
}

impl Floors {
    /// Returns the key epoch of a message.
    fn epoch(&self, message: &Committed) -> Option<KeyEventNumber> {
        self.epochs.range(..=message.body.key_event()?).next_back().map(|(number, _)| *number)
    }

    /// Returns `true` if the author of `change` had no rights over `target` in the key epoch of `change`.
    pub(super) fn forbids(&self, change: &Committed, content: &Content, target: &Committed) -> bool {
        let rights = self.epoch(change).and_then(|epoch| self.epochs.get(&epoch)?.get(&change.author));
        rights.zip(self.epoch(target)).is_some_and(|(rights, epoch)| match content {
            Content::Edit { .. } => epoch < rights.edits,
            Content::Deletion { .. } if change.author != target.author => {
                epoch < rights.changes.max(rights.reads)
            }
            _ => epoch < rights.changes,
        })
    }

    /// Returns `true` if a message lies below each floor that a user has had with a device list that `counts`.
    pub(super) fn hides(
        &self,
        message: &Committed,
        user: &UserId,
        counts: impl Fn(Option<ListMark>) -> bool,
    ) -> bool {
        let rights = self.epochs.values().filter_map(|users| users.get(user));
        let lowest = rights.filter(|rights| counts(rights.list)).map(Rights::first_readable).min();
        lowest.zip(self.epoch(message)).is_some_and(|(floor, epoch)| epoch < floor)
    }

    /// Returns `true` if a user has been admitted with a device list that `counts`, and with no floor above a message.
    pub(super) fn shows(
        &self,
        message: &Committed,
        user: &UserId,
        counts: impl Fn(Option<ListMark>) -> bool,
    ) -> bool {
        let mut rights = self.epochs.values().filter_map(|users| users.get(user));
        rights.any(|it| counts(it.list) && Some(it.first_readable()) <= self.epoch(message))
    }

    /// Returns `true` if a message lies below the floor that a user has in the end.
    pub(super) fn hides_now(&self, message: &Committed, user: &UserId) -> bool {
        let rights = self.epochs.values().rev().find_map(|users| users.get(user));
        rights.zip(self.epoch(message)).is_some_and(|(rights, epoch)| epoch < rights.first_readable())
    }

    /// Returns `true` if a message is from before a user's identity, and an agreement had opened it to that identity by the key
    /// epoch of `later`.
    pub(super) fn is_agreed_by(&self, later: &Committed, message: &Committed, user: &UserId) -> bool {
        let rights = self.epoch(later).and_then(|epoch| self.epochs.get(&epoch)?.get(user));
        rights
            .zip(self.epoch(message))
            .is_some_and(|(rights, epoch)| (rights.reads..rights.edits).contains(&epoch))
    }

    /// Returns `true` if a message has ever been below one of a user's floors, or if the user is admitted with another
    /// identity than `current`.
    pub(super) fn has_barred(&self, message: &Committed, user: &UserId, current: Option<ListMark>) -> bool {
        let mut rights = self.epochs.values().filter_map(|users| users.get(user));
        let last = rights.clone().next_back().and_then(|rights| rights.list);
        last.map(|mark| mark.identity) != current.map(|mark| mark.identity)
            || rights.any(|rights| self.epoch(message) < Some(rights.reads.max(rights.edits)))
    }

    /// Returns `true` if the key epoch of a key event has the marker of an open group, without a floor.
    pub(super) fn is_open_at(&self, number: KeyEventNumber) -> bool {
        let users = self.epochs.range(..=number).next_back().map(|(_, users)| users);
        users.is_some_and(|users| users.values().any(|rights| rights.opened.is_some()))
    }

    /// Returns `true` if the user has ever been admitted.
    pub(super) fn has_admitted(&self, user: &UserId) -> bool {
        self.epochs.values().any(|users| users.contains_key(user))
    }

    /// Returns `true` if a member has agreed to an identity of the user that `counts`.
    pub(super) fn has_agreed(&self, user: &UserId, counts: impl Fn([u8; 16]) -> bool) -> bool {
        self.agreed.iter().any(|(agreed, identity)| agreed == user && counts(*identity))
    }
}

impl Scenario {
    /// Returns the floors of all conversations.
    pub(super) fn floors(&self) -> BTreeMap<ConversationId, Floors> {
        let conversations =
            BTreeSet::from_iter(self.wire.key_logs.keys().map(|(conversation, _)| *conversation));
        let first = self.wire.device_lists.iter().map(|(user, entries)| {
            (user, entries.states(user).0.first().map(|list| ListMark::of(list).identity))
        });
        let first = BTreeMap::from_iter(first);
        let is_first = |user: &UserId, mark: ListMark| first.get(user) == Some(&Some(mark.identity));
        conversations.into_iter().map(|id| (id, self.floors_of(id, is_first))).collect()
    }

    fn floors_of(
        &self,
        conversation: ConversationId,
        is_first: impl Fn(&UserId, ListMark) -> bool,
    ) -> Floors {
        let mut floors = Floors::default();
        let mut walk = Walk::default();
        for event in self.wire.key_log(conversation) {
            let Some(admissions) = event.admissions() else { continue }; // It begins no key epoch.
            for user in walk.step(event.number, &event.author, admissions, &is_first) {
                let list = walk.users.get(&user).and_then(|rights| rights.list);
                floors.agreed.extend(list.map(|mark| (user, mark.identity)));
            }
            let admitted = walk.users.iter().filter(|(user, _)| walk.before.users.contains_key(*user));
            floors.epochs.insert(event.number, admitted.map(|(user, it)| (user.clone(), *it)).collect());
        }
        floors
    }
}
