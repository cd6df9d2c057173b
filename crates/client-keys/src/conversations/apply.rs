//! Applies one key event.
//!
//! A `CREATED` or `REKEYED` is valid if its signed admissions are. That depends only on the key log and on the device
//! lists, so all members agree, with or without MLS state. A valid one begins a key epoch. A device for which its MLS
//! content fails is outside that key epoch. An invalid one changes nothing.

use std::ops::Range;

use iris_e2ee::{
    Admission, Admissions, DeviceList, EpochHeader, KeyEventError, KeyEventHash, KeyEventIndex, KnownDevices,
    ListMark, Member, MlsGroup, NewEpoch, Place,
};
use iris_types::keys::{KeyEvent, KeyEventKind};
use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, Seq, Target, UserId};

use super::follow::{begins_epoch, slot};
use super::halt::{Halt, Step};
use super::state::{Conversation, Work};
use crate::users::{Moment, Users};
use crate::{Alarm, EncryptionEvent, WaitReason};

/// Reason why a key event, or its MLS content, is not applied now.
pub(super) enum Failure {
    Halt(Halt),
    Invalid,
}

impl From<Halt> for Failure {
    fn from(halt: Halt) -> Self {
        Self::Halt(halt)
    }
}

pub(super) fn require(condition: bool) -> Result<(), Failure> {
    if condition { Ok(()) } else { Err(Failure::Invalid) }
}

/// Returns the device lists of a user's identities, the oldest first.
pub(super) fn lists_of<'a>(users: &'a Users, user: &UserId) -> Vec<&'a DeviceList> {
    users.former_lists(user).iter().chain(users.lists().get(user)).collect()
}

/// Returns `true` if this device has the entry of the user's device list that a mark names.
pub(super) fn knows(users: &Users, user: &UserId, mark: ListMark) -> bool {
    let mut lists = users.lists().get(user).into_iter().chain(users.former_lists(user));
    lists.any(|list| mark.names(list) && mark.entry <= list.newest())
}

/// The devices that may be in an MLS group.
struct Admitted<'a>(&'a Admissions, &'a Users);

impl KnownDevices for Admitted<'_> {
    fn has_had(&self, device: &Member) -> bool {
        self.0.list_of(device, &lists_of(self.1, &device.user)).is_some()
    }
}

/// A key event with valid admissions.
pub(super) struct Signed<'a> {
    event: &'a KeyEvent,
    pub(super) header: EpochHeader,
    pub(super) admissions: Admissions,
}

impl Conversation {
    pub(super) fn apply(&mut self, w: &mut Work<'_>, event: &KeyEvent) -> Step {
        // The key backup outlasts the restore of another region, and still has the root key of the lost key epoch.
        if !begins_epoch(event) && self.known_roots.lose(event.number) {
            self.unsaved.admissions = true;
        }
        let applied = match event.kind {
            KeyEventKind::MEMBERSHIP_CHANGED => {
                self.entry_logged(event);
                self.membership_changed(event);
                Ok(())
            }
            KeyEventKind::KEYS_REQUESTED => self.keys_requested(w, event),
            KeyEventKind::KEYS_SHARED => self.keys_shared(w, event),
            _ if begins_epoch(event) => self.apply_epoch(w, event),
            _ => Ok(()),
        };
        match applied {
            Err(Failure::Halt(halt)) => return Err(halt),
            Err(Failure::Invalid) => {
                // The device has not followed the admissions from a root key that it has had under this number.
                self.unsaved.admissions |= self.known_roots.lose(event.number);
                self.report_invalid(w, event);
            }
            Ok(()) => {}
        }
        self.drop_own_event(w);
        Ok(())
    }

    fn report_invalid(&self, w: &mut Work<'_>, event: &KeyEvent) {
        w.alarm(Alarm::InvalidKeyEvent {
            conversation: self.id,
            number: event.number,
            author: event.author.clone(),
        });
    }

    /// Reports a key event whose MLS content has failed. If the server lacks entries of device lists that its admissions name,
    /// as after a restore, the cause may be those entries' devices.
    fn report_failed_content(&self, w: &mut Work<'_>, signed: &Signed<'_>) {
        let members = signed.admissions.users.iter().filter(|(_, terms)| terms.since.is_some());
        let mut unknown =
            members.filter(|(user, terms)| terms.list.is_some_and(|mark| !knows(w.users, user, mark)));
        match unknown.next() {
            Some((user, _)) => w.cx.report_cut_list(user.clone()),
            None => self.report_invalid(w, signed.event),
        }
    }

    /// Has the device list of `user` read, unless that was done after the key event was.
    pub(super) fn read_list(&self, w: &mut Work<'_>, user: &UserId) -> Step {
        let since = self.reading.since.unwrap_or(Moment::START);
        if w.users.read_since(user, since, &mut w.cx) { Ok(()) } else { Err(Halt::Server) }
    }

    fn apply_epoch(&mut self, w: &mut Work<'_>, event: &KeyEvent) -> Result<(), Failure> {
        let signed = self.check_admissions(w, event, self.admissions.as_ref())?;
        let encrypted_after = match self.record.encrypted_after {
            Some(after) => after.min(event.seq),
            None if signed.header.is_first() => event.seq,
            None => self.first_creation(w, event)?,
        };
        let mut listed = Ok(());
        for user in self.users_with_short_lists(w, &signed.admissions) {
            listed = listed.and(self.read_list(w, &user));
        }
        let index = listed.map_err(Failure::Halt).and(self.index(w, &signed));
        let next = match &index {
            Ok(index) => self.next_epoch(w, &signed, index),
            Err(Failure::Halt(halt)) => Err(halt.clone().into()),
            Err(Failure::Invalid) => Err(Failure::Invalid),
        };
        let next = match next {
            Ok(next) => next,
            Err(Failure::Halt(halt)) => return Err(halt.into()),
            Err(Failure::Invalid) => {
                self.report_failed_content(w, &signed);
                None
            }
        };
        if next.is_none() {
            self.known_roots.add_header(event, signed.header.admissions_range().start);
        }
        if self.change().encrypted_after.replace(encrypted_after).is_none() {
            let from = Seq(encrypted_after.0.saturating_add(1));
            w.cx.event(EncryptionEvent::Encrypted { conversation: self.id, with: self.target.clone(), from });
        }
        self.adopt(w, signed);
        self.begin_epoch(w, event, next);
        self.boxes.begin_epoch(index.as_ref().ok());
        if !self.waiting.is_empty() {
            // A first box may have their root keys.
            self.waiting.retry(Moment::START);
        }
        for request in self.change().requests.values_mut() {
            request.wishes.wants_welcome &=
                !index.as_ref().is_ok_and(|index| index.welcome(&request.device.key).is_some());
        }
        Ok(())
    }

    /// Returns the users for whom `next` newly names a later entry of their device list than this device has.
    fn users_with_short_lists(&self, w: &Work<'_>, next: &Admissions) -> Vec<UserId> {
        let is_short = |(user, admission): &(&UserId, &Admission)| {
            let before = self.admissions.as_ref().and_then(|before| before.users.get(*user)?.list);
            let both = admission.list.filter(|mark| Some(*mark) != before).zip(w.users.lists().get(*user));
            both.is_some_and(|(mark, list)| mark.names(list) && mark.entry > list.newest())
        };
        next.users.iter().filter(is_short).map(|(user, _)| user.clone()).collect()
    }

    /// Checks that a key event may follow the admissions `before`.
    pub(super) fn check_admissions<'a>(
        &self,
        w: &mut Work<'_>,
        event: &'a KeyEvent,
        before: Option<&Admissions>,
    ) -> Result<Signed<'a>, Failure> {
        let beginning =
            self.own_event.as_ref().filter(|own| own.is(event)).map_or(&event.head, |own| &own.bytes);
        let header = EpochHeader::decode(slot(self.id, event), beginning).map_err(|_| Failure::Invalid)?;
        let bytes = self.bytes(w, event, header.admissions_range())?.ok_or(Failure::Invalid)?;
        let admissions = header.admissions(&bytes).map_err(|_| Failure::Invalid)?;
        if let Target::User(other) = &self.target {
            let is_member =
                |user| admissions.users.get(user).is_some_and(|admission| admission.since.is_some());
            let has_others = admissions.users.keys().any(|user| user != other && user != w.me);
            require(is_member(other) && is_member(w.me) && !has_others && admissions.history_from.is_none())?;
        }
        let (signer, user) = (header.signer(), &event.author);
        let marks = [before, Some(&admissions)].map(|any| any?.users.get(user)?.list);
        if !marks.into_iter().flatten().all(|mark| knows(w.users, user, mark))
            || !Admitted(&admissions, w.users).has_had(signer)
        {
            self.read_list(w, user)?;
        }
        let lists = lists_of(w.users, user);
        require(match before.filter(|_| !is_planted(Bug::KeyEventNotValidated)) {
            Some(before) => {
                header.follows(before) && before.check_next(&admissions, event.number, signer, &lists).is_ok()
            }
            None => admissions.check_signer(signer, &lists).is_ok(),
        })?;
        if let Some(before) = before {
            self.read_first_lists(w, before, &admissions)?;
        }
        Ok(Signed { event, header, admissions })
    }

    /// Has the device lists read of the users who had no keys `before`, and have some in `next`. Only the list shows whether
    /// such a user has started over meanwhile, and so has a floor.
    fn read_first_lists(&self, w: &mut Work<'_>, before: &Admissions, next: &Admissions) -> Step {
        let mut read = Ok(());
        for (user, _) in before.users.iter().filter(|(_, admission)| admission.list.is_none()) {
            let mark = next.users.get(user).and_then(|admission| admission.list);
            if mark.is_some_and(|mark| !knows(w.users, user, mark)) {
                read = read.and(self.read_list(w, user));
            }
        }
        read
    }

    /// Returns a range of the MLS content.
    fn content(
        &self,
        w: &mut Work<'_>,
        signed: &Signed<'_>,
        range: Range<usize>,
    ) -> Result<bytes::Bytes, Failure> {
        let start = signed.header.admissions_range().end;
        self.bytes(w, signed.event, start + range.start..start + range.end)?.ok_or(Failure::Invalid)
    }

    fn index(&self, w: &mut Work<'_>, signed: &Signed<'_>) -> Result<KeyEventIndex, Failure> {
        let head = self.content(w, signed, 0..KeyEventIndex::HEAD_BYTES)?;
        let bytes =
            self.content(w, signed, 0..KeyEventIndex::length(&head).map_err(|_| Failure::Invalid)?)?;
        let length = (signed.event.length as usize).saturating_sub(signed.header.admissions_range().end);
        KeyEventIndex::decode(&bytes, length).map_err(|_| Failure::Invalid)
    }

    /// Returns this device's state in the key epoch that a key event begins, `None` if the device is not meant to have one.
    fn next_epoch(
        &mut self,
        w: &mut Work<'_>,
        signed: &Signed<'_>,
        index: &KeyEventIndex,
    ) -> Result<Option<NewEpoch>, Failure> {
        let event = signed.event;
        let place = Place { conversation: self.id, number: event.number, applied: self.last() };
        if let Some(own) =
            self.own_event.as_mut().filter(|own| own.is(event) || is_planted(Bug::LostReKeyApplied))
            && let Some(pending) = own.pending.take()
        {
            let (renews, hash) = (own.renews, KeyEventHash(own.hash));
            let epoch = pending.confirm(place, hash).map_err(|_| Failure::Invalid)?;
            self.own_re_key_applied(w, renews);
            self.watch_entered_users(w, &signed.admissions);
            return Ok(Some(epoch));
        }
        let key = w.users.own().ok_or(Halt::Waits(WaitReason::NotApproved))?.key.member().key;
        let ranges = match (index.welcome(&key), index.commit()) {
            (Some(welcome), _) => [welcome, index.tree()],
            // MLS cannot process a Commit of the own leaf. It is from a copy of this device, or from before its restore.
            (None, Some(commit)) if self.group.is_some() && signed.header.signer().key != key => {
                [commit, 0..0]
            }
            _ => return Ok(None),
        };
        let [first, tree] = ranges.map(|range| self.content(w, signed, range));
        let mut listed = Ok(());
        for (user, admission) in signed.admissions.users.iter().filter(|(_, one)| one.since.is_some()) {
            if admission.list.is_some_and(|mark| !knows(w.users, user, mark)) {
                listed = listed.and(self.read_list(w, user));
            }
        }
        let (first, tree, ()) = (first?, tree?, listed?);
        let own = w.users.own().ok_or(Halt::Waits(WaitReason::NotApproved))?;
        let admitted = Admitted(&signed.admissions, w.users);
        let result = match self.group.as_ref().filter(|_| index.welcome(&key).is_none()) {
            Some(group) => {
                group.process(event.number, &first, &admitted).map(|it| (it.changes.author, it.epoch, None))
            }
            None => MlsGroup::join(place, (&first, &tree), (own.key, own.prekeys), &admitted)
                .map(|joined| (joined.author, Some(joined.epoch), Some(joined.prekeys))),
        };
        let (author, epoch, prekeys) = match result {
            Ok(result) => result,
            Err(KeyEventError::NoPrekey) => return Ok(None),
            Err(_) => return Err(Failure::Invalid),
        };
        let is_sound = |epoch: &NewEpoch| {
            signed.header.is_proven_by(&epoch.root)
                && epoch.group.members().all(|leaf| admitted.has_had(leaf))
        };
        require(author == *signed.header.signer() && epoch.as_ref().is_none_or(is_sound))?;
        if let Some(prekeys) = prekeys {
            // After a restore, the signed prekey opens a used Welcome again. That would bring back the sender keys of messages
            // that were shown, which only a key backup is meant to keep.
            let is_used = epoch.as_ref().is_some_and(|epoch| self.known_roots.was_own(&epoch.root));
            if is_used && !w.users.config().key_backup {
                return Ok(None);
            }
            w.users.set_prekey_secrets(prekeys, &mut w.cx);
            // The leaf has the keys of a prekey, which may have been stolen at any time since the Welcome was made.
            let record = self.change();
            (record.re_keyed_at, record.sent_since_re_key) = (w.cx.time.min(event.at), 0);
        }
        Ok(epoch)
    }

    /// Makes the admissions of a valid key event the current ones.
    fn adopt(&mut self, w: &mut Work<'_>, Signed { event, header, admissions }: Signed<'_>) {
        // The missing entries may remove a lost device.
        for user in self.users_with_short_lists(w, &admissions) {
            w.cx.report_cut_list(user);
        }
        self.carry_floors(w, event, header.is_first(), &admissions);
        self.carry_identities(w, event.seq, &admissions);
        self.carry_known_users(w, header.signer(), &admissions);
        self.carry_departures(w, header.signer(), &admissions);
        self.carry_trust(w, event.number, header.signer(), &admissions);
        self.carry_signed(event, &admissions);
        if self.own_event.as_ref().is_some_and(|own| own.is(event)) {
            self.marker_signed(&admissions);
        } else {
            self.marker_seen(&admissions);
            self.yield_turn(w, &admissions);
        }
        // A roster from before this key event would have the next one close the history again.
        if self
            .admissions
            .as_ref()
            .is_some_and(|it| it.history_from.is_none() && admissions.history_from.is_some())
        {
            self.roster.forget();
        }
        let before = self.admissions.take();
        let mark = before.as_ref().and_then(|before| before.users.get(&event.author)?.list);
        w.users.expect_identity(&event.author, mark, &mut w.cx);
        if before.is_none() && self.trusted.is_none() {
            self.known_roots.trusted_up_to = self.known_roots.trusted_up_to.max(event.number);
            self.first_admissions_trusted(w, event);
        }
        if before.is_none() && matches!(self.target, Target::Group(_)) {
            self.reading.first_users = Some(admissions.users.keys().cloned().collect());
            self.compare_founders();
        }
        let record = self.change();
        record.doubted.insert(event.author.clone());
        record.doubted.retain(|user| w.users.blocks_sending(user));
        (self.admissions, self.unsaved.admissions) = (Some(admissions), true);
    }

    /// Returns the first key event for which this device's user may get root keys from others.
    pub(super) fn entitled_from(&self, w: &Work<'_>) -> Option<KeyEventNumber> {
        let admissions = self.admissions.as_ref()?;
        let own = admissions.users.get(w.me).filter(|_| !self.record.departed.contains(w.me))?;
        if let Some(from) = self.open_from() {
            return Some(from.min(own.since.unwrap_or(from)));
        }
        let is_same = !own.has_other_identity(w.users.own().map(|own| ListMark::of(own.list)));
        let since = own.since.or(admissions.history_from).filter(|_| is_same)?;
        Some(self.floors.reach(w.me, since))
    }
}
