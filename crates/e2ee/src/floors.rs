//! *Floors*: the places in a conversation below which a user has no rights. Most users have none.
//!
//! Whoever has a recovery link for Bob can start over as Bob. So the key event that admits his new identity is his floor: he gets
//! no earlier root key, and changes no earlier message. The users whom he admits inherit that floor, and so does a history that
//! he opens. The floor ends when a member without it *agrees*, by lowering Bob's `since` in a key event.
//!
//! Floors are not signed, and do not decide which key events are valid. They follow from the admissions, one key event after
//! the other. Whoever begins in the middle of a key log has them right for all that lies after that beginning.

mod layout;

use std::collections::BTreeMap;

use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, Seq, UserId};

use crate::admissions::{Admission, Admissions};

/// The floors of one conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Floors {
    history_from: Option<KeyEventNumber>,
    /// The floor of the user who has opened the history.
    of_history: Option<Floor>,
    /// All users who were ever admitted.
    users: BTreeMap<UserId, Standing>,
    /// The latest place at which an identity of a forgotten user began. It limits each unknown user, who may be that one.
    forgotten: Seq,
}

/// A floor. Of two floors the greater one is the later.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Floor {
    /// The first key epoch whose root key may be given.
    epoch: KeyEventNumber,
    /// The last message that may not be removed as an admin.
    seq: Seq,
    /// The key event and the user of the new identity from which the floor comes.
    cause: (KeyEventNumber, UserId),
}

/// The rights of one user over the past.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Standing {
    is_admitted: bool,
    since: Option<KeyEventNumber>,
    /// The own or inherited floor of a user who is admitted.
    floor: Option<Floor>,
    /// The rights that the user had before the new identity, until an agreement gives them back.
    lost: Option<Lost>,
    /// The member who has last agreed to the current identity.
    agreed_by: Option<UserId>,
    /// The terms from each of these key events on.
    terms: BTreeMap<KeyEventNumber, Term>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Lost {
    since: KeyEventNumber,
    floor: Option<Floor>,
    own: Seq,
}

/// The limits of a user's changes of messages. Each is the last message that the change does not reach.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Term {
    /// The beginning of the identity hash.
    pub identity: Option<[u8; 16]>,
    /// The limit of edits, which is where the identity began. No agreement moves it.
    pub began: Seq,
    /// The limit of reactions, and of deletions of own messages.
    pub own: Seq,
    /// The limit of deletions as an admin.
    pub others: Seq,
}

/// A key event that begins a key epoch.
#[derive(Clone, Copy, Debug)]
pub struct Succession<'a> {
    pub number: KeyEventNumber,
    /// The last message before it.
    pub seq: Seq,
    pub signer: &'a UserId,
    pub admissions: &'a Admissions,
}

impl Floors {
    /// Returns the floors of somebody who takes the admissions of the key event `number` on trust.
    #[must_use]
    pub fn begin(number: KeyEventNumber, admissions: &Admissions) -> Self {
        let mut floors = Self { history_from: admissions.history_from, ..Self::default() };
        for (user, admission) in &admissions.users {
            let term = Term { identity: admission.list.map(|mark| mark.identity), ..Term::default() };
            let standing = floors.users.entry(user.clone()).or_default();
            standing.is_admitted = true;
            standing.since = admission.since;
            standing.terms.insert(number, term);
        }
        floors
    }

    /// Follows a key event. `is_later` tells if an identity is known not to be its user's first. Returns `true` if a user has
    /// a new identity.
    pub fn follow(&mut self, event: &Succession<'_>, is_later: &dyn Fn(&UserId, [u8; 16]) -> bool) -> bool {
        let next = event.admissions;
        self.limit_unknown_users(event);
        let has_new_identity = self.take_identities(event, is_later);
        let of_signer = self.users.get(event.signer).and_then(|standing| standing.floor.clone());
        if self.history_from.is_none() || next.history_from.is_none() {
            self.of_history = of_signer.clone().filter(|_| next.history_from.is_some());
        }
        self.history_from = next.history_from;
        for (user, admission) in &next.users {
            self.take_admission(event, user, *admission, of_signer.as_ref());
        }
        for (user, standing) in &mut self.users {
            if next.users.contains_key(user) {
                standing.update_term(event.number, |_| {});
            } else if standing.is_admitted {
                *standing = Standing { terms: std::mem::take(&mut standing.terms), ..Standing::default() };
            }
        }
        has_new_identity
    }

    /// Returns `true` if no user has ever had a floor or a second identity.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        let is_plain = |term: &Term| *term == Term { identity: term.identity, ..Term::default() };
        self.users.values().all(|standing| standing.floor.is_none() && standing.terms.values().all(is_plain))
    }

    /// Returns the first key epoch whose root key no floor withholds from a user.
    #[must_use]
    pub fn epoch(&self, user: &UserId) -> KeyEventNumber {
        let floor = self.users.get(user).and_then(|standing| standing.floor.as_ref());
        epoch_of(floor.filter(|floor| floor.cause.1 == *user || !is_planted(Bug::FloorNotInherited)))
    }

    /// Returns `true` if a user's new identity lacks earlier messages that the user had.
    #[must_use]
    pub fn has_lost(&self, user: &UserId) -> bool {
        self.users.get(user).is_some_and(|standing| standing.lost.is_some())
    }

    /// Returns the member who has last agreed to the current identity of a user.
    #[must_use]
    pub fn agreed_by(&self, user: &UserId) -> Option<&UserId> {
        self.users.get(user)?.agreed_by.as_ref()
    }

    /// Returns the `since` that the member `by` can give back to `user`. `None` if that would gain the user nothing.
    #[must_use]
    pub fn offer(&self, by: &UserId, user: &UserId) -> Option<KeyEventNumber> {
        let lost = self.users.get(user).filter(|standing| standing.since.is_some())?.lost.as_ref()?;
        let since = self.users.get(by)?.since?;
        let own = since.min(self.history_from.unwrap_or(since)).max(self.epoch(by));
        let floor = self.epoch(user);
        (self.epoch(by) < floor && (own < floor || own <= lost.since)).then_some(own.max(lost.since))
    }

    /// Returns the other users who have inherited the floor of the new identity of `user`.
    pub fn heirs<'a>(&'a self, user: &'a UserId) -> impl Iterator<Item = &'a UserId> {
        let floor = self.users.get(user).and_then(|standing| standing.floor.as_ref());
        let cause = floor.map(|floor| &floor.cause).filter(|(_, of)| of == user);
        let is_heir = move |(other, standing): &(&UserId, &Standing)| {
            *other != user && standing.floor.as_ref().is_some_and(|floor| Some(&floor.cause) == cause)
        };
        self.users.iter().filter(is_heir).map(|(other, _)| other)
    }

    /// Returns the term of a user for a message that names the key event `named`.
    #[must_use]
    pub fn term(&self, user: &UserId, named: KeyEventNumber) -> Option<Term> {
        self.users.get(user)?.terms.range(..=named).next_back().map(|(_, term)| *term)
    }

    /// Returns the identities that have ended, each with its user, the last message of its time, and the key event that has
    /// replaced it. `None` stands for one that no key event has named.
    pub fn ends(&self) -> impl Iterator<Item = (&UserId, Option<[u8; 16]>, Seq, KeyEventNumber)> {
        self.users.iter().flat_map(|(user, standing)| {
            let pairs = standing.terms.values().zip(standing.terms.iter().skip(1));
            let ends = pairs.filter(|(term, (_, next))| term.began != next.began);
            ends.map(move |(term, (number, next))| (user, term.identity, next.began, *number))
        })
    }

    /// Returns the last message that an identity can have written, which is the greatest `seq` while it is admitted. `None`
    /// if no key event has named it.
    #[must_use]
    pub fn end_of(&self, user: &UserId, identity: [u8; 16]) -> Option<Seq> {
        let mut end = Seq(u64::MAX);
        for term in self.users.get(user)?.terms.values().rev() {
            if term.identity == Some(identity) {
                return Some(end);
            }
            end = term.began;
        }
        None
    }

    /// Returns `true` if the key log has admitted an identity only after the message `seq`.
    #[must_use]
    pub fn precedes(&self, seq: Seq, user: &UserId, identity: [u8; 16]) -> bool {
        let mut terms = self.users.get(user).into_iter().flat_map(|standing| standing.terms.values());
        terms.find(|term| term.identity == Some(identity)).is_some_and(|term| seq <= term.began)
    }

    /// Keeps at most `most` terms. Forgets users who have left, and then the oldest terms of the user who has most.
    pub fn shrink_to(&mut self, most: usize) {
        let mut count: usize = self.users.values().map(|standing| standing.terms.len()).sum();
        self.users.retain(|_, standing| {
            let stays = count <= most || standing.is_admitted;
            if !stays {
                count -= standing.terms.len();
                self.forgotten = self.forgotten.max(standing.last_term().began);
            }
            stays
        });
        for _ in most..count {
            if let Some(standing) = self.users.values_mut().max_by_key(|standing| standing.terms.len()) {
                standing.terms.pop_first();
            }
        }
    }

    /// Forgets all but the last term of each user, for somebody who judges only new messages.
    pub fn forget_earlier_terms(&mut self) {
        for standing in self.users.values_mut() {
            while standing.terms.len() > 1 {
                standing.terms.pop_first();
            }
        }
    }

    fn limit_unknown_users(&mut self, event: &Succession<'_>) {
        let term = Term { began: self.forgotten, own: self.forgotten, ..Term::default() };
        for user in event.admissions.users.keys().filter(|_| term.began > Seq::ZERO) {
            let terms = BTreeMap::from([(event.number, term)]);
            self.users.entry(user.clone()).or_insert(Standing { terms, ..Standing::default() });
        }
    }

    /// Gives each user whose identity has changed a floor. Returns `true` if there is one.
    fn take_identities(
        &mut self,
        event: &Succession<'_>,
        is_later: &dyn Fn(&UserId, [u8; 16]) -> bool,
    ) -> bool {
        let mut has_new_identity = false;
        for (user, admission) in &event.admissions.users {
            let Some(identity) = admission.list.map(|mark| mark.identity) else { continue }; // The user has no keys.
            let standing = self.users.entry(user.clone()).or_default();
            let is_new = match standing.last_term().identity {
                Some(last) => last != identity,
                // The first identity may have come and gone without a key event.
                None => standing.is_admitted && is_later(user, identity),
            };
            if is_new {
                standing.begin_identity(event, user, self.history_from);
                has_new_identity = true;
            }
            standing.update_term(event.number, |term| term.identity = Some(identity));
        }
        has_new_identity
    }

    fn take_admission(
        &mut self,
        event: &Succession<'_>,
        user: &UserId,
        next: Admission,
        of_signer: Option<&Floor>,
    ) {
        let standing = self.users.entry(user.clone()).or_default();
        if !std::mem::replace(&mut standing.is_admitted, true) {
            standing.floor = of_signer.cloned();
        }
        match (std::mem::replace(&mut standing.since, next.since), next.since) {
            (None, Some(_)) => standing.floor = standing.floor.take().max(self.of_history.clone()),
            (Some(old), Some(since)) if since < old && standing.floor.is_none() => {
                // A signer with a floor opens nothing that lies below it.
                standing.floor =
                    of_signer.map(|floor| Floor { epoch: floor.epoch.min(old), ..floor.clone() });
            }
            (Some(old), Some(since)) if since < old => self.agree(event, user, since, of_signer),
            _ => {}
        }
    }

    /// Processes a key event that lowers the `since` of a user with a floor. It reaches no further than the signer's own floor.
    fn agree(
        &mut self,
        event: &Succession<'_>,
        user: &UserId,
        since: KeyEventNumber,
        of_signer: Option<&Floor>,
    ) {
        let standing = self.users.entry(user.clone()).or_default();
        let Some(floor) = standing.floor.clone().filter(|floor| epoch_of(of_signer) < floor.epoch) else {
            return; // The signer has this floor, too, or a later one.
        };
        let reach = since.max(epoch_of(of_signer));
        let lowered = match standing.lost.take_if(|lost| reach <= lost.since) {
            Some(lost) => {
                let own = lost.own.max(of_signer.map(|floor| floor.seq).unwrap_or_default());
                standing.update_term(event.number, |term| term.own = own);
                lost.floor.max(of_signer.cloned())
            }
            None if standing.lost.is_none() => of_signer.cloned(),
            None => Some(Floor { epoch: reach.min(floor.epoch), ..floor.clone() }),
        };
        standing.floor.clone_from(&lowered);
        standing.agreed_by = Some(event.signer.clone());
        if floor.cause.1 == *user {
            self.lower_heirs(user, &floor, lowered.as_ref());
        }
    }

    /// Passes an agreement on to the history and the users who have inherited the floor `former` from `user`.
    fn lower_heirs(&mut self, user: &UserId, former: &Floor, lowered: Option<&Floor>) {
        let is_inherited = |floor: &Option<Floor>| floor.as_ref().is_some_and(|it| it.cause == former.cause);
        if is_inherited(&self.of_history) {
            self.of_history = lowered.cloned();
        }
        let lowered = lowered.cloned().max(self.of_history.clone());
        for (_, standing) in self.users.iter_mut().filter(|(other, _)| *other != user) {
            let lost = standing.lost.as_mut().map(|lost| &mut lost.floor);
            for floor in lost.into_iter().chain([&mut standing.floor]).filter(|floor| is_inherited(floor)) {
                *floor = floor.take().min(lowered.clone());
            }
        }
    }
}

impl Standing {
    fn last_term(&self) -> Term {
        self.terms.values().next_back().copied().unwrap_or_default()
    }

    /// Begins a term at the key event `number`, if `change` or the floor makes it differ from the last.
    fn update_term(&mut self, number: KeyEventNumber, change: impl FnOnce(&mut Term)) {
        let mut term = self.last_term();
        change(&mut term);
        term.others = term.own.max(self.floor.as_ref().map(|floor| floor.seq).unwrap_or_default());
        if term != self.last_term() || self.terms.is_empty() {
            self.terms.insert(number, term);
        }
    }

    /// Records a new identity. A user who returns with one reads like a newcomer, and has nothing to get back.
    fn begin_identity(
        &mut self,
        event: &Succession<'_>,
        user: &UserId,
        history_from: Option<KeyEventNumber>,
    ) {
        if self.is_admitted {
            let floor = Floor { epoch: event.number, seq: event.seq, cause: (event.number, user.clone()) };
            let floor = self.floor.replace(floor);
            // Somebody who was only invited to a closed history has lost nothing.
            if let Some(since) = self.since.or(history_from) {
                // Any member can raise a `since`, and no agreement would reach a later one.
                let since = since.max(epoch_of(floor.as_ref())).min(event.number);
                let own = self.last_term().own;
                self.lost.get_or_insert(Lost { since, floor, own });
            }
        }
        self.agreed_by = None;
        self.update_term(event.number, |term| {
            term.began = event.seq;
            term.own = event.seq;
        });
    }
}

fn epoch_of(floor: Option<&Floor>) -> KeyEventNumber {
    floor.map(|floor| floor.epoch).unwrap_or_default()
}

#[cfg(test)]
mod tests;
