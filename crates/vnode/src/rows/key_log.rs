//! Rows of key logs: the end of each, the heads of key events, and the pieces of those that are longer than a head.

use bytes::{BufMut, Bytes};
use iris_types::keys::{KeyEvent, KeyEventKind};
use iris_types::limits::{KEY_EVENT_BYTES_MAX, KEY_EVENT_HEAD_BYTES_MAX};
use iris_types::{ConversationId, KeyEventNumber};

use super::build;
use crate::codec::{Malformed, Reader, put_date, put_name, put_sized, put_varint};
use crate::conversation::{KeyLog, KeyLogEnd};

/// Size in bytes of the pieces in which a key event is stored behind its head. All pieces of the longest range that a
/// client can request fit one page of rows.
pub const KEY_EVENT_PIECE_BYTES: usize = 16 * 1_024; // layout

/// Bytes that follow the conversation in a key of the table KeyEvents. They keep the heads of a conversation together,
/// so that a page of the key log reads no pieces.
const HEAD: u8 = 0;
const PIECE: u8 = 1;

#[must_use]
pub fn key_log_value(end: KeyLogEnd, hash: &[u8; 32]) -> Bytes {
    build(52, |bytes| {
        end.put(bytes);
        bytes.put_slice(hash);
    })
}

/// Reads the row with the end of a key log.
///
/// # Errors
/// [`Malformed`].
pub fn read_key_log(value: Bytes) -> Result<KeyLog, Malformed> {
    let mut reader = Reader::new(value, "key log row");
    let (end, hash) = (KeyLogEnd::read(&mut reader)?, reader.array()?);
    reader.end()?;
    Ok(KeyLog { end, committed: end, hash, floors: Bytes::new() })
}

#[must_use]
pub fn key_event_key(conversation: ConversationId, number: KeyEventNumber) -> Bytes {
    build(25, |bytes| {
        bytes.put_slice(&conversation.0);
        bytes.put_u8(HEAD);
        bytes.put_u64(number.0);
    })
}

/// Returns the conversation and the number in the key of a key event's head. `None` for any other key.
#[must_use]
pub fn split_key_event_key(key: &[u8]) -> Option<(ConversationId, KeyEventNumber)> {
    let (conversation, rest) = key.split_first_chunk()?;
    let number = rest.strip_prefix(&[HEAD])?.try_into().ok()?;
    Some((ConversationId(*conversation), KeyEventNumber(u64::from_be_bytes(number))))
}

/// Returns the key of a piece of a key event. It contains the hash, because a crash can leave the pieces of a key event
/// that was never appended, and another one then gets the number.
#[must_use]
pub fn key_event_piece_key(
    conversation: ConversationId,
    number: KeyEventNumber,
    hash: &[u8; 32],
    index: u16,
) -> Bytes {
    build(59, |bytes| {
        bytes.put_slice(&conversation.0);
        bytes.put_u8(PIECE);
        bytes.put_u64(number.0);
        bytes.put_slice(hash);
        bytes.put_u16(index);
    })
}

/// Returns the value of the row with a key event's head.
#[must_use]
pub fn key_event_value(event: &KeyEvent) -> Bytes {
    build(128 + event.head.len(), |bytes| {
        bytes.put_u8(event.kind.0);
        put_name(bytes, event.author.as_bytes());
        put_varint(bytes, event.seq.0);
        put_date(bytes, event.at);
        put_varint(bytes, event.length.into());
        bytes.put_slice(&event.hash);
        put_sized(bytes, &event.head);
    })
}

/// Reads the row with a key event's head.
///
/// # Errors
/// [`Malformed`].
pub fn read_key_event(key: &[u8], value: Bytes) -> Result<KeyEvent, Malformed> {
    let (_, number) = split_key_event_key(key).ok_or(Malformed("key of a key event"))?;
    read_key_event_value(number, value)
}

pub(crate) fn read_key_event_value(number: KeyEventNumber, value: Bytes) -> Result<KeyEvent, Malformed> {
    let mut reader = Reader::new(value, "key event row");
    let (kind, author, seq, at) = (KeyEventKind(reader.u8()?), reader.user()?, reader.seq()?, reader.date()?);
    let (length, hash, head) = (reader.count()?, reader.array()?, reader.sized()?);
    let whole = length as usize;
    if whole > KEY_EVENT_BYTES_MAX || head.len() != whole.min(KEY_EVENT_HEAD_BYTES_MAX) {
        return Err(reader.malformed());
    }
    reader.end()?;
    Ok(KeyEvent { number, kind, author, seq, at, length, hash, head })
}
