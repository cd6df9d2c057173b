//! The places in a conversation at which a user's keys have changed. Applications show a line at each.
//!
//! The time of a reset is the word of whoever has made it. So a line also stands below all that the device had when it
//! noticed the reset, and below every text of the former identity.

use iris_e2ee::{Admissions, DeviceList, IdentityHash, ListChange, ListMark};
use iris_types::limits::FORMER_IDENTITIES_MAX;
use iris_types::{Seq, Target, Timestamp, UserId};

use super::apply::lists_of;
use super::state::resets::{Identity, Resets, Unstored, identity_of};
use super::state::{Conversation, Work};
use crate::users::Users;
use crate::{KeyChange, KeysEvent};

/// The stand-in for keys that have belonged to no identity, such as a false invitation key.
const NO_IDENTITY: Identity = [0; 16];

impl Conversation {
    /// Records a text of a former identity.
    pub(super) fn former_text_read(&mut self, user: &UserId, identity: IdentityHash, seq: Seq) {
        self.identity_ended(user, identity_of(identity), seq);
    }

    /// Records a text whose signature the device cannot check any more. It is from the identity that the admissions name.
    pub(super) fn kept_text_read(&mut self, w: &Work<'_>, user: &UserId, seq: Seq) {
        let mark = self.admissions.as_ref().and_then(|admissions| admissions.users.get(user)?.list);
        let is_former = |mark: &ListMark| w.users.former_lists(user).iter().any(|list| mark.names(list));
        if let Some(mark) = mark.filter(is_former) {
            self.identity_ended(user, mark.identity, seq);
        }
    }

    /// Records the time of a message in the history.
    pub(super) fn history_read(&mut self, sent_at: Timestamp) {
        if matches!(self.target, Target::User(_)) && self.resets.oldest.is_none_or(|oldest| sent_at < oldest)
        {
            self.resets.oldest = Some(sent_at);
            self.resets.unstored.is_due = true;
            self.unsaved.resets = true;
        }
    }

    /// Records the identities that `next` replaces behind the message `seq`, and the former ones that it still names.
    pub(super) fn carry_identities(&mut self, w: &Work<'_>, seq: Seq, next: &Admissions) {
        for (user, admission) in &next.users {
            let before = self.admissions.as_ref().and_then(|before| before.users.get(user)).copied();
            let replaced = before.filter(|it| it.has_other_identity(admission.list)).and_then(|it| it.list);
            let is_former = |mark: &ListMark| w.users.former_lists(user).iter().any(|list| mark.names(list));
            for mark in replaced.into_iter().chain(admission.list.filter(is_former)) {
                self.end_noticed(user, mark.identity);
            }
            // Nobody has written since the member's first sign-in, so no key event has named the identity that has ended.
            let is_unnamed = before.is_some_and(|it| it.since.is_some() && it.list.is_none());
            let unnamed = w.users.former_lists(user).first().map(ListMark::of).filter(|first| {
                is_unnamed && admission.list.is_some_and(|mark| mark.identity != first.identity)
            });
            if let Some(mark) = replaced.or(unnamed) {
                self.identity_ended(user, mark.identity, seq);
            }
        }
    }

    /// Records the identities whose ends the floors show. Those from before all that this user may read need no line.
    pub(super) fn note_ended_identities(&mut self, w: &Work<'_>) {
        let me = w.me;
        let since = self.admissions.as_ref().and_then(|admissions| admissions.users.get(me)?.since);
        let ends = self.floors.of.ends().filter(|(user, .., number)| *user == me || since < Some(*number));
        let ends = ends.map(|(user, identity, after, _)| (user.clone(), identity, after));
        for (user, identity, after) in Vec::from_iter(ends) {
            // An identity that no key event has named is the user's first.
            let first = || w.users.former_lists(&user).first().map(|list| ListMark::of(list).identity);
            self.identity_ended(&user, identity.or_else(first).unwrap_or(NO_IDENTITY), after);
        }
        self.resets.unstored.is_due = true;
    }

    /// Processes a read of the device list of a user whose keys have changed at some time.
    pub(super) fn changed_user_read(&mut self, w: &mut Work<'_>, user: &UserId) {
        let admission = self.admissions.as_ref().and_then(|admissions| admissions.users.get(user)).copied();
        if let Some((admission, list)) = admission.zip(w.users.lists().get(user)) {
            if let Some(mark) = admission.list.filter(|mark| !mark.names(list)) {
                self.end_noticed(user, mark.identity);
            } else if w.users.former_lists(user).is_empty() && !self.resets.ended.contains_key(user) {
                self.end_noticed(user, NO_IDENTITY);
            }
        }
        self.resets.unstored.is_due = true;
        self.report_resets(w);
    }

    fn end_noticed(&mut self, user: &UserId, identity: Identity) {
        if self.resets.ended.get(user).is_none_or(|ended| !ended.contains_key(&identity)) {
            self.identity_ended(user, identity, self.record.seen.max(self.record.followed_after));
        }
    }

    fn identity_ended(&mut self, user: &UserId, identity: Identity, after: Seq) {
        let all = &mut self.resets.ended;
        if all.len() >= Admissions::USERS_MAX && !all.contains_key(user) {
            all.pop_first();
        }
        let ended = all.entry(user.clone()).or_default();
        if ended.get(&identity) >= Some(&after) {
            return;
        }
        if ended.len() > FORMER_IDENTITIES_MAX && !ended.contains_key(&identity) {
            let earliest = ended.iter().min_by_key(|(_, after)| **after).map(|(earliest, _)| *earliest);
            ended.retain(|known, _| Some(*known) != earliest);
        }
        ended.insert(identity, after);
        self.resets.unstored.is_due = true;
        self.unsaved.resets = true;
    }

    /// Tells the application all places again, unless there are none.
    pub(super) fn repeat_resets(&mut self, w: &mut Work<'_>) {
        self.resets.unstored = Unstored { is_due: true, reported: Vec::new() };
        self.report_resets(w);
    }

    /// Tells the application the places if they have changed.
    pub(super) fn report_resets(&mut self, w: &mut Work<'_>) {
        if !std::mem::take(&mut self.resets.unstored.is_due) {
            return;
        }
        let mut users: Vec<&UserId> = self.resets.ended.keys().collect();
        if let Target::User(other) = &self.target {
            for user in [other, w.me] {
                if !users.contains(&user) {
                    users.push(user);
                }
            }
        }
        let mut changes: Vec<KeyChange> =
            users.into_iter().flat_map(|user| self.resets.of(w.users, user)).collect();
        self.describe_past(w, &mut changes);
        if changes != self.resets.unstored.reported {
            w.cx.outputs
                .event(KeysEvent::KeysChanged { with: self.target.clone(), changes: changes.clone() });
            self.resets.unstored.reported = changes;
        }
    }
}

impl Resets {
    /// Returns a place for each identity of a user that has followed one that took part.
    fn of(&self, users: &Users, user: &UserId) -> Vec<KeyChange> {
        let lists = lists_of(users, user);
        let mut ended = self.ended.get(user).cloned().unwrap_or_default();
        let ends: Vec<Option<Seq>> =
            lists.iter().map(|list| ended.remove(&ListMark::of(list).identity)).collect();
        // The remaining identities have no device list here, and count as the earliest.
        let mut after = ended.into_values().max();
        let mut changes = Vec::new();
        for (position, (list, end)) in lists.into_iter().zip(ends).enumerate() {
            let at = began_at(list);
            if position > 0 && self.oldest.is_some_and(|oldest| oldest < at) {
                after.get_or_insert(Seq::ZERO);
            }
            changes.extend(after.map(|after| KeyChange::new(user.clone(), at, after)));
            after = after.max(end);
        }
        changes
    }
}

fn began_at(list: &DeviceList) -> Timestamp {
    match list.changes().next() {
        Some((ListChange::Create(first), _)) => list.listed_at(first.member()).unwrap_or_default(),
        _ => Timestamp::default(),
    }
}
