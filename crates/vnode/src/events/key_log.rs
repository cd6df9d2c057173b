//! Events of a conversation's key log.

use bytes::{BufMut, Bytes};
use iris_tables::{RowBatch, Table, Window};
use iris_types::keys::KeyEvent;
use iris_types::{ConversationId, KeyEventNumber, Timestamp};

use super::kind;
use crate::codec::{Malformed, Reader, put_date, put_sized, put_varint};
use crate::conversation::KeyLogEnd;
use crate::rows;

/// Event that stores a key event, a piece of one, or the floors that follow from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyLogEvent {
    /// Appends a key event whose pieces, if it has any, were committed before or with it. `created` is the last key
    /// event that has created an MLS group, which may be this one.
    Appended {
        conversation: ConversationId,
        created: KeyEventNumber,
        event: KeyEvent,
    },
    Piece(KeyEventPiece),
    Floors {
        conversation: ConversationId,
        floors: Bytes,
    },
}

/// A piece of the bytes behind the head of a key event. Nobody reads it before its key event is appended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyEventPiece {
    pub conversation: ConversationId,
    pub number: KeyEventNumber,
    /// SHA-256 of the whole key event.
    pub hash: [u8; 32],
    pub index: u16,
    pub at: Timestamp,
    pub bytes: Bytes,
}

impl KeyLogEvent {
    /// Returns the number of the key event's bytes that this event stores.
    pub(super) fn stored_bytes(&self) -> usize {
        match self {
            Self::Appended { event, .. } => event.head.len(),
            Self::Piece(piece) => piece.bytes.len(),
            Self::Floors { floors, .. } => floors.len(),
        }
    }

    pub(super) fn rows(&self, put: &mut RowBatch) {
        match self {
            Self::Appended { conversation, created, event } => {
                let key = rows::key_event_key(*conversation, event.number);
                put.put(Table::KeyEvents, Window::of(event.at), &key, &rows::key_event_value(event));
                let value =
                    rows::key_log_value(KeyLogEnd { last: event.number, created: *created }, &event.hash);
                put.put(Table::Conversations, Window::default(), &rows::key_log_key(*conversation), &value);
            }
            Self::Piece(KeyEventPiece { conversation, number, hash, index, at, bytes }) => {
                let key = rows::key_event_piece_key(*conversation, *number, hash, *index);
                put.put(Table::KeyEvents, Window::of(*at), &key, bytes);
            }
            Self::Floors { conversation, floors } => {
                put.put(Table::Conversations, Window::default(), &rows::floors_key(*conversation), floors);
            }
        }
    }

    /// Writes the fields of the event and returns its kind.
    pub(super) fn put(&self, into: &mut Vec<u8>) -> u8 {
        match self {
            Self::Appended { conversation, created, event } => {
                into.put_slice(&conversation.0);
                KeyLogEnd { last: event.number, created: *created }.put(into);
                into.put_slice(&rows::key_event_value(event));
                kind::KEY_EVENT
            }
            Self::Piece(KeyEventPiece { conversation, number, hash, index, at, bytes }) => {
                into.put_slice(&conversation.0);
                put_varint(into, number.0);
                into.put_slice(hash);
                into.put_u16(*index);
                put_date(into, *at);
                put_sized(into, bytes);
                kind::KEY_EVENT_PIECE
            }
            Self::Floors { conversation, floors } => {
                into.put_slice(&conversation.0);
                put_sized(into, floors);
                kind::FLOORS
            }
        }
    }

    pub(super) fn read_appended(mut fields: Reader) -> Result<Self, Malformed> {
        let (conversation, KeyLogEnd { last, created }) =
            (fields.conversation()?, KeyLogEnd::read(&mut fields)?);
        Ok(Self::Appended { conversation, created, event: rows::read_key_event_value(last, fields.rest())? })
    }

    pub(super) fn read_floors(mut fields: Reader) -> Result<Self, Malformed> {
        let event = Self::Floors { conversation: fields.conversation()?, floors: fields.sized()? };
        fields.end().map(|()| event)
    }

    pub(super) fn read_piece(mut fields: Reader) -> Result<Self, Malformed> {
        let (conversation, number) = (fields.conversation()?, KeyEventNumber(fields.varint()?));
        let (hash, index, at, bytes) = (fields.array()?, fields.u16()?, fields.date()?, fields.sized()?);
        fields.end()?;
        Ok(Self::Piece(KeyEventPiece { conversation, number, hash, index, at, bytes }))
    }
}
