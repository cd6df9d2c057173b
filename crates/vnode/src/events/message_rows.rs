//! The rows that the events of messages and inbox entries write.

use iris_tables::{Table, Window};
use iris_types::{BodyKind, DeviceId, InboxItem, MembershipStatus, Offset, UserId};

use super::{Authorship, EntryEvent, GroupEntriesEvent, GroupEntry, MessageEvent, RowWriter};
use crate::codec::put_varint;
use crate::entry_body::{BodyReference, EntryBody, StoredMessage};
use crate::group::LastSent;
use crate::message_ids::IdKey;
use crate::rows::{self, ConversationListRow, ListRowKind, RowBuffer};
use crate::{UserConversation, item};

impl MessageEvent {
    pub(super) fn rows(&self, put: &mut dyn RowWriter, row: &mut RowBuffer) {
        let (none, author) = (Window::default(), self.authorship.author());
        row.key(|bytes| rows::put_message_key(bytes, self.conversation, self.seq));
        row.value(|bytes| rows::put_message_without_body(bytes, &author, self.id, self.sent_at, &self.body));
        row.write_with_body(&self.body, put, Table::Messages, Window::of(self.sent_at));
        row.key(|bytes| match self.id_key {
            IdKey::First => bytes.extend_from_slice(&rows::message_id_key_array(self.id, self.conversation)),
            IdKey::Author => bytes.extend(rows::author_id_key(self.id, self.conversation, &author)),
        });
        row.value(|bytes| put_varint(bytes, self.seq.0));
        row.write_to(put, Table::MessageIds, Window::of(self.id.timestamp()));
        row.key(|bytes| rows::put_conversation_key(bytes, self.conversation));
        row.value(|bytes| match &self.authorship {
            Authorship::Direct { lower, higher, .. } => {
                rows::put_conversation_value(bytes, self.seq, lower, higher);
            }
            Authorship::Group { .. } => rows::put_group_head_value(bytes, self.seq),
        });
        row.write_to(put, Table::Conversations, none);
        if let Authorship::Group { author } = &self.authorship
            && self.body.kind() != BodyKind::CHANGE
            && !self.body.attributes().quiet
        {
            let sent = LastSent { seq: self.seq, delivered: 0, read: 0 };
            row.key(|bytes| rows::put_last_sent_key(bytes, self.conversation, author.as_bytes()));
            row.value(|bytes| rows::put_last_sent_value(bytes, sent));
            row.write_to(put, Table::Conversations, none);
        }
    }
}

impl EntryEvent {
    pub(super) fn rows(&self, put: &mut dyn RowWriter, row: &mut RowBuffer) {
        if let InboxItem::Message(message) = &self.item {
            let body = match &message.body {
                EntryBody::Copy(body) if self.omits_body => &EntryBody::Reference(BodyReference::to(body)),
                body => body,
            };
            put_message_entry(put, row, (&self.user, self.offset), message, body, message.origin.as_ref());
            return put_last_message_row(put, row, &self.user, message, MembershipStatus::Member);
        }
        row.key(|bytes| rows::put_inbox_key(bytes, &self.user, self.offset));
        row.value(|bytes| item::put(bytes, &self.item));
        row.write_to(put, Table::Inbox, Window::of(self.item.at()));
        put_last_offset(put, row, &self.user, self.offset);
    }
}

impl GroupEntriesEvent {
    pub(super) fn rows(&self, put: &mut dyn RowWriter, row: &mut RowBuffer) {
        for GroupEntry { offset, recipient } in &self.entries {
            let origin = recipient.origin.as_ref();
            put_message_entry(
                put,
                row,
                (&recipient.user, *offset),
                &self.message,
                &self.message.body,
                origin,
            );
            put_last_message_row(put, row, &recipient.user, &self.message, recipient.standing);
            if recipient.is_joining {
                let is_own = recipient.user == self.message.from;
                let state = UserConversation::joined_at(self.message.seq, is_own);
                let key =
                    rows::list_key(&recipient.user, self.message.conversation, ListRowKind::UserConversation);
                put.put(Table::ConversationLists, Window::default(), &key, &state.encode());
            }
        }
    }
}

/// Writes the inbox entry for a message, with `body` as its body. `origin` is the sending device in the author's own inbox, and
/// `None` in all others.
fn put_message_entry(
    put: &mut dyn RowWriter,
    row: &mut RowBuffer,
    (user, offset): (&UserId, Offset),
    message: &StoredMessage,
    body: &EntryBody,
    origin: Option<&DeviceId>,
) {
    row.key(|bytes| rows::put_inbox_key(bytes, user, offset));
    row.value(|bytes| {
        item::put_message_without_body(bytes, message, origin);
        body.put(bytes);
    });
    row.write_to(put, Table::Inbox, Window::of(message.sent_at));
    put_last_offset(put, row, user, offset);
}

fn put_last_offset(put: &mut dyn RowWriter, row: &mut RowBuffer, user: &UserId, offset: Offset) {
    row.key(|bytes| rows::put_last_offset_key(bytes, user));
    row.value(|bytes| put_varint(bytes, offset.0));
    row.write_to(put, Table::Users, Window::default());
}

fn put_last_message_row(
    put: &mut dyn RowWriter,
    row: &mut RowBuffer,
    user: &UserId,
    message: &StoredMessage,
    standing: MembershipStatus,
) {
    if message.body.attributes().quiet {
        return; // The user conversation records its seq.
    }
    row.key(|bytes| rows::put_list_key(bytes, user, message.conversation, ListRowKind::LastMessage));
    row.value(|bytes| ConversationListRow::of(message, standing).put(bytes));
    row.write_to(put, Table::ConversationLists, Window::default());
}
