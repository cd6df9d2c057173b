//! Rows of conversations: messages, message ids, members and groups.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_types::{
    Body, ConversationId, ErrorCode, HistoryEntry, MessageId, ReceiptMarkers, Seq, Timer, Timestamp, UserId,
};

use super::build;
use crate::codec::{
    Malformed, Reader, TaggedFields, put_body_without_bytes, put_name, put_sent_at, put_tagged, put_timer,
    put_varint, take_timer,
};
use crate::conversation::{Author, Direct, DirectMember, DirectMembers, Members, Side};
use crate::group::{Group, GroupInfo, LastSent, Member};
use crate::page::Row;
use crate::stored_pins::StoredPins;

/// First byte of a message row in a group, before the author's name. In a direct conversation, the first byte is the
/// author's [`Side`], and no name follows.
const MEMBER: u8 = 2;
/// Tag of the author in the row of a refused id.
const REFUSED_AUTHOR: u64 = 1;

/// Kinds of rows that store the state of a conversation. The number follows the conversation's id in the row's key.
/// `Member`, `LastSent` and `MemberHome` rows exist per user, the others at most once per conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Head = 1,
    DirectMembers = 2,
    GroupInfo = 3,
    Member = 4,
    LastSent = 5,
    KeyLog = 6,
    Home = 7,
    MemberHome = 8,
    LostSeqs = 11,
    Uploads = 12,
    Floors = 13,
}

#[must_use]
pub fn message_key(conversation: ConversationId, seq: Seq) -> Bytes {
    build(24, |bytes| put_message_key(bytes, conversation, seq))
}

pub fn put_message_key(bytes: &mut Vec<u8>, conversation: ConversationId, seq: Seq) {
    bytes.put_slice(&conversation.0);
    bytes.put_u64(seq.0);
}

/// Returns the conversation and the seq in a key of the table Messages. `None` if the key is malformed.
#[must_use]
pub fn split_message_key(key: &[u8]) -> Option<(ConversationId, Seq)> {
    let (conversation, seq) = key.split_first_chunk::<16>()?;
    Some((ConversationId(*conversation), Seq(u64::from_be_bytes(seq.try_into().ok()?))))
}

pub fn put_message_value(
    bytes: &mut Vec<u8>,
    author: &Author,
    id: MessageId,
    sent_at: Timestamp,
    body: &Body,
) {
    put_message_without_body(bytes, author, id, sent_at, body);
    bytes.put_slice(body.bytes());
}

/// Writes the value of a message's row, except for the bytes of the body. The caller has to append those.
pub fn put_message_without_body(
    bytes: &mut Vec<u8>,
    author: &Author,
    id: MessageId,
    sent_at: Timestamp,
    body: &Body,
) {
    put_author(bytes, author);
    bytes.put_slice(&id.to_bytes());
    put_sent_at(bytes, id, sent_at);
    put_body_without_bytes(bytes, body);
}

/// A message as it is stored in its conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRow {
    pub author: Author,
    pub id: MessageId,
    pub sent_at: Timestamp,
    pub body: Body,
}

impl MessageRow {
    /// Returns the value of the message's row.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        put_message_value(&mut bytes, &self.author, self.id, self.sent_at, &self.body);
        bytes
    }

    /// Reads the value of a message's row.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(value: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(value, "message row");
        let author = read_author(&mut reader)?;
        let id = reader.message()?;
        let (sent_at, body) = (reader.sent_at(id)?, reader.body()?);
        reader.end()?;
        Ok(Self { author, id, sent_at, body })
    }
}

/// Decodes a message's row as an entry of the history. `names` are the two members of a direct conversation in sorted
/// order, and `None` for a group.
///
/// # Errors
/// [`Malformed`].
pub fn read_message(
    key: &[u8],
    value: Bytes,
    names: Option<[&UserId; 2]>,
) -> Result<HistoryEntry, Malformed> {
    let seq = key.get(16..).and_then(|seq| seq.try_into().ok()).map(u64::from_be_bytes);
    let seq = Seq(seq.ok_or(Malformed("message key"))?);
    let MessageRow { author, id, sent_at, body } = MessageRow::decode(value)?;
    let from = author.user(names).ok_or(Malformed("author of a message"))?;
    Ok(HistoryEntry { seq, from, id, sent_at, body })
}

fn read_author(reader: &mut Reader) -> Result<Author, Malformed> {
    Ok(match reader.u8()? {
        MEMBER => Author::Member(reader.user()?),
        side => Author::Side(Side::from_number(side).ok_or(reader.malformed())?),
    })
}

fn put_author(bytes: &mut Vec<u8>, author: &Author) {
    match author {
        Author::Side(side) => bytes.put_u8(side.number()),
        Author::Member(user) => {
            bytes.put_u8(MEMBER);
            put_name(bytes, user.as_bytes());
        }
    }
}

/// Returns the key of a message id in the table MessageIds. It contains only 8 bytes of the conversation's id, so two
/// conversations may have the same key. Whoever reads the row has to check that the message at its seq has this id.
#[must_use]
pub fn message_id_key(id: MessageId, conversation: ConversationId) -> Bytes {
    Bytes::copy_from_slice(&message_id_key_array(id, conversation))
}

/// Returns [`message_id_key`] without an allocation.
#[must_use]
pub fn message_id_key_array(id: MessageId, conversation: ConversationId) -> [u8; 24] {
    let mut key = [0; 24];
    key[..16].copy_from_slice(&id.to_bytes());
    key[16..].copy_from_slice(&conversation.0[..8]);
    key
}

/// Returns the key of a message id in the table MessageIds for an author who was not the first to use that id.
///
/// Of the messages with one id in one conversation, the one with the lowest seq gets [`message_id_key`], and each other
/// one gets this key. Value and window are the same for both. A row with this key is found only if the first row exists.
#[must_use]
pub fn author_id_key(id: MessageId, conversation: ConversationId, author: &Author) -> Bytes {
    build(48, |bytes| {
        bytes.put_slice(&id.to_bytes());
        bytes.put_slice(&conversation.0);
        put_author(bytes, author);
    })
}

/// Returns the message id in a key of the table MessageIds. `None` if the key is malformed.
#[must_use]
pub fn split_message_id_key(key: &[u8]) -> Option<MessageId> {
    MessageId::from_bytes(*key.first_chunk::<16>()?).ok()
}

/// Reads the value of a message id's row: the seq of the message.
///
/// # Errors
/// [`Malformed`].
pub fn read_message_id(value: Bytes) -> Result<Seq, Malformed> {
    let mut reader = Reader::new(value, "message id row");
    let seq = reader.seq()?;
    reader.end()?;
    Ok(seq)
}

#[must_use]
pub fn conversation_key(conversation: ConversationId) -> Bytes {
    part_key(conversation, Part::Head, &[])
}

/// Returns `true` if [`conversation_key`] has made `key`.
#[must_use]
pub fn is_head_key(key: &[u8]) -> bool {
    key.get(16..) == Some(&[Part::Head as u8])
}

pub fn put_conversation_key(bytes: &mut Vec<u8>, conversation: ConversationId) {
    put_part_key(bytes, conversation, Part::Head);
}

#[must_use]
pub fn conversation_value(last: Seq, lower: &UserId, higher: &UserId) -> Bytes {
    build(10 + lower.as_bytes().len() + higher.as_bytes().len(), |bytes| {
        put_conversation_value(bytes, last, lower, higher)
    })
}

pub fn put_conversation_value(bytes: &mut Vec<u8>, last: Seq, lower: &UserId, higher: &UserId) {
    put_varint(bytes, last.0);
    put_name(bytes, lower.as_bytes());
    put_name(bytes, higher.as_bytes());
}

/// Returns the value of a group's head row. It contains the last seq, and no members, which have rows of their own.
#[must_use]
pub fn group_head_value(last: Seq) -> Bytes {
    build(9, |bytes| put_group_head_value(bytes, last))
}

pub fn put_group_head_value(bytes: &mut Vec<u8>, last: Seq) {
    put_varint(bytes, last.0);
    bytes.put_u8(0);
}

/// Reads the head row of a conversation: the last seq, and the two members of a direct conversation or `None` for a
/// group.
///
/// # Errors
/// [`Malformed`].
pub fn read_conversation(value: Bytes) -> Result<(Seq, Option<[UserId; 2]>), Malformed> {
    let mut reader = Reader::new(value, "conversation head");
    let last = reader.seq()?;
    let names = match reader.optional_user()? {
        Some(lower) => Some([lower, reader.user()?]),
        None => None,
    };
    reader.end()?;
    Ok((last, names))
}

#[must_use]
pub fn direct_members_key(conversation: ConversationId) -> Bytes {
    part_key(conversation, Part::DirectMembers, &[])
}

#[must_use]
pub fn direct_members_value(direct: &Direct) -> Bytes {
    build(34, |bytes| {
        for side in &direct.members {
            put_varint(bytes, side.marks.delivered.0);
            put_varint(bytes, side.marks.read.0);
            bytes.put_u8(u8::from(side.blocks) | u8::from(side.was_suspended) << 1);
        }
        put_timer(bytes, direct.timer);
        direct.pins.put(bytes);
    })
}

pub fn read_direct_members(value: Bytes) -> Result<(DirectMembers, Timer, StoredPins), Malformed> {
    let mut reader = Reader::new(value, "direct members row");
    let mut side = || {
        let marks = ReceiptMarkers { delivered: reader.seq()?, read: reader.seq()? };
        match reader.u8()? {
            flags @ 0..=3 => {
                Ok(DirectMember { marks, blocks: flags & 1 != 0, was_suspended: flags & 2 != 0 })
            }
            _ => Err(reader.malformed()),
        }
    };
    let members = [side()?, side()?];
    let mut fields = reader.tagged();
    let timer = take_timer(&mut fields)?;
    let pins = StoredPins::take(&mut fields)?;
    fields.end()?;
    Ok((members, timer, pins))
}

/// Returns the range of keys of a conversation's rows in the table Conversations. Its messages are in the table
/// Messages.
#[must_use]
pub fn conversation_range(conversation: ConversationId) -> Range<Bytes> {
    let end = build(17, |bytes| {
        bytes.put_slice(&conversation.0);
        bytes.put_u8(u8::MAX);
    });
    Bytes::copy_from_slice(&conversation.0)..end
}

/// Decodes the members and the last seq of a conversation from its rows in the table Conversations, ascending by key.
/// `names` are the two members of a direct conversation in sorted order, and `None` for a group. They are compared with
/// the stored names, to detect a collision of conversation ids. Other rows are skipped: see [`is_beside_members`].
///
/// # Errors
/// [`Malformed`].
pub fn read_members(rows: Vec<Row>, names: Option<[UserId; 2]>) -> Result<(Members, Seq), Malformed> {
    let mut rows = rows.into_iter().filter(|(key, _)| !is_beside_members(key)).peekable();
    let mut take = |part: Part| rows.next_if(|(key, _)| key.get(16) == Some(&(part as u8)));
    let head = take(Part::Head).map(|(_, value)| read_conversation(value)).transpose()?;
    let members = take(Part::DirectMembers).map(|(_, value)| read_direct_members(value)).transpose()?;
    match (names, head) {
        (Some(names), head) => {
            let last = match head {
                None => Seq::ZERO,
                Some((last, Some(found))) if found == names => last,
                // An operator has given up the head, and only its seq was found again. A group would have further rows.
                Some((last, None)) if rows.peek().is_none() => last,
                Some(_) => return Err(Malformed("users in a conversation's head")),
            };
            let [lower, higher] = names;
            let (members, timer, pins) = members.unwrap_or_default();
            Ok((
                Members::Direct(Direct { lower, higher, last_ids: [None, None], members, timer, pins }),
                last,
            ))
        }
        (None, Some((last, None))) => {
            let group = read_roster(rows.collect())?;
            Ok((group.map_or(Members::NotCreated, |group| Members::Group(Box::new(group))), last))
        }
        // Nobody created the group, or the id belongs to a direct conversation, which cannot be used as a group.
        (None, _) => Ok((Members::NotCreated, Seq::ZERO)),
    }
}

#[must_use]
pub fn group_key(group: ConversationId) -> Bytes {
    part_key(group, Part::GroupInfo, &[])
}

/// Returns the key of the row with the end of the key log. Only the rows about homes have greater ones.
#[must_use]
pub fn key_log_key(conversation: ConversationId) -> Bytes {
    part_key(conversation, Part::KeyLog, &[])
}

/// Returns `true` if [`key_log_key`] has made `key`.
#[must_use]
pub fn is_key_log_key(key: &[u8]) -> bool {
    key.get(16..) == Some(&[Part::KeyLog as u8])
}

/// Returns the key of the row with the floors. It is the greatest key of a conversation.
#[must_use]
pub fn floors_key(conversation: ConversationId) -> Bytes {
    part_key(conversation, Part::Floors, &[])
}

/// Returns `true` if [`floors_key`] has made `key`.
#[must_use]
pub fn is_floors_key(key: &[u8]) -> bool {
    key.get(16..) == Some(&[Part::Floors as u8])
}

/// Returns `true` for the rows of the key log, the uploads and the floors, which a conversation can have without members.
#[must_use]
pub fn is_beside_members(key: &[u8]) -> bool {
    is_key_log_key(key) || super::is_uploads_key(key) || is_floors_key(key)
}

#[must_use]
pub fn member_key(group: ConversationId, user: &[u8]) -> Bytes {
    part_key(group, Part::Member, user)
}

#[must_use]
pub fn last_sent_key(group: ConversationId, user: &[u8]) -> Bytes {
    build(17 + user.len(), |bytes| put_last_sent_key(bytes, group, user))
}

pub fn put_last_sent_key(bytes: &mut Vec<u8>, group: ConversationId, user: &[u8]) {
    put_part_key(bytes, group, Part::LastSent);
    bytes.put_slice(user);
}

/// Returns the value in the table MessageIds for a queued message that was refused: seq 0, the code and the author.
/// Format 1 has no author.
#[must_use]
pub fn refused_id_value(code: ErrorCode, author: Option<&Author>) -> Bytes {
    build(3, |bytes| {
        bytes.put_u8(0);
        put_refusal(bytes, code, author);
    })
}

/// Returns the code and the author in a value of the table MessageIds. `None` if the value is not that of a refusal.
#[must_use]
pub fn read_refused_id(value: Bytes) -> Option<(ErrorCode, Option<Author>)> {
    let mut reader = Reader::new(value, "refused id row");
    reader.u8().ok().filter(|seq| *seq == 0)?;
    let (code, author, rest) = read_refusal(reader).ok()?;
    rest.end().ok().map(|()| (code, author))
}

/// Writes the fields that the row and the event of a refused id have in common.
pub(crate) fn put_refusal(bytes: &mut Vec<u8>, code: ErrorCode, author: Option<&Author>) {
    bytes.put_u16(code as u16);
    if let Some(author) = author {
        put_tagged(bytes, REFUSED_AUTHOR, &build(1, |field| put_author(field, author)));
    }
}

/// Reads the fields of [`put_refusal`]. Also returns the tagged fields behind them.
pub(crate) fn read_refusal(
    mut reader: Reader,
) -> Result<(ErrorCode, Option<Author>, TaggedFields), Malformed> {
    let code = ErrorCode::from_number(reader.u16()?).ok_or(reader.malformed())?;
    let mut tagged = reader.tagged();
    let Some(mut field) = tagged.take(REFUSED_AUTHOR)? else { return Ok((code, None, tagged)) };
    let author = read_author(&mut field)?;
    field.end()?;
    Ok((code, Some(author), tagged))
}

/// Reads a group from the rows that follow its head row, ascending by key. Returns `None` if there are no such rows,
/// because the group does not exist.
fn read_roster(found: Vec<Row>) -> Result<Option<Group>, Malformed> {
    let mut rows = found.into_iter();
    let Some((key, value)) = rows.next() else { return Ok(None) };
    if split_group_key(&key) != Some((Part::GroupInfo, &[])) {
        return Err(Malformed("rows of a group"));
    }
    let mut group = Group::new(GroupInfo::decode(value)?);
    for (key, value) in rows {
        let (part, user) = split_group_key(&key).ok_or(Malformed("group key"))?;
        let user = UserId::from_bytes(user).map_err(|_| Malformed("group key"))?;
        match part {
            Part::GroupInfo
            | Part::Head
            | Part::DirectMembers
            | Part::KeyLog
            | Part::Uploads
            | Part::Floors
            | Part::LostSeqs
            | Part::Home
            | Part::MemberHome => {
                return Err(Malformed("rows of a group"));
            }
            Part::Member => group.put(user, Member::decode(value)?),
            Part::LastSent => {
                let sent = read_last_sent(value)?;
                if let Some(member) = group.roster.get_mut(&user) {
                    member.last_sent = sent;
                }
            }
        }
    }
    Ok(Some(group))
}

fn split_group_key(key: &[u8]) -> Option<(Part, &[u8])> {
    let (part, user) = key.get(16..)?.split_first()?;
    let part = match part {
        3 => Part::GroupInfo,
        4 => Part::Member,
        5 => Part::LastSent,
        _ => return None,
    };
    Some((part, user))
}

#[must_use]
pub fn last_sent_value(sent: LastSent) -> Bytes {
    build(16, |bytes| put_last_sent_value(bytes, sent))
}

pub fn put_last_sent_value(bytes: &mut Vec<u8>, sent: LastSent) {
    for number in [sent.seq.0, sent.delivered.into(), sent.read.into()] {
        put_varint(bytes, number);
    }
}

pub fn read_last_sent(value: Bytes) -> Result<LastSent, Malformed> {
    let mut reader = Reader::new(value, "last sent row");
    let sent = LastSent { seq: reader.seq()?, delivered: reader.count()?, read: reader.count()? };
    reader.end()?;
    Ok(sent)
}

pub(super) fn part_key(conversation: ConversationId, part: Part, user: &[u8]) -> Bytes {
    build(17 + user.len(), |bytes| {
        put_part_key(bytes, conversation, part);
        bytes.put_slice(user);
    })
}

fn put_part_key(bytes: &mut Vec<u8>, conversation: ConversationId, part: Part) {
    bytes.put_slice(&conversation.0);
    bytes.put_u8(part as u8);
}
