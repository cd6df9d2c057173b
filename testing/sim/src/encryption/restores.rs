//! Checks G5 in worlds whose server is restored from a backup.
//!
//! - Each acknowledged message of a living device is in the history once, or is reported as lost for a true reason.
//! - A removal or departure that its author's device has seen holds.
//! - A message that is sent again has no reader who was none before, also if a user has reset the identity meanwhile.
//!
//! The server's disk is copied and put back while the process is dead. The devices stay as they are.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_client_core::{ClientCore, ClientEvent, EncryptionQuery, LossCause, Query};
use iris_store_local::SimDisk;
use iris_types::limits::{JOURNAL_EARLY_MS, JOURNAL_ENTRY_WAIT_MS, JOURNAL_KEPT_MS};
use iris_types::{Change, ConversationId, GroupChange, MessageId, Seq, UserId};

use super::exceptions::Exception;
use super::messages::Committed;
use super::traffic::{KeyLogs, SentKeyEvent};
use super::{Check, Scenario};
use crate::device::user_name;
use crate::world::World;

/// The members of a key epoch, each with the beginning of the identity hash.
pub(super) type Readers = BTreeSet<(UserId, Option<[u8; 16]>)>;

/// The messages and changes that a restore has lost, each with the readers that it had.
pub(super) type Lost = Vec<(Committed, Readers)>;

/// The server's disks at one moment, with the ends of its conversations and its key logs.
pub(super) struct Backup {
    disks: Vec<SimDisk>,
    ends: BTreeMap<ConversationId, Seq>,
    key_logs: KeyLogs,
    /// The records of key backups that the server had stored.
    records: BTreeSet<Bytes>,
}

/// The losses of a restore.
pub(super) struct Restore {
    pub(super) messages: Lost,
    /// The ids of the acknowledged messages among them.
    pub(super) acknowledged: BTreeSet<MessageId>,
}

fn readers_of(event: Option<&SentKeyEvent>) -> Readers {
    let users = event.and_then(SentKeyEvent::admissions).unwrap_or_default().users.into_iter();
    let members = users.filter(|(_, admission)| admission.since.is_some());
    members.map(|(user, admission)| (user, admission.list.map(|mark| mark.identity))).collect()
}

/// Returns the group that somebody leaves with this message, and that user.
pub(super) fn departure(message: &Committed) -> Option<(ConversationId, UserId)> {
    match Change::from_body(&message.body).ok()? {
        Change::Left(_) => Some((message.conversation, message.author.clone())),
        Change::Removed(user) => Some((message.conversation, user)),
        _ => None,
    }
}

impl World {
    pub(super) fn run_restored(&mut self) {
        let traffic_ms = self.options.traffic_ms;
        // The other worlds have the changes of devices. Days would make messages too old.
        self.encryption.choices.device_changes = 0;
        self.encryption.choices.late_per_cent = 0;
        self.options.days_every_ms = 0;
        self.add_people();
        if !self.settle() {
            return;
        }
        self.run_traffic(traffic_ms);
        let backup = self.back_up_server();
        self.plan_faults();
        self.run_traffic(traffic_ms);
        self.heal();
        let lost = self.restore_server(backup);
        let acknowledged = self.encryption.note_loss(&lost);
        self.surprise_senders();
        self.plan_faults();
        self.run_traffic(traffic_ms / 2);
        self.heal();
        if self.settle() {
            self.pass(self.now + JOURNAL_ENTRY_WAIT_MS);
            if self.settle() {
                self.check_messages(&lost);
                self.check_departures(&lost);
            }
        }
        self.encryption.check_readers(&lost, &acknowledged);
        self.encryption.check_received();
    }

    pub(super) fn back_up_server(&mut self) -> Backup {
        self.recorder.note(|| "phase: backup".to_owned());
        self.crash_server(false);
        self.server.records.since_backup.clear();
        let disks =
            Vec::from_iter([&self.storage].into_iter().chain(&self.other_storages).map(|it| it.disk.copy()));
        let stored = self.encryption.wire.records.iter().filter(|(_, is_stored)| **is_stored);
        Backup {
            disks,
            ends: self.encryption.messages.ends(),
            key_logs: self.encryption.wire.key_logs.clone(),
            records: stored.map(|((.., record), _)| record.clone()).collect(),
        }
    }

    /// Puts the disks of a backup back, and returns what the server has lost.
    pub(super) fn restore_server(&mut self, backup: Backup) -> Lost {
        self.recorder.note(|| "phase: restore".to_owned());
        self.crash_server(false);
        for (storage, disk) in
            [&mut self.storage].into_iter().chain(&mut self.other_storages).zip(backup.disks)
        {
            storage.disk = disk;
        }
        // The presets restore without records, as an operator does who has lost them.
        if self.encryption.choices.swarm.is_some() {
            let mut records = std::mem::take(&mut self.server.records.since_backup);
            // A crash just after a commit loses its record. The manual names that limit, and the swarm leaves it out.
            for (user, entries) in &self.encryption.wire.device_lists {
                let missing =
                    entries.records(user).filter(|new| !records.iter().any(|it| it.revoked == new.revoked));
                records.extend(Vec::from_iter(missing));
            }
            self.encryption.joining.note_restore(&records);
            self.begin_generation(records);
        }
        self.encryption.wire.connections.values_mut().for_each(|connection| connection.is_outdated = true);
        for ((.., record), is_stored) in &mut self.encryption.wire.records {
            *is_stored = backup.records.contains(record);
        }
        let mut ends = self.encryption.messages.ends();
        ends.iter_mut().for_each(|(id, end)| *end = backup.ends.get(id).copied().unwrap_or_default());
        self.encryption.lose(&ends, backup.key_logs)
    }

    /// Keeps some devices away for a while. Meanwhile a user may reset the identity, as a hostile server could pretend.
    pub(super) fn surprise_senders(&mut self) {
        let resets = self.random.u8(..3) == 0;
        let resetting = self.random.choice(self.encryption.live_devices()).filter(|_| resets);
        for index in self.encryption.live_devices() {
            if Some(index) == resetting {
                self.ask_noted(index, EncryptionQuery::ResetIdentity);
            } else if self.random.bool() {
                let back_in_ms = self.random.u64(..2 * self.options.traffic_ms);
                self.crash_device(index, back_in_ms);
            }
        }
    }

    pub(super) fn check_messages(&mut self, lost: &Lost) {
        let scenario = &mut self.encryption;
        let mut counts = BTreeMap::<MessageId, usize>::new();
        scenario.messages.encrypted().for_each(|message| *counts.entry(message.id).or_default() += 1);
        for (message, readers) in lost {
            let Some(written) = scenario.messages.text(message.id) else { continue }; // It is a change of a group.
            let device = &scenario.devices[written.device];
            // A message without an acknowledgement is still in the outbox, and has a result of its own.
            if device.is_off || !device.shown.contains_key(&message.id) || scenario.is_deleted(message.id) {
                continue;
            }
            let losses = self.devices[written.device].core.iter().flat_map(ClientCore::losses);
            let mut reports =
                losses.filter_map(|it| if let ClientEvent::Lost(lost) = it { Some(lost) } else { None });
            let report = reports.find(|lost| lost.id == message.id);
            let has_text = report
                .as_ref()
                .and_then(|lost| lost.body.as_ref())
                .is_some_and(|it| *it.bytes() == written.text)
                || scenario.is_change(message.id);
            let is_right = match (counts.get(&message.id), report.as_ref().map(|lost| lost.cause)) {
                (Some(1), None) => true,
                (None, None) => {
                    scenario.is_deleted_anew(message) || scenario.deleted_bodies().contains(&message.id)
                }
                (None, Some(LossCause::TooOld)) if self.days_ms + JOURNAL_EARLY_MS >= JOURNAL_KEPT_MS => {
                    scenario.totals.exceptions.count(Exception::TooOld);
                    true
                }
                // A copy that learns of the acknowledgement from the inbox does not know the readers.
                (None, Some(LossCause::ReadersChanged)) if has_text && written.is_copied => {
                    scenario.totals.exceptions.count(Exception::SentByCopy);
                    true
                }
                (None, Some(LossCause::ReadersChanged)) => {
                    has_text && scenario.has_new_reader(message.conversation, readers)
                }
                (None, Some(LossCause::Refused)) => has_text && scenario.messages.was_out(message),
                _ => false,
            };
            scenario.totals.repeated += u64::from(report.is_none());
            scenario.totals.reported_lost += u64::from(report.is_some());
            if !is_right {
                let count = counts.get(&message.id);
                let text = format!(
                    "the lost {message} is {count:?} times in the history, and reported as {report:?}"
                );
                scenario.problems.add(Check::G5, text);
            }
        }
    }

    pub(super) fn check_departures(&mut self, lost: &Lost) {
        let scenario = &mut self.encryption;
        for (at, (message, _)) in lost.iter().enumerate() {
            let Committed { conversation: group, author, .. } = message;
            let user = match Change::from_body(&message.body) {
                Ok(Change::Left(_)) => author.clone(),
                // Others may have lost the right to remove anybody.
                Ok(Change::Removed(user)) if scenario.messages.has_always_owned(*group, author) => user,
                _ => continue,
            };
            let has_seen = |index: &usize| {
                self.devices[*index].user == *author
                    && scenario.devices[*index].shown.contains_key(&message.id)
            };
            let later =
                lost.iter().skip(at).map(|(later, _)| later).chain(scenario.messages.since_cut(*group));
            let has_returned = later.filter(|later| later.conversation == *group).any(|later| {
                match Change::from_body(&later.body) {
                    Ok(Change::Added(added)) => added == user,
                    Ok(Change::Joined) => later.author == user,
                    _ => false,
                }
            });
            if scenario.live_devices().iter().any(has_seen)
                && !has_returned
                && scenario.messages.is_member(*group, &user)
            {
                scenario
                    .problems
                    .add(Check::G5, format!("{user} is in {group} again, against the lost {message}"));
            }
        }
    }
}

impl Scenario {
    /// Takes the conversations in `ends` back to those seqs, and the key logs to `key_logs`. Returns what is lost.
    pub(super) fn lose(&mut self, ends: &BTreeMap<ConversationId, Seq>, key_logs: KeyLogs) -> Lost {
        if self.choices.swarm.is_some() {
            self.note_access();
            self.lost_floors = self.floors();
            // Repeated messages get other places, and a receipt may come between.
            self.unreached.clear();
            self.last_reached.clear();
        }
        let lost = self.messages.cut(ends).into_iter().map(|message| {
            let readers = readers_of(self.wire.epoch_of(message.conversation, &message.body));
            (message, readers)
        });
        let lost: Lost = lost.collect();
        // A repeated message reaches those who have keys by then.
        for (message, _) in &lost {
            self.promises.without_keys.remove(&message.id);
        }
        self.wire.go_back_to(key_logs);
        self.is_restored = true;
        lost
    }

    /// Records the messages to which users have access now. They keep the keys, even if the restore loses their admission.
    fn note_access(&mut self) {
        let mut granted = Vec::new();
        for user in (0..self.people.len()).map(user_name) {
            let messages =
                self.messages.encrypted().filter(|message| self.messages.had_access(&user, message));
            granted.extend(messages.map(|message| (user.clone(), message.id)));
        }
        self.messages.granted.extend(granted);
    }

    /// Records the members whom a loss has brought back. Returns the ids of the acknowledged messages in it.
    pub(super) fn note_loss(&mut self, lost: &Lost) -> BTreeSet<MessageId> {
        self.messages.brought_back = lost.iter().filter_map(|(message, _)| departure(message)).collect();
        self.note_open_additions();
        let is_acknowledged = |id: &MessageId| {
            self.messages.text(*id).is_some_and(|text| self.devices[text.device].shown.contains_key(id))
        };
        lost.iter().map(|(message, _)| message.id).filter(is_acknowledged).collect()
    }

    /// Records the additions that are under way. The restore can lose their admissions, as a removal can cancel them.
    fn note_open_additions(&mut self) {
        for query in self.devices.iter().flat_map(|device| device.asked.1.values()) {
            if let Query::ChangeGroup { group, change: GroupChange::Add(user) | GroupChange::Invite(user) } =
                query
            {
                self.messages.overlaps.insert((*group, user.clone()));
            }
        }
    }

    /// Returns `true` if a key epoch of the restored key log has a reader who is not one of `readers`, or an open history.
    fn has_new_reader(&self, conversation: ConversationId, readers: &Readers) -> bool {
        let is_opened = self.messages.open_histories(conversation).contains(&true);
        is_opened || self.wire.key_log(conversation).any(|event| !readers_of(Some(event)).is_subset(readers))
    }

    /// Checks the messages that were sent again although they had been `acknowledged`.
    pub(super) fn check_readers(&mut self, lost: &Lost, acknowledged: &BTreeSet<MessageId>) {
        for (first, readers) in lost.iter().filter(|(first, _)| acknowledged.contains(&first.id)) {
            for again in self.messages.encrypted().filter(|again| again.id == first.id) {
                let present = readers_of(self.wire.epoch_of(again.conversation, &again.body));
                let Some(reader) = present.difference(readers).next() else { continue }; // It has no new reader.
                // A copy of an outbox does not know that the original has had an acknowledgement.
                if self.messages.text(first.id).is_some_and(|text| text.is_copied) {
                    self.totals.exceptions.count(Exception::SentByCopy);
                } else {
                    self.problems
                        .add(Check::G5, format!("{again} is repeated for the new reader {reader:?}"));
                }
            }
        }
    }
}
