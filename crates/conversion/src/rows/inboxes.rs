//! Inbox entries, and conversation lists.

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{
    ConversationState, ConversationTitle, Flags, GroupReceipt, InboxItem, MembershipStatus, Preview, Receipt,
    Seq, Timestamp, UserId,
};
use iris_vnode::codec::{Reader, put_varint};
use iris_vnode::rows::{self, ConversationListRow, LastMessage, ListRowKind};
use iris_vnode::{EntryBody, Malformed, StoredItem, StoredMessage, UserConversation, item, settings};

use super::messages::read_body;
use super::{read_marks, user};
use crate::ConversionError;
use crate::kinds::Kinds;
use crate::new_store::VnodeWriter;

/// Converts an inbox entry, whose key stays. The entry keeps its copy of a message's body.
pub(super) fn convert_entry(
    key: &[u8],
    value: Bytes,
    kinds: &Kinds,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let (owner, _) = rows::split_inbox_key(key).ok_or(Malformed("key of an inbox entry"))?;
    let entry = read_item(Reader::new(value, "inbox entry"), &user(owner)?, kinds)?;
    to.put_dated(Table::Inbox, entry.at(), key, &item::encode(&entry))
}

/// Reads an item of the inbox of `owner`: kind 1, then:
///
/// 1. direct message: conversation 16, seq 8, id 16, sent-at 8, own 1, other user, origin device, body
/// 2. group message: conversation 16, seq 8, id 16, sent-at 8, author, title, origin device, body
/// 3. receipt: conversation 16, user, receipt markers, at 8
/// 4. group receipt: group 16, seq 8, delivered 4, read 4, members 4, receipt markers of all members, at 8
/// 5. conversation state: conversation 16, read 8, unread 8, flags 1, at 8
/// 6. settings: 3 bytes as today, at 8
pub(super) fn read_item(mut reader: Reader, owner: &UserId, kinds: &Kinds) -> Result<StoredItem, Malformed> {
    let item = match reader.u8()? {
        1 => InboxItem::Message(read_message(&mut reader, Some(owner), kinds)?),
        2 => InboxItem::Message(read_message(&mut reader, None, kinds)?),
        3 => InboxItem::Receipt(Receipt {
            conversation: reader.conversation()?,
            user: reader.user()?,
            marks: read_marks(&mut reader)?,
            at: Timestamp(reader.u64()?),
        }),
        4 => InboxItem::GroupReceipt(GroupReceipt {
            group: reader.conversation()?,
            seq: Seq(reader.u64()?),
            delivered: reader.u32()?,
            read: reader.u32()?,
            members: reader.u32()?,
            all_members: read_marks(&mut reader)?,
            at: Timestamp(reader.u64()?),
        }),
        5 => InboxItem::State(ConversationState {
            conversation: reader.conversation()?,
            read: Seq(reader.u64()?),
            unread: reader.u64()?,
            flags: Flags::from_bits(reader.u8()?).ok_or(reader.malformed())?,
            at: Timestamp(reader.u64()?),
        }),
        6 => InboxItem::Settings(settings::decode(reader.bytes(3)?)?.0, Timestamp(reader.u64()?)),
        _ => return Err(reader.malformed()),
    };
    reader.end()?;
    Ok(item)
}

/// Reads the message of an item. `owner` is the user of the inbox for a direct message, and `None` for a group message.
pub(super) fn read_message(
    reader: &mut Reader,
    owner: Option<&UserId>,
    kinds: &Kinds,
) -> Result<StoredMessage, Malformed> {
    let conversation = reader.conversation()?;
    let seq = Seq(reader.u64()?);
    let id = reader.message()?;
    let sent_at = Timestamp(reader.u64()?);
    let (from, with) = match owner {
        None => (reader.user()?, ConversationTitle::Group(reader.title()?)),
        Some(owner) => {
            let is_own = reader.flag()?;
            let other = reader.user()?;
            (if is_own { owner.clone() } else { other.clone() }, ConversationTitle::User(other))
        }
    };
    let origin = reader.optional_device()?;
    let body = EntryBody::Copy(read_body(reader, kinds)?);
    Ok(StoredMessage { conversation, seq, id, from, with, origin, sent_at, body })
}

/// Converts a row of a conversation list. `key` is the old key without its first letter, which is the new key.
pub(super) fn convert_list_row(
    key: &[u8],
    value: Reader,
    kinds: &Kinds,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let value = match rows::split_list_key(key).ok_or(Malformed("key of a conversation list"))? {
        (_, _, ListRowKind::LastMessage) => read_last_message(value, kinds)?.encode(),
        (_, _, ListRowKind::UserConversation) => read_user_conversation(value)?.encode(),
    };
    to.put(Table::ConversationLists, key, &value)
}

/// Reads the last message of a conversation: seq 8, membership 1, title, author, sent-at 8, kind 1, and the preview up to
/// the end.
fn read_last_message(mut value: Reader, kinds: &Kinds) -> Result<ConversationListRow, Malformed> {
    Ok(ConversationListRow {
        last: Seq(value.u64()?),
        standing: MembershipStatus::from_number(value.u8()?).ok_or(value.malformed())?,
        with: value.conversation_title()?,
        message: LastMessage::Preview(Preview {
            from: value.user()?,
            sent_at: Timestamp(value.u64()?),
            kind: kinds.convert(value.u8()?),
            text: value.rest(),
        }),
    })
}

/// Reads a user's state of a conversation. The layout is today's, but lacks the number of ranges, which go on to the end.
fn read_user_conversation(mut value: Reader) -> Result<UserConversation, Malformed> {
    let mut bytes = Vec::new();
    for _ in 0..4 {
        put_varint(&mut bytes, value.varint()?);
    }
    bytes.push(value.u8()?);
    let ranges = value.rest();
    // A range is two integers, and only the last byte of an integer is below 128.
    let integers = ranges.iter().filter(|byte| **byte < 0x80).count();
    put_varint(&mut bytes, integers as u64 / 2);
    bytes.extend_from_slice(&ranges);
    UserConversation::decode(bytes.into())
}
