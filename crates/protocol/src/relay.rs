//! Encoding of requests, answers and inbox entries for the link between an edge and a core in different processes.
//!
//! Most are encoded as frames of the client protocol, so that a new request needs only one encoding. The request id in
//! such a frame is always 1, because the link carries the real id in a separate field.

use iris_types::request::{Answer, Attached, HistoryPage, InboxPage, Request, RequestId};
use iris_types::{
    DeviceId, ErrorCode, Fingerprint, InboxEntry, InboxItem, Presence, PresenceTarget, Refusal, Typing,
};

use crate::attributes::finish_body;
use crate::entry::{Entry, EntryEncoder};
use crate::frame::{ClientFrame, ServerFrame, encode_answer, encode_request};
use crate::read_history;
use crate::refusal::{put_code, read_code};
use crate::wire::{DecodeError, Reader, put_long, put_name, put_u16, put_u32, put_u64};
use crate::{presence, typing};

/// Placeholder request id in the client-protocol frames that pass between edge and core. The link carries the real id
/// in a separate field.
const ID: RequestId = RequestId(1);
/// Least number of bytes of an inbox entry between edge and core: the header of a frame, an offset, and the length of
/// an empty device name.
const ENTRY_BYTES_MIN: usize = 12;

/// Values of the first byte of an answer from core to edge. The byte tells how the rest of the answer is encoded.
mod kind {
    pub(super) const FRAME: u8 = 0;
    pub(super) const ATTACHED: u8 = 1;
    pub(super) const REFUSED: u8 = 2;
    pub(super) const INBOX_PAGE: u8 = 3;
    pub(super) const HISTORY_PAGE: u8 = 4;
    pub(super) const HISTORY_PAGE_WITH_ATTRIBUTES: u8 = 5;
}

/// Appends a request for the link from edge to core, encoded as the frame that a client would send.
pub fn put_request(out: &mut Vec<u8>, request: &Request) {
    encode_request(ID, request, out);
}

/// Reads a request that `put_request` has written. The inner error is the code with which to refuse this one request:
/// it has an invalid value, or only a newer version knows its opcode.
///
/// # Errors
/// [`DecodeError`] if the layout is wrong.
pub fn read_request(reader: &mut Reader<'_>) -> Result<Result<Request, ErrorCode>, DecodeError> {
    let (opcode, payload) = read_frame(reader)?;
    match ClientFrame::decode(opcode, payload) {
        Ok(ClientFrame::Request(_, request)) => Ok(Ok(request)),
        Err(DecodeError::Refused(refused)) => Ok(Err(refused.code)),
        Err(DecodeError::UnknownOpcode(_)) => Ok(Err(ErrorCode::UnknownOpcode)),
        Ok(_) => Err(DecodeError::Value),
        Err(error) => Err(error),
    }
}

/// Appends the users whose presence a connection watches, as a Watch frame.
pub fn put_watched(out: &mut Vec<u8>, watched: &[PresenceTarget]) {
    put_request(out, &Request::Watch(watched.to_vec()));
}

/// Reads the users whose presence a connection watches.
///
/// # Errors
/// [`DecodeError`] if the bytes are malformed or contain an invalid value.
pub fn read_watched(reader: &mut Reader<'_>) -> Result<Vec<PresenceTarget>, DecodeError> {
    match read_request(reader)? {
        Ok(Request::Watch(watched)) => Ok(watched),
        _ => Err(DecodeError::Value),
    }
}

/// Appends an answer for the link from core to edge. Its first byte selects one of five layouts. Most answers use the
/// first:
///
/// ```text
/// 0  1  0: a frame of the client protocol follows
/// ```
///
/// An accepted login:
///
/// ```text
/// 0   1  1
/// 1   8  cursor
/// 9   8  offset of the last entry
/// 17  8  the core's clock, Unix milliseconds
/// 25  1  1: a fingerprint follows
/// 26  4  fingerprint of the entry at the cursor, 0 or 4 bytes
/// ```
///
/// A refusal:
///
/// ```text
/// 0   1  2
/// 1   3  error code (2), and 1 when trying again may help
/// 4   4  milliseconds to wait first
/// 8   8  the core's clock, Unix milliseconds
/// ```
///
/// A page of an inbox:
///
/// ```text
/// 0   1  3
/// 1   8  offset after which the page begins
/// 9   8  offset of the last entry of the inbox
/// 17  1  1: a gap follows
/// 18  16 first and last offset of the gap, 0 or 16 bytes
///     2  number of entries, each as [`put_entry`] writes it
/// ```
///
/// A page of a history:
///
/// ```text
/// 0   1  4, or 5 if a message has attributes
/// 1   16 conversation
/// 17  1  1 when there are more entries
/// 18  2  number of entries, each as in the frame HistoryBatch; after a 5, each with the length (2) of its attributes
///        and these
/// ```
pub fn put_answer(out: &mut Vec<u8>, answer: &Answer) {
    match answer {
        Answer::Attached(Attached { cursor, last, server_time, fingerprint }) => {
            out.push(kind::ATTACHED);
            [cursor.0, last.0, server_time.0].into_iter().for_each(|field| put_u64(out, field));
            out.push(u8::from(fingerprint.is_some()));
            out.extend(fingerprint.iter().flat_map(|fingerprint| fingerprint.0));
        }
        Answer::Refused { refusal, server_time } => {
            out.push(kind::REFUSED);
            put_code(out, refusal.code);
            put_u32(out, refusal.retry_after_ms);
            put_u64(out, server_time.0);
        }
        Answer::InboxPage(page) => {
            out.push(kind::INBOX_PAGE);
            [page.after.0, page.last.0].into_iter().for_each(|field| put_u64(out, field));
            out.push(u8::from(page.gap.is_some()));
            page.gap.iter().flat_map(|(first, last)| [first.0, last.0]).for_each(|field| put_u64(out, field));
            put_u16(out, page.entries.len() as u16);
            page.entries.iter().for_each(|entry| put_entry(out, entry));
        }
        Answer::HistoryPage(page) => {
            let has_attributes = page.entries.iter().any(|entry| entry.body.has_attributes());
            out.push(if has_attributes { kind::HISTORY_PAGE_WITH_ATTRIBUTES } else { kind::HISTORY_PAGE });
            out.extend_from_slice(&page.conversation.0);
            out.push(u8::from(page.more));
            put_u16(out, page.entries.len() as u16);
            for entry in &page.entries {
                read_history::put_entry(out, entry);
                if has_attributes {
                    put_long(out, &entry.body.attributes().encode());
                }
            }
        }
        answer => {
            out.push(kind::FRAME);
            encode_answer(ID, answer, out);
        }
    }
}

/// Reads an answer from a core, as `put_answer` has written it.
///
/// # Errors
/// [`DecodeError`] if the bytes are malformed or contain an invalid value.
pub fn read_answer(reader: &mut Reader<'_>) -> Result<Answer, DecodeError> {
    Ok(match reader.u8()? {
        kind::FRAME => match read_server_frame(reader)? {
            ServerFrame::Answer(_, answer) => answer,
            _ => return Err(DecodeError::Value),
        },
        kind::ATTACHED => Answer::Attached(Attached {
            cursor: reader.offset()?,
            last: reader.offset()?,
            server_time: reader.timestamp()?,
            fingerprint: if reader.flag()? { Some(Fingerprint(reader.array()?)) } else { None },
        }),
        kind::REFUSED => {
            let refusal = Refusal { code: read_code(reader)?, retry_after_ms: reader.u32()? };
            Answer::Refused { refusal, server_time: reader.timestamp()? }
        }
        kind::INBOX_PAGE => {
            let (after, last) = (reader.offset()?, reader.offset()?);
            let gap = if reader.flag()? { Some((reader.offset()?, reader.offset()?)) } else { None };
            let entries = reader.list(ENTRY_BYTES_MIN, |reader| read_entry(reader).map(Into::into))?;
            Answer::InboxPage(InboxPage { after, gap, entries, last })
        }
        layout @ (kind::HISTORY_PAGE | kind::HISTORY_PAGE_WITH_ATTRIBUTES) => {
            let (conversation, more) = (reader.conversation()?, reader.flag()?);
            let entries = reader.list(ENTRY_BYTES_MIN, |reader| {
                let mut entry = read_history::read_entry(reader)?;
                if layout == kind::HISTORY_PAGE_WITH_ATTRIBUTES {
                    finish_body(Reader::new(reader.long()?), &mut entry.body)?;
                }
                Ok(entry)
            })?;
            Answer::HistoryPage(HistoryPage { conversation, entries, more })
        }
        _ => return Err(DecodeError::Value),
    })
}

/// Appends an inbox entry for the link from core to edge: the frame that a client gets, then the name of the device
/// that sent the message. The edge needs the name to leave out the body for that device.
///
/// ```text
///     frame of the entry
/// 1   length of the device's name, d; 0 when the entry names none
/// d   device
/// ```
pub fn put_entry(out: &mut Vec<u8>, entry: &InboxEntry) {
    EntryEncoder::Whole(entry).encode(out);
    put_name(out, origin(entry).map_or(&[][..], DeviceId::as_bytes));
}

/// Reads an inbox entry from a core, as `put_entry` has written it.
///
/// # Errors
/// [`DecodeError`] if the bytes are malformed or contain an invalid value, or if only a newer version knows the kind of
/// entry.
pub fn read_entry(reader: &mut Reader<'_>) -> Result<InboxEntry, DecodeError> {
    let mut entry = match read_server_frame(reader)? {
        ServerFrame::Entry(Entry::Whole(entry)) => entry,
        ServerFrame::Entry(Entry::QueuedSent(sent)) => sent.into(),
        ServerFrame::Entry(Entry::QueuedRefused(refused)) => refused.into(),
        _ => return Err(DecodeError::Value),
    };
    let device = reader.name()?;
    if let (InboxItem::Message(message), false) = (&mut entry.item, device.is_empty()) {
        message.origin = Some(DeviceId::from_bytes(device).map_err(|_| DecodeError::Value)?);
    }
    Ok(entry)
}

/// Appends the frame that a client gets for a change of presence.
pub fn put_presence(out: &mut Vec<u8>, presence: &Presence) {
    presence::encode_push(presence, out);
}

/// Reads a change of a user's presence from a core, as `put_presence` has written it.
///
/// # Errors
/// [`DecodeError`] if the bytes are malformed or contain an invalid value.
pub fn read_presence(reader: &mut Reader<'_>) -> Result<Presence, DecodeError> {
    match read_server_frame(reader)? {
        ServerFrame::Presence(presence) => Ok(presence),
        _ => Err(DecodeError::Value),
    }
}

/// Appends the frame that a client gets for a typing notice.
pub fn put_typing(out: &mut Vec<u8>, typing: &Typing) {
    typing::encode_notice(typing, out);
}

/// Reads a typing notice from a core, as `put_typing` has written it.
///
/// # Errors
/// [`DecodeError`] if the bytes are malformed or contain an invalid value.
pub fn read_typing(reader: &mut Reader<'_>) -> Result<Typing, DecodeError> {
    match read_server_frame(reader)? {
        ServerFrame::TypingNotice(typing) => Ok(typing),
        _ => Err(DecodeError::Value),
    }
}

fn read_server_frame(reader: &mut Reader<'_>) -> Result<ServerFrame, DecodeError> {
    let (opcode, payload) = read_frame(reader)?;
    ServerFrame::decode(opcode, payload)
}

fn read_frame<'a>(reader: &mut Reader<'a>) -> Result<(u8, &'a [u8]), DecodeError> {
    Ok((reader.u8()?, reader.long()?))
}

/// Returns the device that sent the message in `entry`. `None` if the entry is not a message, or does not record the
/// device.
fn origin(entry: &InboxEntry) -> Option<&DeviceId> {
    match &entry.item {
        InboxItem::Message(message) => message.origin.as_ref(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::sync::Arc;

    use bytes::Bytes;
    use iris_types::{
        Body, BodyKind, ConversationId, HistoryEntry, InboxMessage, MessageId, Offset, Seq, Timestamp, UserId,
    };

    use super::*;

    fn entry(origin: Option<DeviceId>) -> InboxEntry {
        let from = UserId::new("alice").unwrap();
        let message = InboxMessage {
            conversation: ConversationId([1; 16]),
            seq: Seq(3),
            id: MessageId::from_parts(Timestamp(1), [2; 10]),
            with: from.clone().into(),
            from,
            origin,
            sent_at: Timestamp(4),
            body: Body::new(BodyKind::TEXT, Bytes::from_static(b"hi")).unwrap(),
        };
        InboxEntry { offset: Offset(5), item: InboxItem::Message(message) }
    }

    #[test]
    fn every_request_is_read_as_it_was_written() {
        for request in Request::samples() {
            let mut out = Vec::new();
            put_request(&mut out, &request);
            let mut reader = Reader::new(&out);
            assert_eq!(read_request(&mut reader), Ok(Ok(request)));
            assert_eq!(reader.finish(), Ok(()));
        }
    }

    #[test]
    fn request_of_a_newer_version_is_refused_alone() {
        let mut reader = Reader::new(&[0x7e, 0, 1, 9, 77]);
        assert_eq!(read_request(&mut reader), Ok(Err(ErrorCode::UnknownOpcode)));
        assert_eq!(reader.u8(), Ok(77));
    }

    #[test]
    fn answers_are_read_as_they_were_written() {
        let (own, other) = (entry(DeviceId::new("phone").ok()), entry(None));
        let (after, last) = (Offset(4), Offset(9));
        let InboxItem::Message(message) = &own.item else { unreachable!() };
        let InboxMessage { seq, id, from, sent_at, body, .. } = message.clone();
        let history = vec![HistoryEntry { seq, id, from, sent_at, body }];
        let attached = |fingerprint| Attached { cursor: after, last, server_time: Timestamp(7), fingerprint };
        let refusal = Refusal::after(ErrorCode::Busy, 200);
        let page = |gap, entries| Answer::InboxPage(InboxPage { after, gap, entries, last });
        let answers = [
            Answer::Attached(attached(None)),
            Answer::Attached(attached(Some(Fingerprint([1, 2, 3, 4])))),
            Answer::Refused { refusal, server_time: Timestamp(7) },
            page(None, Vec::new()),
            page(Some((Offset(5), Offset(6))), vec![Arc::new(own), Arc::new(other)]),
            Answer::HistoryPage(HistoryPage {
                conversation: ConversationId([1; 16]),
                entries: history,
                more: true,
            }),
            Answer::Done,
            Answer::Devices(Vec::new()),
        ];
        for answer in answers {
            let mut out = Vec::new();
            put_answer(&mut out, &answer);
            let mut reader = Reader::new(&out);
            assert_eq!(read_answer(&mut reader), Ok(answer));
            assert_eq!(reader.finish(), Ok(()));
        }
    }
}
