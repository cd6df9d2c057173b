//! Reads the frames between devices and the real server, and checks E4, E6 and E7.

use std::collections::BTreeSet;

use bytes::Bytes;
use iris_e2ee::{Admission, Admissions, Header};
use iris_protocol::{ClientFrame, ServerFrame};
use iris_types::keys::{KeyAnswer, KeyRequest, PutKeyEvent};
use iris_types::request::{Answer, Request, SendMessage};
use iris_types::{Body, CellId, KeyEventNumber, UserId};
use iris_vnode::{ChunkReader, Event};

use super::traffic::SentKeyEvent;
use super::{Check, Scenario};
use crate::canary::CANARY;
use crate::network::LinkId;
use crate::world::World;

impl World {
    /// Reads the bytes that a device sends.
    pub(crate) fn observe_outgoing(&mut self, index: usize, link: LinkId, bytes: &[u8]) {
        let wire = &mut self.encryption.wire;
        wire.received.extend_from_slice(bytes);
        for (opcode, payload) in wire.connections.entry(link).or_default().to_server.frames(bytes) {
            let requests = match ClientFrame::decode(opcode, &payload) {
                Ok(ClientFrame::Request(id, request)) => vec![(id, request)],
                Ok(ClientFrame::SendBatch(items)) => items
                    .into_iter()
                    .filter_map(|(id, send)| Some((id, Request::SendMessage(send.ok()?))))
                    .collect(),
                _ => Vec::new(),
            };
            for (id, request) in requests {
                let user = &self.devices[index].user;
                self.recorder
                    .note(|| shortened(format!("d{index} sends #{} {}", id.0, describe(user, &request))));
                self.observe_request(index, &request);
                self.encryption.wire.connections.entry(link).or_default().requests.insert(id, request);
            }
        }
    }

    fn observe_request(&mut self, index: usize, request: &Request) {
        if matches!(request, Request::Keys(KeyRequest::AppendDeviceList(append)) if append.begins_identity) {
            self.note_unreached(index);
        }
        let user = self.devices[index].user.clone();
        let scenario = &mut self.encryption;
        let wire = &mut scenario.wire;
        wire.active_at = self.now;
        // The server causes these when it moves a vnode.
        if !matches!(request, Request::ReadInbox { .. } | Request::Acknowledge { .. }) {
            wire.asked_at = self.now;
        }
        match request {
            Request::SendMessage(send) => scenario.observe_message(index, user, send),
            Request::CreateGroup(create) => {
                drop(scenario.messages.creations.insert(create.id, create.clone()))
            }
            Request::Keys(KeyRequest::PutKeyEvent(put)) => {
                wire.key_events.insert(put.hash, SentKeyEvent::of(&user, put));
            }
            Request::Keys(KeyRequest::PutKeyEventPart(_)) => {
                self.defect(|| "a key event has parts".to_owned())
            }
            Request::Keys(KeyRequest::PutPrekeys(put)) if !put.signed.is_empty() => {
                wire.signed_prekeys.insert((user, self.devices[index].name.clone()), put.signed.clone());
            }
            Request::Keys(KeyRequest::PutKeyBackup(records)) => {
                for record in records {
                    // The three highest bits count the spare places of a key epoch.
                    let epoch = KeyEventNumber(record.key_event.0 << 3 >> 3);
                    let key = (user.clone(), record.conversation, epoch, record.bytes.clone());
                    wire.records.entry(key).or_default();
                }
            }
            Request::Keys(KeyRequest::PutSharedValue(value)) => {
                wire.shared_values.insert((user, value.bytes.clone()));
            }
            _ => {}
        }
    }

    /// Reads the bytes that the real server sends to a device. Returns the bytes that the device gets.
    pub(crate) fn observe_incoming(&mut self, index: usize, link: LinkId, bytes: &[u8]) -> Vec<u8> {
        let mut passed = Vec::new();
        for (opcode, payload) in
            self.encryption.wire.connections.entry(link).or_default().to_device.frames(bytes)
        {
            let Ok(mut frame) = ServerFrame::decode(opcode, &payload) else {
                self.defect(|| format!("the server sends an invalid frame {opcode}"));
                continue;
            };
            let wire = &mut self.encryption.wire;
            let request = match &frame {
                ServerFrame::Answer(id, _) => wire.connections.entry(link).or_default().requests.remove(id),
                ServerFrame::Refused(refused) => {
                    wire.connections.entry(link).or_default().requests.remove(&refused.request)
                }
                _ => None,
            };
            if let (Some(Request::Keys(request)), ServerFrame::Answer(_, answer)) = (&request, &frame) {
                let is_outdated = wire.connections.get(&link).is_some_and(|it| it.is_outdated);
                wire.observe_answer(&self.devices[index].user, request, answer, is_outdated);
            }
            let is_changed = self.tamper(index, request.as_ref(), &mut frame);
            self.encryption.devices[index].note_stubs(&frame);
            if !matches!(frame, ServerFrame::Pong(_)) {
                self.encryption.wire.active_at = self.now;
                let lie = if is_changed { "THE LIE " } else { "" };
                self.recorder.note(|| shortened(format!("d{index} gets {lie}{}", describe_frame(&frame))));
            }
            if !is_changed || frame.encode(&mut passed).is_err() {
                let length = u16::try_from(payload.len()).unwrap_or(u16::MAX).to_be_bytes();
                passed.extend([opcode].iter().chain(&length).chain(&payload));
            }
        }
        if self.encryption.choices.is_hostile() { passed } else { bytes.to_vec() }
    }
}

impl Scenario {
    /// Checks E4 for an attempt to send a message.
    fn observe_message(&mut self, index: usize, user: UserId, send: &SendMessage) {
        let (conversation, id, body) = (send.to.conversation(&user), send.id, &send.body);
        if body.as_take_back().is_some() {
            return; // A statement has only an id, a public key and a signature.
        }
        let (Some(named), Ok(header)) = (body.key_event(), Header::of(body.bytes())) else {
            return self.problems.add(Check::E7, format!("d{index} sends {body:?}, which is not encrypted"));
        };
        let mut earlier =
            self.wire.bodies.range((conversation, id, named, 0)..=(conversation, id, named, u32::MAX));
        if earlier.any(|(_, (_, earlier))| earlier == body) {
            return;
        }
        let attempt = (conversation, id, named, self.wire.restores);
        let (_, first) = self.wire.bodies.entry(attempt).or_insert((user, body.clone()));
        // A hostile server can use the number of a key event twice, and so does an honest one that has lost it in a restore.
        // The number then does not say which keys the device has used.
        if self.attacker.is_active || self.wire.lost_key_events.contains_key(&(conversation, named)) {
            return;
        }
        if first != body && !self.messages.text(id).is_some_and(|written| written.is_copied) {
            self.problems.add(Check::E4, format!("d{index} sends other bytes for {id} after {named:?}"));
        }
        let epoch = self.wire.epoch_of(conversation, body).map_or(named, |event| event.number);
        let losses = self.wire.lost_key_events.get(&(conversation, epoch)).copied().unwrap_or_default();
        let key = (conversation, epoch, losses, header.leaf, header.generation);
        let bodies = self.wire.used_keys.entry(key).or_default();
        if !bodies.contains(body) {
            // Two copies of a storage have the same sender keys. Then the salts have to differ.
            let salt = |body: &Body| body.bytes().get(17..29).map(<[u8]>::to_vec);
            let person = self.devices[index].person;
            let is_copied = self.devices.iter().any(|device| device.is_copy && device.person == person);
            if bodies.iter().any(|other| !is_copied || salt(other) == salt(body)) {
                self.problems
                    .add(Check::E4, format!("d{index} uses the key {header:?} in {conversation} twice"));
            }
            bodies.push(body.clone());
        }
    }

    /// Checks E6 for an answer that leaves a worker.
    pub(crate) fn observe_key_answer(&mut self, answer: &KeyAnswer) {
        let KeyAnswer::Prekeys(items) = answer else { return }; // Only prekeys are of interest.
        for item in items {
            if item.one_time.as_ref().is_some_and(|prekey| !self.wire.given_prekeys.insert(prekey.clone())) {
                self.problems.add(Check::E6, format!("a prekey of {} is given out twice", item.device));
            }
        }
    }

    /// Reads a durable chunk of the server's log, before the storage encrypts it.
    pub(crate) fn observe_chunk(&mut self, cell: CellId, bytes: &[u8]) {
        if has_canary(bytes) {
            self.problems.add(Check::E7, "the server stores a text".to_owned());
        }
        let Ok(mut events) = ChunkReader::new(Bytes::copy_from_slice(bytes)) else {
            unreachable!("a worker wrote the chunk")
        };
        while let Ok(Some((_, _, event))) = events.next_event() {
            if self.choices.has_rejoin {
                self.cells.note(cell, &event);
            }
            if let Event::KeyRow { value, .. } = &event {
                let records = self.wire.records.iter_mut();
                records.for_each(|((.., record), is_stored)| *is_stored |= value.ends_with(record));
            } else if let Event::Message(event) = event {
                let (conversation, seq) = (event.conversation, event.seq);
                if self.messages.at(conversation, seq).is_none() {
                    self.messages.note_committed(event);
                    self.note_overlap(conversation, seq);
                    self.note_group_switches(conversation, seq);
                }
            }
        }
    }

    /// Checks that the server has received no text, no root key and no sender key.
    pub(super) fn check_received(&mut self) {
        if has_canary(&self.wire.received) {
            self.problems.add(Check::E7, "the server has received a text".to_owned());
        }
        let keys: BTreeSet<&[u8]> = self.agreement.keys().map(|key| key.as_slice()).collect();
        let start = |bytes: &[u8]| usize::from(u16::from_be_bytes([bytes[0], bytes[1]]));
        let mut is_start = vec![false; 1 << 16];
        keys.iter().for_each(|key| is_start[start(key)] = true);
        if self.wire.received.windows(32).any(|window| is_start[start(window)] && keys.contains(window)) {
            self.problems.add(Check::E7, "the server has received a key".to_owned());
        }
    }
}

fn has_canary(bytes: &[u8]) -> bool {
    bytes.windows(CANARY.len()).any(|window| window == CANARY.as_bytes())
}

fn describe(user: &UserId, request: &Request) -> String {
    match request {
        Request::SendMessage(send) => format!("{send:?} {:?}", Header::of(send.body.bytes())),
        Request::Keys(KeyRequest::PutKeyEvent(put)) => {
            let PutKeyEvent { target, after, kind, .. } = put;
            let admissions = SentKeyEvent::of(user, put).admissions().map(|it| describe_admissions(&it));
            format!("PutKeyEvent {target:?} after: {after:?} {kind:?} {}", admissions.unwrap_or_default())
        }
        other => format!("{other:?}"),
    }
}

/// Returns each admitted user with the `since`, the first byte of the identity, and the entry of the device list.
fn describe_admissions(admissions: &Admissions) -> String {
    let number = |number: Option<KeyEventNumber>| number.map_or("-".to_owned(), |it| it.0.to_string());
    let users = admissions.users.iter().map(|(user, Admission { list, since })| {
        let mark = list.map(|mark| format!("{:02x}/{}", mark.identity[0], mark.entry));
        format!("{user}:{}:{}", number(*since), mark.unwrap_or_default())
    });
    format!("admits {} history:{}", Vec::from_iter(users).join(" "), number(admissions.history_from))
}

fn describe_frame(frame: &ServerFrame) -> String {
    let ServerFrame::Answer(id, Answer::Keys(KeyAnswer::KeyLog(page))) = frame else {
        return format!("{frame:?}");
    };
    let events =
        page.events.iter().map(|event| format!("{}:{}:{}", event.number.0, event.kind.0, event.author));
    format!("#{} key log up to {}: {:?}", id.0, page.last.0, events.collect::<Vec<_>>())
}

/// Returns a line for the report, without the contents of long byte strings.
pub(super) fn shortened(line: String) -> String {
    let (mut short, mut rest) = (String::new(), line.as_str());
    while let Some((before, bytes)) = rest.split_once("b\"") {
        let mut is_escaped = false;
        let end = bytes.find(|letter| {
            let is_end = letter == '"' && !is_escaped;
            is_escaped = letter == '\\' && !is_escaped;
            is_end
        });
        let (content, behind) = bytes.split_at(end.unwrap_or(bytes.len()));
        short.extend([before, "\"", if content.len() > 30 { "…" } else { content }]);
        rest = behind;
    }
    short.chars().chain(rest.chars()).take(600).collect()
}
