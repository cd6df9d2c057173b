//! The floors of a conversation, as far as this device knows them.

use std::collections::BTreeMap;

use iris_e2ee::{Admissions, Floors, KeyEventHash, Succession, Term, Writer};
use iris_types::limits::FLOOR_TERMS_MAX;
use iris_types::{KeyEventNumber, Seq, UserId};

use super::resets::Identity;

#[derive(Clone, Debug, Default)]
pub(crate) struct KnownFloors {
    pub(crate) of: Floors,
    /// The key event from which the device has derived them, and the `seq` of the last message before it.
    pub(crate) from: (KeyEventNumber, Seq),
    /// The first key epoch for whose root key they decide. The server's word may stand behind any earlier knowledge.
    pub(crate) followed_from: KeyEventNumber,
    /// `true` if they also cover the key log before `from`.
    pub(crate) is_complete: bool,
    /// A running hash of the key events from `from` on, which a replay of the key log has to give again.
    pub(crate) trail: [u8; 32],
    /// The place at which the device has once seen each user's last identity begin. No other key log moves it down.
    pub(crate) remembered: BTreeMap<UserId, (Identity, Seq)>,
    /// The server's word on the last message that had reached each member who has started over.
    pub(crate) undelivered: BTreeMap<UserId, Seq>,
}

impl KnownFloors {
    /// Returns the floors of a device that takes the admissions of the key event `number` on trust.
    pub(crate) fn begin(number: KeyEventNumber, seq: Seq, admissions: &Admissions) -> Self {
        let mut floors =
            Self { of: Floors::begin(number, admissions), followed_from: number, ..Self::default() };
        floors.begin_trail(number, seq, admissions);
        floors
    }

    /// Lets the running hash begin at the key event `number`.
    pub(crate) fn begin_trail(&mut self, number: KeyEventNumber, seq: Seq, admissions: &Admissions) {
        self.from = (number, seq);
        self.trail = KeyEventHash::of(&admissions.encode()).0;
    }

    /// Follows a valid key event, as [`Floors::follow`] does.
    pub(crate) fn follow(&mut self, event: &Succession<'_>, is_later: &dyn Fn(&UserId, Identity) -> bool) {
        let has_new_identity = self.of.follow(event, is_later);
        self.of.shrink_to(FLOOR_TERMS_MAX);
        let mut trail = Writer::default();
        trail.bytes(&self.trail).u64(event.number.0).name(event.signer.as_bytes());
        trail.u64(if has_new_identity { event.seq.0 } else { 0 }).bytes(&event.admissions.encode());
        self.trail = KeyEventHash::of(&trail.finish()).0;
    }

    /// Replaces the floors by those of another walk through the key log.
    pub(crate) fn replace(&mut self, other: Self) {
        let mut remembered = std::mem::take(&mut self.remembered);
        for (user, ..) in self.of.ends() {
            let term = self.of.term(user, KeyEventNumber(u64::MAX)).unwrap_or_default();
            let Some(identity) = term.identity else { continue }; // Only a named identity ends another.
            let began = term
                .began
                .max(remembered.get(user).filter(|it| it.0 == identity).map(|it| it.1).unwrap_or_default());
            remembered.insert(user.clone(), (identity, began));
        }
        while remembered.len() > FLOOR_TERMS_MAX {
            remembered.pop_first();
        }
        *self = Self { remembered, undelivered: std::mem::take(&mut self.undelivered), ..other };
    }

    /// Returns the term of an identity for a message that names the key event `named`. `None` if it was not admitted then.
    pub(crate) fn term(&self, user: &UserId, identity: Identity, named: KeyEventNumber) -> Option<Term> {
        let term = self.of.term(user, named).filter(|term| term.identity == Some(identity))?;
        Some(match self.remembered.get(user) {
            Some(&(of, began)) if of == identity && term.began < began => {
                Term { began, own: began, others: began, ..term }
            }
            _ => term,
        })
    }

    /// Returns the first key epoch whose root key a user with this `since` may get.
    pub(crate) fn reach(&self, user: &UserId, since: KeyEventNumber) -> KeyEventNumber {
        since.max(self.of.epoch(user))
    }

    /// Returns `true` if the key log rules out that a former identity has written the message `seq`.
    pub(crate) fn rules_out(&self, user: &UserId, identity: Identity, seq: Seq) -> bool {
        self.of.end_of(user, identity).map_or(self.is_complete, |end| end < seq)
    }

    /// Returns `true` if the key log shows that an identity was not yet admitted at a message.
    pub(crate) fn is_before(&self, seq: Seq, user: &UserId, identity: Identity) -> bool {
        self.is_complete
            && (self.of.end_of(user, identity).is_none() || self.of.precedes(seq, user, identity))
    }
}
