//! Events that only a deployment with several cells has.

use bytes::BufMut;
use iris_tables::{Table, Window};
use iris_types::{CellId, ConversationId, ErrorCode, MessageId, Seq};

use super::{Event, RowWriter, kind};
use crate::codec::{Malformed, Reader, put_varint};
use crate::rows::{self, MessageRow};

/// A fact about a conversation that has members in several cells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CellEvent {
    /// A group of which a user of this cell is or was a member is at home in `cell`.
    GroupHome { group: ConversationId, cell: CellId },
    /// Copy of a message of a conversation in another cell, to which inbox entries in this cell refer.
    Mirrored { conversation: ConversationId, seq: Seq, message: MessageRow },
    /// A conversation has refused a queued message, and refuses all further copies of it with the same `code`.
    Refused { conversation: ConversationId, id: MessageId, code: ErrorCode },
}

impl CellEvent {
    /// Returns the length of the message body in the event.
    pub(super) const fn body_bytes(&self) -> usize {
        if let Self::Mirrored { message, .. } = self { message.body.bytes().len() } else { 0 }
    }

    pub(super) fn rows(&self, put: &mut dyn RowWriter) {
        match self {
            Self::GroupHome { group, cell } => {
                put.put(
                    Table::Conversations,
                    Window::default(),
                    &rows::group_home_key(*group),
                    &cell.0.to_be_bytes(),
                );
            }
            Self::Mirrored { conversation, seq, message } => {
                let key = rows::message_key(*conversation, *seq);
                put.put(Table::Messages, Window::of(message.sent_at), &key, &message.encode());
            }
            Self::Refused { conversation, id, code } => {
                let key = rows::message_id_key(*id, *conversation);
                put.put(Table::MessageIds, Window::of(id.timestamp()), &key, &rows::refused_id_value(*code));
            }
        }
    }

    /// Appends the fields of the event, and returns its kind.
    pub(super) fn put(&self, bytes: &mut Vec<u8>) -> u8 {
        match self {
            Self::GroupHome { group, cell } => {
                bytes.put_slice(&group.0);
                bytes.put_u16(cell.0);
                kind::GROUP_HOME
            }
            Self::Mirrored { conversation, seq, message } => {
                bytes.put_slice(&conversation.0);
                put_varint(bytes, seq.0);
                bytes.put_slice(&message.encode());
                kind::MIRRORED
            }
            Self::Refused { conversation, id, code } => {
                bytes.put_slice(&conversation.0);
                bytes.put_slice(&id.to_bytes());
                bytes.put_u16(*code as u16);
                kind::REFUSED
            }
        }
    }

    pub(super) fn read(kind: u8, mut fields: Reader) -> Result<Self, Malformed> {
        let conversation = fields.conversation()?;
        let event = match kind {
            kind::GROUP_HOME => Self::GroupHome { group: conversation, cell: CellId(fields.u16()?) },
            kind::MIRRORED => Self::Mirrored {
                conversation,
                seq: fields.seq()?,
                message: MessageRow::decode(fields.rest())?,
            },
            _ => {
                let id = fields.message()?;
                let code = ErrorCode::from_number(fields.u16()?).ok_or(fields.malformed())?;
                Self::Refused { conversation, id, code }
            }
        };
        fields.end().map(|()| event)
    }
}

impl From<CellEvent> for Event {
    fn from(event: CellEvent) -> Self {
        Self::Cell(Box::new(event))
    }
}
