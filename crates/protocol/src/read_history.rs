//! The request ReadHistory, and the frames of its answer: a page of the messages of a conversation.

use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;
use iris_types::request::{HistoryFrom, HistoryPage, ReadHistory, RequestId};
use iris_types::{ConversationId, ErrorCode, HistoryEntry, Seq};

use crate::attributes::{finish_body, put_attributes};
use crate::frame::{opcode, put_frame};
use crate::payload::{Fields, Payload};
use crate::wire::{
    DecodeError, Reader, body_len, name_len, put_body, put_name, put_target, put_u16, put_u32, put_u64,
};

/// Fields of a ReadHistory frame.
///
/// ```text
/// 0    4  request
/// 4    t  target: length of the other member's name (1), other member; or a byte 0, group (16)
/// 4+t  1  0: the newest, 1: the newest before a seq, 2: the oldest after a seq
/// 5+t  8  that seq; 0 for the newest
/// 13+t 2  entries wanted, at least 1; the server may give fewer
///         tagged fields
/// ```
impl Payload for ReadHistory {
    fn put(&self, out: &mut Vec<u8>) {
        let (from, seq) = match self.from {
            HistoryFrom::Latest => (0, Seq::ZERO),
            HistoryFrom::Before(seq) => (1, seq),
            HistoryFrom::After(seq) => (2, seq),
        };
        put_target(out, &self.with);
        out.push(from);
        put_u64(out, seq.0);
        put_u16(out, self.limit);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let with = reader.target()?;
        let (from, seq, limit) = (reader.u8()?, reader.seq()?, reader.u16()?);
        let from = match from {
            0 => HistoryFrom::Latest,
            1 => HistoryFrom::Before(seq),
            2 => HistoryFrom::After(seq),
            _ => return Ok(Err(ErrorCode::BadFrame)),
        };
        if limit == 0 {
            return Ok(Err(ErrorCode::BadFrame));
        }
        Ok(with.check().map(|with| Self { with, from, limit }))
    }
}

/// A HistoryEntry frame: one message of a requested page of history. Version 2 of the protocol uses it only for
/// messages with attributes.
///
/// ```text
/// 0    4  request
/// 4    8  seq
/// 12   16 message id
/// 28   1  length of the sender's name, f
/// 29   f  sender
/// 29+f 8  time of the commit, Unix milliseconds
/// 37+f 1  kind of the body
/// 38+f 2  length of the body, b
/// 40+f b  body
///         tagged fields: 16 to 22 = attributes
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryItem {
    pub request: RequestId,
    pub entry: HistoryEntry,
}

/// A HistoryBatch frame: several messages of a requested page of history, in version 2 of the protocol.
///
/// ```text
/// 0  4  request
/// 4  2  number of entries, at least 1
/// 6     the entries, each as in HistoryEntry from seq on
///       tagged fields
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryBatch {
    pub request: RequestId,
    pub entries: Vec<HistoryEntry>,
}

/// A HistoryEnd frame: end of a requested page of history. The messages came in earlier frames, ascending by seq.
///
/// ```text
/// 0   4  request
/// 4   16 conversation
/// 20  1  1 when there are more entries in the direction asked for
/// 21     tagged fields
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HistoryEnd {
    pub request: RequestId,
    pub conversation: ConversationId,
    pub more: bool,
}

const ENTRY_BYTES_MIN: usize = 36;

/// Appends all frames of a page of history: the messages, and then HistoryEnd. The messages are in HistoryEntry frames
/// in protocol version 1, and in HistoryBatch frames in version 2 unless they have attributes.
pub(crate) fn encode_page(version: u8, request: RequestId, page: &HistoryPage, out: &mut Vec<u8>) {
    let mut entries = page.entries.as_slice();
    while let Some((first, after_first)) = entries.split_first() {
        entries = match split_fitting(entries).filter(|_| version > 1) {
            Some((fitting, rest)) => {
                encode_batch(request, fitting, out);
                rest
            }
            None => {
                encode_entry(request, first, out);
                after_first
            }
        };
    }
    HistoryEnd { request, conversation: page.conversation, more: page.more }.encode(out);
}

/// Splits `entries` into the leading messages that fit one HistoryBatch frame, and the rest. Returns `None` if
/// there are none, because the first message has attributes.
fn split_fitting(entries: &[HistoryEntry]) -> Option<(&[HistoryEntry], &[HistoryEntry])> {
    let mut bytes = 6;
    let count = entries
        .iter()
        .take_while(|entry| {
            bytes += entry_len(entry);
            bytes <= FRAME_PAYLOAD_BYTES_MAX && !entry.body.has_attributes()
        })
        .count();
    if count == 0 { None } else { entries.split_at_checked(count) }
}

fn encode_entry(request: RequestId, entry: &HistoryEntry, out: &mut Vec<u8>) {
    put_frame(out, opcode::HISTORY_ENTRY, |out| {
        put_u32(out, request.0);
        put_entry(out, entry);
        put_attributes(out, &entry.body);
    });
}

fn encode_batch(request: RequestId, entries: &[HistoryEntry], out: &mut Vec<u8>) {
    put_frame(out, opcode::HISTORY_BATCH, |out| {
        put_u32(out, request.0);
        put_u16(out, entries.len() as u16);
        entries.iter().for_each(|entry| put_entry(out, entry));
    });
}

fn entry_len(entry: &HistoryEntry) -> usize {
    32 + name_len(entry.from.as_bytes()) + body_len(&entry.body)
}

pub(crate) fn put_entry(out: &mut Vec<u8>, entry: &HistoryEntry) {
    put_u64(out, entry.seq.0);
    out.extend_from_slice(&entry.id.to_bytes());
    put_name(out, entry.from.as_bytes());
    put_u64(out, entry.sent_at.0);
    put_body(out, &entry.body);
}

pub(crate) fn read_entry(reader: &mut Reader<'_>) -> Result<HistoryEntry, DecodeError> {
    Ok(HistoryEntry {
        seq: reader.seq()?,
        id: reader.message_id()?,
        from: reader.user()?,
        sent_at: reader.timestamp()?,
        body: reader.checked_body()?,
    })
}

impl HistoryItem {
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        encode_entry(self.request, &self.entry, out);
    }

    pub(crate) fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let mut item = Self { request: reader.request()?, entry: read_entry(&mut reader)? };
        finish_body(reader, &mut item.entry.body)?;
        Ok(item)
    }
}

impl HistoryBatch {
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        encode_batch(self.request, &self.entries, out);
    }

    pub(crate) fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let batch = Self { request: reader.request()?, entries: reader.batch(ENTRY_BYTES_MIN, read_entry)? };
        reader.finish()?;
        Ok(batch)
    }
}

impl HistoryEnd {
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        put_frame(out, opcode::HISTORY_END, |out| {
            put_u32(out, self.request.0);
            out.extend_from_slice(&self.conversation.0);
            out.push(u8::from(self.more));
        });
    }

    pub(crate) fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let end =
            Self { request: reader.request()?, conversation: reader.conversation()?, more: reader.flag()? };
        reader.finish()?;
        Ok(end)
    }
}
