//! Hands a group's history to several members at once: to those who join an open group, and to the present ones when an admin
//! opens the history for them.
//!
//! The root keys go into history boxes, the newest first, so the members read them although nobody else is online. A root key that
//! this device has not had from MLS counts only if valid key events lead from it to the current admissions.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{Admissions, CollectTree, RootKey};
use iris_types::keys::{KeyLogFrom, KeyRequest, ReadKeyLog};
use iris_types::limits::{
    BOX_EARLIER_ROOT_KEYS_MAX, HISTORY_RECIPIENTS_MAX, KEY_REQUESTS_IN_FLIGHT_MAX, PAGE_ITEMS_MAX,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::{GroupChange, KeyEventNumber, Policy, UserId};

use super::follow::begins_epoch;
use super::halt::{Halt, Step};
use super::known_roots::hash;
use super::state::opening::has_marker;
use super::state::past::{Handover, Past};
use super::state::roster::{GroupQuery, Roster};
use super::state::{Conversation, Work};
use super::tag::Asked;
use crate::users::{Lookup, Moment};

impl Conversation {
    /// Returns `true` if earlier key events have begun a handover that needs further ones.
    pub(super) fn is_handing_over(&self) -> bool {
        self.past.unstored.handover.as_ref().is_some_and(|handover| handover.has_begun)
    }

    /// Forgets the index of key epochs, because the server has another key log.
    pub(super) fn forget_past(&mut self) {
        self.unsaved.past |= self.past.current != KeyEventNumber::ZERO;
        self.past = Past::default();
    }

    /// Returns `true` if a floor keeps this user from opening the history.
    pub(super) fn has_own_floor(&self, w: &Work<'_>) -> bool {
        self.floors.of.epoch(w.me) != KeyEventNumber::ZERO && !is_planted(Bug::OpenedByNewIdentity)
    }

    /// Lowers the `since` of the next members in `next`, if this user has asked to share the history. Returns `true` if a handover
    /// needs a key event. A member with a floor keeps the `since`, because lowering it would agree for them.
    pub(super) fn plan_sharing(
        &mut self,
        w: &mut Work<'_>,
        next: &mut Admissions,
        roster: &Roster,
    ) -> Step<bool> {
        // A plan that has lost the race is made anew.
        self.past.unstored.handover.take_if(|handover| !handover.has_begun);
        if let Some(handover) = &mut self.past.unstored.handover {
            let identity = |of: &Admissions, user: &UserId| {
                of.users.get(user).map(|it| it.list.map(|mark| mark.identity))
            };
            let current = self.admissions.as_ref();
            handover.users.retain(|user| {
                next.users.contains_key(user)
                    && current.is_some_and(|it| identity(it, user) == identity(next, user))
            });
            return Ok(true);
        }
        let asked = self
            .queries
            .values()
            .filter_map(|query| if let GroupQuery::Share { opens } = query { Some(*opens) } else { None });
        let Some(opens) = asked.max().filter(|_| roster.is_admin) else { return Ok(false) }; // The server refuses others.
        self.complete_floors(w)?;
        let floors = self.floors_after(w, next).of;
        let own = self
            .admissions
            .as_ref()
            .and_then(|it| Some(it.users.get(w.me)?.since?.min(it.history_from.unwrap_or(self.next()))));
        let Some(from) = own.filter(|_| floors.epoch(w.me) == KeyEventNumber::ZERO) else {
            return Ok(false); // This user has no history to give.
        };
        let mut users = BTreeSet::new();
        for (user, terms) in
            next.users.iter_mut().filter(|(user, _)| !self.past.unstored.served.contains(*user))
        {
            let floor = floors.epoch(user);
            let has_floor = floor != KeyEventNumber::ZERO;
            let lacks_history = terms.since.is_some_and(|since| since.max(floor) > from);
            if lacks_history && user != w.me && (opens || !has_floor) && users.len() < HISTORY_RECIPIENTS_MAX
            {
                terms.since = terms.since.map(|since| if has_floor { since } else { from });
                users.insert(user.clone());
            }
        }
        let has_users = !users.is_empty();
        if has_users {
            self.open_history_at_server(w, roster)?;
        }
        self.widen_trust(next, &users, from);
        self.begin_handover(w, users, from)?;
        Ok(has_users)
    }

    /// Halts until the server has opened the history, which all members see. That comes before the key event that opens or shares
    /// it, because this device may be lost afterwards, and nothing would then show what it has given.
    pub(super) fn open_history_at_server(&mut self, w: &mut Work<'_>, roster: &Roster) -> Step {
        if roster.policy.allows(Policy::OPEN_HISTORY) {
            return Ok(());
        }
        if self.record.opens_history != Some(true) {
            self.change().opens_history = Some(true);
        }
        let change = GroupChange::SetPolicy(roster.policy.with(Policy::OPEN_HISTORY));
        Err(self.change_group(w, Asked::Policy, change))
    }

    /// Lets the admissions from before a restore allow what this device's own user now gives.
    fn widen_trust(&mut self, next: &Admissions, users: &BTreeSet<UserId>, from: KeyEventNumber) {
        let Some(trusted) = self.trusted.as_mut().filter(|trusted| trusted.last != KeyEventNumber::ZERO)
        else {
            return; // No restore limits this device.
        };
        let before = trusted.admissions.clone();
        trusted.admissions.history_from = Some(before.history_from.map_or(from, |old| old.min(from)));
        for (user, terms) in trusted.admissions.users.iter_mut().filter(|(user, _)| users.contains(*user)) {
            terms.list = next.users.get(user).and_then(|next| next.list);
            terms.since = Some(from);
        }
        // The plan is made again in every turn that waits, and each store causes a turn.
        self.unsaved.admissions |= trusted.admissions != before;
    }

    /// Plans the history for the members of an open group who get their first box with the admissions `next`.
    pub(super) fn plan_welcome(&mut self, w: &mut Work<'_>, next: &Admissions) -> Step {
        if self.past.unstored.handover.is_some()
            || !has_marker(next)
            || self.open_from().is_none()
            || is_planted(Bug::JoinerNotBoxed)
        {
            return Ok(());
        }
        let is_entering = |user: &UserId| {
            self.admissions
                .as_ref()
                .and_then(|it| it.users.get(user))
                .is_none_or(|terms| terms.since.is_none())
        };
        let newcomers = next.users.iter().filter(|(user, terms)| {
            let key = self.box_key(w, user, **terms).filter(|_| terms.since.is_some() && *user != w.me);
            // In a large group, the key of an invitation gets a first box again and again.
            key.is_some_and(|it| {
                self.is_first_box(w, it.key) && (it.invitation.is_none() || is_entering(user))
            })
        });
        let users: BTreeSet<UserId> =
            newcomers.take(HISTORY_RECIPIENTS_MAX).map(|(user, _)| user.clone()).collect_tree();
        if users.is_empty() {
            return Ok(());
        }
        self.complete_floors(w)?;
        self.proven_open_from().map_or(Ok(()), |from| self.begin_handover(w, users, from))
    }

    fn begin_handover(&mut self, w: &mut Work<'_>, users: BTreeSet<UserId>, from: KeyEventNumber) -> Step {
        if users.is_empty() {
            return Ok(());
        }
        if w.users.config().key_backup {
            self.index_past(w)?;
            self.find_roots(w, from)?;
            self.prove_roots(w)?;
        }
        let roots =
            self.past.unstored.found.range(from..).rev().filter_map(|(_, root)| root.clone()).collect();
        self.past.unstored.handover = Some(Handover { users, roots, has_begun: false });
        Ok(())
    }

    /// Returns the root keys for a user's history box in the key event with the admissions `next`.
    pub(super) fn handed_over(&self, user: &UserId, next: &Admissions) -> Vec<RootKey> {
        let handover = self.past.unstored.handover.iter().filter(|handover| handover.users.contains(user));
        let list = next.users.get(user).and_then(|terms| terms.list);
        let from = self.trusted.as_ref().map(|trusted| trusted.first_epoch(user, list)).unwrap_or_default();
        let roots = handover.flat_map(|handover| &handover.roots).take(BOX_EARLIER_ROOT_KEYS_MAX);
        roots.filter(|root| root.key_event() >= from).cloned().collect()
    }

    /// Brings the index up to the last key event.
    fn index_past(&mut self, w: &mut Work<'_>) -> Step {
        while self.past.read_up_to.0 < self.last() && !self.past.unstored.walk.is_cut {
            let after = self.past.read_up_to.0;
            self.past.unstored.walk.after = after;
            let Some(event) = self.past.unstored.walk.events.pop_front() else {
                let read = ReadKeyLog {
                    target: self.target.clone(),
                    from: KeyLogFrom::After(after),
                    limit: PAGE_ITEMS_MAX as u16,
                };
                return Err(self.request(w, Asked::Past(after), KeyRequest::ReadKeyLog(read)));
            };
            self.past.take(&event, begins_epoch(&event));
            self.unsaved.past = true;
        }
        Ok(())
    }

    /// Looks for the root keys of the indexed key epochs from `from` on. The current one may still get messages.
    fn find_roots(&mut self, w: &mut Work<'_>, from: KeyEventNumber) -> Step {
        let numbers = self.past.epochs.keys().copied().chain([self.record.epoch]);
        let wanted: Vec<KeyEventNumber> = numbers
            .filter(|number| *number >= from && !self.past.unstored.found.contains_key(number))
            .collect();
        let mut pending = 0;
        for number in wanted.into_iter().rev() {
            let root = match w.users.root_key(self.id, number, Moment::START, &mut w.cx) {
                Lookup::Found(root) if root.key_event() == number => Some(root),
                Lookup::Pending if pending + 1 < KEY_REQUESTS_IN_FLIGHT_MAX / 2 => {
                    pending += 1;
                    continue;
                }
                Lookup::Pending => return Err(Halt::Server),
                Lookup::Found(_) | Lookup::Missing => {
                    self.find_root(w, number)?.filter(|root| root.key_event() == number)
                }
            };
            self.past.unstored.found.insert(number, root);
        }
        if pending > 0 { Err(Halt::Server) } else { Ok(()) }
    }

    /// Drops the found root keys from which no valid key events lead to the current admissions.
    fn prove_roots(&mut self, w: &mut Work<'_>) -> Step {
        let is_proven = |root: &RootKey| {
            self.has_followed(root) || self.past.epochs.get(&root.key_event()) == Some(&Some(hash(root)))
        };
        let unproven = self.past.unstored.found.values().flatten().filter(|root| !is_proven(root));
        let unproven: BTreeMap<KeyEventNumber, RootKey> =
            unproven.map(|root| (root.key_event(), root.clone())).collect_tree();
        let proven = self.lead_to_present(w, unproven.clone())?;
        for (number, root) in unproven {
            if proven.contains(&number) {
                self.past.epochs.insert(number, Some(hash(&root)));
                self.unsaved.past = true;
            } else {
                self.past.unstored.found.insert(number, None);
            }
        }
        Ok(())
    }
}
