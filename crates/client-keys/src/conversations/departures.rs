//! Admitted users who get no further keys, and signers who can no longer admit anybody.
//!
//! A removed user or a lost device stays in the admissions until somebody re-keys, and again if the server goes back to an
//! earlier key log. Their key events are valid, because all members have to agree on that. But a device that knows better
//! counts the users whom they admit as departed, too. A user stays departed until a key event drops them.

use iris_e2ee::{Admission, Admissions, CollectTree, ListMark, Member};
use iris_types::keys::KeyEvent;
use iris_types::{Body, BodyKind, Change, KeyEventNumber, Target, UserId};

use super::apply::lists_of;
use super::state::opening::is_marker;
use super::state::roster::GroupQuery;
use super::state::{Conversation, Work};

impl Conversation {
    /// Applies a `MEMBERSHIP_CHANGED`. Only departures count, because the server cannot admit anybody.
    pub(super) fn membership_changed(&mut self, event: &KeyEvent) {
        self.roster.forget();
        let body = Body::new(BodyKind::CHANGE, event.head.clone()).ok();
        let user = match body.and_then(|body| Change::from_body(&body).ok()) {
            Some(Change::Removed(user)) => user,
            Some(Change::Left(_)) => event.author.clone(),
            _ => return,
        };
        let is_undone =
            self.record.admitting.get(&user).is_some_and(|seq| seq.is_some_and(|seq| seq < event.seq));
        // A later invitation of the same user may be waiting for its admission.
        if is_undone
            && !self.queries.values().any(|query| matches!(query, GroupQuery::Held(it) if *it == user))
        {
            self.change().admitting.remove(&user);
        }
        self.queries.retain(|_, query| !matches!(query, GroupQuery::Remove(removed) if *removed == user));
        self.change().removed.remove(&user);
        self.removal_logged(&user, event.seq);
        self.note_early_departure(&user, event.seq);
        self.known_users.set_may_be_back(&user, false);
        self.depart(user);
    }

    /// Records that a user gets no further keys.
    pub(super) fn depart(&mut self, user: UserId) {
        self.planning.ready = None;
        let is_admitted =
            self.admissions.as_ref().is_some_and(|admissions| admissions.users.contains_key(&user));
        if is_admitted && matches!(self.target, Target::Group(_)) {
            self.note_members();
            self.admission_ended(&user);
            self.change().departed.insert(user);
        }
    }

    /// Updates the departed users for a key event of `signer` that replaces the admissions by `next`.
    pub(super) fn carry_departures(&mut self, w: &Work<'_>, signer: &Member, next: &Admissions) {
        let is_out = self.is_out(w, signer) && matches!(self.target, Target::Group(_));
        self.change().departed.retain(|user| next.users.contains_key(user));
        let Some(before) = self.admissions.as_ref().filter(|_| is_out) else { return }; // The signer may admit.
        for (user, admission) in &next.users {
            match before.users.get(user).map(|old| old.list) {
                None if user != w.me => drop(self.record.departed.insert(user.clone())),
                // An older mark would bring back a lost device.
                Some(Some(mark)) if admission.list != Some(mark) => {
                    self.record.newer_lists.entry(user.clone()).or_insert(mark);
                }
                _ => {}
            }
        }
    }

    /// Trusts the users whom a trusted member admits in a key log that has replaced a lost one. That excludes users whom
    /// this device has seen leave. A server can replay key events from before the device began, without the removals, so
    /// their users count only once a trusted member admits them together with this device.
    pub(super) fn carry_trust(
        &mut self,
        w: &Work<'_>,
        number: KeyEventNumber,
        signer: &Member,
        next: &Admissions,
    ) {
        let Some(before) = &self.admissions else { return }; // The first admissions that a device sees add nobody.
        // A device withdraws the admission for an addition that has failed. That user has not left, and may be added later.
        // The marker does count, or a replayed opening would undo a closing.
        let members = before.users.iter().filter(|(user, terms)| terms.since.is_some() || is_marker(user));
        let members = members.map(|(user, _)| user);
        let dropped = Vec::from_iter(members.filter(|user| !next.users.contains_key(*user)).cloned());
        let early = &mut self.reading.early_users;
        early.retain(|user| next.users.contains_key(user));
        let unchecked = self.trusted.as_mut().filter(|it| !it.is_applied && !it.awaits_first_admissions());
        if let Some(trusted) = unchecked
            && let Some(list) = w.users.lists().get(&signer.user).filter(|list| list.has(signer))
            && let Some(terms) = trusted.admissions.users.get(&signer.user)
            // As without a restore, a new identity admits others unless it waits for acceptance.
            && !(terms.has_other_identity(Some(ListMark::of(list))) && w.users.blocks_sending(&signer.user))
        {
            let has_own_device = names_own_device(w, next);
            for (user, admission) in &next.users {
                let is_new = !before.users.contains_key(user) && !self.readers.may_have_left(user);
                if is_new && number <= self.known_roots.trusted_up_to {
                    early.insert(user.clone());
                }
                let is_early = early.contains(user);
                let counts = if is_early { has_own_device } else { is_new };
                let is_unknown = !trusted.admissions.users.contains_key(user);
                if counts && is_unknown && trusted.admissions.users.len() < Admissions::USERS_MAX {
                    trusted.admissions.users.insert(user.clone(), Admission { since: None, ..*admission });
                    // A strict device shows its user the members again.
                    self.readers.is_confirmed &= !is_early;
                }
            }
        }
        for user in &dropped {
            self.admission_ended(user);
        }
    }

    /// Returns `true` if `signer` had left the group or its device list before the key event that is being applied.
    fn is_out(&self, w: &Work<'_>, signer: &Member) -> bool {
        let user = &signer.user;
        let is_withdrawn = self.record.newer_lists.get(user).is_some_and(|mark| {
            let lists = lists_of(w.users, user);
            match lists.iter().find(|list| mark.names(list) && list.has_had(signer)) {
                Some(list) => list.was_withdrawn_by(signer, mark.entry),
                None => lists.iter().take_while(|list| !mark.names(list)).any(|list| list.has_had(signer)),
            }
        });
        is_withdrawn || self.record.departed.contains(user) && !self.record.removed.contains(user)
    }

    /// Records the device list that a request in the key log states.
    pub(super) fn list_stated(&mut self, user: &UserId, mark: ListMark) {
        let is_admitted =
            self.admissions.as_ref().is_some_and(|admissions| admissions.users.contains_key(user));
        let known = self.record.newer_lists.get(user);
        if is_admitted
            && known.is_none_or(|known| known.identity != mark.identity || known.entry < mark.entry)
        {
            self.change().newer_lists.insert(user.clone(), mark);
        }
    }

    /// Records what is known at the end of the key log. All further key events come after it.
    pub(super) fn settle_departures(&mut self, w: &Work<'_>) {
        self.change().removed_founders.clear();
        std::mem::take(&mut self.record.removed).into_iter().for_each(|user| self.depart(user));
        let Some(admissions) = &self.admissions else { return }; // Nobody is admitted.
        // For a former member the key log ends early. The key events that a return shows may be older than these lists.
        if self.record.departed.contains(w.me) {
            return;
        }
        let newer = admissions.users.iter().filter_map(|(user, admission)| {
            let list = w.users.lists().get(user)?;
            let is_newer =
                admission.list.is_none_or(|mark| !mark.names(list) || list.has_withdrawn_after(mark.entry));
            is_newer.then(|| (user.clone(), ListMark::of(list)))
        });
        (self.record.newer_lists, self.unsaved.record) = (newer.collect_tree(), true);
    }
}

/// Returns `true` if the admissions name an entry of the own device list that has this device.
fn names_own_device(w: &Work<'_>, admissions: &Admissions) -> bool {
    let mark = admissions.users.get(w.me).and_then(|admission| admission.list);
    mark.zip(w.users.own()).is_some_and(|(mark, own)| {
        mark.names(own.list) && own.list.was_added_by(own.key.member(), mark.entry)
    })
}
