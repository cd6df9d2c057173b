//! Frames of the client protocol: their header, their opcodes, and the enums of all client frames and all server
//! frames.

#![deny(clippy::wildcard_enum_match_arm)]

use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;
use iris_types::request::{Answer, Request, RequestId};
use iris_types::{Cursor, Presence, Typing};

use crate::authenticate::{Authenticate, Ready};
use crate::batch::BatchItem;
use crate::drain::{Closed, Drain};
use crate::entry::Entry;
use crate::hello::{ClientHello, ServerHello};
use crate::payload::Payload;
use crate::ping::{Ping, Pong};
use crate::presence::ReadPresence;
use crate::read_history::{HistoryBatch, HistoryEnd, HistoryItem};
use crate::read_inbox::{Gap, PageEnd, SyncNeeded};
use crate::refusal::Refused;
use crate::send_message::BatchedSend;
use crate::server::ACKNOWLEDGE_REQUEST;
use crate::wire::{DecodeError, Reader, RefusedRequest, put_u32};
use crate::{acknowledge, batch, presence, read_inbox, send_message, typing};

/// Bytes of the header of a frame: opcode (1 byte) and length of the payload (2 bytes, big-endian).
pub const HEADER_BYTES: usize = 3;

/// Opcodes: the first byte of a frame, which tells its kind. Clients send those below 0x80, servers the others. An
/// opcode never gets another meaning.
pub mod opcode {
    pub const CLIENT_HELLO: u8 = 0x01;
    pub const AUTHENTICATE: u8 = 0x02;
    pub const SYNC: u8 = 0x03;
    pub const ACKNOWLEDGE: u8 = 0x04;
    pub const SEND_MESSAGE: u8 = 0x05;
    pub const READ_HISTORY: u8 = 0x06;
    pub const LIST_CONVERSATIONS: u8 = 0x07;
    pub const PING: u8 = 0x08;
    pub const LIST_DEVICES: u8 = 0x09;
    pub const RENAME_DEVICE: u8 = 0x0a;
    pub const REVOKE_DEVICE: u8 = 0x0b;
    pub const CREATE_GROUP: u8 = 0x0c;
    pub const CHANGE_GROUP: u8 = 0x0d;
    pub const READ_GROUP: u8 = 0x0e;
    pub const READ_ROSTER: u8 = 0x0f;
    pub const MARK_READ: u8 = 0x10;
    pub const READ_RECEIPTS: u8 = 0x11;
    pub const SET_FLAGS: u8 = 0x12;
    pub const BLOCK_USER: u8 = 0x13;
    pub const READ_SETTINGS: u8 = 0x14;
    pub const CHANGE_SETTINGS: u8 = 0x15;
    pub const WATCH: u8 = 0x16;
    pub const READ_PRESENCE: u8 = 0x17;
    pub const TYPING: u8 = 0x18;
    /// Opcode of a frame in which a client sends several messages. Exists from protocol version 2 on.
    pub const SEND_BATCH: u8 = 0x20;

    pub const SERVER_HELLO: u8 = 0x81;
    pub const READY: u8 = 0x82;
    pub const REFUSED: u8 = 0x83;
    pub const SENT: u8 = 0x84;
    pub const DELIVERY: u8 = 0x85;
    pub const OWN_SENT: u8 = 0x86;
    pub const GAP: u8 = 0x87;
    pub const PAGE_END: u8 = 0x88;
    pub const SYNC_NEEDED: u8 = 0x89;
    pub const HISTORY_ENTRY: u8 = 0x8a;
    pub const HISTORY_END: u8 = 0x8b;
    pub const CONVERSATIONS: u8 = 0x8c;
    pub const PONG: u8 = 0x8d;
    pub const DRAIN: u8 = 0x8e;
    pub const CLOSED: u8 = 0x8f;
    pub const DEVICES: u8 = 0x90;
    pub const DONE: u8 = 0x91;
    pub const GROUP_DELIVERY: u8 = 0x92;
    pub const RECEIPT: u8 = 0x93;
    pub const GROUP_RECEIPT: u8 = 0x94;
    pub const CONVERSATION_STATE: u8 = 0x95;
    pub const SETTINGS_ENTRY: u8 = 0x96;
    pub const GROUP: u8 = 0x97;
    pub const ROSTER: u8 = 0x98;
    pub const RECEIPTS: u8 = 0x99;
    pub const SETTINGS: u8 = 0x9a;
    pub const PRESENCES: u8 = 0x9b;
    pub const PRESENCE: u8 = 0x9c;
    pub const TYPING_NOTICE: u8 = 0x9d;
    pub const ACCEPTED: u8 = 0x9e;
    pub const QUEUED: u8 = 0x9f;
    /// Opcode of a frame in which the server sends several inbox entries and Sent answers. Exists from protocol version
    /// 2 on.
    pub const BATCH: u8 = 0xa0;
    /// Opcode of a frame in which the server sends several messages of a page of history. Exists from protocol version
    /// 2 on.
    pub const HISTORY_BATCH: u8 = 0xa1;
    pub const QUEUED_SENT: u8 = 0xb3;
    pub const QUEUED_REFUSED: u8 = 0xb4;
    /// Opcodes for kinds of entries that later versions may add. Such frames begin with the entry's offset, so that
    /// older clients can count and acknowledge entries that they do not understand.
    pub const LATER_ENTRIES: std::ops::RangeInclusive<u8> = 0xb0..=0xbf;

    /// Returns `true` if `opcode` is that of a known frame from server to client.
    #[must_use]
    pub const fn is_of_server(opcode: u8) -> bool {
        matches!(opcode, SERVER_HELLO..=HISTORY_BATCH | QUEUED_SENT | QUEUED_REFUSED)
    }

    /// Returns `false` if `opcode` is that of a batch frame and the protocol `version` is below 2, which introduced
    /// them. Returns `true` otherwise, also for unknown opcodes.
    #[must_use]
    pub const fn is_in_version(opcode: u8, version: u8) -> bool {
        version >= 2 || !matches!(opcode, SEND_BATCH | BATCH | HISTORY_BATCH)
    }
}

/// A frame that a client sends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientFrame {
    Hello(ClientHello),
    Authenticate(Authenticate),
    Ping(Ping),
    /// A request with its id. Acknowledge and Typing frames have no id on the wire, and get [`ACKNOWLEDGE_REQUEST`].
    Request(RequestId, Request),
    /// Several messages that the client sends in one frame, in their order. An invalid message is decoded as an error
    /// code.
    SendBatch(Vec<BatchedSend>),
}

/// A frame that a server sends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerFrame {
    Hello(ServerHello),
    Ready(Ready),
    Refused(Refused),
    /// An answer that fits one frame, with the id of its request. Answers to logins, refusals, and pages of an inbox or
    /// a history are other variants.
    Answer(RequestId, Answer),
    /// An inbox entry of any kind.
    Entry(Entry),
    Gap(Gap),
    PageEnd(PageEnd),
    SyncNeeded(SyncNeeded),
    HistoryEntry(HistoryItem),
    HistoryEnd(HistoryEnd),
    Pong(Pong),
    Drain(Drain),
    Closed(Closed),
    Presence(Presence),
    TypingNotice(Typing),
    Batch(Vec<BatchItem>),
    HistoryBatch(HistoryBatch),
}

/// Error for a frame whose payload exceeds the maximum size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a frame's payload has at most {FRAME_PAYLOAD_BYTES_MAX} bytes")]
pub struct FrameTooLong;

/// Appends the frame of a request to `out`. The caller has to check that the frame does not exceed the maximum size.
pub(crate) fn encode_request(id: RequestId, request: &Request, out: &mut Vec<u8>) {
    match request {
        Request::SendMessage(send) => send_message::encode(id, send, out),
        Request::ReadInbox { after, check } => {
            let after = Cursor { offset: *after, fingerprint: check.fingerprint() };
            read_inbox::encode_sync(id, after, out);
        }
        Request::Acknowledge { up_to } => acknowledge::encode(*up_to, out),
        Request::ReadHistory(read) => put(opcode::READ_HISTORY, id, read, out),
        Request::ListConversations(list) => put(opcode::LIST_CONVERSATIONS, id, list, out),
        Request::ListDevices => put(opcode::LIST_DEVICES, id, &(), out),
        Request::RenameDevice(rename) => put(opcode::RENAME_DEVICE, id, rename, out),
        Request::RevokeDevice(revoke) => put(opcode::REVOKE_DEVICE, id, revoke, out),
        Request::CreateGroup(create) => put(opcode::CREATE_GROUP, id, create, out),
        Request::ChangeGroup(change) => put(opcode::CHANGE_GROUP, id, change, out),
        Request::ReadGroup { group } => put(opcode::READ_GROUP, id, group, out),
        Request::ReadRoster(read) => put(opcode::READ_ROSTER, id, read, out),
        Request::MarkRead(mark) => put(opcode::MARK_READ, id, mark, out),
        Request::ReadReceipts(read) => put(opcode::READ_RECEIPTS, id, read, out),
        Request::SetFlags(set) => put(opcode::SET_FLAGS, id, set, out),
        Request::BlockUser(block) => put(opcode::BLOCK_USER, id, block, out),
        Request::ReadSettings => put(opcode::READ_SETTINGS, id, &(), out),
        Request::ChangeSettings(change) => put(opcode::CHANGE_SETTINGS, id, change, out),
        Request::Watch(users) => put(opcode::WATCH, id, users, out),
        Request::ReadPresence(users) => put(opcode::READ_PRESENCE, id, users, out),
        Request::Typing { target, on } => typing::encode(target, *on, out),
    }
}

/// Appends the frame of an answer. The caller has to check its size. Appends nothing for answers to logins, refusals,
/// and pages of an inbox or a history, because other functions write their frames.
pub(crate) fn encode_answer(id: RequestId, answer: &Answer, out: &mut Vec<u8>) {
    match answer {
        Answer::Sent(sent) => send_message::encode_sent(id, sent, out),
        Answer::Accepted(message) => put(opcode::ACCEPTED, id, message, out),
        Answer::Queued(message) => put(opcode::QUEUED, id, message, out),
        Answer::Conversations(page) => put(opcode::CONVERSATIONS, id, page, out),
        Answer::Devices(items) => put(opcode::DEVICES, id, items, out),
        Answer::Done => put(opcode::DONE, id, &(), out),
        Answer::Group(summary) => put(opcode::GROUP, id, summary, out),
        Answer::Roster(page) => put(opcode::ROSTER, id, page, out),
        Answer::Receipts(page) => put(opcode::RECEIPTS, id, page, out),
        Answer::Settings(settings) => put(opcode::SETTINGS, id, settings, out),
        Answer::Presence(items) => put(opcode::PRESENCES, id, items, out),
        Answer::Attached(_) | Answer::InboxPage(_) | Answer::HistoryPage(_) | Answer::Refused { .. } => {}
    }
}

impl ClientFrame {
    /// Decodes the payload of a frame from a client.
    ///
    /// # Errors
    /// [`DecodeError`] for every payload that is not exactly one frame of this opcode.
    pub fn decode(opcode: u8, payload: &[u8]) -> Result<Self, DecodeError> {
        match opcode {
            opcode::CLIENT_HELLO => ClientHello::decode(payload).map(Self::Hello),
            opcode::AUTHENTICATE => Authenticate::decode(payload).map(Self::Authenticate),
            opcode::PING => Ping::decode(payload).map(Self::Ping),
            opcode::SEND_BATCH => send_message::decode_batch(payload).map(Self::SendBatch),
            opcode => {
                let (id, request) = decode_request(opcode, payload)?;
                Ok(Self::Request(id, request))
            }
        }
    }

    /// Appends the frame to `out`. Items of a SendBatch that hold an error code instead of a message are left out.
    ///
    /// # Errors
    /// [`FrameTooLong`] if a list does not fit. `out` is then unchanged.
    pub fn encode(&self, out: &mut Vec<u8>) -> Result<(), FrameTooLong> {
        let start = out.len();
        match self {
            Self::Hello(frame) => frame.encode(out),
            Self::Authenticate(frame) => frame.encode(out),
            Self::Ping(frame) => frame.encode(out),
            Self::Request(id, request) => encode_request(*id, request, out),
            Self::SendBatch(items) => send_message::encode_batch(items, out),
        }
        check_length(out, start)
    }
}

fn decode_request(opcode: u8, payload: &[u8]) -> Result<(RequestId, Request), DecodeError> {
    match opcode {
        opcode::SYNC => read_inbox::decode_sync(payload),
        opcode::ACKNOWLEDGE => {
            let up_to = acknowledge::decode(payload)?;
            Ok((ACKNOWLEDGE_REQUEST, Request::Acknowledge { up_to }))
        }
        opcode::SEND_MESSAGE => {
            send_message::decode(payload).map(|(id, send)| (id, Request::SendMessage(send)))
        }
        opcode::READ_HISTORY => read(payload, Request::ReadHistory),
        opcode::LIST_CONVERSATIONS => read(payload, Request::ListConversations),
        opcode::LIST_DEVICES => read(payload, |()| Request::ListDevices),
        opcode::RENAME_DEVICE => read(payload, Request::RenameDevice),
        opcode::REVOKE_DEVICE => read(payload, Request::RevokeDevice),
        opcode::CREATE_GROUP => read(payload, Request::CreateGroup),
        opcode::CHANGE_GROUP => read(payload, Request::ChangeGroup),
        opcode::READ_GROUP => read(payload, |group| Request::ReadGroup { group }),
        opcode::READ_ROSTER => read(payload, Request::ReadRoster),
        opcode::MARK_READ => read(payload, Request::MarkRead),
        opcode::READ_RECEIPTS => read(payload, Request::ReadReceipts),
        opcode::SET_FLAGS => read(payload, Request::SetFlags),
        opcode::BLOCK_USER => read(payload, Request::BlockUser),
        opcode::READ_SETTINGS => read(payload, |()| Request::ReadSettings),
        opcode::CHANGE_SETTINGS => read(payload, Request::ChangeSettings),
        opcode::WATCH => read(payload, Request::Watch),
        opcode::READ_PRESENCE => read(payload, |ReadPresence(users)| Request::ReadPresence(users)),
        opcode::TYPING => match typing::decode(payload)? {
            Ok(typing) => Ok((ACKNOWLEDGE_REQUEST, typing)),
            Err(code) => Err(refused(ACKNOWLEDGE_REQUEST, code)),
        },
        unknown => Err(DecodeError::UnknownOpcode(unknown)),
    }
}

impl ServerFrame {
    /// Decodes the payload of a frame from a server.
    ///
    /// # Errors
    /// [`DecodeError`] for every payload that is not exactly one frame of this opcode.
    pub fn decode(opcode: u8, payload: &[u8]) -> Result<Self, DecodeError> {
        if let Some(entry) = Entry::decode(opcode, payload) {
            return entry.map(Self::Entry);
        }
        Ok(match opcode {
            opcode::SERVER_HELLO => Self::Hello(ServerHello::decode(payload)?),
            opcode::READY => Self::Ready(Ready::decode(payload)?),
            opcode::REFUSED => Self::Refused(Refused::decode(payload)?),
            opcode::GAP => Self::Gap(Gap::decode(payload)?),
            opcode::PAGE_END => Self::PageEnd(PageEnd::decode(payload)?),
            opcode::SYNC_NEEDED => Self::SyncNeeded(SyncNeeded::decode(payload)?),
            opcode::HISTORY_ENTRY => Self::HistoryEntry(HistoryItem::decode(payload)?),
            opcode::HISTORY_END => Self::HistoryEnd(HistoryEnd::decode(payload)?),
            opcode::PONG => Self::Pong(Pong::decode(payload)?),
            opcode::DRAIN => Self::Drain(Drain::decode(payload)?),
            opcode::CLOSED => Self::Closed(Closed::decode(payload)?),
            opcode::PRESENCE => Self::Presence(presence::decode_push(payload)?),
            opcode::TYPING_NOTICE => Self::TypingNotice(typing::decode_notice(payload)?),
            opcode::BATCH => Self::Batch(batch::decode(payload)?),
            opcode::HISTORY_BATCH => Self::HistoryBatch(HistoryBatch::decode(payload)?),
            opcode => {
                let (id, answer) = decode_answer(opcode, payload)?;
                Self::Answer(id, answer)
            }
        })
    }

    /// Appends the frame.
    ///
    /// # Errors
    /// [`FrameTooLong`] if a list does not fit. `out` is then unchanged.
    pub fn encode(&self, out: &mut Vec<u8>) -> Result<(), FrameTooLong> {
        let start = out.len();
        match self {
            Self::Hello(frame) => frame.encode(out),
            Self::Ready(frame) => frame.encode(out),
            Self::Refused(frame) => frame.encode(out),
            Self::Answer(id, answer) => encode_answer(*id, answer, out),
            Self::Entry(entry) => entry.encode(out),
            Self::Gap(frame) => frame.encode(out),
            Self::PageEnd(frame) => frame.encode(out),
            Self::SyncNeeded(frame) => frame.encode(out),
            Self::HistoryEntry(frame) => frame.encode(out),
            Self::HistoryEnd(frame) => frame.encode(out),
            Self::Pong(frame) => frame.encode(out),
            Self::Drain(frame) => frame.encode(out),
            Self::Closed(frame) => frame.encode(out),
            Self::Presence(presence) => presence::encode_push(presence, out),
            Self::TypingNotice(typing) => typing::encode_notice(typing, out),
            Self::Batch(items) => batch::encode(items, out),
            Self::HistoryBatch(frame) => frame.encode(out),
        }
        check_length(out, start)
    }
}

fn decode_answer(opcode: u8, payload: &[u8]) -> Result<(RequestId, Answer), DecodeError> {
    match opcode {
        opcode::SENT => send_message::decode_sent(payload).map(|(id, sent)| (id, Answer::Sent(sent))),
        opcode::ACCEPTED => read(payload, Answer::Accepted),
        opcode::QUEUED => read(payload, Answer::Queued),
        opcode::CONVERSATIONS => read(payload, Answer::Conversations),
        opcode::DEVICES => read(payload, Answer::Devices),
        opcode::DONE => read(payload, |()| Answer::Done),
        opcode::GROUP => read(payload, Answer::Group),
        opcode::ROSTER => read(payload, Answer::Roster),
        opcode::RECEIPTS => read(payload, Answer::Receipts),
        opcode::SETTINGS => read(payload, Answer::Settings),
        opcode::PRESENCES => read(payload, Answer::Presence),
        unknown => Err(DecodeError::UnknownOpcode(unknown)),
    }
}

/// Appends a frame to `out` whose payload is the request id `id`, followed by `fields`.
fn put<T: Payload>(opcode: u8, id: RequestId, fields: &T, out: &mut Vec<u8>) {
    put_frame(out, opcode, |out| {
        put_u32(out, id.0);
        fields.put(out);
    });
}

/// Decodes a payload that [`put`] has written, and skips the tagged fields at its end. Returns the request id, and the
/// fields converted by `wrap`.
fn read<T: Payload, F>(payload: &[u8], wrap: impl FnOnce(T) -> F) -> Result<(RequestId, F), DecodeError> {
    let mut reader = Reader::new(payload);
    let id = reader.request()?;
    let fields = T::read(&mut reader)?;
    reader.finish()?;
    match fields {
        Ok(fields) => Ok((id, wrap(fields))),
        Err(code) => Err(refused(id, code)),
    }
}

/// The first frame in a buffer of received bytes, with its payload not yet decoded, and the rest of the buffer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Envelope<'a> {
    pub opcode: u8,
    pub payload: &'a [u8],
    /// Bytes after the frame.
    pub rest: &'a [u8],
}

/// Splits off the first frame. Returns `None` if it is incomplete.
///
/// # Errors
/// [`FrameTooLong`] if the header announces more than `payload_bytes_max` bytes, even if the frame is incomplete.
pub fn split(bytes: &[u8], payload_bytes_max: usize) -> Result<Option<Envelope<'_>>, FrameTooLong> {
    let Some((header, behind)) = bytes.split_first_chunk::<HEADER_BYTES>() else { return Ok(None) };
    let [opcode, high, low] = *header;
    let length = usize::from(u16::from_be_bytes([high, low]));
    if length > payload_bytes_max {
        return Err(FrameTooLong);
    }
    Ok(behind.split_at_checked(length).map(|(payload, rest)| Envelope { opcode, payload, rest }))
}

/// Appends a frame. `write` appends the payload.
pub(crate) fn put_frame(out: &mut Vec<u8>, opcode: u8, write: impl FnOnce(&mut Vec<u8>)) {
    let start = out.len();
    out.extend_from_slice(&[opcode, 0, 0]);
    write(out);
    set_length(out, start);
}

/// Writes the length of a frame into its header. The frame begins at `start` and ends at the end of `out`.
pub(crate) fn set_length(out: &mut [u8], start: usize) {
    let payload = out.len().saturating_sub(start + HEADER_BYTES);
    let length = u16::try_from(payload).unwrap_or(u16::MAX).to_be_bytes();
    if let Some(field) = out.get_mut(start + 1..start + HEADER_BYTES) {
        field.copy_from_slice(&length);
    }
}

/// Checks the size of the last frame in `out`, which begins at index `start`. If it exceeds the maximum, removes the
/// frame and returns an error.
pub(crate) fn check_length(out: &mut Vec<u8>, start: usize) -> Result<(), FrameTooLong> {
    if out.len() - start <= HEADER_BYTES + FRAME_PAYLOAD_BYTES_MAX {
        return Ok(());
    }
    out.truncate(start);
    Err(FrameTooLong)
}

/// Returns the error for a well-formed request with an invalid value, such as a bad user name. The server refuses such
/// a request with `code`, instead of treating the frame as malformed.
pub(crate) const fn refused(request: RequestId, code: iris_types::ErrorCode) -> DecodeError {
    DecodeError::Refused(RefusedRequest { request, code })
}
