//! Records the frames on a connection: delivered inbox entries before the client core removes duplicates,
//! acknowledgements, logins, and requests about groups and the user's own state.

mod histories;
mod requests;

use std::collections::BTreeMap;

use iris_checkers::{Device, Fact, LoginFact, Message, Notification};
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_protocol::read_inbox::OwnSent;
use iris_protocol::{ClientFrame, ServerFrame};
use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;
use iris_types::request::{Answer, Request, RequestId, Sent};
use iris_types::{InboxEntry, InboxItem, Offset, UserId};

use self::histories::Histories;
use crate::recorder::Recorder;

/// Decodes the frames in both directions of a connection and records them.
#[derive(Default)]
pub(crate) struct FrameRecorder {
    to_server: PartialFrame,
    to_device: PartialFrame,
    /// Nonce and date of the last login. They are recorded together with the server's answer.
    login: (u64, u64),
    pending: BTreeMap<RequestId, PendingRequest>,
    histories: Histories,
}

/// Bytes of an incomplete frame.
#[derive(Default)]
pub(crate) struct PartialFrame(Vec<u8>);

/// A request that has no answer yet.
#[derive(Clone, Copy, Debug)]
enum PendingRequest {
    /// A request to create or change a group.
    GroupChange(Message),
    /// A request that changes the user's own state, with its number in the recording.
    Attempt(u32),
}

/// The device that uses a connection, and the user and date of its token.
pub(crate) struct Connection<'a> {
    pub(crate) device: Device,
    pub(crate) incarnation: u32,
    pub(crate) user: &'a UserId,
    pub(crate) issued_at: u64,
}

impl FrameRecorder {
    /// Records the frames in bytes that the device sends.
    pub(crate) fn outgoing(&mut self, bytes: &[u8], connection: &Connection<'_>, recorder: &mut Recorder) {
        for (opcode, payload) in self.to_server.frames(bytes) {
            match ClientFrame::decode(opcode, &payload) {
                Ok(ClientFrame::Authenticate(frame)) => {
                    let nonce = frame.nonce.iter().fold(0, |sum: u64, byte| {
                        sum.wrapping_mul(0x0100_0000_01b3).wrapping_add(u64::from(*byte) + 1)
                    });
                    self.login = (nonce, frame.at.0);
                    connection
                        .fact(Fact::Login(LoginFact::Invoke { nonce, claimed_at: frame.at.0 }), recorder);
                }
                Ok(ClientFrame::Request(_, Request::Acknowledge { up_to })) => {
                    connection.fact(Fact::Acknowledge { up_to: up_to.0 }, recorder);
                }
                Ok(ClientFrame::Request(id, Request::ReadHistory(read))) if recorder.records_pages => {
                    if let Some(fact) = self.histories.request(id, read, recorder) {
                        connection.fact(fact, recorder);
                    }
                }
                Ok(ClientFrame::Request(id, request)) => self.request(id, request, connection, recorder),
                Ok(_) | Err(_) => {}
            }
        }
    }

    /// Records the frames in bytes that the device receives.
    pub(crate) fn incoming(&mut self, bytes: &[u8], connection: &Connection<'_>, recorder: &mut Recorder) {
        for (opcode, payload) in self.to_device.frames(bytes) {
            match ServerFrame::decode(opcode, &payload) {
                Ok(ServerFrame::Ready(frame)) => {
                    let (nonce, claimed_at) = self.login;
                    let attached = frame.attached;
                    let fact = LoginFact::Ok {
                        nonce,
                        claimed_at,
                        issued_at: connection.issued_at,
                        cursor: attached.cursor.0,
                        last: attached.last.0,
                        server_time: attached.server_time.0,
                    };
                    connection.fact(Fact::Login(fact), recorder);
                }
                Ok(ServerFrame::Entry(entry)) => connection.entry(&entry, recorder),
                Ok(ServerFrame::Answer(id, Answer::Sent(sent))) => self.sent(id, &sent, connection, recorder),
                Ok(ServerFrame::Answer(id, Answer::Done)) => self.done(id, connection, recorder),
                Ok(ServerFrame::HistoryEntry(item)) if recorder.records_pages => {
                    self.histories.add(item.request, vec![item.entry]);
                }
                Ok(ServerFrame::HistoryBatch(batch)) if recorder.records_pages => {
                    self.histories.add(batch.request, batch.entries);
                }
                Ok(ServerFrame::HistoryEnd(end)) if recorder.records_pages => {
                    self.histories.end(&end, recorder, |fact, recorder| connection.fact(fact, recorder));
                }
                Ok(ServerFrame::Batch(items)) => {
                    for item in items {
                        match item {
                            BatchItem::Entry(entry) => connection.entry(&entry, recorder),
                            BatchItem::Sent(id, sent) => self.sent(id, &sent, connection, recorder),
                        }
                    }
                }
                Ok(ServerFrame::Presence(presence)) => connection.presence(&presence, recorder),
                Ok(ServerFrame::Refused(frame)) => {
                    self.refused(frame.request, frame.refusal, connection, recorder);
                    recorder.note(|| format!("device {} gets {frame:?}", connection.device.0));
                }
                other => recorder.note(|| format!("device {} gets {other:?}", connection.device.0)),
            }
        }
    }

    /// Records the answer to a message or to a change of a group. If it contains an offset, the device gets no separate
    /// inbox entry for the message.
    fn sent(&mut self, id: RequestId, sent: &Sent, connection: &Connection<'_>, recorder: &mut Recorder) {
        let place = (sent.conversation, sent.seq.0);
        if let Some(Offset(offset)) = sent.offset {
            let seen = recorder.seen(offset, place, sent.id, connection.user, None);
            connection.fact(Fact::Delivered(seen), recorder);
        }
        self.change_made(id, sent, connection, recorder);
    }
}

impl Connection<'_> {
    fn fact(&self, fact: Fact, recorder: &mut Recorder) {
        recorder.fact(self.device, self.incarnation, fact);
    }

    fn entry(&self, entry: &Entry, recorder: &mut Recorder) {
        let fact = match entry {
            Entry::Whole(InboxEntry { offset, item: InboxItem::Message(message) }) => {
                let place = (message.conversation, message.seq.0);
                let body = Some(&message.body);
                let seen = recorder.seen(offset.0, place, message.id, &message.from, body);
                // The audit of removals checks that this stub is of a removed message. Any other stub counts as a loss.
                let is_audited = recorder.removals.is_stub(recorder.recording.records.len());
                self.fact(Fact::Delivered(seen), recorder);
                if is_audited {
                    self.fact(Fact::StubDelivered { message: seen.message }, recorder);
                }
                return;
            }
            Entry::Whole(InboxEntry { offset, item }) => match recorder.recording.notification(item) {
                Some(notice) => Fact::Noticed { offset: offset.0, notice },
                None => return,
            },
            Entry::OwnSent(OwnSent { offset, conversation, seq, id, .. }) => {
                Fact::Delivered(recorder.seen(offset.0, (*conversation, seq.0), *id, self.user, None))
            }
            Entry::QueuedSent(_) | Entry::QueuedRefused(_) => {
                recorder.note(|| format!("device {} gets {entry:?}", self.device.0));
                Fact::Noticed { offset: entry.offset().0, notice: Notification::QueuedResult }
            }
            // Only a server of a later version sends such an entry.
            Entry::Unknown(_) => return,
        };
        self.fact(fact, recorder);
    }
}

impl PartialFrame {
    pub(crate) fn frames(&mut self, bytes: &[u8]) -> Vec<(u8, Vec<u8>)> {
        self.0.extend_from_slice(bytes);
        let mut frames = Vec::new();
        let mut rest: &[u8] = &self.0;
        while let Ok(Some(envelope)) = iris_protocol::frame::split(rest, FRAME_PAYLOAD_BYTES_MAX) {
            frames.push((envelope.opcode, envelope.payload.to_vec()));
            rest = envelope.rest;
        }
        self.0 = rest.to_vec();
        frames
    }
}
