//! Events for parked forwards. A forward is parked if the rows of its recipient cannot be read. It is kept until they
//! can be read, or dropped if too many forwards are parked.

use bytes::{BufMut, Bytes};
use iris_tables::{RowBatch, Table, Window};
use iris_types::{ConversationId, InboxItem, MembershipStatus, Offset, Position, UserId, VnodeId};

use crate::UserConversation;
use crate::codec::{Malformed, Reader, put_name, put_sized, put_varint};
use crate::forward::Forward;
use crate::rows::{self, ConversationListRow, DUE, ListRowKind, PendingWork};

/// Event that parks a forward whose recipients' rows cannot be read now. A copy is stored for each recipient, to be
/// delivered later.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParkedEvent {
    pub source: VnodeId,
    pub position: Position,
    pub forward: Forward,
}

/// Event that ends the parking of a forward for one user. The forward was delivered in the same chunk if `dropped` is
/// `None`. Otherwise it was dropped, because too many were parked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnparkedEvent {
    pub user: UserId,
    pub source: VnodeId,
    pub position: Position,
    pub dropped: Option<Dropped>,
}

/// The data that is kept when a parked forward is dropped because too many are parked. For a message that is not quiet,
/// this is the row in the user's conversation list. For any other forward, nothing is kept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dropped {
    /// The dropped forward was a message. The user gets no inbox entry for it, but finds it in the conversation list
    /// and the history.
    Message {
        conversation: ConversationId,
        /// The message's row in the user's conversation list.
        list_row: Bytes,
        /// The user's encoded [`UserConversation`] if the user joins the group with this message, otherwise empty.
        user_conversation: Bytes,
    },
    Other,
}

/// Event that leaves a gap in a user's inbox, because parked forwards for the user were dropped. The inbox continues
/// after offset `up_to`, which has no entry. The user's devices see the gap, and then read the conversation list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedEvent {
    pub user: UserId,
    pub up_to: Offset,
}

impl ParkedEvent {
    pub(super) fn rows(&self, put: &mut RowBatch) {
        let (source, position) = (self.source, self.position);
        for (user, forward) in self.forward.per_user() {
            let key = PendingWork::Parked { user, source, position }.key();
            put.put(Table::Pending, Window::default(), &key, &forward.encode());
        }
    }

    pub(super) fn put(&self, bytes: &mut Vec<u8>) {
        put_source(bytes, self.source, self.position);
        put_sized(bytes, &self.forward.encode());
    }

    pub(super) fn read(mut fields: Reader) -> Result<Self, Malformed> {
        let (source, position) = (fields.vnode()?, fields.position()?);
        let forward = Forward::decode(fields.sized()?)?;
        fields.end()?;
        Ok(Self { source, position, forward })
    }
}

impl UnparkedEvent {
    pub(super) fn rows(&self, put: &mut RowBatch) {
        let none = Window::default();
        let (user, source, position) = (self.user.clone(), self.source, self.position);
        put.put(Table::Pending, none, &PendingWork::Parked { user, source, position }.key(), &[]);
        if self.dropped.is_some() {
            put.put(Table::Pending, none, &PendingWork::Dropped(self.user.clone()).key(), DUE);
        }
        if let Some(Dropped::Message { conversation, list_row, user_conversation }) = &self.dropped {
            put.put(
                Table::ConversationLists,
                none,
                &rows::list_key(&self.user, *conversation, ListRowKind::LastMessage),
                list_row,
            );
            if !user_conversation.is_empty() {
                put.put(
                    Table::ConversationLists,
                    none,
                    &rows::list_key(&self.user, *conversation, ListRowKind::UserConversation),
                    user_conversation,
                );
            }
        }
    }

    pub(super) fn put(&self, bytes: &mut Vec<u8>) {
        put_name(bytes, self.user.as_bytes());
        put_source(bytes, self.source, self.position);
        match &self.dropped {
            None => bytes.put_u8(0),
            Some(Dropped::Other) => bytes.put_u8(1),
            Some(Dropped::Message { conversation, list_row, user_conversation }) => {
                bytes.put_u8(2);
                bytes.put_slice(&conversation.0);
                put_sized(bytes, list_row);
                put_sized(bytes, user_conversation);
            }
        }
    }

    pub(super) fn read(mut fields: Reader) -> Result<Self, Malformed> {
        let (user, source, position) = (fields.user()?, fields.vnode()?, fields.position()?);
        let dropped = match fields.u8()? {
            0 => None,
            1 => Some(Dropped::Other),
            2 => {
                let (conversation, list_row) = (fields.conversation()?, fields.sized()?);
                Some(Dropped::Message { conversation, list_row, user_conversation: fields.sized()? })
            }
            _ => return Err(fields.malformed()),
        };
        fields.end()?;
        Ok(Self { user, source, position, dropped })
    }
}

impl Dropped {
    /// Returns what is kept of a parked forward when it is dropped. `forward` has to have a single recipient.
    #[must_use]
    pub fn of(forward: &Forward) -> Self {
        let (message, standing, user_conversation) = match forward {
            Forward::Entry { item: InboxItem::Message(message), .. } => {
                (message, MembershipStatus::Member, None)
            }
            Forward::Group { message, recipients } => {
                let recipient = recipients.first();
                let joining = recipient.filter(|one| one.is_joining);
                let user_conversation =
                    joining.map(|one| UserConversation::joined_at(message.seq, one.user == message.from));
                (message, recipient.map_or(MembershipStatus::Member, |one| one.standing), user_conversation)
            }
            _ => return Self::Other,
        };
        if message.body.attributes().quiet {
            return Self::Other;
        }
        Self::Message {
            conversation: message.conversation,
            list_row: ConversationListRow::of(message, standing).encode(),
            user_conversation: user_conversation.map_or_else(Bytes::new, |row| row.encode()),
        }
    }
}

impl SkippedEvent {
    pub(super) fn rows(&self, put: &mut RowBatch) {
        let (none, value) = (Window::default(), rows::offset_value(self.up_to));
        put.put(Table::Users, none, &rows::last_offset_key(&self.user), &value);
        put.put(Table::Users, none, &rows::trimmed_key(self.user.as_bytes()), &value);
        put.put(Table::Pending, none, &PendingWork::Dropped(self.user.clone()).key(), &[]);
    }

    pub(super) fn put(&self, bytes: &mut Vec<u8>) {
        put_name(bytes, self.user.as_bytes());
        put_varint(bytes, self.up_to.0);
    }

    pub(super) fn read(mut fields: Reader) -> Result<Self, Malformed> {
        let (user, up_to) = (fields.user()?, fields.offset()?);
        fields.end()?;
        Ok(Self { user, up_to })
    }
}

fn put_source(bytes: &mut Vec<u8>, source: VnodeId, position: Position) {
    bytes.put_u16(source.0);
    put_varint(bytes, position.0);
}
