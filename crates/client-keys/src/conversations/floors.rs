//! Keeps a conversation's [floors](iris_e2ee::Floors) up to date, and limits the changes of messages by them.
//!
//! A device that has begun in the middle of a key log does not know the floors from before. It needs them only for users who have
//! started over, and then replays the whole key log once. The server could invent that part, so the replay gives nobody a root
//! key, and a text of a former identity that contradicts it is marked.

use std::task::Poll;

use iris_client_base::{Content, Reference, UnsentMessage};
use iris_e2ee::{Admissions, CollectTree, ListMark, Succession, Term};
use iris_types::keys::{KeyEvent, KeyLogFrom, KeyRequest, ReadKeyLog};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, KeyEventNumber, Seq, Target, UserId};

use super::apply::{Failure, lists_of};
use super::follow::begins_epoch;
use super::halt::{Halt, Step};
use super::state::floors::KnownFloors;
use super::state::reading::Replay;
use super::state::resets::Identity;
use super::state::{Conversation, Work};
use super::tag::Asked;
use crate::users::Users;
use crate::{Keys, Turn};

/// The limit of a change that reaches no message.
const NOTHING: Seq = Seq(u64::MAX);

/// Lets `floors` follow a key event if that `is_successor` of the last one. Otherwise they begin with it.
pub(super) fn follow_floors(
    users: &Users,
    floors: &mut KnownFloors,
    event: &Succession<'_>,
    is_successor: bool,
) {
    let is_later = |user: &UserId, identity: Identity| {
        lists_of(users, user).iter().skip(1).any(|list| ListMark::of(list).identity == identity)
    };
    if is_successor {
        floors.follow(event, &is_later);
    } else {
        floors.replace(KnownFloors::begin(event.number, event.seq, event.admissions));
    }
}

pub(super) const fn succession<'a>(event: &'a KeyEvent, admissions: &'a Admissions) -> Succession<'a> {
    Succession { number: event.number, seq: event.seq, signer: &event.author, admissions }
}

impl Conversation {
    /// Updates the floors for a key event that replaces the admissions by `next`.
    pub(super) fn carry_floors(&mut self, w: &Work<'_>, event: &KeyEvent, is_first: bool, next: &Admissions) {
        // The `seq` of a key event is not signed.
        let passed = self.epochs.values().filter_map(|epoch| epoch.marks.back());
        let seq = passed.map(|(seq, _)| *seq).fold(event.seq, Seq::max);
        let event = Succession { seq, ..succession(event, next) };
        follow_floors(w.users, &mut self.floors, &event, self.admissions.is_some());
        self.floors.is_complete |= is_first && self.admissions.is_none();
        self.resets.unstored.is_due |= !self.resets.ended.is_empty();
    }

    /// Takes the members whom messages have not reached from a page of the key log.
    pub(super) fn take_undelivered(&mut self, members: &[(UserId, Seq)]) {
        let members = members.iter().cloned().collect_tree();
        if self.floors.undelivered != members {
            self.floors.undelivered = members;
            self.unsaved.admissions = true;
            self.resets.unstored.is_due = true;
        }
    }

    /// Begins the floors at the current admissions, for a device that has not derived them or cannot rely on them.
    pub(super) fn begin_floors(&mut self) {
        if let Some(admissions) = &self.admissions {
            self.floors = KnownFloors::begin(self.record.epoch, self.record.followed_after, admissions);
            self.unsaved.admissions = true;
        }
        self.reading.replay = Replay::default();
    }

    /// Begins the floors of a device of release 0.3. That has recorded the new identities, which are all that floors come from.
    pub(super) fn upgrade_floors(&mut self) {
        self.begin_floors();
        if self.resets.ended.is_empty() {
            self.floors.followed_from = KeyEventNumber::ZERO;
        }
        for (user, ended) in &self.resets.ended {
            let mark = self.admissions.as_ref().and_then(|admissions| admissions.users.get(user)?.list);
            let identity = mark.map(|mark| mark.identity).filter(|identity| !ended.contains_key(identity));
            let began = identity.zip(ended.values().max().copied());
            self.floors.remembered.extend(began.map(|began| (user.clone(), began)));
        }
    }

    /// Returns the floors as they will be if this device signs these admissions next.
    pub(super) fn floors_after(&self, w: &Work<'_>, admissions: &Admissions) -> KnownFloors {
        let mut floors = self.floors.clone();
        let seq = self.record.seen.max(self.record.followed_after);
        let event = Succession { number: self.next(), seq, signer: w.me, admissions };
        follow_floors(w.users, &mut floors, &event, self.admissions.is_some());
        floors
    }

    /// Returns `true` if a replay of the key log could show further floors.
    pub(super) const fn lacks_floors(&self) -> bool {
        !self.floors.is_complete && !self.reading.replay.has_failed && self.admissions.is_some()
    }

    /// Halts until the device has the floors of the whole key log, or knows that the server does not show them.
    pub(super) fn complete_floors(&mut self, w: &mut Work<'_>) -> Step {
        if self.admissions.is_none() && self.is_following() {
            return Err(Halt::Server); // The device has yet to reach the key epoch at which it begins.
        }
        if self.lacks_floors() {
            let mut replay = std::mem::take(&mut self.reading.replay);
            let result = self.replay(w, &mut replay);
            self.reading.replay = replay;
            result?;
            self.end_replay(w);
        }
        self.reading.replay.is_wanted = false;
        Ok(())
    }

    fn replay(&mut self, w: &mut Work<'_>, replay: &mut Replay) -> Step {
        while replay.walk.after < self.last() && !replay.walk.is_cut {
            let Some(event) = replay.walk.events.front().cloned() else {
                let from = KeyLogFrom::After(replay.walk.after);
                let read = ReadKeyLog { target: self.target.clone(), from, limit: PAGE_ITEMS_MAX as u16 };
                return Err(self.request(w, Asked::Replay(replay.walk.after), KeyRequest::ReadKeyLog(read)));
            };
            let before = replay.walk.admissions.as_ref();
            match begins_epoch(&event).then(|| self.check_admissions(w, &event, before)) {
                Some(Ok(signed)) => {
                    let floors = &mut replay.walk.floors;
                    follow_floors(w.users, floors, &succession(&event, &signed.admissions), before.is_some());
                    if event.number == self.floors.from.0 {
                        floors.begin_trail(event.number, event.seq, &signed.admissions);
                    }
                    replay.walk.admissions = Some(signed.admissions);
                }
                Some(Err(Failure::Halt(halt))) => return Err(halt),
                Some(Err(Failure::Invalid)) | None => {}
            }
            replay.walk.advance();
            self.reading.ranges.retain(|(number, ..), _| *number != event.number);
        }
        Ok(())
    }

    /// Takes the floors of the replay, if that has passed through the key events that this device has followed.
    fn end_replay(&mut self, w: &Work<'_>) {
        let floors = std::mem::take(&mut self.reading.replay).walk.floors;
        if (floors.from.0, floors.trail) != (self.floors.from.0, self.floors.trail) {
            self.reading.replay.has_failed = true;
            return;
        }
        self.floors.replace(KnownFloors {
            followed_from: self.floors.followed_from,
            is_complete: true,
            ..floors
        });
        self.unsaved.admissions = true;
        self.note_ended_identities(w);
    }

    /// Returns the last message that a change does not reach. `user` has signed it with `identity`, after the key event `named`.
    pub(super) fn limit_of(
        &self,
        w: &Work<'_>,
        user: &UserId,
        identity: Identity,
        named: KeyEventNumber,
        change: &Content,
    ) -> Seq {
        let has_started_over = !w.users.former_lists(user).is_empty();
        let Some(term) = self.floors.term(user, identity, named) else {
            return if has_started_over { NOTHING } else { Seq::ZERO };
        };
        let limit = limit_in(term, user, change);
        if has_started_over && !self.floors.is_complete { limit.max(self.floors.from.1) } else { limit }
    }
}

impl Keys {
    /// Returns `true` if this device knows of an earlier identity of its user.
    #[must_use]
    pub fn has_started_over(&self, me: &UserId) -> bool {
        !self.users.former_lists(me).is_empty()
    }

    /// Returns `true` if the others will not let this device's `change` reach the message `seq`.
    pub fn is_barred(&mut self, to: &Target, change: &Content, seq: Seq, turn: &mut Turn<'_>) -> Poll<bool> {
        let me = turn.me;
        let needs_floors = self.has_started_over(me) || is_foreign_deletion(me, change);
        let Some(identity) =
            self.users.own().filter(|_| needs_floors).map(|own| ListMark::of(own.list).identity)
        else {
            return Poll::Ready(false); // Only a new identity or an admin has a limit.
        };
        let mut must_wake = false;
        let is_barred = self.with_conversation(to, turn, |conversation, w| {
            let is_unread = conversation.record.followed.is_none() || conversation.is_following();
            if (is_unread || conversation.lacks_floors()) && !conversation.is_refused {
                must_wake = !std::mem::replace(&mut conversation.reading.replay.is_wanted, true);
                return Poll::Pending;
            }
            let is_barred = seq <= conversation.limit_of(w, me, identity, conversation.last(), change);
            let has_read = std::mem::take(&mut conversation.check.has_read_for_change);
            // A refusal is final, and an agreement or a restore may have lowered the floor since the last read.
            if is_barred && !has_read && !conversation.is_refused {
                conversation.check.has_read_for_change = true;
                conversation.read_key_log();
                must_wake = true;
                return Poll::Pending;
            }
            Poll::Ready(is_barred)
        });
        if must_wake {
            self.wake(to, me);
        }
        is_barred
    }

    /// Returns the limit with which readers get a change that this device has encrypted. The sender has to apply it, too, because
    /// a floor can rise between the check of a draft and its encryption.
    #[must_use]
    pub fn limit_of_sent(&self, unsent: &UnsentMessage, change: &Content, me: &UserId) -> Seq {
        let named = self.ciphertext(unsent).and_then(Body::key_event);
        let conversation = self.conversations.all.get(&unsent.to.conversation(me));
        let term = conversation.zip(named).and_then(|(it, named)| it.floors.of.term(me, named));
        term.map_or(Seq::ZERO, |term| limit_in(term, me, change))
    }
}

/// Returns the last message that a change does not reach which `user` has made in `term`.
fn limit_in(term: Term, user: &UserId, change: &Content) -> Seq {
    match change {
        Content::Edit { .. } if is_planted(Bug::EarlierMessageEdited) => Seq::ZERO,
        Content::Edit { .. } => term.began,
        _ if is_foreign_deletion(user, change) => term.others,
        _ => term.own,
    }
}

fn is_foreign_deletion(user: &UserId, change: &Content) -> bool {
    matches!(change, Content::Deletion { target: Reference::Sent { from, .. } } if from != user)
}
