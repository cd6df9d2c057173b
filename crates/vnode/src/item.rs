//! Items of an inbox as bytes: the value of an inbox row, and the content of a forward.
//!
//! Kind 1, then:
//!
//! 1. direct message: conversation 16, seq, id 16, sent-at, own 1, other user, origin device (empty: none),
//!    [`crate::entry_body`]
//! 2. group message: conversation 16, seq, id 16, sent-at, author, title, origin device (empty: none),
//!    [`crate::entry_body`]
//! 3. receipt: conversation 16, user, delivered, read, at
//! 4. group receipt: group 16, seq, delivered, read, members, markers of all members: delivered, read; at
//! 5. conversation state: conversation 16, read, unread, flags 1, at; tagged 1: end of the mute
//! 6. settings: read receipts 1, last seen 1, typing 1, at
//! 7. key notice: at, key event (0: none), and if there is one: other user, or a zero byte and group 16
//! 8. a queued message was sent: id 16, at, conversation 16, seq, sent-at
//! 9. a queued message was refused: id 16, at, error code 2

use bytes::{BufMut, Bytes};
use iris_types::keys::KeyNotice;
use iris_types::{
    ConversationState, ConversationTitle, DeviceId, ErrorCode, Flags, GroupReceipt, InboxItem,
    KeyEventNumber, QueuedOutcome, QueuedResult, Receipt, ReceiptMarkers, Target, UserId,
};

use crate::codec::{Malformed, Reader, put_date, put_name, put_sent_at, put_varint};
use crate::entry_body::{EntryBody, StoredItem, StoredMessage};
use crate::settings::{put_settings, read_settings};
use crate::user_conversation::{put_mute_end, with_mute_end};

const MUTE_END_TAG: u64 = 1;
const LAYOUT: &str = "inbox item";

#[must_use]
pub fn encode(item: &StoredItem) -> Bytes {
    let mut bytes = Vec::with_capacity(bytes_of(item));
    put(&mut bytes, item);
    Bytes::from(bytes)
}

/// Returns an upper bound for the encoded size of `item` in bytes, as [`put`] writes it.
#[must_use]
pub fn bytes_of(item: &StoredItem) -> usize {
    match item {
        InboxItem::Message(message) => 280 + message.body.stored_bytes(),
        _ => 120,
    }
}

pub fn put(bytes: &mut Vec<u8>, item: &StoredItem) {
    match item {
        InboxItem::Message(message) => put_message(bytes, message, message.origin.as_ref()),
        InboxItem::Receipt(receipt) => {
            bytes.put_u8(3);
            bytes.put_slice(&receipt.conversation.0);
            put_name(bytes, receipt.user.as_bytes());
            put_marks(bytes, receipt.marks);
            put_date(bytes, receipt.at);
        }
        InboxItem::GroupReceipt(receipt) => {
            bytes.put_u8(4);
            bytes.put_slice(&receipt.group.0);
            put_varint(bytes, receipt.seq.0);
            for members in [receipt.delivered, receipt.read, receipt.members] {
                put_varint(bytes, members.into());
            }
            put_marks(bytes, receipt.all_members);
            put_date(bytes, receipt.at);
        }
        InboxItem::State(state) => {
            bytes.put_u8(5);
            bytes.put_slice(&state.conversation.0);
            put_varint(bytes, state.read.0);
            put_varint(bytes, state.unread);
            bytes.put_u8(state.flags.bits());
            put_date(bytes, state.at);
            put_mute_end(bytes, MUTE_END_TAG, state.flags);
        }
        InboxItem::Settings(settings, at) => {
            bytes.put_u8(6);
            put_settings(bytes, *settings);
            put_date(bytes, *at);
        }
        InboxItem::Keys(notice) => put_key_notice(bytes, notice),
        InboxItem::Queued(result) => put_queued_result(bytes, result),
    }
}

/// Writes a message for an inbox. In the author's own inbox, `origin` is the device that sent the message. In all
/// others it is `None`.
pub(crate) fn put_message(bytes: &mut Vec<u8>, message: &StoredMessage, origin: Option<&DeviceId>) {
    put_message_without_body(bytes, message, origin);
    message.body.put(bytes);
}

/// Writes the same as [`put_message`] up to the body, which the caller appends.
pub(crate) fn put_message_without_body(
    bytes: &mut Vec<u8>,
    message: &StoredMessage,
    origin: Option<&DeviceId>,
) {
    bytes.put_u8(if matches!(message.with, ConversationTitle::User(_)) { 1 } else { 2 });
    bytes.put_slice(&message.conversation.0);
    put_varint(bytes, message.seq.0);
    bytes.put_slice(&message.id.to_bytes());
    put_sent_at(bytes, message.id, message.sent_at);
    match &message.with {
        ConversationTitle::User(with) => {
            bytes.put_u8(u8::from(origin.is_some()));
            put_name(bytes, with.as_bytes());
        }
        ConversationTitle::Group(title) => {
            put_name(bytes, message.from.as_bytes());
            put_name(bytes, title.as_bytes());
        }
    }
    put_name(bytes, origin.map_or(&[][..], DeviceId::as_bytes));
}

/// Decodes an item of the inbox of the user `owner`. The name is needed, because a stored direct message leaves it out.
///
/// # Errors
/// [`Malformed`].
pub fn decode(value: Bytes, owner: &UserId) -> Result<StoredItem, Malformed> {
    let mut reader = Reader::new(value, LAYOUT);
    let item = match reader.u8()? {
        1 => return read_message(reader, Some(owner)).map(InboxItem::Message),
        2 => return read_message(reader, None).map(InboxItem::Message),
        3 => InboxItem::Receipt(Receipt {
            conversation: reader.conversation()?,
            user: reader.user()?,
            marks: read_marks(&mut reader)?,
            at: reader.date()?,
        }),
        4 => InboxItem::GroupReceipt(GroupReceipt {
            group: reader.conversation()?,
            seq: reader.seq()?,
            delivered: reader.count()?,
            read: reader.count()?,
            members: reader.count()?,
            all_members: read_marks(&mut reader)?,
            at: reader.date()?,
        }),
        5 => return read_state(reader).map(InboxItem::State),
        6 => InboxItem::Settings(read_settings(&mut reader)?, reader.date()?),
        7 => InboxItem::Keys(read_key_notice(&mut reader)?),
        kind @ (8 | 9) => InboxItem::Queued(read_queued_result(&mut reader, kind == 8)?),
        _ => return Err(Malformed(LAYOUT)),
    };
    reader.end()?;
    Ok(item)
}

fn read_state(mut reader: Reader) -> Result<ConversationState, Malformed> {
    let mut state = ConversationState {
        conversation: reader.conversation()?,
        read: reader.seq()?,
        unread: reader.varint()?,
        flags: Flags::from_bits(reader.u8()?).ok_or(Malformed(LAYOUT))?,
        at: reader.date()?,
    };
    let mut tagged = reader.tagged();
    state.flags = with_mute_end(state.flags, tagged.take(MUTE_END_TAG)?)?;
    tagged.end().map(|()| state)
}

/// Decodes an inbox item that is a group message. Unlike `decode`, it does not need the name of the inbox's owner.
///
/// # Errors
/// [`Malformed`], also for any other item.
pub(crate) fn decode_group(value: Bytes) -> Result<StoredMessage, Malformed> {
    let mut reader = Reader::new(value, LAYOUT);
    if reader.u8()? == 2 { read_message(reader, None) } else { Err(Malformed(LAYOUT)) }
}

/// Decodes the message in an inbox item. `owner` is the user whose inbox it is for a direct message, and `None` for a
/// group message.
fn read_message(mut reader: Reader, owner: Option<&UserId>) -> Result<StoredMessage, Malformed> {
    let (conversation, seq, id) = (reader.conversation()?, reader.seq()?, reader.message()?);
    let sent_at = reader.sent_at(id)?;
    let (own, from, with) = match owner {
        None => (None, reader.user()?, ConversationTitle::Group(reader.title()?)),
        Some(owner) => {
            let (own, with) = (reader.flag()?, reader.user()?);
            (Some(own), if own { owner.clone() } else { with.clone() }, ConversationTitle::User(with))
        }
    };
    let origin = reader.optional_device()?;
    if own.is_some_and(|own| own != origin.is_some()) {
        return Err(reader.malformed());
    }
    let body = EntryBody::read(&mut reader)?;
    reader.end()?;
    Ok(StoredMessage { conversation, seq, id, from, with, origin, sent_at, body })
}

fn put_key_notice(bytes: &mut Vec<u8>, notice: &KeyNotice) {
    bytes.put_u8(7);
    put_date(bytes, notice.at);
    let Some((target, number)) = &notice.key_event else { return put_varint(bytes, 0) };
    put_varint(bytes, number.0);
    match target {
        Target::User(user) => put_name(bytes, user.as_bytes()),
        Target::Group(group) => {
            bytes.put_u8(0);
            bytes.put_slice(&group.0);
        }
    }
}

fn read_key_notice(reader: &mut Reader) -> Result<KeyNotice, Malformed> {
    let (at, number) = (reader.date()?, KeyEventNumber(reader.varint()?));
    if number == KeyEventNumber::ZERO {
        return Ok(KeyNotice { key_event: None, at });
    }
    let target = match reader.optional_user()? {
        Some(user) => Target::User(user),
        None => Target::Group(reader.conversation()?),
    };
    Ok(KeyNotice { key_event: Some((target, number)), at })
}

fn put_queued_result(bytes: &mut Vec<u8>, result: &QueuedResult) {
    bytes.put_u8(if matches!(result.outcome, QueuedOutcome::Sent { .. }) { 8 } else { 9 });
    bytes.put_slice(&result.id.to_bytes());
    put_date(bytes, result.at);
    match result.outcome {
        QueuedOutcome::Sent { conversation, seq, sent_at } => {
            bytes.put_slice(&conversation.0);
            put_varint(bytes, seq.0);
            put_sent_at(bytes, result.id, sent_at);
        }
        QueuedOutcome::Refused(code) => bytes.put_u16(code as u16),
    }
}

fn read_queued_result(reader: &mut Reader, is_sent: bool) -> Result<QueuedResult, Malformed> {
    let (id, at) = (reader.message()?, reader.date()?);
    let outcome = if is_sent {
        QueuedOutcome::Sent {
            conversation: reader.conversation()?,
            seq: reader.seq()?,
            sent_at: reader.sent_at(id)?,
        }
    } else {
        QueuedOutcome::Refused(ErrorCode::from_number(reader.u16()?).ok_or(reader.malformed())?)
    };
    Ok(QueuedResult { id, outcome, at })
}

pub(crate) fn put_marks(bytes: &mut impl BufMut, marks: ReceiptMarkers) {
    put_varint(bytes, marks.delivered.0);
    put_varint(bytes, marks.read.0);
}

pub(crate) fn read_marks(reader: &mut Reader) -> Result<ReceiptMarkers, Malformed> {
    Ok(ReceiptMarkers { delivered: reader.seq()?, read: reader.seq()? })
}
