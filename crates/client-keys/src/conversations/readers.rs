//! Decides if this device may write to the admitted users of a group.
//!
//! A device trusts the admissions at which it begins. Only a strict one shows them to its user first. No device encrypts for
//! somebody whom the application was shown as not being a member.

use iris_e2ee::Admissions;
use iris_types::keys::KeyEvent;
use iris_types::limits::UNCONFIRMED_WAIT_MS;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, BodyKind, Change, ConversationId, InboxMessage, RosterPage, Seq, Target, UserId};

use super::halt::{Halt, Step};
use super::held::Patience;
use super::state::opening::is_marker;
use super::state::readers::{MemberWait, Removal, insert_bounded};
use super::state::roster::Roster;
use super::state::{Conversation, Work};
use crate::{EncryptionEvent, Keys, Turn, WaitReason};

impl Conversation {
    /// Returns `true` if the user wants to see the members before the device writes to them.
    fn needs_confirmation(&self, w: &Work<'_>) -> bool {
        w.users.is_strict()
            && !self.readers.is_confirmed
            && matches!(self.target, Target::Group(_))
            && !is_planted(Bug::FirstAdmissionsTrusted)
    }

    pub(super) fn confirm(&mut self) {
        self.unsaved.admissions |= !std::mem::replace(&mut self.readers.is_confirmed, true);
        self.readers.admitted.clear();
    }

    /// Records the key event whose admissions a device without state takes on trust.
    pub(super) fn first_admissions_trusted(&mut self, w: &mut Work<'_>, event: &KeyEvent) {
        self.readers.began_after = event.seq;
        if event.author != *w.me && matches!(self.target, Target::Group(_)) {
            self.readers.first_seen_from = Some(event.author.clone());
            w.cx.event(EncryptionEvent::MembersConfirmed { group: self.id, by: event.author.clone() });
        }
    }

    /// Returns `true` if this device can tell its user's devices of version 0.2 that all current admissions are true.
    pub(super) fn vouches(&self, w: &Work<'_>) -> bool {
        !self.needs_confirmation(w)
            && self.record.departed.is_empty()
            && self.trusted.as_ref().is_none_or(|trusted| trusted.is_applied)
    }

    /// Records this user's word that `user` belongs to the group, and so do those who were presented with them.
    pub(super) fn user_admitted(&mut self, user: &UserId) {
        let readers = &mut self.readers;
        let presented = &mut readers.unstored.presented;
        let users = if presented.contains(user) { std::mem::take(presented) } else { vec![user.clone()] };
        for user in &users {
            if let Some(removal) = readers.removals.get_mut(user) {
                removal.logged = removal.logged.max(removal.shown);
            }
            readers.show(user);
            if !readers.is_confirmed {
                insert_bounded(&mut readers.admitted, user);
            }
        }
        self.unsaved.admissions = true;
    }

    /// Returns the last removal of a user, for a change.
    fn removal(&mut self, user: &UserId) -> &mut Removal {
        let removals = &mut self.readers.removals;
        if removals.len() >= Admissions::USERS_MAX {
            removals.retain(|user, _| self.admissions.as_ref().is_some_and(|it| it.users.contains_key(user)));
            self.readers.has_forgotten = true;
        }
        self.planning.ready = None;
        self.unsaved.admissions = true;
        removals.entry(user.clone()).or_default()
    }

    /// Records that the application shows a user as removed.
    fn removal_shown(&mut self, user: &UserId, seq: Seq) {
        let removal = self.removal(user);
        removal.shown = removal.shown.max(seq).max(Seq(1));
        // A key log that is ahead of the inbox may have the user's return, too.
        if removal.logged < seq {
            self.known_users.set_may_be_back(user, false);
        }
        // A wait that has begun earlier has not read the key log behind this removal.
        self.readers.unstored.wait = MemberWait::NotBegun;
    }

    /// Records a departure that the inbox has.
    fn departure_shown(&mut self, user: &UserId, seq: Seq) {
        self.note_early_departure(user, seq);
        self.removal_shown(user, seq);
    }

    /// Records the answer to this user's removal of `user`. If a restore loses the removal before the inbox has it, nothing
    /// tells the device of that restore. One without a `seq` has found the user outside, and may have crossed an addition.
    pub(super) fn own_removal_done(&mut self, user: &UserId, seq: Option<Seq>) {
        let shown = self.removal(user).shown;
        let is_in_inbox = seq.is_some_and(|seq| seq <= shown);
        self.removal_shown(user, seq.unwrap_or_default());
        if !is_in_inbox {
            self.note_members();
            // The server's `seq` proves nothing, so the removal counts as early only while there are no admissions.
            self.note_early_departure(user, Seq(u64::MAX));
            self.known_users.set_may_be_back(user, true);
        }
    }

    /// Records that the key log has a user outside the group at `seq`.
    pub(super) fn removal_logged(&mut self, user: &UserId, seq: Seq) {
        let removal = self.removal(user);
        removal.logged = removal.logged.max(seq);
    }

    /// Records that the admission of a user ends here.
    pub(super) fn admission_ended(&mut self, user: &UserId) {
        self.removal(user);
    }

    /// Processes a `MEMBERSHIP_CHANGED` by which a user enters who is no reader. It stands in for the end of an earlier
    /// invitation, which the chat shows as a removal, and the key log not at all.
    pub(super) fn entry_logged(&mut self, event: &KeyEvent) {
        let body = Body::new(BodyKind::CHANGE, event.head.clone()).ok();
        let user = match body.and_then(|body| Change::from_body(&body).ok()) {
            Some(Change::Added(user)) => user,
            Some(Change::Joined) => event.author.clone(),
            _ => return,
        };
        let admission = self.admissions.as_ref().and_then(|admissions| admissions.users.get(&user));
        if admission.is_none_or(|admission| admission.since.is_none()) {
            self.removal_logged(&user, event.seq);
        }
    }

    /// Returns `true` if this device is dropping a user, who was no longer a member at the message `seq`.
    pub(super) fn is_dropping(&self, user: &UserId, seq: Seq) -> bool {
        let unapplied =
            self.trusted.as_ref().filter(|it| !it.is_applied && matches!(self.target, Target::Group(_)));
        (self.record.departed.contains(user)
            || unapplied.is_some_and(|it| !it.admissions.users.contains_key(user)))
            && !self.record.removed.contains(user)
            && self.readers.removals.get(user).is_none_or(|it| seq > it.logged.max(it.shown))
    }

    /// Halts if a change shows the return of a user whose removal the key log has yet to show. The return would otherwise
    /// count as false if a restore lost both before the device had read them there.
    pub(super) fn await_removal(
        &mut self,
        w: &Work<'_>,
        message: &InboxMessage,
        change: &Change,
        patience: &mut Patience,
    ) -> Step {
        let user = match change {
            Change::Joined => &message.from,
            Change::Added(user) => user,
            _ => return Ok(()),
        };
        if !self.readers.has_unlogged_removal(user) || w.cx.now >= patience.until || w.users.own().is_none() {
            return Ok(());
        }
        if !std::mem::replace(&mut patience.has_read_log, true) {
            self.read_key_log();
        }
        if self.is_following() { Err(Halt::Server) } else { Ok(()) }
    }

    /// Records a change of the group that the application gets.
    pub(super) fn change_shown(&mut self, w: &mut Work<'_>, message: &InboxMessage, change: &Change) {
        self.follow_askers(w.me, &message.from, change);
        let user = match change {
            Change::Created(_) => {
                return w.users.creators.shown(self.id, &message.from, message.sent_at, &mut w.cx);
            }
            Change::Removed(user) => return self.departure_shown(user, message.seq),
            Change::Left(_) => return self.departure_shown(&message.from, message.seq),
            Change::Joined => &message.from,
            Change::Added(user) => user,
            _ => return,
        };
        if user == w.me {
            // The user has missed the changes in between.
            self.readers.unstored.listed = None;
        }
        self.readers.show(user);
    }

    /// Returns those of `users` whom this user has to confirm before the device encrypts for them.
    pub(super) fn unconfirmed<'a>(
        &self,
        w: &Work<'_>,
        users: impl Iterator<Item = &'a UserId>,
        roster: &Roster,
    ) -> Vec<UserId> {
        let needs_confirmation = self.needs_confirmation(w);
        let is_unconfirmed = |user: &&UserId| {
            let is_chosen =
                self.readers.admitted.contains(*user) || self.record.admitting.contains_key(*user);
            needs_confirmation && !is_chosen || roster.is_member(user) && self.readers.is_hidden(user)
        };
        users.filter(|user| *user != w.me && !is_marker(user)).filter(is_unconfirmed).cloned().collect()
    }

    /// Halts if one of the next admitted users is unconfirmed.
    pub(super) fn check_readers(&mut self, w: &mut Work<'_>, next: &Admissions, roster: &Roster) -> Step {
        let Some(user) = self.unconfirmed(w, next.users.keys(), roster).into_iter().next() else {
            self.readers.unstored.wait = MemberWait::NotBegun;
            // Without admissions, the server can still put its own before those of this device.
            if self.admissions.is_some() && (self.has_sends || w.users.is_strict()) {
                self.confirm();
            }
            return Ok(());
        };
        if self.journaled.brought_back.contains(&user) && !self.needs_confirmation(w) {
            // The repair of a restore is about to drop this user, or to find that the departure has stayed.
            return Err(Halt::Until(w.cx.now.plus_millis(UNCONFIRMED_WAIT_MS)));
        }
        match self.readers.unstored.wait {
            MemberWait::NotBegun if !self.needs_confirmation(w) => {
                self.readers.unstored.wait = MemberWait::ForKeyLog;
                self.poll();
                self.follow(w).and(Err(w.next_turn()))
            }
            MemberWait::ForKeyLog => {
                let until = w.cx.now.plus_millis(UNCONFIRMED_WAIT_MS);
                self.readers.unstored.wait = MemberWait::ForInboxUntil(until);
                Err(Halt::Until(until))
            }
            MemberWait::ForInboxUntil(until) if w.cx.now < until => Err(Halt::Until(until)),
            MemberWait::ForInboxUntil(_) => {
                self.readers.unstored.wait = MemberWait::Over;
                Err(Halt::Waits(WaitReason::Unconfirmed { user }))
            }
            MemberWait::NotBegun | MemberWait::Over => Err(Halt::Waits(WaitReason::Unconfirmed { user })),
        }
    }

    /// Lets a wait for the inbox begin again with the next connection.
    pub(super) fn interrupt_member_wait(&mut self) {
        if self.readers.unstored.wait != MemberWait::Over {
            self.readers.unstored.wait = MemberWait::NotBegun;
        }
    }
}

impl Keys {
    /// Records a page of a roster that the application has asked for. It begins behind the user `after`.
    pub fn roster_shown(
        &mut self,
        group: ConversationId,
        after: Option<UserId>,
        page: &RosterPage,
        turn: &mut Turn<'_>,
    ) {
        self.with_conversation(&Target::Group(group), turn, |conversation, _| {
            let listed = &mut conversation.readers.unstored.listed;
            if after.is_none() {
                *listed = Some(Default::default());
            }
            if let Some((members, end)) = listed.as_mut().filter(|(_, end)| *end == after) {
                let items = page.items.iter().filter(|item| item.role.is_some());
                items.for_each(|item| insert_bounded(members, &item.user));
                *end = page.items.last().filter(|_| page.more).map(|item| item.user.clone());
            }
            conversation.planning.ready = None;
        });
    }
}
