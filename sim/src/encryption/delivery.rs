//! Checks E3, and the parts of E1 that need the whole run.
//!
//! A device **may** decrypt a message if all of these hold:
//!
//! 1. Its user was a member when the message was committed, or joined later a group whose history has always been open.
//! 2. Its user has had only one identity, or the message's key epoch names the current one, or the message is of the
//!    last phase.
//! 3. If its user has left the group while somebody was adding them, the key epoch admits them. The departure cancels the
//!    admission that was signed before it, so the user is a member without keys until the next one.
//!
//! It does not matter when the device was added, or if the user had signed in. One case is excused: the **keys are gone**.
//! That needs a cause, which is that the user or the author has left the group or has lost a device. And it needs that
//! neither the user's key backup has the root key, nor that of the author while both are members. A user who
//! has left and come back counts as a former member, unless the history is open.

use std::collections::BTreeMap;

use iris_client_core::Query;
use iris_e2ee::KeyBackup;
use iris_types::{BodyKind, Change, ConversationId, GroupChange, KeyEventNumber, Seq, UserId};

use super::holdings::Kind;
use super::messages::{Committed, Phase};
use super::secrecy::Lists;
use super::{Check, Scenario};
use crate::device::user_name;
use crate::world::World;

/// Claim of a device to a message's text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Right {
    May,
    None,
    KeysGone,
}

impl World {
    /// Returns `true` if a device has a message that it may decrypt, and has not.
    pub(super) fn has_waiting_messages(&self) -> bool {
        let (scenario, mut lists) = (&self.encryption, None);
        scenario.live_devices().into_iter().any(|index| {
            let shown = &scenario.devices[index].shown;
            let mut waiting =
                scenario.messages.encrypted().filter(|at| shown.get(&at.id) == Some(&BodyKind::ENCRYPTED));
            waiting.any(|message| {
                scenario.right(index, message, lists.get_or_insert_with(|| scenario.lists())) == Right::May
            })
        })
    }

    pub(super) fn check_delivery(&mut self) {
        let lists = self.encryption.lists();
        for index in self.encryption.live_devices() {
            self.check_device(index, &lists);
        }
        self.encryption.check_order();
    }

    fn check_device(&mut self, index: usize, lists: &Lists) {
        let (scenario, process) = (&self.encryption, &self.devices[index]);
        let (device, mut totals, mut problems) = (&scenario.devices[index], scenario.totals, Vec::new());
        let mut unreadable = 0;
        for message in scenario.messages.encrypted() {
            let stored =
                process.database.messages().get(&(message.conversation, message.seq)).map(|body| body.kind());
            let (shown, read) =
                (device.shown.get(&message.id).copied(), device.read.get(&message.id).copied());
            let is_member = scenario.messages.was_member(message.conversation, &process.user, message.seq);
            let is_new = |from| scenario.messages.text(message.id).is_some_and(|text| text.at > from);
            if is_member
                && shown.is_none()
                && device.complete_from.is_some_and(is_new)
                && !scenario.has_copy(index)
            {
                problems.push((Check::E1, format!("d{index} has not shown {message}")));
            }
            let kinds = [stored, shown, read];
            unreadable += u64::from(kinds.contains(&Some(BodyKind::ENCRYPTED)));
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
            match scenario.right(index, message, lists) {
                Right::None => totals.without_right += 1,
                Right::KeysGone => totals.keys_gone += 1,
                // Without a key backup, no key of the history is kept.
                Right::May
                    if !scenario.choices.key_backup && !kinds[..2].contains(&Some(BodyKind::ENCRYPTED)) =>
                {
                    totals.decrypted += u64::from(shown.is_some());
                }
                Right::May => {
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
}

impl Scenario {
    /// Records the user who leaves a group with this message, if somebody is adding or inviting them at that time.
    pub(super) fn note_overlap(&mut self, group: ConversationId, seq: Seq) {
        let Some(message) = self.messages.at(group, seq) else { return }; // The caller has just recorded it.
        let user = match Change::from_body(&message.body) {
            Ok(Change::Removed(user)) => user,
            Ok(Change::Left(_)) => message.author.clone(),
            _ => return,
        };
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

    /// Returns `true` if the user has joined the group again after the message, so that the history begins later.
    fn has_left(&self, index: usize, message: &Committed) -> bool {
        self.messages.is_member_after(
            message.conversation,
            &user_name(self.devices[index].person),
            message.seq,
        )
    }

    fn right(&self, index: usize, message: &Committed, lists: &Lists) -> Right {
        let (Committed { conversation, seq, author, .. }, person) = (message, self.devices[index].person);
        let (user, messages) = (user_name(person), &self.messages);
        let is_open = !messages.open_histories(*conversation).contains(&false);
        let has_access = messages.was_member(*conversation, &user, *seq)
            || is_open && messages.is_member_after(*conversation, &user, *seq);
        let epoch = self.wire.epoch_of(*conversation, &message.body);
        let has_identity = lists.states.get(&user).is_none_or(|states| {
            let marks = || epoch.map(super::wire::SentKeyEvent::marks).unwrap_or_default().into_iter();
            states.has_one_identity()
                || messages.text(message.id).is_some_and(|text| text.phase == Phase::Last)
                || marks().any(|(named, mark)| {
                    named == user && states.newest().is_some_and(|list| mark.names(list))
                })
        });
        let is_dropped = messages.overlaps.contains(&(*conversation, user.clone()))
            && epoch.is_some_and(|event| event.marks().iter().all(|(named, _)| *named != user));
        if !has_access || !has_identity || is_dropped {
            return Right::None;
        }
        let epoch = epoch.map(|event| event.number).unwrap_or_default();
        let are_members =
            messages.is_member(*conversation, &user) && messages.is_member(*conversation, author);
        let are_members = are_members && (is_open || !self.has_left(index, message));
        let has_lost_keys = |user: &UserId| {
            self.people.iter().enumerate().any(|(at, person)| person.has_lost_keys && user_name(at) == *user)
        };
        let has_cause = !are_members || has_lost_keys(&user) || has_lost_keys(author);
        let is_kept = self.is_in_backup(&user, message, epoch)
            || are_members && self.is_in_backup(author, message, epoch);
        if has_cause && !is_kept { Right::KeysGone } else { Right::May }
    }

    /// Returns `true` if the server has a record of the key epoch that a device of `user` can decrypt.
    fn is_in_backup(&self, user: &UserId, message: &Committed, epoch: KeyEventNumber) -> bool {
        let devices =
            self.devices.iter().filter(|device| !device.is_off && user_name(device.person) == *user);
        let secrets = devices.filter_map(|device| device.holdings.of(Kind::KeyBackup).last());
        let backups: Vec<_> = secrets.filter_map(|bytes| KeyBackup::from_stored(bytes).ok()).collect();
        self.wire.records.iter().any(|((owner, conversation, number, record), is_confirmed)| {
            (owner, *conversation, *number, *is_confirmed) == (user, message.conversation, epoch, true)
                && backups.iter().any(|backup| backup.decrypt(*conversation, epoch, record).is_ok())
        })
    }

    /// Checks that each text is committed once, in the order in which its device has written, and is shown at that place.
    fn check_order(&mut self) {
        let mut last = BTreeMap::new();
        for message in self.messages.encrypted() {
            let Some((number, written)) =
                self.messages.number(message.id).zip(self.messages.text(message.id))
            else {
                return self.problems.add(Check::E1, format!("nobody has written {message}"));
            };
            if !written.is_copied
                && last.insert((written.device, message.conversation), number) >= Some(number)
            {
                self.problems.add(Check::E1, format!("{message} is repeated or late"));
            }
        }
        for (id, conversation, seq) in &self.messages.places {
            if self.messages.at(*conversation, *seq).is_none_or(|message| message.id != *id) {
                self.problems.add(Check::E1, format!("{id} is shown as message {} in {conversation}", seq.0));
            }
        }
    }
}
