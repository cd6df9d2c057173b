//! Decides if this device may write to the admitted users of a group.
//!
//! A device without state begins at admissions that anybody can have signed. They are *confirmed* once its key log has a key
//! event of somebody whom its user trusts: the user's own device, the member whom the chat shows as having let the user in,
//! or one whom the user has admitted. An unconfirmed device reads, but signs no admissions and encrypts nothing.
//!
//! A confirmed device still encrypts for nobody whom the application was shown as not being a member.
//!
//! After a sign of a false key log, a text is doubtful unless the device can verify that its author belongs to the group.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{Admissions, DeviceList, Member};
use iris_types::limits::{KEY_CLOCK_SLACK_MS, UNCONFIRMED_WAIT_MS};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Change, InboxMessage, Monotonic, RosterPage, Seq, Target, Timestamp, UserId};

use super::groups::Roster;
use super::state::{Conversation, Halt, Step, Work};
use crate::{ClientCore, Now, QueryNumber, WaitReason};

/// The stored reasons to trust, or not to trust, the admitted users of a group.
#[derive(Debug, Default)]
pub(super) struct Readers {
    pub(super) is_confirmed: bool,
    /// Users who have signed admissions with this user in the key log that the unconfirmed device has followed.
    pub(super) signers: BTreeSet<UserId>,
    /// Users whom this user has admitted on the unconfirmed device.
    pub(super) admitted: BTreeSet<UserId>,
    /// Author and time of the change by which this user has entered the group.
    pub(super) introduction: Option<(UserId, Timestamp)>,
    /// The other user whose signature has confirmed the admissions. The chat need not show that user's change.
    pub(super) confirmed_by: Option<UserId>,
    pub(super) removals: BTreeMap<UserId, Removal>,
    /// `true` once the device has seen a sign of a false key log.
    pub(super) is_suspicious: bool,
    pub(super) unstored: Unstored,
}

/// The last removal of a user. A return counts only if the key log has had the removal, so that it needed a new admission.
#[derive(Debug, Default)]
pub(super) struct Removal {
    /// The `seq` in the chat, and in the key log.
    pub(super) shown: Seq,
    pub(super) logged: Seq,
    /// `true` until the chat shows that the user is back.
    pub(super) is_out: bool,
}

#[derive(Debug, Default)]
pub(super) struct Unstored {
    /// The members in the roster that the application has read, and its last user unless it is complete.
    listed: Option<(BTreeSet<UserId>, Option<UserId>)>,
    /// Time until which the inbox may still explain an unconfirmed user.
    patient_until: Option<Monotonic>,
    /// The user whose signature has confirmed the admissions in this turn.
    pub(super) unreported: Option<UserId>,
}

impl Readers {
    /// Records that the application shows a user as a member.
    fn show(&mut self, user: &UserId) {
        self.removals.get_mut(user).into_iter().for_each(|removal| removal.is_out = false);
        if let Some((members, _)) = &mut self.unstored.listed {
            insert_bounded(members, user);
        }
    }

    fn is_hidden(&self, user: &UserId) -> bool {
        let lacks = |(members, end): &(BTreeSet<UserId>, Option<UserId>)| {
            !members.contains(user) && end.as_ref().is_none_or(|end| user <= end)
        };
        (self.removals.get(user).is_some_and(|it| it.is_out || it.logged < it.shown)
            || self.unstored.listed.as_ref().is_some_and(lacks))
            && !is_planted(Bug::ShownRemovalIgnored)
    }
}

fn insert_bounded(users: &mut BTreeSet<UserId>, user: &UserId) {
    if users.len() < Admissions::USERS_MAX {
        users.insert(user.clone());
    }
}

impl Conversation {
    /// Returns `true` if this user trusts admissions that `user` has signed.
    pub(super) fn trusts_signer(&self, w: &Work<'_>, user: &UserId) -> bool {
        let introduces = |(by, at): &(UserId, Timestamp)| {
            // The user may have been a member before this device came, and does not look at old changes.
            let is_seen = w.users.own().is_some_and(|own| {
                let device = own.key.member();
                own.list.begins_with(device) && w.users.former_lists(w.me).is_empty()
                    || own.list.listed_at(device) <= Some(at.plus_millis(KEY_CLOCK_SLACK_MS))
            });
            by == user && is_seen
        };
        user == w.me
            || self.readers.admitted.contains(user)
            || self.readers.introduction.as_ref().is_some_and(introduces)
    }

    /// Returns `true` if the admissions are confirmed. They stay so.
    pub(super) fn is_confirmed(&mut self, w: &Work<'_>) -> bool {
        if let Some(signer) = self.readers.signers.iter().find(|user| self.trusts_signer(w, user)) {
            self.readers.confirmed_by = Some(signer.clone()).filter(|signer| signer != w.me);
            self.readers.unstored.unreported.clone_from(&self.readers.confirmed_by);
            self.confirm();
        }
        self.readers.is_confirmed
            || matches!(self.target, Target::User(_))
            || is_planted(Bug::FirstAdmissionsTrusted)
    }

    pub(super) fn confirm(&mut self) {
        let readers = &mut self.readers;
        (readers.is_confirmed, readers.introduction, self.unsaved.admissions) = (true, None, true);
        (readers.signers, readers.admitted) = Default::default();
    }

    /// Records the signer of valid admissions. The server can invent a former identity, and can have a lost device.
    pub(super) fn admissions_signed(&mut self, w: &Work<'_>, signer: &Member, admissions: &Admissions) {
        let is_genuine = |list: &DeviceList| list.has_had(signer) && !list.has_lost(signer);
        if !self.is_confirmed(w)
            && admissions.users.contains_key(w.me)
            && w.users.lists().get(&signer.user).is_some_and(is_genuine)
        {
            insert_bounded(&mut self.readers.signers, &signer.user);
        }
    }

    /// Returns `true` if this device can tell its user's other devices that all current admissions are true.
    pub(super) fn vouches(&mut self, w: &Work<'_>) -> bool {
        self.is_confirmed(w)
            && self.record.departed.is_empty()
            && self.trusted.as_ref().is_none_or(|trusted| trusted.is_applied)
    }

    /// Records a sign of a false key log.
    pub(super) fn suspect(&mut self) {
        self.unsaved.admissions |= !std::mem::replace(&mut self.readers.is_suspicious, true);
    }

    /// Returns `true` if a false key log may have made `user` a member.
    pub(super) fn doubts_member(&mut self, w: &Work<'_>, user: &UserId) -> bool {
        if !self.readers.is_suspicious || matches!(self.target, Target::User(_)) || user == w.me {
            return false;
        }
        if !self.is_confirmed(w) {
            return !self.trusts_signer(w, user);
        }
        let unapplied = self.trusted.as_ref().filter(|trusted| !trusted.is_applied);
        let admissions = unapplied.map(|trusted| &trusted.admissions).or(self.admissions.as_ref());
        self.record.departed.contains(user) || !admissions.is_some_and(|it| it.users.contains_key(user))
    }

    /// Records this user's word that `user` belongs to the group.
    pub(super) fn user_admitted(&mut self, user: &UserId) {
        self.readers.removals.remove(user);
        self.readers.show(user);
        if !self.readers.is_confirmed {
            insert_bounded(&mut self.readers.admitted, user);
        }
        self.unsaved.admissions = true;
    }

    /// Returns the last removal of a user, for a change.
    pub(super) fn removal(&mut self, user: &UserId) -> &mut Removal {
        let (removals, admissions) = (&mut self.readers.removals, self.admissions.as_ref());
        if removals.len() >= Admissions::USERS_MAX {
            removals
                .retain(|user, _| admissions.is_some_and(|admissions| admissions.users.contains_key(user)));
        }
        (self.planning.ready, self.unsaved.admissions) = (None, true);
        removals.entry(user.clone()).or_default()
    }

    /// Records that the application shows a user as removed.
    pub(super) fn removal_shown(&mut self, user: &UserId, seq: Seq) {
        // The key log does not have the removal of somebody who was only invited.
        let is_outside = |all: &Admissions| all.users.get(user).is_none_or(|it| it.since.is_none());
        let needs_key_log = !self.admissions.as_ref().is_some_and(is_outside);
        let removal = self.removal(user);
        removal.is_out = true;
        if needs_key_log {
            removal.shown = removal.shown.max(seq).max(Seq(1));
        }
    }

    /// Records a change of the group that the application gets. `has_unsent` is `true` if the user has written before it.
    pub(super) fn change_shown(
        &mut self,
        w: &Work<'_>,
        message: &InboxMessage,
        change: &Change,
        has_unsent: bool,
    ) {
        let (user, has_author) = match change {
            Change::Removed(user) => return self.removal_shown(user, message.seq),
            Change::Left(_) => return self.removal_shown(&message.from, message.seq),
            Change::Joined => (&message.from, false),
            Change::Created(_) => (w.me, true),
            Change::Invited(user) if user != w.me => return,
            Change::Added(user) | Change::Invited(user) => (user, true),
            _ => return,
        };
        let is_introduction = user == w.me && has_author && !self.is_confirmed(w);
        let readers = &mut self.readers;
        if is_introduction && !(has_unsent && readers.introduction.is_some()) {
            // Without a time, the change counts only on the user's very first device.
            let at = if has_unsent { Timestamp(0) } else { message.sent_at };
            readers.introduction = Some((message.from.clone(), at));
        }
        if user == w.me {
            // The user has missed the changes in between.
            readers.unstored.listed = None;
        }
        readers.show(user);
        self.unsaved.admissions = true;
    }

    /// Returns the users whom this user has to admit before the device encrypts for `users`.
    pub(super) fn unconfirmed<'a>(
        &mut self,
        w: &Work<'_>,
        users: impl Iterator<Item = &'a UserId>,
        roster: &Roster,
    ) -> Vec<UserId> {
        let mut users: Vec<UserId> = users.filter(|user| *user != w.me).cloned().collect();
        let is_confirmed = self.is_confirmed(w);
        let readers = &self.readers;
        // One signer stands for all whom it has admitted.
        if let Some(signer) = users.iter().find(|user| readers.signers.contains(*user)) {
            return vec![signer.clone()];
        }
        users.retain(|user| {
            !is_confirmed && !readers.admitted.contains(user) && !self.record.admitting.contains_key(user)
                || roster.is_member(user) && readers.is_hidden(user)
        });
        users
    }

    /// Halts if one of the next admitted users is unconfirmed.
    pub(super) fn check_readers(&mut self, w: &mut Work<'_>, next: &Admissions, roster: &Roster) -> Step {
        let Some(user) = self.unconfirmed(w, next.users.keys(), roster).into_iter().next() else {
            self.readers.unstored.patient_until = None;
            return Ok(());
        };
        // The key log, the key backup or the inbox may be a moment behind.
        match self.readers.unstored.patient_until {
            None => {
                self.readers.unstored.patient_until = Some(w.cx.now.plus_millis(UNCONFIRMED_WAIT_MS));
                self.poll();
                self.follow(w).and(Err(w.next_turn()))
            }
            Some(until) if w.cx.now < until => Err(Halt::Until(until)),
            Some(_) => Err(Halt::Waits(WaitReason::Unconfirmed { user })),
        }
    }
}

impl ClientCore {
    /// Records a page of a roster that the application has asked for.
    pub(crate) fn roster_shown(&mut self, query: QueryNumber, page: &RosterPage, now: Now) {
        let Some((group, after)) = self.queries.roster_of(query) else { return }; // The answer does not fit the query.
        self.with_conversation(&Target::Group(group), now, |conversation, _| {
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
