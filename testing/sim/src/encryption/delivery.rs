//! Checks E3, and the parts of E1 that need the whole run.
//!
//! A device **may** decrypt a message if all of these hold:
//!
//! 1. Its user was a member when the message was committed, or joined later a group whose history has always been open.
//! 2. Its user has had only one identity, or the message's key epoch names the current one, or the message is of the
//!    last phase.
//! 3. If its user has left the group while somebody was adding them, the key epoch admits them. The departure cancels the
//!    admission that was signed before it, so the user is a member without keys until the next one.
//! 4. The message does not lie below its user's floor: see `floors.rs`.
//!
//! It does not matter when the device was added, or if the user had signed in. The device **has to** decrypt the message
//! if its acknowledgement has promised that: see `boxes.rs`. Other messages, such as open history, depend on requests. They are due
//! if the user holds the root key, or if the user and another holder are members in the end. A user **holds** a root key
//! if a living device of theirs has stored it, or has a secret that decrypts its record at the server. A device that has
//! once had the root key counts, too, unless its own key was replaced since.
//!
//! Without a key backup nobody keeps a root key. Then a device has to decrypt all that its inbox brings.

use std::collections::BTreeMap;

use iris_client_core::{ClientCore, Query};
use iris_e2ee::KeyBackup;
use iris_types::{BodyKind, Change, ConversationId, GroupChange, KeyEventNumber, Seq, UserId};

use super::device_lists::States;
use super::events::kind_of;
use super::exceptions::Exception;
use super::holdings::{Holdings, Kind};
use super::messages::{Committed, Phase};
use super::secrecy::Lists;
use super::thief::Thief;
use super::traffic::SentKeyEvent;
use super::{Check, Scenario};
use crate::device::user_name;
use crate::world::World;

/// Claim of a device to a message's text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Right {
    /// The device has to decrypt the message.
    Due,
    None,
    /// The device may decrypt the message, but need not.
    Excused(Exception),
}

impl World {
    /// Returns `true` if a device has a message that it has to decrypt, and has not.
    pub(super) fn has_waiting_messages(&self) -> bool {
        let (scenario, mut lists) = (&self.encryption, None);
        scenario.live_devices().into_iter().any(|index| {
            let device = &scenario.devices[index];
            let mut waiting = scenario.messages.encrypted().filter(|at| {
                let read = device.read.get(&at.id).filter(|_| scenario.choices.key_backup);
                [device.shown.get(&at.id), read].contains(&Some(&BodyKind::ENCRYPTED))
                    && !scenario.is_deleted(at.id)
            });
            waiting.any(|message| {
                self.right(index, message, lists.get_or_insert_with(|| scenario.lists())) == Right::Due
            })
        })
    }

    /// Records the additions that overlap with a device's removals of users who were not in the group.
    pub(super) fn note_empty_removals(&mut self, index: usize) {
        self.forget_empty_removals(index);
        for (group, user) in self.encryption.devices[index].empty_removals.clone() {
            self.encryption.note_removal(group, user);
        }
    }

    pub(super) fn forget_empty_removals(&mut self, index: usize) {
        if self.devices[index].core.as_ref().is_some_and(ClientCore::is_idle) {
            self.encryption.devices[index].empty_removals.clear();
        }
    }

    pub(super) fn check_delivery(&mut self) {
        let lists = self.encryption.lists();
        for index in self.encryption.live_devices() {
            self.check_device(index, &lists);
        }
        self.encryption.check_boxes(&lists);
        self.encryption.check_order();
    }

    fn check_device(&mut self, index: usize, lists: &Lists) {
        let (scenario, process) = (&self.encryption, &self.devices[index]);
        let device = &scenario.devices[index];
        let mut totals = scenario.totals.clone();
        let mut problems = Vec::new();
        let mut unreadable = 0;
        for message in scenario.messages.encrypted() {
            let stored = process.database.messages().get(&(message.conversation, message.seq)).map(kind_of);
            let (shown, read) =
                (device.shown.get(&message.id).copied(), device.read.get(&message.id).copied());
            let is_member = scenario.messages.was_member(message.conversation, &process.user, message.seq);
            let is_new = |from| scenario.messages.text(message.id).is_some_and(|text| text.at > from);
            let kinds = [stored, shown, read];
            // The application is not shown a change that the device cannot decrypt.
            let is_hidden =
                || scenario.is_change(message.id) && self.right(index, message, lists) != Right::Due;
            unreadable += u64::from(kinds.contains(&Some(BodyKind::ENCRYPTED)) || is_hidden());
            // T1 judges these.
            if scenario.is_change(message.id) || scenario.is_deleted(message.id) {
                continue;
            }
            if is_member
                && shown.is_none()
                && device.complete_from.is_some_and(is_new)
                && !scenario.has_copy(index)
            {
                problems.push((Check::E1, format!("d{index} has not shown {message}")));
            }
            if !kinds.contains(&Some(BodyKind::ENCRYPTED)) {
                totals.decrypted += u64::from(kinds.iter().any(Option::is_some));
                if is_member
                    && read.is_none()
                    && scenario.choices.key_backup
                    && !scenario.has_left(index, message)
                {
                    problems.push((Check::E3, format!("the history of d{index} lacks {message}")));
                }
                continue;
            }
            match self.right(index, message, lists) {
                Right::None => totals.without_right += 1,
                Right::Excused(exception) => totals.exceptions.count(exception),
                // Without a key backup, no key of the history is kept.
                Right::Due
                    if !scenario.choices.key_backup && !kinds[..2].contains(&Some(BodyKind::ENCRYPTED)) =>
                {
                    totals.decrypted += u64::from(shown.is_some());
                }
                Right::Due => {
                    totals.waiting += 1;
                    problems.push((
                        Check::E3,
                        format!("d{index} waits for {message} (stored, shown, read: {kinds:?})"),
                    ));
                }
            }
        }
        if device.undecrypted > unreadable {
            problems.push((
                Check::E3,
                format!("d{index} counts {} of {unreadable} waiting messages", device.undecrypted),
            ));
        }
        self.encryption.totals = totals;
        problems.into_iter().for_each(|(check, text)| self.encryption.problems.add(check, text));
    }

    /// Returns `true` if a device's timeline has to have the content of a message.
    pub(super) fn has_to_read(&self, index: usize, message: &Committed, lists: &Lists) -> bool {
        let scenario = &self.encryption;
        let has_got =
            || self.devices[index].database.messages().contains_key(&(message.conversation, message.seq));
        scenario.is_listed(index, message)
            && !scenario.is_deleted(message.id)
            && (scenario.choices.key_backup || has_got())
            && self.right(index, message, lists) == Right::Due
    }

    fn right(&self, index: usize, message: &Committed, lists: &Lists) -> Right {
        let (Committed { conversation, seq, .. }, scenario) = (message, &self.encryption);
        let (user, messages) = (&self.devices[index].user, &scenario.messages);
        let is_open = !messages.open_histories(*conversation).contains(&false);
        let has_access = messages.was_member(*conversation, user, *seq)
            || is_open && messages.is_member_after(*conversation, user, *seq);
        let epoch = scenario.wire.epoch_of(*conversation, &message.body);
        let admissions = epoch.and_then(SentKeyEvent::admissions);
        let admission = admissions.as_ref().and_then(|admissions| admissions.users.get(user));
        let has_identity = lists.states.get(user).is_none_or(|states| {
            let both = admission.and_then(|admission| admission.list).zip(states.newest());
            states.has_one_identity()
                || messages.text(message.id).is_some_and(|text| text.phase == Phase::Last)
                || both.is_some_and(|(mark, list)| mark.names(list))
        });
        let is_below_floor = lists.floors.get(conversation).is_some_and(|it| it.hides_now(message, user));
        if !has_access || !has_identity || is_below_floor {
            return Right::None;
        }
        if admission.is_none() && messages.may_lack_admission(*conversation, user) {
            return Right::Excused(Exception::NotAdmitted);
        }
        if scenario.is_promised(message, user) {
            let is_lost =
                epoch.is_some_and(|epoch| scenario.has_lost_secret(scenario.devices[index].person, epoch));
            return if is_lost { Right::Excused(Exception::SecretLost) } else { Right::Due };
        }
        let epoch = epoch.map(|event| event.number).unwrap_or_default();
        let members = || Thief::new(scenario.devices[index].holdings.clone()).members();
        if !scenario.choices.key_backup && scenario.wire.is_left_outside(*conversation, epoch, &members()) {
            return Right::Excused(Exception::EpochLeft);
        }
        let holders = scenario.live_devices().into_iter().filter(|at| self.holds(*at, *conversation, epoch));
        let holders: Vec<&UserId> = holders.map(|at| &self.devices[at].user).collect();
        let can_ask = messages.is_member(*conversation, user)
            && holders.iter().any(|holder| messages.is_member(*conversation, holder))
            && (is_open || !scenario.has_left(index, message));
        if !scenario.choices.key_backup || holders.contains(&user) || can_ask {
            Right::Due
        } else {
            Right::Excused(Exception::NotPromised)
        }
    }

    /// Returns `true` if a device has the root key of a key epoch, or can read it from the key backup.
    fn holds(&self, index: usize, conversation: ConversationId, epoch: KeyEventNumber) -> bool {
        let (process, ever) = (&self.devices[index], &self.encryption.devices[index].holdings);
        let mut stored = Holdings::default();
        // A device drops its secrets when it enters another identity, and it does that with another key.
        // It deletes a root key that it has put into the key backup, which a restore can lose.
        let holdings = if ever.of(Kind::DeviceKey).len() == 1 && !self.encryption.is_restored {
            ever
        } else {
            process.database.restored().keys.iter().for_each(|(_, value)| drop(stored.add(value)));
            &stored
        };
        let backups = holdings.parsed(Kind::KeyBackup, KeyBackup::from_stored);
        holdings.within(Kind::RootKey, conversation).any(|(number, _)| number == epoch)
            || self.encryption.wire.records.iter().any(|((owner, of, number, record), is_stored)| {
                (owner, *of, *number, *is_stored) == (&process.user, conversation, epoch, true)
                    && backups.iter().any(|backup| backup.decrypt(conversation, epoch, record).is_ok())
            })
    }
}

impl Scenario {
    /// Returns `true` if no living device of some user has the secrets of the key backup that the device list names.
    pub(super) fn lacks_backup_secrets(&self) -> bool {
        let lists = self.lists();
        (0..self.people.len()).any(|person| {
            let devices = self.ready_devices(person).into_iter();
            let mut backups = devices
                .flat_map(|at| self.devices[at].holdings.parsed(Kind::KeyBackup, KeyBackup::from_stored));
            let list = lists.states.get(&user_name(person)).and_then(States::newest);
            self.choices.key_backup && list.is_some_and(|list| !backups.any(|backup| backup.is_current(list)))
        })
    }

    /// Records the user who leaves a group with this message, if somebody is adding or inviting them at that time.
    pub(super) fn note_overlap(&mut self, group: ConversationId, seq: Seq) {
        let Some(message) = self.messages.at(group, seq) else { return }; // The caller has just recorded it.
        match Change::from_body(&message.body) {
            Ok(Change::Removed(user)) => self.note_removal(group, user),
            Ok(Change::Left(_)) => self.note_removal(group, message.author.clone()),
            _ => {}
        }
    }

    /// Does the same for a removal of a user who was not there yet. The device acts on it, because a server can hide one.
    pub(super) fn note_empty_removal(&mut self, group: ConversationId, user: UserId) {
        if self.messages.is_member(group, &user) || self.messages.is_invited(group, &user) {
            self.messages.overlaps.insert((group, user));
        } else {
            self.note_removal(group, user);
        }
    }

    fn note_removal(&mut self, group: ConversationId, user: UserId) {
        let changes = [GroupChange::Add(user.clone()), GroupChange::Invite(user.clone())];
        let queries = changes.map(|change| Query::ChangeGroup { group, change });
        if self.devices.iter().any(|device| device.asked.1.values().any(|query| queries.contains(query))) {
            self.messages.overlaps.insert((group, user));
        }
    }

    /// Returns `true` if a storage of the device's user was copied. The copies share an inbox cursor.
    fn has_copy(&self, index: usize) -> bool {
        self.devices.iter().any(|device| device.is_copy && device.person == self.devices[index].person)
    }

    /// Returns `true` if the server has to give a message to the device as a part of the history.
    pub(super) fn is_listed(&self, index: usize, message: &Committed) -> bool {
        let user = user_name(self.devices[index].person);
        self.messages.was_member(message.conversation, &user, message.seq) && !self.has_left(index, message)
    }

    /// Returns `true` if the user has joined the group again after the message, so that the history begins later.
    fn has_left(&self, index: usize, message: &Committed) -> bool {
        self.messages.is_member_after(
            message.conversation,
            &user_name(self.devices[index].person),
            message.seq,
        )
    }

    /// Checks that each text is committed once, in the order in which its device has written, and is shown at that place.
    fn check_order(&mut self) {
        let mut last = BTreeMap::new();
        let is_further_deletion = |id| self.is_change(id) && self.messages.number(id).is_none();
        let written = Vec::from_iter(self.messages.encrypted().filter(|it| !is_further_deletion(it.id)));
        for message in written {
            let Some((number, written)) =
                self.messages.number(message.id).zip(self.messages.text(message.id))
            else {
                return self.problems.add(Check::E1, format!("nobody has written {message}"));
            };
            // A device can write again before it has noticed a restore.
            if self.messages.lost.iter().any(|lost| lost.id == message.id) {
                let is_late = last.get(&(written.device, message.conversation)) > Some(&number);
                if is_late {
                    self.totals.exceptions.count(Exception::RepeatedLate);
                }
            } else if !written.is_copied
                && last.insert((written.device, message.conversation), number) >= Some(number)
            {
                self.problems.add(Check::E1, format!("{message} is repeated or late"));
            }
        }
        for (id, conversation, seq) in &self.messages.places {
            let lost =
                self.messages.lost.iter().filter(|it| (it.conversation, it.seq) == (*conversation, *seq));
            if !lost.chain(self.messages.at(*conversation, *seq)).any(|message| message.id == *id) {
                self.problems.add(Check::E1, format!("{id} is shown as message {} in {conversation}", seq.0));
            }
        }
    }
}
