//! This device's user *agrees*: gives the earlier messages back to a member who has started over.
//!
//! One key event lowers the member's `since`, which ends the [floor](iris_e2ee::Floors). Further ones have *history boxes* with
//! the earlier root keys, so that the member reads although nobody else is online.

use std::collections::BTreeMap;

use iris_client_base::QueryNumber;
use iris_e2ee::{Admissions, ListMark, RootKey};
use iris_types::limits::{BOX_EARLIER_ROOT_KEYS_MAX, HISTORY_BOXES_MAX, SMALL_CONVERSATION_USERS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::{ErrorCode, KeyEventNumber, Target, UserId};

use super::halt::{Halt, Step};
use super::state::opening::is_marker;
use super::state::roster::GroupQuery;
use super::state::writing::Agreement;
use super::state::{Conversation, Work};
use crate::users::{Lookup, Moment};
use crate::{EncryptionFailure, KeyChange, Keys, Turn};

impl Conversation {
    /// Adds to the last change of each user's keys what has become of the earlier messages.
    pub(super) fn describe_past(&self, w: &Work<'_>, changes: &mut [KeyChange]) {
        let Some(mut terms) = self.admissions.clone().filter(|_| !changes.is_empty()) else {
            return; // There is no line, or nothing is encrypted yet.
        };
        // The line is shown before a key event has admitted the new identity.
        for (user, admission) in &mut terms.users {
            let mark = w.users.lists().get(user).map(ListMark::of);
            admission.list = mark.filter(|_| admission.since.is_some()).or(admission.list);
        }
        let floors = self.floors_after(w, &terms).of;
        for of_user in changes.chunk_by_mut(|one, other| one.user == other.user) {
            let Some(change) = of_user.last_mut() else { continue }; // No chunk is empty.
            let is_member =
                !self.record.departed.contains(&change.user) && !self.record.departed.contains(w.me);
            // A new identity reads an open group without an agreement.
            let is_closed = self.open_from().is_none();
            change.is_past_closed = is_closed && floors.has_lost(&change.user);
            change.can_agree = is_closed && is_member && floors.offer(w.me, &change.user).is_some();
            change.added = floors.heirs(&change.user).filter(|user| !is_marker(user)).cloned().collect();
            change.undelivered_after =
                self.floors.undelivered.get(&change.user).copied().filter(|seq| *seq < change.after);
            change.agreed_by = floors.agreed_by(&change.user).cloned();
        }
    }

    /// Takes the next step of an agreement, by changing the admissions `next`. Returns `true` if it needs a key event.
    pub(super) fn plan_agreement(&mut self, w: &mut Work<'_>, next: &mut Admissions) -> Step<bool> {
        let Some(mut agreement) = self.agreement.take() else { return Ok(false) }; // None is under way.
        let result = self.advance_agreement(w, &mut agreement, next);
        self.agreement = Some(agreement);
        result
    }

    fn advance_agreement(
        &mut self,
        w: &mut Work<'_>,
        agreement: &mut Agreement,
        next: &mut Admissions,
    ) -> Step<bool> {
        self.complete_floors(w)?;
        agreement.planned = 0;
        let user = &agreement.user;
        let current = self.admissions.as_ref().filter(|it| it.users.keys().eq(next.users.keys()));
        let is_alike = |it: &Admissions, user| {
            it.users.get(user).map(|it| it.list.map(|mark| mark.identity))
                == next.users.get(user).map(|it| it.list.map(|mark| mark.identity))
        };
        // New identities are admitted first, because their floors decide what there is to give.
        if !current.is_some_and(|it| is_alike(it, user) && is_alike(it, w.me)) {
            return Ok(true);
        }
        let mark = next.users.get(user).and_then(|admission| admission.list);
        let Some(mark) = mark.filter(|mark| mark.identity == agreement.identity) else {
            agreement.failure = mark.is_some().then_some(EncryptionFailure::SafetyNumberChanged);
            return Ok(false);
        };
        if let Some((since, admission)) = self.floors.of.offer(w.me, user).zip(next.users.get_mut(user)) {
            // Only a lower `since` agrees. The user can have lowered it already, which has ended no floor.
            admission.since = Some(if admission.since > Some(since) { since } else { self.next() });
            // The admissions from before a restore bound what this device shares, but its own user can widen them.
            if let Some(trusted) = self.trusted.as_mut().and_then(|it| it.admissions.users.get_mut(user)) {
                let before = *trusted;
                trusted.list = Some(mark);
                trusted.since = trusted.since.map(|old| old.min(since));
                // The plan is made again in every turn that waits, and each store causes a turn.
                self.unsaved.admissions |= *trusted != before;
            }
            agreement.below = Some(self.floors.of.epoch(user));
            agreement.heirs =
                self.floors.of.heirs(user).take(SMALL_CONVERSATION_USERS_MAX).cloned().collect();
            return Ok(true);
        }
        let is_closed = self.floors.of.has_lost(user);
        agreement.failure =
            (is_closed && agreement.below.is_none()).then_some(EncryptionFailure::NoEarlierKeys);
        self.gather_history(w, agreement, mark)?;
        agreement.planned = agreement.roots.len().min(BOX_EARLIER_ROOT_KEYS_MAX);
        Ok(agreement.planned > 0)
    }

    /// Finds the root keys from below the former floor that the key log grants to the user, once.
    fn gather_history(&mut self, w: &mut Work<'_>, agreement: &mut Agreement, mark: ListMark) -> Step {
        let user = &agreement.user;
        let terms = self.admissions.as_ref().and_then(|it| it.users.get(user)).copied().unwrap_or_default();
        let has_box = self.box_key(w, user, terms).is_some() && !is_planted(Bug::HistoryNotBoxed);
        let bounds = self.granted_from(&self.floors, user, terms).zip(agreement.below);
        let Some((from, below)) = bounds.filter(|_| has_box && !agreement.is_gathered) else {
            return Ok(()); // The user gets the root keys by request, or they are gathered already.
        };
        let found = &mut agreement.found;
        while found.len() < HISTORY_BOXES_MAX * BOX_EARLIER_ROOT_KEYS_MAX {
            let named = KeyEventNumber(found.keys().next().unwrap_or(&below).0.saturating_sub(1));
            let Some(root) = self.earlier_root(w, from, named)? else { break }; // The user has no earlier one.
            found.insert(root.key_event(), root);
        }
        let known = found.iter().filter(|(_, root)| self.known_roots.has(root) && !self.has_followed(root));
        let unproven: BTreeMap<_, _> = known.map(|(number, root)| (*number, root.clone())).collect();
        let granted = self.check_grants(w, Some((user.clone(), mark)), unproven)?.granted;
        self.reading.grants = None;
        let roots = std::mem::take(found).into_values().rev();
        let is_granted = |root: &RootKey| self.has_followed(root) || granted.contains(&root.key_event());
        agreement.roots = roots.filter(is_granted).collect();
        agreement.is_gathered = true;
        Ok(())
    }

    /// Returns the newest root key between two key events, from the key backup or from a box for this user.
    fn earlier_root(
        &mut self,
        w: &mut Work<'_>,
        from: KeyEventNumber,
        to: KeyEventNumber,
    ) -> Step<Option<RootKey>> {
        if to < from.max(KeyEventNumber(1)) {
            return Ok(None);
        }
        let is_between = |root: &RootKey| (from..=to).contains(&root.key_event());
        match w.users.root_key(self.id, to, Moment::START, &mut w.cx) {
            Lookup::Found(root) if is_between(&root) => Ok(Some(root)),
            Lookup::Pending => Err(Halt::Server),
            _ => Ok(self.find_root(w, to)?.filter(is_between)),
        }
    }

    /// Returns the root keys for a user's history box in the next key event.
    pub(super) fn history_box(&self, user: &UserId, from: KeyEventNumber) -> Vec<RootKey> {
        let Some(agreement) = &self.agreement else { return Vec::new() }; // Only an agreement has one.
        // The key log was checked only for the user to whom the agreement goes.
        let is_granted = |root: &&RootKey| {
            root.key_event() >= from
                && (*user == agreement.user || agreement.heirs.contains(user) && self.has_followed(root))
        };
        agreement.roots.iter().take(agreement.planned).filter(is_granted).cloned().collect()
    }

    /// Returns the users whose devices have to learn of the key events of an agreement at once.
    pub(super) fn agreed_users(&self) -> Vec<UserId> {
        self.agreement.iter().flat_map(|it| [&it.user].into_iter().chain(&it.heirs)).cloned().collect()
    }

    /// Ends the agreement after its last key event. Returns the reason if it has given nothing.
    pub(super) fn end_agreement(&mut self) -> Option<EncryptionFailure> {
        let agreement = self.agreement.take()?;
        let is_admitted = self.admissions.as_ref().is_some_and(|it| it.users.contains_key(&agreement.user));
        agreement.failure.or((!is_admitted).then_some(EncryptionFailure::NotMember))
    }
}

impl Keys {
    /// Begins a query that gives a user the earlier messages of a conversation.
    pub(crate) fn agree(&mut self, query: QueryNumber, with: &Target, user: UserId, turn: &mut Turn<'_>) {
        self.with_conversation(with, turn, |conversation, w| {
            if conversation.agreement.is_some() {
                return w.cx.refuse(query, ErrorCode::Busy.into());
            }
            // The word of the person holds for the keys that were shown to them.
            let Some(list) = w.users.lists().get(&user) else {
                return w.cx.fail(query, EncryptionFailure::NoKeys);
            };
            if conversation.writes_plain_text() {
                return w.cx.done(query);
            }
            conversation.agreement = Some(Agreement::new(user, ListMark::of(list).identity));
            conversation.begin_query(query, GroupQuery::Agree);
        });
        self.wake(with, turn.me);
    }
}
