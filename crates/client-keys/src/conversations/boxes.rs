//! The writer's side of boxes: which members get one, when their lack needs a re-key, and whom a message has not reached.

use iris_e2ee::{Admission, Admissions, BoxTag, CollectTree, Malformed, Reader, RootKey, UserKey, Writer};
use iris_types::limits::{
    BOX_EARLIER_ROOT_KEYS_MAX, KEPT_EPOCHS_MAX, MLS_GROUP_DEVICES_MAX, SMALL_CONVERSATION_USERS_MAX,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, Target, Timestamp, UserId};

use super::fields::{Field, put};
use super::halt::{Halt, Step};
use super::state::boxes::{Boxes, Reach};
use super::state::floors::KnownFloors;
use super::state::roster::Roster;
use super::state::{Conversation, Work};
use crate::FirstKey;
use crate::users::{BoxKey, Lookup, Moment};

/// A box of the next key event.
pub(super) struct PlannedBox {
    pub(super) key: UserKey,
    pub(super) earlier: Vec<RootKey>,
}

impl Conversation {
    /// Returns the key for the box of a member with these terms.
    pub(super) fn box_key<'a>(&self, w: &'a Work<'_>, user: &UserId, terms: Admission) -> Option<BoxKey<'a>> {
        w.users.box_key(user, terms.list, &self.target, w.cx.time)
    }

    /// Returns the members of `admissions` who have a key for a box.
    fn addressees<'a>(
        &'a self,
        w: &'a Work<'_>,
        admissions: &'a Admissions,
    ) -> impl Iterator<Item = (BoxKey<'a>, Admission)> {
        let members = admissions.users.iter().filter(|(_, terms)| terms.since.is_some());
        let keys = members.filter_map(|(user, terms)| Some((self.box_key(w, user, *terms)?, *terms)));
        keys.take(MLS_GROUP_DEVICES_MAX)
    }

    /// Returns `true` if a member's key has to be read again before a message is encrypted.
    pub(super) fn is_key_outdated(&self, w: &Work<'_>, user: &UserId, terms: Admission) -> bool {
        let is_doubtful = match self.box_key(w, user, terms) {
            // Another writer may have read a newer invitation.
            Some(BoxKey { key, invitation }) => invitation.is_some() && !self.boxes.tags.contains(&key.tag()),
            None => match w.users.lists().get(user) {
                Some(list) => terms.list.is_some_and(|mark| list.has_new_secret_after(mark.entry)),
                None => matches!(self.target, Target::User(_)),
            },
        };
        self.has_sends && (is_doubtful || w.users.key_outdated_at(user).is_some_and(|at| at <= w.cx.time))
    }

    /// Returns `true` if the current key epoch lacks the box for a member's key, or has one for an outdated secret.
    pub(super) fn lacks_boxes(&self, w: &Work<'_>, next: &Admissions) -> bool {
        let mut before = self.admissions.iter().flat_map(|admissions| &admissions.users);
        let has_new_secret = before.any(|(user, terms)| {
            let both = terms.list.zip(w.users.lists().get(user)).filter(|_| terms.since.is_some());
            both.is_some_and(|(mark, list)| mark.names(list) && list.has_new_secret_after(mark.entry))
        });
        let lacks_box =
            self.addressees(w, next).any(|(BoxKey { key, .. }, _)| !self.boxes.tags.contains(&key.tag()));
        (has_new_secret || lacks_box) && !is_planted(Bug::MissingBoxIgnored)
    }

    /// Returns the boxes for the key event with the admissions `next`. In a large group, one that no message follows has only
    /// first boxes. Adding 500 people one by one would otherwise cost hundreds of megabytes.
    pub(super) fn plan_boxes(&mut self, w: &mut Work<'_>, next: &Admissions) -> Step<Vec<PlannedBox>> {
        let is_for_all =
            self.has_sends || self.planning.is_regular || next.users.len() <= SMALL_CONVERSATION_USERS_MAX;
        let floors = self.floors_after(w, next);
        let mut planned = Vec::new();
        for (BoxKey { key, invitation }, terms) in self.addressees(w, next) {
            // The server could open this box, so it has nothing of a group's past.
            let is_held =
                matches!(self.target, Target::Group(_)) && invitation.is_some_and(|it| it.is_held_by_server);
            let from = self.granted_from(&floors, key.user(), terms).filter(|_| !is_held);
            let mut earlier = from.map(|from| self.history_box(key.user(), from)).unwrap_or_default();
            if earlier.is_empty() && !is_held {
                earlier = self.handed_over(key.user(), next);
            }
            let is_first = earlier.is_empty() && self.is_first_box(w, key);
            if is_first || is_for_all || !earlier.is_empty() {
                planned.push((PlannedBox { key: key.clone(), earlier }, from.filter(|_| is_first)));
            }
        }
        if let Some(oldest) = planned.iter().filter_map(|(_, from)| *from).min() {
            self.read_earlier_roots(w, oldest)?;
        }
        let roots = std::mem::take(&mut self.planning.earlier_roots);
        let boxes = planned.into_iter().map(|(mut planned, from)| {
            w.users.use_invitation(planned.key.user(), &mut w.cx);
            let granted = from.into_iter().flat_map(|from| roots.range(from..).rev());
            planned.earlier.extend(granted.filter_map(|(_, root)| root.clone()));
            planned
        });
        Ok(boxes.collect())
    }

    /// Records whom the next messages reach, and until when that is known. No key event is needed for them.
    pub(super) fn note_reach(&mut self, w: &mut Work<'_>, next: &Admissions, roster: &Roster) {
        let members = roster.users.keys().filter(|user| roster.is_member(user) && *user != w.me);
        let mut reach = Reach { without_keys: members.cloned().collect_tree(), ..Reach::default() };
        for (BoxKey { key, invitation }, _) in self.addressees(w, next) {
            reach.without_keys.remove(key.user());
            reach.first_keys.extend(invitation.map(|it| (key.user().clone(), it.is_held_by_server)));
        }
        let members = next.users.iter().filter(|(_, terms)| terms.since.is_some());
        let outdated_at = members.filter_map(|(user, _)| w.users.key_outdated_at(user)).min();
        self.planning.boxes_fit_until = outdated_at.unwrap_or(Timestamp(u64::MAX));
        for user in reach.first_keys.keys() {
            w.users.use_invitation(user, &mut w.cx);
        }
        self.boxes.is_outdated = false;
        let last = self.last();
        let reaches = &mut self.boxes.reaches;
        // The server may have lost key events.
        reaches.retain(|number, _| *number <= last);
        if reaches.values().next_back().unwrap_or(&Reach::default()) != &reach {
            reaches.insert(last, reach);
            if reaches.len() > KEPT_EPOCHS_MAX {
                reaches.pop_first();
            }
            self.unsaved.admissions = true;
        }
    }

    /// Returns the members who have only an invitation key.
    pub(super) fn first_keys(&self, w: &Work<'_>, roster: &Roster) -> Vec<FirstKey> {
        let first_key = |user: &UserId| {
            let terms = self.admissions.as_ref().and_then(|admissions| admissions.users.get(user));
            let invitation = self.box_key(w, user, terms.copied().unwrap_or_default())?.invitation?;
            Some(FirstKey::new(user.clone(), invitation.is_held_by_server))
        };
        roster.users.keys().filter(|user| roster.is_member(user)).filter_map(first_key).collect()
    }

    /// Returns `true` if the current admissions are from before the user became a member, or from before this key.
    pub(super) fn is_first_box(&self, w: &Work<'_>, key: &UserKey) -> bool {
        let terms = self.admissions.as_ref().and_then(|admissions| admissions.users.get(key.user()));
        let mark = terms.filter(|terms| terms.since.is_some()).and_then(|terms| terms.list);
        let is_known = mark.zip(w.users.lists().get(key.user())).is_some_and(|(mark, list)| {
            mark.names(list) && list.user_key_entry().is_some_and(|entry| entry <= mark.entry)
        });
        !is_known && !self.boxes.tags.contains(&key.tag())
    }

    /// Returns the first key epoch whose root key a member may get, as for a request.
    pub(super) fn granted_from(
        &self,
        floors: &KnownFloors,
        user: &UserId,
        terms: Admission,
    ) -> Option<KeyEventNumber> {
        let trusted = self.trusted.as_ref().map(|trusted| trusted.first_epoch(user, terms.list));
        terms.since.map(|since| floors.reach(user, since).max(trusted.unwrap_or_default()))
    }

    /// Reads from the key backup the newest root keys from `oldest` on. Only those count that this device has had from MLS,
    /// because it has followed the admissions from there.
    fn read_earlier_roots(&mut self, w: &mut Work<'_>, oldest: KeyEventNumber) -> Step {
        let count = if w.users.config().key_backup { BOX_EARLIER_ROOT_KEYS_MAX } else { 0 };
        for (number, _) in self.known_roots.hashes.range(oldest..self.next().max(oldest)).rev().take(count) {
            if !self.planning.earlier_roots.contains_key(number) {
                let root = match w.users.root_key(self.id, *number, Moment::START, &mut w.cx) {
                    Lookup::Found(root) => Some(root),
                    Lookup::Missing => None,
                    Lookup::Pending => return Err(Halt::Server),
                };
                let root = root.filter(|root| root.key_event() == *number && self.has_followed(root));
                self.planning.earlier_roots.insert(*number, root);
            }
        }
        Ok(())
    }
}

impl Field for Boxes {
    fn put(&self, writer: &mut Writer) {
        let writer = self.tags.iter().fold(writer.count(self.tags.len()), |writer, tag| writer.bytes(&tag.0));
        self.reaches.put(writer);
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let tags = (0..reader.count(MLS_GROUP_DEVICES_MAX)?).map(|_| Field::get(reader).map(BoxTag));
        Ok(Self { tags: tags.try_collect_tree()?, reaches: Field::get(reader)?, is_outdated: false })
    }
}

impl Field for Reach {
    fn put(&self, writer: &mut Writer) {
        put(put(writer, &self.without_keys), &self.first_keys);
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        Ok(Self { without_keys: Field::get(reader)?, first_keys: Field::get(reader)? })
    }
}
