//! The record of the traffic between devices and the real server.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bytes::Bytes;
use iris_e2ee::{Admissions, EpochHeader, KeyEventIndex, KeysRequested, ListMark, Member, Slot, UserKeyPair};
use iris_types::keys::{KeyAnswer, KeyEventKind, KeyRequest, PutKeyEvent};
use iris_types::request::{Answer, Request, RequestId};
use iris_types::{Body, ConversationId, DeviceId, KeyEventNumber, MessageId, UserId};

use super::device_lists::Entries;
use crate::frame_recorder::PartialFrame;
use crate::network::LinkId;

/// The hash of each key event.
pub(super) type KeyLogs = BTreeMap<(ConversationId, KeyEventNumber), [u8; 32]>;

/// A key event that a device has sent. The worlds are so small that none has parts.
#[derive(Clone)]
pub(super) struct SentKeyEvent {
    pub(super) conversation: ConversationId,
    pub(super) number: KeyEventNumber,
    pub(super) kind: KeyEventKind,
    pub(super) author: UserId,
    pub(super) bytes: Bytes,
}

impl SentKeyEvent {
    pub(super) fn of(author: &UserId, put: &PutKeyEvent) -> Self {
        Self {
            conversation: put.target.conversation(author),
            number: KeyEventNumber(put.after.0 + 1),
            kind: put.kind,
            author: author.clone(),
            bytes: put.rest.clone(),
        }
    }

    pub(super) const fn slot(&self) -> Slot<'_> {
        Slot { conversation: self.conversation, number: self.number, kind: self.kind, author: &self.author }
    }

    pub(super) const fn begins_epoch(&self) -> bool {
        matches!(self.kind, KeyEventKind::CREATED | KeyEventKind::REKEYED)
    }

    /// Returns the place of the admissions. The MLS content follows them.
    pub(super) fn admissions_range(&self) -> Option<Range<usize>> {
        EpochHeader::decode(self.slot(), &self.bytes).ok().map(|header| header.admissions_range())
    }

    /// Returns the admissions, or `None` if the key event begins no key epoch.
    pub(super) fn admissions(&self) -> Option<Admissions> {
        let header = EpochHeader::decode(self.slot(), &self.bytes).ok().filter(|_| self.begins_epoch())?;
        header.admissions(self.bytes.get(header.admissions_range())?).ok()
    }

    /// Returns `true` if the key event has a Welcome for one of these devices.
    pub(super) fn welcomes(&self, devices: &[Member]) -> bool {
        let content =
            self.admissions_range().and_then(|range| self.bytes.get(range.end..)).unwrap_or_default();
        let index = KeyEventIndex::decode(content, content.len());
        index.is_ok_and(|index| devices.iter().any(|device| index.welcome(&device.key).is_some()))
    }

    /// Returns the box for one of these keys, and that key.
    pub(super) fn own_box<'a>(&self, pairs: &'a [UserKeyPair]) -> Option<(&[u8], &'a UserKeyPair)> {
        let content = self.bytes.get(self.admissions_range()?.end..)?;
        let index = KeyEventIndex::decode(content, content.len()).ok()?;
        pairs.iter().find_map(|pair| Some((&content[index.user_box(pair.public().tag())?], pair)))
    }

    /// Returns the states of device lists that the key event names.
    pub(super) fn marks(&self) -> Vec<(UserId, ListMark)> {
        if self.kind == KeyEventKind::KEYS_REQUESTED {
            let request = KeysRequested::decode(self.slot(), &self.bytes).ok();
            return request.map(|(_, request)| (self.author.clone(), request.list)).into_iter().collect();
        }
        let admissions =
            self.admissions_range().and_then(|range| Admissions::decode(self.bytes.get(range)?).ok());
        let users = admissions.unwrap_or_default().users.into_iter();
        users.filter_map(|(user, admission)| Some((user, admission.list?))).collect()
    }
}

#[derive(Default)]
pub(super) struct Connection {
    /// `true` if the server has been restored since the connection began. Its last answers can still be on their way.
    pub(super) is_outdated: bool,
    pub(super) to_server: PartialFrame,
    pub(super) to_device: PartialFrame,
    pub(super) requests: BTreeMap<RequestId, Request>,
}

/// All that a server can learn from its connections.
#[derive(Default)]
pub(super) struct Wire {
    pub(super) connections: BTreeMap<LinkId, Connection>,
    pub(super) received: Vec<u8>,
    /// Time of the last frame that was not a ping or a pong.
    pub(super) active_at: u64,
    /// Time of the last request that a device has made by itself.
    pub(super) asked_at: u64,
    /// Number of restores so far. After each, messages are encrypted anew, and the numbers of key events are used again.
    pub(super) restores: u32,
    /// All encrypted bodies with their authors, also those that were refused. The last part of the key is `restores`.
    pub(super) bodies: BTreeMap<(ConversationId, MessageId, KeyEventNumber, u32), (UserId, Body)>,
    /// The bodies that were made with each sender key, by conversation, key event, losses of that number, leaf and generation.
    pub(super) used_keys: BTreeMap<(ConversationId, KeyEventNumber, usize, u32, u32), Vec<Body>>,
    /// Number of key events that restores have lost under each number.
    pub(super) lost_key_events: BTreeMap<(ConversationId, KeyEventNumber), usize>,
    /// The hashes of those key events.
    lost_hashes: BTreeSet<[u8; 32]>,
    /// All key events by their hashes, also those that were refused.
    pub(super) key_events: BTreeMap<[u8; 32], SentKeyEvent>,
    /// The hashes in each key log.
    pub(super) key_logs: KeyLogs,
    pub(super) device_lists: BTreeMap<UserId, Entries>,
    pub(super) signed_prekeys: BTreeMap<(UserId, DeviceId), Bytes>,
    /// The one-time prekeys that were given out since the last restore.
    pub(super) given_prekeys: BTreeSet<Bytes>,
    /// All records of key backups, each with `true` if the server has stored it.
    pub(super) records: BTreeMap<(UserId, ConversationId, KeyEventNumber, Bytes), bool>,
    pub(super) shared_values: BTreeSet<(UserId, Bytes)>,
}

impl Wire {
    /// Records a key event that an answer shows. If the answer is from before a restore, the server has lost it since.
    fn note_logged(&mut self, place: (ConversationId, KeyEventNumber), hash: [u8; 32], is_outdated: bool) {
        if !is_outdated {
            self.key_logs.insert(place, hash);
        } else if self.key_logs.get(&place) != Some(&hash) && self.lost_hashes.insert(hash) {
            *self.lost_key_events.entry(place).or_default() += 1;
        }
    }

    /// Takes the key logs back to those of a backup.
    pub(super) fn go_back_to(&mut self, key_logs: KeyLogs) {
        for (place, hash) in self.key_logs.iter().filter(|(place, _)| !key_logs.contains_key(place)) {
            *self.lost_key_events.entry(*place).or_default() += 1;
            self.lost_hashes.insert(*hash);
        }
        self.key_logs = key_logs;
        self.restores += 1;
        self.given_prekeys.clear();
    }

    /// Returns `true` if a restore has lost key events that a device may have followed, and nothing has brought the device back
    /// into the MLS group by this key epoch.
    pub(super) fn is_left_outside(
        &self,
        conversation: ConversationId,
        epoch: KeyEventNumber,
        device: &[Member],
    ) -> bool {
        // The first key event can have been on its way between cells, and then arrives after the restore.
        let mut lost = self.lost_key_events.keys().filter(|(of, _)| *of == conversation);
        let first_lost = lost.find_map(|(_, lost)| {
            let kept = self.key_log(conversation).rfind(|event| event.number < *lost && event.begins_epoch());
            kept.map(|kept| (lost, kept))
        });
        first_lost.is_some_and(|(lost, kept)| {
            let mut since =
                self.key_log(conversation).filter(|event| (*lost..=epoch).contains(&event.number));
            kept.number <= epoch && !since.any(|event| event.welcomes(device))
        })
    }

    /// Returns the key events that clients have written into a key log, ascending.
    pub(super) fn key_log(
        &self,
        conversation: ConversationId,
    ) -> impl DoubleEndedIterator<Item = &SentKeyEvent> {
        let all = (conversation, KeyEventNumber(0))..=(conversation, KeyEventNumber(u64::MAX));
        self.key_logs.range(all).filter_map(|(_, hash)| self.key_events.get(hash))
    }

    /// Returns the key event that began the key epoch of a body.
    pub(super) fn epoch_of(&self, conversation: ConversationId, body: &Body) -> Option<&SentKeyEvent> {
        let named = body.key_event()?;
        self.key_log(conversation).rfind(|event| event.number <= named && event.begins_epoch())
    }

    pub(super) fn observe_answer(
        &mut self,
        user: &UserId,
        request: &KeyRequest,
        answer: &Answer,
        is_outdated: bool,
    ) {
        match (request, answer) {
            (KeyRequest::ReadKeyLog(read), Answer::Keys(KeyAnswer::KeyLog(page))) => {
                let conversation = read.target.conversation(user);
                for event in &page.events {
                    self.note_logged((conversation, event.number), event.hash, is_outdated);
                }
            }
            (KeyRequest::PutKeyEvent(put), Answer::Done) => {
                let place = (put.target.conversation(user), KeyEventNumber(put.after.0 + 1));
                self.note_logged(place, put.hash, is_outdated);
            }
            (KeyRequest::ReadDeviceList(read), Answer::Keys(KeyAnswer::DeviceList(page))) => {
                self.device_lists.entry(read.user.clone()).or_default().add(page);
            }
            (KeyRequest::AppendDeviceList(append), Answer::Done) => {
                self.device_lists.entry(user.clone()).or_default().insert(append.after + 1, &append.entry);
            }
            _ => {}
        }
    }
}
