//! The rows that the events of messages and inbox entries write.

use iris_tables::{RowBatch, Table, Window};
use iris_types::{BodyKind, DeviceId, InboxItem, MembershipStatus, Offset, UserId};

use super::{Authorship, BorrowedEntry, GroupEntriesEvent, GroupEntry, MessageEvent};
use crate::codec::put_varint;
use crate::entry_body::{BodyReference, EntryBody, StoredMessage};
use crate::group::LastSent;
use crate::message_ids::IdKey;
use crate::rows::{self, ConversationListRow, ListRowKind};
use crate::{UserConversation, item};

/// Message bodies of at least this many bytes are not copied into a row. The row shares their memory, which costs less.
const SHARED_BYTES_MIN: usize = 1_024; // layout

impl MessageEvent {
    pub(super) fn put_rows(&self, batch: &mut RowBatch) {
        let none = Window::default();
        self.put_message_row(batch);
        let id_key = |bytes: &mut Vec<u8>| match self.id_key {
            IdKey::First => bytes.extend_from_slice(&rows::message_id_key_array(self.id, self.conversation)),
            IdKey::Author => {
                bytes.extend(rows::author_id_key(self.id, self.conversation, &self.authorship.author()));
            }
        };
        let id_window = Window::of(self.id.timestamp());
        batch.build(Table::MessageIds, id_window, id_key, |bytes| put_varint(bytes, self.seq.0));
        let head = |bytes: &mut Vec<u8>| match &self.authorship {
            Authorship::Direct { lower, higher, .. } => {
                rows::put_conversation_value(bytes, self.seq, lower, higher);
            }
            Authorship::Group { .. } => rows::put_group_head_value(bytes, self.seq),
        };
        batch.build(
            Table::Conversations,
            none,
            |bytes| rows::put_conversation_key(bytes, self.conversation),
            head,
        );
        if let Authorship::Group { author } = &self.authorship
            && self.body.kind() != BodyKind::CHANGE
            && !self.body.attributes().quiet
        {
            let sent = LastSent { seq: self.seq, delivered: 0, read: 0 };
            batch.build(
                Table::Conversations,
                none,
                |bytes| rows::put_last_sent_key(bytes, self.conversation, author.as_bytes()),
                |bytes| rows::put_last_sent_value(bytes, sent),
            );
        }
    }

    fn put_message_row(&self, batch: &mut RowBatch) {
        let window = Window::of(self.sent_at);
        let author = self.authorship.author();
        let key = |bytes: &mut Vec<u8>| rows::put_message_key(bytes, self.conversation, self.seq);
        let head = |bytes: &mut Vec<u8>| {
            rows::put_message_without_body(bytes, &author, self.id, self.sent_at, &self.body);
        };
        let body = self.body.bytes();
        if body.len() >= SHARED_BYTES_MIN {
            return batch.build_shared(Table::Messages, window, key, head, body);
        }
        batch.build(Table::Messages, window, key, |bytes| {
            head(bytes);
            bytes.extend_from_slice(body);
        });
    }
}

impl BorrowedEntry<'_> {
    pub(super) fn put_rows(&self, batch: &mut RowBatch) {
        if let InboxItem::Message(message) = self.item {
            let body = match &message.body {
                EntryBody::Copy(body) if self.omits_body => &EntryBody::Reference(BodyReference::to(body)),
                body => body,
            };
            put_message_entry(batch, (self.user, self.offset), message, body, message.origin.as_ref());
            return put_last_message_row(batch, self.user, message, MembershipStatus::Member);
        }
        batch.build(
            Table::Inbox,
            Window::of(self.item.at()),
            |bytes| rows::put_inbox_key(bytes, self.user, self.offset),
            |bytes| item::put(bytes, self.item),
        );
        put_last_offset(batch, self.user, self.offset);
    }
}

impl GroupEntriesEvent {
    pub(super) fn rows(&self, batch: &mut RowBatch) {
        let message = &self.message;
        for GroupEntry { offset, recipient } in &self.entries {
            let origin = recipient.origin.as_ref();
            put_message_entry(batch, (&recipient.user, *offset), message, &message.body, origin);
            put_last_message_row(batch, &recipient.user, message, recipient.standing);
            if recipient.is_joining {
                let is_own = recipient.user == message.from;
                let state = UserConversation::joined_at(message.seq, is_own);
                let key =
                    rows::list_key(&recipient.user, message.conversation, ListRowKind::UserConversation);
                batch.put(Table::ConversationLists, Window::default(), &key, &state.encode());
            }
        }
    }
}

/// Writes the inbox entry for a message, with `body` as its body. `origin` is the sending device in the author's own inbox, and
/// `None` in all others.
#[inline]
fn put_message_entry(
    batch: &mut RowBatch,
    (user, offset): (&UserId, Offset),
    message: &StoredMessage,
    body: &EntryBody,
    origin: Option<&DeviceId>,
) {
    let value = |bytes: &mut Vec<u8>| {
        item::put_message_without_body(bytes, message, origin);
        body.put(bytes);
    };
    batch.build(
        Table::Inbox,
        Window::of(message.sent_at),
        |bytes| rows::put_inbox_key(bytes, user, offset),
        value,
    );
    put_last_offset(batch, user, offset);
}

#[inline]
fn put_last_offset(batch: &mut RowBatch, user: &UserId, offset: Offset) {
    batch.build(
        Table::Users,
        Window::default(),
        |bytes| rows::put_last_offset_key(bytes, user),
        |bytes| put_varint(bytes, offset.0),
    );
}

#[inline]
fn put_last_message_row(
    batch: &mut RowBatch,
    user: &UserId,
    message: &StoredMessage,
    standing: MembershipStatus,
) {
    if message.body.attributes().quiet {
        return; // The user conversation records its seq.
    }
    batch.build(
        Table::ConversationLists,
        Window::default(),
        |bytes| rows::put_list_key(bytes, user, message.conversation, ListRowKind::LastMessage),
        |bytes| ConversationListRow::put_of(bytes, message, standing),
    );
}
