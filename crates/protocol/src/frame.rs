//! Frames of the client protocol: their header, their opcodes, and the enums of all client frames and all server
//! frames.

#![deny(clippy::wildcard_enum_match_arm)]

mod header;
pub mod opcode;

use iris_types::keys::{KeyAnswer, KeyRequest};
use iris_types::request::{Answer, Request, RequestId};
use iris_types::{Cursor, Presence, Typing};

use crate::authenticate::{Authenticate, Ready};
use crate::batch::BatchItem;
use crate::drain::{Closed, Drain};
use crate::entry::Entry;
use crate::hello::{ClientHello, ServerHello};
use crate::hooks::ListHooks;
use crate::keys::user_keys::ReadSharedValues;
use crate::list_askers::ListAskers;
use crate::list_blocked::ListBlocked;
use crate::load::Load;
use crate::payload::Payload;
use crate::ping::{Ping, Pong};
use crate::presence::ReadPresence;
use crate::read_history::{HistoryBatch, HistoryEnd, HistoryItem};
use crate::read_inbox::{Gap, PageEnd, SyncNeeded};
use crate::read_pins::ReadPins;
use crate::refusal::Refused;
use crate::send_message::BatchedSend;
use crate::server::ACKNOWLEDGE_REQUEST;
use crate::wire::{DecodeError, Reader, put_u32, refused};
use crate::{acknowledge, batch, presence, read_inbox, send_message, typing};
pub use header::{Envelope, FrameTooLong, HEADER_BYTES, split};
pub(crate) use header::{check_length, put_frame, set_length};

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
    Load(Load),
    Closed(Closed),
    Presence(Presence),
    TypingNotice(Typing),
    Batch(Vec<BatchItem>),
    HistoryBatch(HistoryBatch),
}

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
        Request::ListAskers(read) => put(opcode::LIST_ASKERS, id, &ListAskers(read.clone()), out),
        Request::ReadPins(with) => put(opcode::READ_PINS, id, &ReadPins(with.clone()), out),
        Request::ListBlocked(list) => put(opcode::LIST_BLOCKED, id, &ListBlocked(*list), out),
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
        Request::ReadQuietHours => put(opcode::READ_QUIET_HOURS, id, &(), out),
        Request::ChangeQuietHours(change) => put(opcode::CHANGE_QUIET_HOURS, id, &**change, out),
        Request::Watch(users) => put(opcode::WATCH, id, users, out),
        Request::ReadPresence(users) => put(opcode::READ_PRESENCE, id, users, out),
        Request::Typing { target, on } => typing::encode(target, *on, out),
        Request::CreateFile(fields) => put(opcode::CREATE_FILE, id, fields, out),
        Request::OpenFile(fields) => put(opcode::OPEN_FILE, id, fields, out),
        Request::ChangeHook(fields) => put(opcode::CHANGE_HOOK, id, fields, out),
        Request::ListHooks { group } => put(opcode::LIST_HOOKS, id, &ListHooks(*group), out),
        Request::Keys(request) => encode_key_request(id, request, out),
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
        Answer::QuietHours(hours, at) => put(opcode::QUIET_HOURS, id, &(hours.clone(), *at), out),
        Answer::Presence(items) => put(opcode::PRESENCES, id, items, out),
        Answer::FileTicket(fields) => put(opcode::FILE_TICKET, id, fields, out),
        Answer::Pins(pins) => put(opcode::PINS, id, pins, out),
        Answer::Hooks(fields) => put(opcode::HOOKS, id, fields, out),
        Answer::Keys(answer) => encode_key_answer(id, answer, out),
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
        opcode::LIST_ASKERS => read(payload, |ListAskers(page)| Request::ListAskers(page)),
        opcode::READ_PINS => read(payload, |ReadPins(with)| Request::ReadPins(with)),
        opcode::LIST_BLOCKED => read(payload, |ListBlocked(list)| Request::ListBlocked(list)),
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
        opcode::READ_QUIET_HOURS => read(payload, |()| Request::ReadQuietHours),
        opcode::CHANGE_QUIET_HOURS => read(payload, |change| Request::ChangeQuietHours(Box::new(change))),
        opcode::WATCH => read(payload, Request::Watch),
        opcode::READ_PRESENCE => read(payload, |ReadPresence(users)| Request::ReadPresence(users)),
        opcode::TYPING => match typing::decode(payload)? {
            Ok(typing) => Ok((ACKNOWLEDGE_REQUEST, typing)),
            Err(code) => Err(refused(ACKNOWLEDGE_REQUEST, code)),
        },
        opcode::CREATE_FILE => read(payload, Request::CreateFile),
        opcode::OPEN_FILE => read(payload, Request::OpenFile),
        opcode::CHANGE_HOOK => read(payload, Request::ChangeHook),
        opcode::LIST_HOOKS => read(payload, |ListHooks(group)| Request::ListHooks { group }),
        opcode => decode_key_request(opcode, payload).map(|(id, request)| (id, Request::Keys(request))),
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
            opcode::LOAD => Self::Load(Load::decode(payload)?),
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
            Self::Load(frame) => frame.encode(out),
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
        opcode::QUIET_HOURS => read(payload, |(hours, at)| Answer::QuietHours(hours, at)),
        opcode::PRESENCES => read(payload, Answer::Presence),
        opcode::FILE_TICKET => read(payload, Answer::FileTicket),
        opcode::PINS => read(payload, Answer::Pins),
        opcode::HOOKS => read(payload, Answer::Hooks),
        opcode => decode_key_answer(opcode, payload).map(|(id, answer)| (id, Answer::Keys(answer))),
    }
}

fn encode_key_request(id: RequestId, request: &KeyRequest, out: &mut Vec<u8>) {
    match request {
        KeyRequest::PutKeyEvent(fields) => put(opcode::PUT_KEY_EVENT, id, fields, out),
        KeyRequest::PutKeyEventPart(fields) => put(opcode::PUT_KEY_EVENT_PART, id, fields, out),
        KeyRequest::ReadKeyEvent(fields) => put(opcode::READ_KEY_EVENT, id, fields, out),
        KeyRequest::AppendDeviceList(fields) => put(opcode::APPEND_DEVICE_LIST, id, fields, out),
        KeyRequest::ReadDeviceList(fields) => put(opcode::READ_DEVICE_LIST, id, fields, out),
        KeyRequest::PutPrekeys(fields) => put(opcode::PUT_PREKEYS, id, fields, out),
        KeyRequest::ClaimPrekeys(fields) => put(opcode::CLAIM_PREKEYS, id, fields, out),
        KeyRequest::PutKeyBackup(fields) => put(opcode::PUT_KEY_BACKUP, id, fields, out),
        KeyRequest::ReadKeyBackup(fields) => put(opcode::READ_KEY_BACKUP, id, fields, out),
        KeyRequest::ReadKeyLog(fields) => put(opcode::READ_KEY_LOG, id, fields, out),
        KeyRequest::PutSharedValue(fields) => put(opcode::PUT_SHARED_VALUE, id, fields, out),
        KeyRequest::ReadSharedValues { after } => {
            put(opcode::READ_SHARED_VALUES, id, &ReadSharedValues(after.clone()), out)
        }
    }
}

fn decode_key_request(opcode: u8, payload: &[u8]) -> Result<(RequestId, KeyRequest), DecodeError> {
    match opcode {
        opcode::PUT_KEY_EVENT => read(payload, KeyRequest::PutKeyEvent),
        opcode::PUT_KEY_EVENT_PART => read(payload, KeyRequest::PutKeyEventPart),
        opcode::READ_KEY_EVENT => read(payload, KeyRequest::ReadKeyEvent),
        opcode::APPEND_DEVICE_LIST => read(payload, KeyRequest::AppendDeviceList),
        opcode::READ_DEVICE_LIST => read(payload, KeyRequest::ReadDeviceList),
        opcode::PUT_PREKEYS => read(payload, KeyRequest::PutPrekeys),
        opcode::CLAIM_PREKEYS => read(payload, KeyRequest::ClaimPrekeys),
        opcode::PUT_KEY_BACKUP => read(payload, KeyRequest::PutKeyBackup),
        opcode::READ_KEY_BACKUP => read(payload, KeyRequest::ReadKeyBackup),
        opcode::READ_KEY_LOG => read(payload, KeyRequest::ReadKeyLog),
        opcode::PUT_SHARED_VALUE => read(payload, KeyRequest::PutSharedValue),
        opcode::READ_SHARED_VALUES => {
            read(payload, |ReadSharedValues(after)| KeyRequest::ReadSharedValues { after })
        }
        unknown => Err(DecodeError::UnknownOpcode(unknown)),
    }
}

fn encode_key_answer(id: RequestId, answer: &KeyAnswer, out: &mut Vec<u8>) {
    match answer {
        KeyAnswer::KeyEventBytes(fields) => put(opcode::KEY_EVENT_BYTES, id, fields, out),
        KeyAnswer::DeviceList(fields) => put(opcode::DEVICE_LIST, id, fields, out),
        KeyAnswer::Prekeys(fields) => put(opcode::PREKEYS, id, fields, out),
        KeyAnswer::KeyBackup(fields) => put(opcode::KEY_BACKUP, id, fields, out),
        KeyAnswer::KeyLog(fields) => put(opcode::KEY_LOG, id, fields, out),
        KeyAnswer::PrekeyCount(fields) => put(opcode::PREKEY_COUNT, id, fields, out),
        KeyAnswer::SharedValues(fields) => put(opcode::SHARED_VALUES, id, fields, out),
    }
}

fn decode_key_answer(opcode: u8, payload: &[u8]) -> Result<(RequestId, KeyAnswer), DecodeError> {
    match opcode {
        opcode::KEY_EVENT_BYTES => read(payload, KeyAnswer::KeyEventBytes),
        opcode::DEVICE_LIST => read(payload, KeyAnswer::DeviceList),
        opcode::PREKEYS => read(payload, KeyAnswer::Prekeys),
        opcode::KEY_BACKUP => read(payload, KeyAnswer::KeyBackup),
        opcode::KEY_LOG => read(payload, KeyAnswer::KeyLog),
        opcode::PREKEY_COUNT => read(payload, KeyAnswer::PrekeyCount),
        opcode::SHARED_VALUES => read(payload, KeyAnswer::SharedValues),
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
