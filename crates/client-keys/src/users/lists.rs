//! The device lists of all known users, including this device's. A stored list only grows. It is replaced only by a new
//! identity, of which the application is told, or by a branch with the same devices, withdrawals and secrets.
//!
//! ```text
//! user 1+n · position 4 · entry there 4+n · is changed 1 · count 4 · active devices 1+n · count 4 · lists 4+n
//! ```

use iris_e2ee::{DeviceList, DeviceLists};
use iris_types::keys::{DeviceListPage, KeyAnswer};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::Answer;
use iris_types::{DeviceId, ErrorCode, Refusal, UserId};

use super::chain::{Chain, Relation, add_former};
use super::list_records::Reading;
use super::moment::Moment;
use super::{Change, Users};
use crate::api::{Alarm, EncryptionEvent};
use crate::context::Context;

impl Users {
    /// Returns the device lists of the users' current identities.
    pub(crate) const fn lists(&self) -> &DeviceLists {
        &self.lists.current
    }

    /// Returns the device lists from before the user's identity resets, the oldest first.
    pub(crate) fn former_lists(&self, user: &UserId) -> &[DeviceList] {
        self.lists.records.get(user).map_or(&[], |record| &record.former)
    }

    /// Returns the devices of which the server had prekeys at the last read. They need not be in the device list.
    pub(crate) fn active(&self, user: &UserId) -> &[DeviceId] {
        self.lists.records.get(user).map_or(&[], |record| &record.active)
    }

    /// Returns `false` if the server has said that it would refuse a message to the user with `unknown_user`.
    pub(crate) fn is_known(&self, user: &UserId) -> bool {
        self.lists.records.get(user).is_none_or(|record| !record.is_unknown)
    }

    /// Returns `true` if the user has no device list, and the server has said that the user's clients do not encrypt.
    pub(crate) fn lacks_encryption(&self, user: &UserId) -> bool {
        !self.lists.current.contains_key(user)
            && self.lists.records.get(user).is_some_and(|record| record.lacks_encryption)
    }

    /// Returns `true` if a read of the user's device list has begun after `since`, and has ended. Otherwise sees to such
    /// a read, at whose end comes [`Change::DeviceList`].
    pub(crate) fn read_since(&mut self, user: &UserId, since: Moment, cx: &mut Context<'_>) -> bool {
        let record = self.lists.records.entry(user.clone()).or_default();
        if record.read_at > Some(since) {
            return true;
        }
        match &mut record.reading {
            Some(reading) => reading.is_outdated |= reading.began <= since,
            None => self.begin_read(user, cx),
        }
        false
    }

    pub(super) fn list_answered(
        &mut self,
        user: &UserId,
        answer: Result<Answer, Refusal>,
        cx: &mut Context<'_>,
    ) {
        let Some(record) = self.lists.records.get_mut(user) else { return }; // Every read has a record.
        let Some(mut reading) = record.reading.take() else { return }; // And the record has the read.
        let page = match answer {
            Ok(Answer::Keys(KeyAnswer::DeviceList(page))) => Ok(page),
            Ok(_) => Err(ErrorCode::BadFrame.into()),
            Err(refusal) => Err(refusal),
        };
        if page.as_ref().is_ok_and(|page| !reading.take(user, page)) {
            reading.ask(user, cx);
            record.reading = Some(reading);
            return;
        }
        record.read_at = Some(reading.began);
        record.refusal = page.as_ref().err().copied();
        let (user_key, invitation) =
            page.as_ref().map(|page| (page.user_key.clone(), page.invitation.clone())).unwrap_or_default();
        let serves_groups_of = page.as_ref().ok().and_then(|page| page.serves_groups_of.clone());
        if let Ok(page) = page {
            if *user == self.user {
                self.check.generation = Some(page.generation);
            }
            self.adopt(user, reading.chain, page, cx);
        }
        self.take_user_keys(user, user_key.as_deref(), invitation.as_deref(), serves_groups_of, cx);
        self.changes.push_back(Change::DeviceList(user.clone()));
        if reading.is_outdated {
            self.begin_read(user, cx);
        }
    }

    fn begin_read(&mut self, user: &UserId, cx: &mut Context<'_>) {
        let record = self.lists.records.entry(user.clone()).or_default();
        let lists = record.former.iter().chain(self.lists.current.get(user)).cloned().collect();
        let chain = Chain { lists, position: record.position, last: record.last.clone() };
        let reading = Reading {
            began: self.moment.next(),
            overlaps: chain.position > 0,
            chain,
            is_outdated: false,
            wants_first_key: self.user_keys.first_keys_wanted.remove(user),
        };
        reading.ask(user, cx);
        record.reading = Some(reading);
    }

    /// Takes the result of a read, unless it contradicts the stored list. `page` is the last one.
    fn adopt(&mut self, user: &UserId, mut chain: Chain, page: DeviceListPage, cx: &mut Context<'_>) {
        let trusted =
            if *user == self.user { self.keys.state.identity } else { self.comparisons.identity(user) };
        let relation = self.relation_of(user, &chain);
        let record = self.lists.records.entry(user.clone()).or_default();
        record.is_unknown = !page.is_known;
        record.lacks_encryption = page.lacks_encryption;
        let is_same =
            record.active == page.active && (record.position, &record.last) == (chain.position, &chain.last);
        record.active = page.active;
        record.revoked = page.revoked;
        if matches!(relation, Relation::Cut | Relation::Forked) {
            let is_new =
                record.conflict.replace((relation, chain)).is_none_or(|(before, _)| before != relation);
            if *user == self.user {
                self.check_own_list();
            }
            match (relation, user.clone()) {
                (Relation::Forked, user) if is_new => {
                    cx.event(EncryptionEvent::Alarm(Alarm::DeviceListForked { user }))
                }
                // This device gives the server the entries of its own user again.
                (_, user) if is_new && user != self.user => cx.report_cut_list(user),
                _ => {}
            }
            return;
        }
        record.conflict = None;
        if is_same {
            return;
        }
        (record.position, record.last) = (chain.position, chain.last);
        // The past before the stored identity is settled. An identity that appeared there would come without a notice.
        let stored = self.lists.current.get(user).map(DeviceList::identity);
        chain.lists.drain(..chain.lists.iter().position(|list| Some(list.identity()) == stored).unwrap_or(0));
        let Some(list) = chain.lists.pop() else { return }; // The user has no device list.
        let before = self.lists.current.insert(user.clone(), list);
        let replaced = before.clone().filter(|_| relation == Relation::NewIdentity);
        replaced
            .into_iter()
            .chain(chain.lists)
            .for_each(|list| add_former(&mut record.former, list, trusted));
        if let Some(before) = before {
            if relation == Relation::NewIdentity {
                self.identity_replaced(user, before.identity(), cx);
            } else if relation == Relation::OtherBranch && *user == self.user {
                self.own_branch_abandoned(&before, cx);
            }
            self.report_list_change(user, &before, cx);
        }
        self.lists.store(user, cx);
    }

    /// Compares the server's entries with the stored ones, and decides if another branch replaces them.
    fn relation_of(&self, user: &UserId, chain: &Chain) -> Relation {
        let stored = self.lists.current.get(user);
        let relation = chain.relation_to(stored, self.former_lists(user));
        let (Relation::OtherBranch, Some(stored), Some(read)) = (relation, stored, chain.lists.last()) else {
            return relation;
        };
        let loses_key = !stored.shares_recovery_key_with(read);
        // Admissions may name the stored list's last entry, and would hide every removal below that number.
        let is_shorter = read.newest() < stored.newest();
        if *user == self.user {
            // A device that loses its recovery key leaves the list, whatever its length.
            if is_shorter && !loses_key { Relation::Forked } else { relation }
        } else if loses_key && (self.is_strict() || self.comparisons.is_compared(user)) {
            Relation::Forked
        } else if is_shorter {
            Relation::Cut
        } else {
            relation
        }
    }

    fn report_list_change(&mut self, user: &UserId, before: &DeviceList, cx: &mut Context<'_>) {
        let Some(list) = self.lists.current.get(user) else { return }; // The caller has just stored it.
        let only_in = |one: &DeviceList, other: &DeviceList| -> Vec<DeviceId> {
            one.devices().filter(|member| !other.has(member)).map(|member| member.device.clone()).collect()
        };
        let (added, removed) = (only_in(list, before), only_in(before, list));
        let has_other_devices = !added.is_empty() || !removed.is_empty();
        if *user == self.user {
            if list.entries() != before.entries() {
                self.check_own_list();
            }
            if has_other_devices {
                cx.event(EncryptionEvent::OwnDevicesChanged { added, removed });
            }
        } else if list.identity() != before.identity() && !is_planted(Bug::DeviceListReplaced) {
            self.identity_changed(user, cx);
        } else if has_other_devices {
            let (user, trust) = (user.clone(), self.trust(user));
            cx.event(EncryptionEvent::ContactDevicesChanged { user, added, removed, trust });
        }
    }
}
