//! Checks that a root key from the key backup was granted to the user who asks for it.
//!
//! The current admissions do not show that, because this device may have begun at false ones. But a root key proves the
//! admissions of its own key event. So the key log is read again from there, until valid key events grant the root key.
//! The floors are derived on the way.

use std::collections::BTreeMap;

use iris_e2ee::{EpochHeader, ListMark, RootKey};
use iris_types::keys::{KeyEvent, KeyLogFrom, KeyRequest, ReadKeyLog};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::{KeyEventNumber, UserId};

use super::apply::Failure;
use super::floors::{follow_floors, succession};
use super::follow::{begins_epoch, slot};
use super::halt::Step;
use super::state::reading::{GrantCheck, Grants, Walk};
use super::state::{Conversation, Work};
use super::tag::Asked;
use crate::Alarm;

impl Conversation {
    /// Returns `true` if the device has had a root key from MLS, and has followed the admissions and floors from there. Such a
    /// root key needs no check.
    pub(super) fn has_followed(&self, root: &RootKey) -> bool {
        (self.floors.followed_from..=self.last()).contains(&root.key_event())
            && self.known_roots.is_from_mls(root)
    }

    /// Returns those of `roots` that were granted to `asker`. The current admissions grant all of them. So if the key log
    /// does not, it is false. Only a floor or a restore withholds a root key without an alarm.
    pub(super) fn granted_roots(
        &mut self,
        w: &mut Work<'_>,
        asker: (UserId, ListMark),
        roots: BTreeMap<KeyEventNumber, RootKey>,
    ) -> Step<Vec<RootKey>> {
        let grants = self.check_grants(w, Some(asker.clone()), roots.clone())?;
        // The device's own root keys can be from key events that a restore has lost.
        let is_refused =
            |root: &&RootKey| !grants.signed.contains(&root.key_event()) && !self.known_roots.was_own(root);
        if let Some(refused) = roots.values().find(is_refused)
            && let Some(check) = self.reading.grants.take()
        {
            self.drop_unproven_users(w, &check, refused.key_event());
            return Ok(Vec::new());
        }
        // After a restore, later grants may be false. But whoever belonged to a key epoch could have its root key anyway.
        let (user, list) = asker;
        let is_granted = |epoch: &KeyEventNumber| {
            grants.by_own_admissions.contains(epoch)
                || grants.granted.contains(epoch) && self.trust_allows(&user, list, *epoch)
        };
        Ok(roots.into_values().filter(|root| is_granted(&root.key_event())).collect())
    }

    /// Returns the key epochs of those `roots` from which valid key events lead to the current admissions. Returns none if they
    /// show a floor that the device lacks, because the server has then hidden it in the replay.
    pub(super) fn lead_to_present(
        &mut self,
        w: &mut Work<'_>,
        roots: BTreeMap<KeyEventNumber, RootKey>,
    ) -> Step<Vec<KeyEventNumber>> {
        let last = self.last();
        if let Some(check) = self.reading.grants.as_mut().filter(|check| check.asker.is_none()) {
            check.end = last;
        }
        self.check_grants(w, None, roots)?;
        let check = self.reading.grants.take_if(|check| check.asker.is_none());
        let knows_floors = |check: &GrantCheck| {
            let mut users = self.admissions.iter().flat_map(|admissions| admissions.users.keys());
            users.all(|user| check.walk.floors.of.epoch(user) <= self.floors.of.epoch(user))
        };
        Ok(check
            .filter(|check| check.walk.admissions == self.admissions && knows_floors(check))
            .map(|check| check.proven)
            .unwrap_or_default())
    }

    /// Reads the key log from the first of `roots` on, and returns those that it grants to `asker`.
    pub(super) fn check_grants(
        &mut self,
        w: &mut Work<'_>,
        asker: Option<(UserId, ListMark)>,
        roots: BTreeMap<KeyEventNumber, RootKey>,
    ) -> Step<Grants> {
        let Some(&first) = roots.keys().next() else { return Ok(Grants::default()) }; // Nothing needs a check.
        let is_same = |check: &GrantCheck| check.asker == asker && check.roots.keys().eq(roots.keys());
        let mut check = self.reading.grants.take().filter(is_same).unwrap_or_else(|| GrantCheck {
            asker,
            roots,
            walk: Walk { after: KeyEventNumber(first.0.saturating_sub(1)), ..Walk::default() },
            end: self.last(),
            proven: Vec::new(),
            grants: Grants::default(),
        });
        let result = self.walk_to_grants(w, &mut check).map(|()| check.grants.clone());
        self.reading.grants = Some(check);
        result
    }

    fn walk_to_grants(&mut self, w: &mut Work<'_>, check: &mut GrantCheck) -> Step {
        while check.walk.after < check.end
            && !check.walk.is_cut
            && check.grants.granted.len() < check.roots.len()
        {
            let Some(event) = check.walk.events.front().cloned() else {
                let from = KeyLogFrom::After(check.walk.after);
                let read = ReadKeyLog { target: self.target.clone(), from, limit: PAGE_ITEMS_MAX as u16 };
                return Err(self.request(w, Asked::Earlier(check.walk.after), KeyRequest::ReadKeyLog(read)));
            };
            if begins_epoch(&event) {
                self.check_epoch(w, check, &event)?;
            }
            check.walk.advance();
            self.reading.ranges.retain(|(number, ..), _| *number != event.number);
        }
        Ok(())
    }

    fn check_epoch(&self, w: &mut Work<'_>, check: &mut GrantCheck, event: &KeyEvent) -> Step {
        let walk = &mut check.walk;
        let mut next = match walk.admissions.as_ref().map(|it| self.check_admissions(w, event, Some(it))) {
            Some(Ok(signed)) => Some(signed.admissions),
            Some(Err(Failure::Halt(halt))) => return Err(halt),
            Some(Err(Failure::Invalid)) | None => None,
        };
        let is_valid = next.is_some();
        let header = check.roots.get(&event.number).and_then(|root| {
            let header = EpochHeader::decode(slot(self.id, event), &event.head).ok();
            header.filter(|header| header.is_proven_by(root))
        });
        if let Some(header) = header
            && let Some(bytes) = self.bytes(w, event, header.admissions_range())?
            && let Ok(admissions) = header.admissions(&bytes)
        {
            // The server may know this root key. So its proof says nothing about the earlier ones.
            check.proven.retain(|_| is_valid);
            check.proven.push(event.number);
            next = Some(admissions);
        }
        if let Some(next) = next {
            follow_floors(w.users, &mut walk.floors, &succession(event, &next), is_valid);
            walk.admissions = Some(next);
        }
        check.grant();
        check.grants.by_own_admissions.extend(check.grants.granted.get(&event.number));
        Ok(())
    }

    /// Raises an alarm about the key event `number`, and drops the asker and all users to whom its root key has not led.
    fn drop_unproven_users(&mut self, w: &mut Work<'_>, check: &GrantCheck, number: KeyEventNumber) {
        let Some((asker, _)) = &check.asker else { return }; // A handover blames nobody.
        w.alarm(Alarm::InvalidKeyEvent { conversation: self.id, number, author: asker.clone() });
        let proven = check.walk.admissions.as_ref().filter(|_| check.proven.contains(&number));
        let is_unknown = |user: &&UserId| {
            *user != w.me && (*user == asker || proven.is_none_or(|it| !it.users.contains_key(*user)))
        };
        let users = self.admissions.iter().flat_map(|admissions| admissions.users.keys());
        let unknown: Vec<UserId> = users.filter(is_unknown).cloned().collect();
        unknown.into_iter().for_each(|user| self.depart(user));
    }
}
