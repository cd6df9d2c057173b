//! Checks that a root key from the key backup was granted to the user who asks for it.
//!
//! The current admissions do not show that, because this device may have begun at false ones. But a root key proves the
//! admissions of its own key event. So the key log is read again from there, until valid key events grant the root key.

use std::collections::{BTreeMap, VecDeque};

use iris_e2ee::{EpochHeader, ListMark, RootKey};
use iris_types::keys::{KeyEvent, KeyLogFrom, KeyRequest, ReadKeyLog};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::{KeyEventNumber, UserId};

use super::apply::Failure;
use super::follow::{begins_epoch, slot};
use super::halt::Step;
use super::state::reading::GrantCheck;
use super::state::{Conversation, Work};
use super::tag::Asked;
use crate::Alarm;

impl Conversation {
    /// Returns those of `roots` that were granted to `asker`. The current admissions grant all of them, so any other
    /// result shows a false key log.
    pub(super) fn granted_roots(
        &mut self,
        w: &mut Work<'_>,
        asker: (UserId, ListMark),
        roots: BTreeMap<KeyEventNumber, RootKey>,
    ) -> Step<Vec<RootKey>> {
        let Some(&first) = roots.keys().next() else { return Ok(Vec::new()) }; // Nothing needs a check.
        let is_same = |check: &GrantCheck| check.asker == asker && check.roots.keys().eq(roots.keys());
        let mut check = self.reading.grants.take().filter(is_same).unwrap_or_else(|| GrantCheck {
            asker,
            roots,
            after: KeyEventNumber(first.0.saturating_sub(1)),
            end: self.last(),
            events: VecDeque::new(),
            admissions: None,
            proven: Vec::new(),
            granted: Vec::new(),
        });
        let result = self.check_grants(w, &mut check);
        let refused = check.roots.keys().find(|epoch| !check.granted.contains(epoch));
        if let (Ok(()), Some(&number)) = (&result, refused) {
            self.drop_unproven_users(w, &check, number);
            return Ok(Vec::new());
        }
        let roots = result.map(|()| check.roots.values().cloned().collect());
        self.reading.grants = Some(check);
        roots
    }

    fn check_grants(&mut self, w: &mut Work<'_>, check: &mut GrantCheck) -> Step {
        while check.after < check.end && check.granted.len() < check.roots.len() {
            let Some(event) = check.events.front().cloned() else {
                let (from, limit) = (KeyLogFrom::After(check.after), PAGE_ITEMS_MAX as u16);
                let read = KeyRequest::ReadKeyLog(ReadKeyLog { target: self.target.clone(), from, limit });
                return Err(self.request(w, Asked::Earlier(check.after), read));
            };
            if begins_epoch(&event) {
                self.check_epoch(w, check, &event)?;
            }
            check.after = event.number;
            check.events.pop_front();
            self.reading.ranges.clear();
        }
        Ok(())
    }

    fn check_epoch(&self, w: &mut Work<'_>, check: &mut GrantCheck, event: &KeyEvent) -> Step {
        let valid = match check.admissions.as_ref().map(|it| self.check_admissions(w, event, Some(it))) {
            Some(Ok(signed)) => Some(signed.admissions),
            Some(Err(Failure::Halt(halt))) => return Err(halt),
            Some(Err(Failure::Invalid)) | None => None,
        };
        let header = check.roots.get(&event.number).and_then(|root| {
            let header = EpochHeader::decode(slot(self.id, event), &event.head).ok();
            header.filter(|header| header.is_proven_by(root))
        });
        if let Some(header) = header
            && let Some(bytes) = self.bytes(w, event, header.admissions_range())?
            && let Ok(admissions) = header.admissions(&bytes)
        {
            // The server may know this root key. So its proof says nothing about the earlier ones.
            check.proven.retain(|_| valid.is_some());
            check.proven.push(event.number);
            check.admissions = Some(admissions);
        } else if valid.is_some() {
            check.admissions = valid;
        }
        check.grant();
        Ok(())
    }

    /// Raises an alarm about the key event `number`, and drops the asker and all users to whom its root key has not led.
    fn drop_unproven_users(&mut self, w: &mut Work<'_>, check: &GrantCheck, number: KeyEventNumber) {
        let (asker, _) = &check.asker;
        w.alarm(Alarm::InvalidKeyEvent { conversation: self.id, number, author: asker.clone() });
        let proven = check.admissions.as_ref().filter(|_| check.proven.contains(&number));
        let is_unknown = |user: &&UserId| {
            *user != w.me && (*user == asker || proven.is_none_or(|it| !it.users.contains_key(*user)))
        };
        let users = self.admissions.iter().flat_map(|admissions| admissions.users.keys());
        let unknown: Vec<UserId> = users.filter(is_unknown).cloned().collect();
        unknown.into_iter().for_each(|user| self.depart(user));
    }
}
