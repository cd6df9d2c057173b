//! Requests for keys and their answers: `KEYS_REQUESTED` and `KEYS_SHARED`.
//!
//! Each request is answered at most once by each device, and an answer causes no request. So honest devices do not loop.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{
    Admission, CollectTree, DeviceList, EpochHeader, KeysRequested, KeysShared, ListChange, ListMark, Member,
    RootKey,
};
use iris_types::keys::{KeyEvent, KeyEventKind, KeyLogFrom, KeyRequest, ReadKeyLog};
use iris_types::limits::{ASKED_ROOT_KEYS_MAX, KEY_EVENT_NOTIFIED_MAX, OPEN_KEY_REQUESTS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, UserId};

use super::apply::{Failure, lists_of, require};
use super::follow::slot;
use super::halt::{Halt, Step};
use super::state::record::{OpenRequest, Record};
use super::state::writing::OwnKeyEvent;
use super::state::{Conversation, Work};
use super::tag::Asked;
use crate::WaitReason;
use crate::users::{Lookup, Moment};

impl Conversation {
    /// Checks that a device is or was in a device list of its user.
    fn check_listed(&self, w: &mut Work<'_>, device: &Member) -> Result<(), Failure> {
        let is_listed =
            |w: &Work<'_>| lists_of(w.users, &device.user).iter().any(|list| list.has_had(device));
        if !is_listed(w) {
            self.read_list(w, &device.user)?;
        }
        require(is_listed(w))
    }

    pub(super) fn keys_requested(&mut self, w: &mut Work<'_>, event: &KeyEvent) -> Result<(), Failure> {
        let (device, mut wishes) =
            KeysRequested::decode(slot(self.id, event), &event.head).map_err(|_| Failure::Invalid)?;
        if !w
            .users
            .lists()
            .get(&device.user)
            .is_some_and(|list| wishes.list.names(list) && wishes.list.entry <= list.newest())
        {
            self.read_list(w, &device.user)?;
        }
        self.check_listed(w, &device)?;
        if !w.users.lists().get(&device.user).is_some_and(|list| list.has(&device)) {
            return Ok(());
        }
        self.list_stated(&device.user, wishes.list);
        self.planning.prekeys.retain(|(claimed, _), _| claimed.user != device.user);
        let (is_own, epoch) =
            (w.users.own().is_some_and(|own| *own.key.member() == device), self.record.epoch);
        let record = self.change();
        if device.user == *w.me {
            record.announced = Some(wishes.list);
        }
        if is_own {
            record.asked_roots.extend(wishes.wanted);
            if wishes.wants_welcome {
                record.welcome_asked_in = epoch;
            }
            return Ok(());
        }
        wishes.helpers.retain(|helper| helper == w.me);
        if wishes.helpers.is_empty() {
            wishes.wanted.clear();
        }
        for earlier in record.requests.values_mut().filter(|earlier| earlier.device == device) {
            earlier.wishes.wanted.retain(|number| !wishes.wanted.contains(number));
            earlier.wishes.wants_welcome &= wishes.wants_welcome;
        }
        record.requests.insert(event.number, OpenRequest { device, wishes, shared: BTreeSet::new() });
        self.close_requests();
        Ok(())
    }

    fn close_requests(&mut self) {
        let is_open =
            |request: &OpenRequest| request.wishes.wants_welcome || !request.wishes.wanted.is_empty();
        if !self.record.requests.values().all(is_open) {
            self.change().requests.retain(|_, request| is_open(request));
        }
        while self.record.requests.len() > OPEN_KEY_REQUESTS_MAX {
            self.change().requests.pop_first();
        }
    }

    pub(super) fn keys_shared(&mut self, w: &mut Work<'_>, event: &KeyEvent) -> Result<(), Failure> {
        let (device, shared) =
            KeysShared::decode(slot(self.id, event), &event.head).map_err(|_| Failure::Invalid)?;
        let own = w.users.own().ok_or(Halt::Waits(WaitReason::NotApproved))?;
        let (is_recipient, is_author) =
            (shared.recipient == own.key.member().key, *own.key.member() == device);
        let roots = is_recipient.then(|| shared.decrypt(self.id, own.prekeys)).flatten().unwrap_or_default();
        if !is_recipient && !self.record.requests.contains_key(&shared.request) {
            return Ok(());
        }
        self.check_listed(w, &device)?;
        require(
            self.admissions.as_ref().is_some_and(|admissions| admissions.users.contains_key(&device.user)),
        )?;
        if let Some(request) = self.change().requests.get_mut(&shared.request) {
            request
                .shared
                .extend(shared.epochs.iter().take(ASKED_ROOT_KEYS_MAX.saturating_sub(request.shared.len())));
            if is_author {
                request.wishes.wanted.clear();
            }
        }
        self.take_roots(w, roots)
    }

    /// Keeps the shared root keys that their key events prove. The first record in a key backup stays for good.
    fn take_roots(&mut self, w: &mut Work<'_>, roots: Vec<RootKey>) -> Result<(), Failure> {
        let mut read = Ok(());
        for number in
            roots.iter().map(RootKey::key_event).filter(|number| !self.reading.heads.contains_key(number))
        {
            let head = ReadKeyLog { target: self.target.clone(), from: KeyLogFrom::UpTo(number), limit: 1 };
            read = Err(self.request(w, Asked::Head(number), KeyRequest::ReadKeyLog(head)));
        }
        read?;
        let mut are_proven = true;
        for root in roots {
            let event = self.reading.heads.get(&root.key_event()).and_then(Option::as_ref);
            let header = event.and_then(|event| EpochHeader::decode(slot(self.id, event), &event.head).ok());
            if header.is_some_and(|header| header.is_proven_by(&root)) {
                w.users.back_up(&root, &mut w.cx);
                self.shared_roots.insert(root.key_event(), root);
                self.waiting.retry(Moment::START);
            } else {
                are_proven = false;
            }
        }
        require(are_proven)
    }

    /// Returns `true` if a device that has asked this one for help needs a re-key first.
    pub(super) fn owes_re_key(&self, w: &Work<'_>) -> bool {
        self.record.requests.values().filter(|request| !request.wishes.helpers.is_empty()).any(|request| {
            let admission =
                self.admissions.as_ref().and_then(|admissions| admissions.users.get(&request.device.user));
            let lacks_terms =
                admission.is_some_and(|admission| admission.list.is_none() || admission.since.is_none());
            let wishes = &request.wishes;
            wishes.wants_welcome && self.group.is_some()
                || !wishes.wanted.is_empty() && lacks_terms && request.device.user != *w.me
        })
    }

    /// Shares the root keys that the oldest request wants, and that its device may have.
    pub(super) fn answer_requests(&mut self, w: &mut Work<'_>) -> Step {
        self.close_requests();
        let is_wanting = |request: &OpenRequest| !request.wishes.wanted.is_empty();
        if self.open_from().is_some() && self.record.requests.values().any(is_wanting) {
            self.complete_floors(w)?;
        }
        while let Some((&number, request)) =
            self.record.requests.iter().find(|(_, request)| is_wanting(request))
        {
            let (device, asker) = (request.device.clone(), request.device.user.clone());
            let mut roots = self.roots_for(w, request)?;
            if let Some(list) = w.users.lists().get(&asker).filter(|_| asker != *w.me).map(ListMark::of) {
                let unproven = roots.extract_if(.., |root| {
                    !self.has_followed(root) || !self.trust_allows(&asker, list, root.key_event())
                });
                let unproven = unproven.map(|root| (root.key_event(), root)).collect_tree();
                roots.extend(self.granted_roots(w, (asker.clone(), list), unproven)?);
                roots.retain(|_| !self.record.departed.contains(&asker));
                roots.sort_by_key(RootKey::key_event);
            }
            let devices = if roots.is_empty() { Vec::new() } else { vec![device] };
            let prekeys = self.claim(w, &devices, false)?;
            // The check holds root keys, which a device does not keep.
            self.reading.grants = None;
            if let Some((prekey, own)) = prekeys.first().zip(w.users.own()) {
                let kind = KeyEventKind::KEYS_SHARED;
                let shared = KeysShared::new((self.id, number), prekey, &roots, w.cx.random);
                let bytes = shared.sign(self.next_slot(kind, w.me), own.key);
                return Err(self.put(w, OwnKeyEvent::new(kind, bytes.into(), vec![asker])));
            }
            self.change().requests.entry(number).and_modify(|request| request.wishes.wanted.clear());
            self.close_requests();
        }
        self.reading.grants = None;
        Ok(())
    }

    fn roots_for(&self, w: &mut Work<'_>, request: &OpenRequest) -> Step<Vec<RootKey>> {
        let mut roots = BTreeMap::new();
        for named in request.wishes.wanted.iter().rev() {
            match w.users.root_key(self.id, *named, self.reading.since.unwrap_or(Moment::START), &mut w.cx) {
                Lookup::Found(root) => drop(roots.insert(root.key_event(), root)),
                Lookup::Missing => {}
                Lookup::Pending => return Err(Halt::Server),
            }
        }
        let user = &request.device.user;
        let list = w
            .users
            .lists()
            .get(user)
            .filter(|list| list.has(&request.device) && !w.users.blocks_sending(user));
        // The others refuse an answer of a member who is not admitted.
        let is_admitted =
            self.admissions.as_ref().is_some_and(|admissions| admissions.users.contains_key(w.me));
        roots.retain(|epoch, root| {
            is_admitted
                && !request.shared.contains(epoch)
                && list.is_some_and(|list| user == w.me || self.may_share(list, root))
        });
        Ok(roots.into_values().collect())
    }

    /// Returns `true` if a root key may go to another user, provided that it passes [`Self::granted_roots`].
    fn may_share(&self, list: &DeviceList, root: &RootKey) -> bool {
        let is_known = if self.trust_allows(list.user(), ListMark::of(list), root.key_event()) {
            self.known_roots.has(root)
        } else {
            self.known_roots.is_in_key_log(root)
        };
        is_known && self.entitles(list, root.key_event())
    }

    /// Returns `false` if the admissions from before a restore withhold a key epoch from a user with the identity `list`.
    pub(super) fn trust_allows(&self, user: &UserId, list: ListMark, epoch: KeyEventNumber) -> bool {
        self.trusted.as_ref().is_none_or(|trusted| trusted.first_epoch(user, Some(list)) <= epoch)
    }

    /// Returns `true` if the current admissions grant a key epoch to the user of `list`.
    fn entitles(&self, list: &DeviceList, epoch: KeyEventNumber) -> bool {
        let user = list.user();
        let is_current = self.admissions.as_ref().and_then(|admissions| admissions.users.get(user));
        let is_granted =
            |admission: &Admission| admission.entitles(list, epoch) && self.floors.of.epoch(user) <= epoch;
        // Each member of an open group reads all of it.
        let is_open = |admission: &Admission| {
            admission.entitles(list, self.last()) && self.proven_open_from().is_some_and(|from| from <= epoch)
        };
        is_current.is_some_and(|admission| is_granted(admission) || is_open(admission))
            && !is_planted(Bug::RootKeysNotShared)
            && !self.record.departed.contains(user)
    }

    /// Puts a `KEYS_REQUESTED` if this device needs keys, or if the key log lacks a change of its device list.
    pub(super) fn ask_for_keys(&mut self, w: &mut Work<'_>) -> Step {
        let own = w.users.own().ok_or(Halt::Waits(WaitReason::NotApproved))?;
        let admission = self.admissions.as_ref().and_then(|admissions| admissions.users.get(w.me));
        let Some(admission) = admission.filter(|_| !self.record.departed.contains(w.me)) else {
            self.must_announce = false;
            return Ok(());
        };
        let stated =
            admission.list.into_iter().chain(self.record.announced).filter(|mark| mark.names(own.list));
        let stated = stated.map(|mark| mark.entry).max();
        let is_urgent = stated.map_or(admission.list.is_some(), |entry| has_loss_after(own.list, entry));
        let announces = admission.since.is_some()
            && stated.is_none_or(|entry| {
                own.list.has_withdrawn_after(entry)
                    || own.list.user_key_entry() > Some(entry)
                    || self.must_announce && own.list.has_added_after(entry)
            });
        let (wanted, authors) = self.wanted_roots(w);
        let Record { epoch, welcome_needed_in, welcome_asked_in, .. } = self.record;
        let needs_welcome = self.group.is_none() && welcome_needed_in == epoch && welcome_asked_in != epoch;
        if !announces && !needs_welcome && wanted.is_empty() {
            self.must_announce = false;
            return Ok(());
        }
        let helpers = if needs_welcome || !wanted.is_empty() { self.helpers(w, authors) } else { Vec::new() };
        let (kind, list) = (KeyEventKind::KEYS_REQUESTED, ListMark::of(own.list));
        let request = KeysRequested { list, wants_welcome: self.group.is_none(), wanted, helpers };
        let bytes = request.sign(self.next_slot(kind, w.me), own.key);
        let mut notified = request.helpers;
        if is_urgent {
            // A new identity or a lost device changes what the others see, so they do not wait for the next message.
            let others =
                Vec::from_iter(self.other_members(w).filter(|user| !notified.contains(user)).cloned());
            notified.extend(others);
            notified.truncate(KEY_EVENT_NOTIFIED_MAX);
        }
        Err(self.put(w, OwnKeyEvent::new(kind, bytes.into(), notified)))
    }

    /// Returns the other members who have keys.
    fn other_members<'a>(&'a self, w: &'a Work<'_>) -> impl Iterator<Item = &'a UserId> {
        let admitted = self.admissions.iter().flat_map(|admissions| &admissions.users);
        let members = admitted.filter(|(_, admission)| admission.since.is_some() && admission.list.is_some());
        members.map(|(user, _)| user).filter(|user| *user != w.me && !self.record.departed.contains(*user))
    }

    /// Returns the users who are asked: this device's own, the authors of the messages, and if those have not helped or the
    /// device has to write, others in turn.
    fn helpers(&self, w: &Work<'_>, authors: BTreeSet<UserId>) -> Vec<UserId> {
        let (mut helpers, mut others): (Vec<_>, Vec<_>) =
            self.other_members(w).cloned().partition(|user| authors.contains(user));
        let repeats = self.record.repeats as usize;
        let lacks_author = authors.iter().any(|author| author != w.me && !helpers.contains(author));
        if repeats > 0 || lacks_author || self.has_sends {
            let first = (repeats * KEY_EVENT_NOTIFIED_MAX).checked_rem(others.len()).unwrap_or(0);
            others.rotate_left(first);
            helpers.append(&mut others);
        }
        [w.me.clone()].into_iter().chain(helpers).take(KEY_EVENT_NOTIFIED_MAX).collect()
    }
}

/// Returns `true` if a device was removed as lost after the entry `number` of its list.
fn has_loss_after(list: &DeviceList, number: u32) -> bool {
    let is_loss =
        |change| matches!(change, ListChange::Remove { is_lost: true, .. } | ListChange::RemoveLost { .. });
    list.has_withdrawn_after(number)
        && list.changes().skip(number as usize).any(|(change, _)| is_loss(change))
}
