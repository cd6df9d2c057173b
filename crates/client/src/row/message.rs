//! Database rows of received and sent messages, and of targets.

use iris_client_core::OwnMessage;
use iris_types::{
    Attributes, BodyKind, ConversationId, DeviceId, HistoryEntry, InboxMessage, Seq, Target, UserId,
};

use super::fields::{Reader, put_optional, put_peer, put_target, put_text};

const RECEIVED: u8 = 1;
const OWN: u8 = 2;
/// A received message whose event needs its attributes: it has a structure or an end, or mentions all members.
/// Length (2 bytes) and attributes come before the fields of [`RECEIVED`].
const WITH_ATTRIBUTES: u8 = 3;

pub(crate) fn encode_message(message: &InboxMessage) -> Vec<u8> {
    let mut row = Vec::with_capacity(64 + message.body.bytes().len());
    let attributes = message.body.attributes();
    if attributes.structure.is_some() || attributes.expires_at.is_some() || attributes.mentions_all {
        let attributes = attributes.encode();
        row.push(WITH_ATTRIBUTES);
        // They have come in one frame, whose length has 16 bits, too.
        row.extend((attributes.len() as u16).to_be_bytes());
        row.extend(attributes);
    } else {
        row.push(RECEIVED);
    }
    row.extend(message.id.to_bytes());
    put_text(&mut row, message.from.as_bytes());
    put_peer(&mut row, &message.with);
    put_optional(&mut row, message.origin.as_ref(), |row, origin| put_text(row, origin.as_bytes()));
    row.extend(message.sent_at.0.to_be_bytes());
    row.push(message.body.kind().0);
    row.extend_from_slice(message.body.bytes());
    row
}

pub(crate) fn decode_message(conversation: ConversationId, seq: Seq, row: &[u8]) -> Option<InboxMessage> {
    let (attributes, fields) = match row {
        [RECEIVED, fields @ ..] => (Attributes::new(), fields),
        [WITH_ATTRIBUTES, high, low, rest @ ..] => {
            let (attributes, fields) = rest.split_at_checked(u16::from_be_bytes([*high, *low]).into())?;
            (Attributes::decode(attributes).ok()?, fields)
        }
        _ => return None,
    };
    let mut row = Reader(fields);
    let id = row.id()?;
    let (from, with) = (row.user()?, row.peer()?);
    let origin = row.optional(|row| DeviceId::from_bytes(row.text()?).ok())?;
    let sent_at = row.time()?;
    let kind = BodyKind(row.byte()?);
    let body = row.body(kind)?.with_attributes(attributes);
    Some(InboxMessage { conversation, seq, id, from, with, origin, sent_at, body })
}

/// Returns the message in a row of the table `messages` of `user`, and `true` if the device has received and not sent it.
pub(crate) fn decode_entry(seq: Seq, row: &[u8], user: &UserId) -> Option<(HistoryEntry, bool)> {
    if let Some(InboxMessage { id, from, sent_at, body, .. }) =
        decode_message(ConversationId([0; 16]), seq, row)
    {
        return Some((HistoryEntry { seq, id, from, sent_at, body }, true));
    }
    let mut row = Reader(row.strip_prefix(&[OWN])?);
    let id = row.id()?;
    let _to = row.target()?;
    let sent_at = row.time()?;
    let kind = BodyKind(row.byte()?);
    Some((HistoryEntry { seq, id, from: user.clone(), sent_at, body: row.body(kind)? }, false))
}

/// Returns the position of the body's kind in a row of the table `messages`, `None` if the row is damaged.
pub(crate) fn kind_position_in_message(row: &[u8]) -> Option<usize> {
    let mut reader = Reader(row);
    let is_received = reader.byte()? == RECEIVED;
    reader.id()?;
    if is_received {
        reader.user()?;
        reader.peer()?;
        reader.optional(Reader::text)?;
    } else {
        reader.target()?;
    }
    reader.time()?;
    Some(row.len() - reader.0.len())
}

pub(crate) fn encode_own(message: &OwnMessage) -> Vec<u8> {
    let mut row = Vec::with_capacity(64 + message.body.bytes().len());
    row.push(OWN);
    row.extend(message.id.to_bytes());
    put_target(&mut row, &message.to);
    row.extend(message.sent_at.0.to_be_bytes());
    row.push(message.body.kind().0);
    row.extend_from_slice(message.body.bytes());
    row
}

pub(crate) fn encode_target(target: &Target) -> Vec<u8> {
    let mut row = Vec::new();
    put_target(&mut row, target);
    row
}

pub(crate) fn decode_target(row: &[u8]) -> Option<Target> {
    let mut row = Reader(row);
    let target = row.target()?;
    row.end(target)
}
