//! The requests SendMessage and SendBatch, with which clients send messages, and the answers Sent, Accepted and Queued.

use bytes::Bytes;
use iris_types::request::{RequestId, SendMessage, Sent};
use iris_types::{Body, BodyKind, Durability, ErrorCode, MessageId, Offset};

use crate::attributes::{put_attributes, read_attributes};
use crate::frame::{opcode, put_frame};
use crate::payload::{Fields, Payload};
use crate::wire::{
    DecodeError, RawTarget, Reader, body_len, message_id, put_body, put_target, put_u16, put_u32, put_u64,
    refused, target_len,
};

/// Number of the tagged field with a durability, in SendMessage, SendBatch and Sent. The field has one byte, and is left
/// out for `quorum`.
const TAG_DURABILITY: u8 = 1;
const BEST_EFFORT: u8 = 1;
const GUARANTEED: u8 = 2;

/// Fields of a SendMessage frame. An item of SendBatch has the same layout, without tagged fields.
///
/// ```text
/// 0      4  request
/// 4      16 message id: a UUID version 7
/// 20     1  1 when a predecessor follows, else 0
/// 21     16 the predecessor's message id, p = 16 or 0 bytes
/// 21+p   t  target: length of the recipient's name (1), recipient; or a byte 0, group (16)
/// 21+p+t 1  kind of the body; 1 is text, 2 encrypted; 0, which only the server writes, and local kinds are refused
/// 22+p+t 2  length of the body, b
/// 24+p+t b  body
///           tagged fields: 1 = durability (1 byte): 1 best effort, 2 guaranteed; 16 to 23 = attributes
/// ```
impl Payload for SendMessage {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.id.to_bytes());
        match self.previous {
            Some(previous) => {
                out.push(1);
                out.extend_from_slice(&previous.to_bytes());
            }
            None => out.push(0),
        }
        put_target(out, &self.to);
        put_body(out, &self.body);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let id = reader.array()?;
        let previous = if reader.flag()? { Some(reader.array()?) } else { None };
        let (to, (kind, body)) = (reader.target()?, reader.body()?);
        Ok(check(id, previous, to, kind, body))
    }
}

fn check(
    id: [u8; 16],
    previous: Option<[u8; 16]>,
    to: RawTarget<'_>,
    kind: BodyKind,
    body: &[u8],
) -> Result<SendMessage, ErrorCode> {
    let (id, previous) = (message_id(id)?, previous.map(message_id).transpose()?);
    let to = to.check()?;
    if kind.is_local() {
        return Err(ErrorCode::InvalidBody);
    }
    Ok(SendMessage {
        id,
        previous,
        to,
        body: Body::new(kind, Bytes::copy_from_slice(body)).map_err(|_| ErrorCode::InvalidBody)?,
        durability: Durability::Quorum,
    })
}

/// Appends a SendMessage frame.
pub(crate) fn encode(request: RequestId, message: &SendMessage, out: &mut Vec<u8>) {
    put_frame(out, opcode::SEND_MESSAGE, |out| {
        put_send(out, request, message);
        put_durability(out, message.durability);
        put_attributes(out, &message.body);
    });
}

/// Reads the payload of a SendMessage frame.
pub(crate) fn decode(payload: &[u8]) -> Result<(RequestId, SendMessage), DecodeError> {
    let mut reader = Reader::new(payload);
    let (request, mut send) = (reader.request()?, SendMessage::read(&mut reader)?);
    if !reader.is_empty() {
        set_durability(&mut send, read_durability(reader.clone())?);
        let attributes = read_attributes(reader)?.ok().filter(|attributes| attributes.check().is_ok());
        send = send.and_then(|send| {
            let body = send.body.with_attributes(attributes.ok_or(ErrorCode::InvalidBody)?);
            Ok(SendMessage { body, ..send })
        });
    }
    send.and_then(check_kind).map(|send| (request, send)).map_err(|code| refused(request, code))
}

/// Refuses the kind that only the server writes, except for a well-formed statement that takes a message back.
fn check_kind(send: SendMessage) -> Result<SendMessage, ErrorCode> {
    let is_special = send.body.kind() == BodyKind::CHANGE || send.body.attributes().take_back.is_some();
    if is_special && send.body.as_take_back().is_none() { Err(ErrorCode::InvalidBody) } else { Ok(send) }
}

fn put_durability(out: &mut Vec<u8>, durability: Durability) {
    match durability {
        Durability::BestEffort => out.extend_from_slice(&[TAG_DURABILITY, 0, 1, BEST_EFFORT]),
        Durability::Quorum => {}
        Durability::Guaranteed => out.extend_from_slice(&[TAG_DURABILITY, 0, 1, GUARANTEED]),
    }
}

/// Reads the tagged fields at the end of a frame, and returns the durability that they name. Returns `None` for a
/// durability that this version does not know.
fn read_durability(reader: Reader<'_>) -> Result<Option<Durability>, DecodeError> {
    let mut durability = Some(Durability::Quorum);
    reader.finish_with(|tag, bytes| {
        durability = match (tag, bytes) {
            (TAG_DURABILITY, [BEST_EFFORT]) => Some(Durability::BestEffort),
            (TAG_DURABILITY, [GUARANTEED]) => Some(Durability::Guaranteed),
            (TAG_DURABILITY, [_]) => None,
            (TAG_DURABILITY, _) => return Err(DecodeError::Value),
            _ => durability,
        };
        Ok(())
    })?;
    Ok(durability)
}

/// Gives a valid message its durability. An unknown durability refuses the message, because the server cannot promise it.
fn set_durability(send: &mut Result<SendMessage, ErrorCode>, durability: Option<Durability>) {
    match (send.as_mut(), durability) {
        (Ok(send), Some(durability)) => send.durability = durability,
        (Ok(_), None) => *send = Err(ErrorCode::BadFrame),
        (Err(_), _) => {}
    }
}

/// An item of a SendBatch frame: its request id, and either the message or the error code with which the server refuses
/// it as invalid.
pub type BatchedSend = (RequestId, Result<SendMessage, ErrorCode>);

const SEND_BYTES_MIN: usize = 25;

/// Appends a SendBatch frame: the number of items (2 bytes), then the items. Items that hold an error code instead of a
/// message are left out. The caller has to check that the frame does not exceed the maximum size.
///
/// The frame has one durability for all items: the greatest that one of them asks for. It has no attributes.
pub(crate) fn encode_batch(items: &[BatchedSend], out: &mut Vec<u8>) {
    let sends = || items.iter().filter_map(|(request, send)| Some((*request, send.as_ref().ok()?)));
    put_frame(out, opcode::SEND_BATCH, |out| {
        put_u16(out, sends().count() as u16);
        sends().for_each(|(request, send)| put_send(out, request, send));
        put_durability(out, sends().map(|(_, send)| send.durability).max().unwrap_or_default());
    });
}

/// Decodes the payload of a SendBatch frame. A malformed payload fails as a whole. A message with an invalid value
/// becomes an error code in its own item, and does not affect the others.
pub(crate) fn decode_batch(payload: &[u8]) -> Result<Vec<BatchedSend>, DecodeError> {
    let mut reader = Reader::new(payload);
    let mut items = reader.batch(SEND_BYTES_MIN, |reader| {
        Ok((reader.request()?, SendMessage::read(reader)?.and_then(check_kind)))
    })?;
    let durability = read_durability(reader)?;
    if durability != Some(Durability::Quorum) {
        items.iter_mut().for_each(|(_, send)| set_durability(send, durability));
    }
    Ok(items)
}

/// Returns the number of bytes that [`put_send`] appends.
pub(crate) fn send_len(message: &SendMessage) -> usize {
    let previous = if message.previous.is_some() { 16 } else { 0 };
    21 + previous + target_len(&message.to) + body_len(&message.body)
}

/// Appends a request id and a message: the payload of a SendMessage frame, or one item of a SendBatch frame.
pub(crate) fn put_send(out: &mut Vec<u8>, request: RequestId, message: &SendMessage) {
    put_u32(out, request.0);
    message.put(out);
}

/// Fields of a Sent frame, the answer to a message once it is durable. An item of Batch has the same layout, without
/// tagged fields.
///
/// ```text
/// 0   4  request
/// 4   16 message id
/// 20  16 conversation
/// 36  8  seq: the message's place in the conversation
/// 44  8  time at which the server accepted the message, Unix milliseconds
/// 52  8  offset of the message in the sender's own inbox, or 0: then the device gets that entry by push or sync
/// 60     tagged fields: 1 = durability (1 byte): 2 guaranteed
/// ```
impl Payload for Sent {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.id.to_bytes());
        out.extend_from_slice(&self.conversation.0);
        put_u64(out, self.seq.0);
        put_u64(out, self.sent_at.0);
        put_u64(out, self.offset.unwrap_or(Offset::ZERO).0);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        read_sent(reader).map(Ok)
    }
}

/// Number of bytes that [`put_sent`] appends.
pub(crate) const SENT_BYTES: usize = 60;

/// Appends the answer Sent as an item of a Batch frame. The caller must already have written the item's kind byte.
pub(crate) fn put_sent(out: &mut Vec<u8>, request: RequestId, sent: &Sent) {
    put_u32(out, request.0);
    sent.put(out);
}

pub(crate) fn read_sent(reader: &mut Reader<'_>) -> Result<Sent, DecodeError> {
    Ok(Sent {
        id: reader.message_id()?,
        conversation: reader.conversation()?,
        seq: reader.seq()?,
        sent_at: reader.timestamp()?,
        offset: Some(reader.offset()?).filter(|offset| *offset != Offset::ZERO),
        durability: Durability::Quorum,
    })
}

/// Appends a Sent frame.
pub(crate) fn encode_sent(request: RequestId, sent: &Sent, out: &mut Vec<u8>) {
    put_frame(out, opcode::SENT, |out| {
        put_sent(out, request, sent);
        put_durability(out, sent.durability);
    });
}

/// Reads the payload of a Sent frame. A durability of a later version counts as `quorum`, which every Sent promises.
pub(crate) fn decode_sent(payload: &[u8]) -> Result<(RequestId, Sent), DecodeError> {
    let mut reader = Reader::new(payload);
    let (request, sent) = (reader.request()?, read_sent(&mut reader)?);
    match read_durability(reader)?.unwrap_or_default() {
        Durability::BestEffort => Err(DecodeError::Value),
        durability => Ok((request, Sent { durability, ..sent })),
    }
}

/// Fields of the frames Accepted and Queued, the answers to a message that is not committed in its conversation yet.
///
/// ```text
/// 0   4  request
/// 4   16 message id
/// 20     tagged fields
/// ```
impl Payload for MessageId {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.to_bytes());
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        reader.message_id().map(Ok)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use iris_types::request::Request;
    use iris_types::{ConversationId, Target, Timestamp};

    use super::*;
    use crate::ClientFrame;
    use crate::wire::put_name;

    fn payload(id: u8, to: &[u8], kind: u8, body: &[u8]) -> Vec<u8> {
        let mut id_bytes = MessageId::from_parts(Timestamp(5), [1; 10]).to_bytes();
        id_bytes[6] = id;
        let mut out = vec![0, 0, 0, 9];
        out.extend_from_slice(&id_bytes);
        out.push(0);
        put_name(&mut out, to);
        out.push(kind);
        put_u16(&mut out, body.len() as u16);
        out.extend_from_slice(body);
        out
    }

    fn decode(payload: &[u8]) -> Result<SendMessage, DecodeError> {
        match ClientFrame::decode(opcode::SEND_MESSAGE, payload)? {
            ClientFrame::Request(RequestId(9), Request::SendMessage(send)) => Ok(send),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn broken_rule_refuses_only_its_request() {
        let check = |payload: &[u8], code| {
            assert_eq!(decode(payload), Err(refused(RequestId(9), code)));
        };
        check(&payload(0x41, b"bob", 1, b"hi"), ErrorCode::InvalidId);
        check(&payload(0x71, b"b b", 1, b"hi"), ErrorCode::InvalidName);
        check(&payload(0x71, &[b'b'; 65], 1, b"hi"), ErrorCode::InvalidName);
        check(&payload(0x71, b"bob", 1, b""), ErrorCode::InvalidBody);
        check(&payload(0x71, b"bob", 1, b"h\xff"), ErrorCode::InvalidBody);
        check(&payload(0x71, b"bob", 9, &[0; 32_769]), ErrorCode::InvalidBody);
        check(&payload(0x71, b"bob", 2, &[0; 36_865]), ErrorCode::InvalidBody);
        check(&payload(0x71, b"bob", 240, b"hi"), ErrorCode::InvalidBody);
        check(&payload(0x71, b"bob", 254, b"hi"), ErrorCode::InvalidBody);
        assert!(decode(&payload(0x71, b"bob", 2, &[0; 36_864])).is_ok());
        check(&payload(0x71, b"bob", 0, &[4]), ErrorCode::InvalidBody);
        assert!(decode(&payload(0x71, b"bob", 2, b"h\xff")).is_ok());
    }

    #[test]
    fn batch_refuses_items_one_by_one_and_layouts_as_a_whole() {
        let (good, bad) = (payload(0x71, b"bob", 1, b"hi"), payload(0x71, b"bob", 1, b"\xff"));
        let batch = [&[0, 3][..], &good, &bad, &good].concat();
        let items = decode_batch(&batch).unwrap();
        assert_eq!(items.iter().map(|(_, send)| send.is_ok()).collect::<Vec<_>>(), [true, false, true]);
        assert_eq!(decode_batch(&batch[..batch.len() - 1]), Err(DecodeError::Truncated));
    }

    #[test]
    fn tagged_field_gives_a_message_or_a_whole_batch_its_durability() {
        let send = payload(0x71, b"bob", 1, b"hi");
        for (tagged, expected) in [
            (&[][..], Ok(Durability::Quorum)),
            (&[1, 0, 1, 1], Ok(Durability::BestEffort)),
            (&[1, 0, 1, 2, 9, 0, 0], Ok(Durability::Guaranteed)),
            (&[1, 0, 1, 0], Err(ErrorCode::BadFrame)),
            (&[1, 0, 1, 3], Err(ErrorCode::BadFrame)),
        ] {
            let alone = decode(&[&send, tagged].concat()).map(|send| send.durability);
            assert_eq!(alone, expected.map_err(|code| refused(RequestId(9), code)));
            let batch = decode_batch(&[&[0, 2][..], &send, &send, tagged].concat()).unwrap();
            let batch: Vec<_> = batch.into_iter().map(|(_, send)| send.map(|send| send.durability)).collect();
            assert_eq!(batch, [expected; 2]);
        }
        assert_eq!(decode(&[&send[..], &[1, 0, 2, 2, 2]].concat()), Err(DecodeError::Value));
    }

    #[test]
    fn length_of_a_send_is_known_beforehand() {
        let message = decode(&payload(0x71, b"bob", 1, b"hi")).unwrap();
        for previous in [None, Some(MessageId::from_parts(Timestamp(1), [3; 10]))] {
            for to in [message.to.clone(), Target::Group(ConversationId([7; 16]))] {
                let message = SendMessage { previous, to, ..message.clone() };
                let mut out = Vec::new();
                put_send(&mut out, RequestId(9), &message);
                assert_eq!(out.len(), send_len(&message));
                assert_eq!(decode(&out), Ok(message));
            }
        }
    }
}
