//! The request Sync, with which a device reads the user's inbox, and the frames by which the inbox reaches the device.

use iris_types::request::{CursorCheck, Request, RequestId};
use iris_types::{
    Attributes, ConversationId, ConversationTitle, Cursor, Fingerprint, InboxMessage, MessageId, Offset, Seq,
    Timestamp, UserId,
};

use crate::frame::{opcode, put_frame};
use crate::wire::{DecodeError, Reader, body_len, name_len, put_body, put_name, put_u32, put_u64};

/// Tag that identifies the optional fingerprint among the tagged fields of the Sync and Ready frames.
const TAG_FINGERPRINT: u8 = 1;
/// Tag of the hash of the committed body among the tagged fields of the OwnSent frame.
const TAG_BODY_HASH: u8 = 1;

/// Inbox entry for a message that this device itself has sent. It has no body, because the device has the body.
///
/// ```text
/// 0   8  offset
/// 8   16 conversation
/// 24  8  seq
/// 32  16 message id
/// 48  8  time of the commit, Unix milliseconds
/// 56     tagged fields: 1 = hash of the body (8 bytes), 19 and 25 = the attributes `expires_at` and `mentions_all`
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OwnSent {
    pub offset: Offset,
    pub conversation: ConversationId,
    pub seq: Seq,
    pub id: MessageId,
    pub sent_at: Timestamp,
    /// Time at which the message disappears. The server may have set it, so the device cannot know it from its body.
    pub expires_at: Option<Timestamp>,
    /// `true` if the server lets the message mention all members.
    pub mentions_all: bool,
    /// The first bytes of the SHA-256 of an encrypted body. A copy of the device may have encrypted the same message to other
    /// bytes, and the device needs the committed ones for its transcript.
    pub body_hash: Option<[u8; 8]>,
}

/// Frame that tells a syncing device the first and last offset of inbox entries that expired before it got them. The
/// server sends it in a page. A client without [`crate::Capabilities::ATTRIBUTES`] also gets it in place of stubs.
///
/// ```text
/// 0   8  first offset
/// 8   8  last offset
/// 16     tagged fields
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gap {
    pub first: Offset,
    pub last: Offset,
}

/// Frame that ends a page of inbox entries during a sync. It tells the device whether another page or live pushes
/// follow.
///
/// ```text
/// 0   4  request of the Sync
/// 4   8  offset of the page's last entry, or of the entry before the page if the page is empty
/// 12  8  offset of the last entry of the inbox log
/// 20  1  1: new entries are pushed from now on; 0: another page comes, at the latest when this one is acknowledged
/// 21     tagged fields
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PageEnd {
    pub request: RequestId,
    pub last: Offset,
    pub log_end: Offset,
    pub live: bool,
}

/// Frame that tells the device that the server has stopped pushing entries. The device has to acknowledge all that it
/// has received, and to sync again.
///
/// ```text
/// 0  8  offset of the last entry that was sent
/// 8     tagged fields
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SyncNeeded {
    pub last: Offset,
}

/// Size in bytes of the fields of an encoded `OwnSent`, without the header of its frame or Batch item.
pub(crate) const OWN_BYTES: usize = 56;

/// Returns the number of bytes that [`put_message`] appends.
pub(crate) fn message_len(message: &InboxMessage) -> usize {
    56 + name_len(message.from.as_bytes()) + name_len(conversation_name(message)) + body_len(&message.body)
}

/// Appends the fields of an inbox entry that contains a message with its body: a Delivery for a direct conversation, or
/// a GroupDelivery for a group. The message is from another device, or is a change of a group.
///
/// ```text
/// 0      8  offset
/// 8      16 conversation
/// 24     8  seq
/// 32     16 message id
/// 48     1  length of the sender's name, f
/// 49     f  sender
/// 49+f   1  length of the next field, w
/// 50+f   w  Delivery: the other member, 0 bytes when that is the sender; GroupDelivery: the group's title as it was
///           when the message was decided
/// 50+f+w 8  time of the commit, Unix milliseconds
/// 58+f+w 1  kind of the body
/// 59+f+w 2  length of the body, b
/// 61+f+w b  body
///           tagged fields, which the caller appends: 16 to 25 = attributes
/// ```
pub(crate) fn put_message(out: &mut Vec<u8>, offset: Offset, message: &InboxMessage) {
    put_u64(out, offset.0);
    out.extend_from_slice(&message.conversation.0);
    put_u64(out, message.seq.0);
    out.extend_from_slice(&message.id.to_bytes());
    put_name(out, message.from.as_bytes());
    put_name(out, conversation_name(message));
    put_u64(out, message.sent_at.0);
    put_body(out, &message.body);
}

/// Reads the fields of a Delivery or GroupDelivery, except the offset, which the caller has read.
pub(crate) fn read_message(reader: &mut Reader<'_>, is_of_group: bool) -> Result<InboxMessage, DecodeError> {
    let (conversation, seq, id) = (reader.conversation()?, reader.seq()?, reader.message_id()?);
    let from = reader.user()?;
    let with = if is_of_group {
        ConversationTitle::Group(reader.title()?)
    } else {
        match reader.name()? {
            [] => ConversationTitle::User(from.clone()),
            name => ConversationTitle::User(UserId::from_bytes(name).map_err(|_| DecodeError::Value)?),
        }
    };
    let (sent_at, body) = (reader.timestamp()?, reader.checked_body()?);
    Ok(InboxMessage { conversation, seq, id, from, with, origin: None, sent_at, body })
}

/// Returns the bytes that name the conversation in a Delivery or GroupDelivery: the title of the group, or the name of
/// the other member. They are empty if the other member is the sender.
fn conversation_name(message: &InboxMessage) -> &[u8] {
    match &message.with {
        ConversationTitle::User(user) if *user == message.from => &[],
        ConversationTitle::User(user) => user.as_bytes(),
        ConversationTitle::Group(title) => title.as_bytes(),
    }
}

pub(crate) fn put_own(out: &mut Vec<u8>, own: &OwnSent) {
    put_u64(out, own.offset.0);
    out.extend_from_slice(&own.conversation.0);
    put_u64(out, own.seq.0);
    out.extend_from_slice(&own.id.to_bytes());
    put_u64(out, own.sent_at.0);
}

pub(crate) fn put_fingerprint(out: &mut Vec<u8>, fingerprint: Option<Fingerprint>) {
    if let Some(Fingerprint(bytes)) = fingerprint {
        out.extend_from_slice(&[TAG_FINGERPRINT, 0, 4]);
        out.extend_from_slice(&bytes);
    }
}

/// Reads the tagged fields, up to the end of the payload. Returns the fingerprint if they contain one.
pub(crate) fn read_fingerprint(reader: Reader<'_>) -> Result<Option<Fingerprint>, DecodeError> {
    let mut fingerprint = None;
    reader.finish_with(|tag, bytes| {
        if tag == TAG_FINGERPRINT {
            fingerprint = Some(Fingerprint(bytes.try_into().map_err(|_| DecodeError::Value)?));
        }
        Ok(())
    })?;
    Ok(fingerprint)
}

/// Appends a Sync frame. The server answers with all entries after an offset, in pages, and then pushes new ones.
///
/// ```text
/// 0   4  request
/// 4   8  offset of the last entry the device has stored, 0 for none
/// 12     tagged fields: 1 = fingerprint of that entry (4 bytes)
/// ```
pub(crate) fn encode_sync(id: RequestId, after: Cursor, out: &mut Vec<u8>) {
    put_frame(out, opcode::SYNC, |out| {
        put_u32(out, id.0);
        put_u64(out, after.offset.0);
        put_fingerprint(out, after.fingerprint);
    });
}

pub(crate) fn decode_sync(payload: &[u8]) -> Result<(RequestId, Request), DecodeError> {
    let mut reader = Reader::new(payload);
    let (id, after) = (reader.request()?, reader.offset()?);
    let check = CursorCheck::Claimed(read_fingerprint(reader)?);
    Ok((id, Request::ReadInbox { after, check }))
}

impl OwnSent {
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Self, DecodeError> {
        Ok(Self {
            offset: reader.offset()?,
            conversation: reader.conversation()?,
            seq: reader.seq()?,
            id: reader.message_id()?,
            sent_at: reader.timestamp()?,
            expires_at: None,
            mentions_all: false,
            body_hash: None,
        })
    }

    /// Reads the tagged fields of the frame, up to the end of the payload.
    pub(crate) fn read_tagged_fields(&mut self, reader: Reader<'_>) -> Result<(), DecodeError> {
        let mut attributes = Attributes::new();
        reader.finish_with(|tag, field| {
            if tag == TAG_BODY_HASH {
                self.body_hash = Some(field.try_into().map_err(|_| DecodeError::Value)?);
            }
            attributes.read_field(tag, field).map_err(|_| DecodeError::Value)
        })?;
        self.expires_at = attributes.expires_at;
        self.mentions_all = attributes.mentions_all;
        Ok(())
    }

    /// Returns the tagged fields of the frame.
    pub(crate) fn tagged_fields(&self) -> Vec<u8> {
        let mut fields = Vec::new();
        if let Some(hash) = self.body_hash {
            fields.extend_from_slice(&[TAG_BODY_HASH, 0, 8]);
            fields.extend_from_slice(&hash);
        }
        let mut attributes = Attributes::new();
        attributes.expires_at = self.expires_at;
        attributes.mentions_all = self.mentions_all;
        fields.extend(attributes.encode());
        fields
    }
}

impl Gap {
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        put_frame(out, opcode::GAP, |out| {
            put_u64(out, self.first.0);
            put_u64(out, self.last.0);
        });
    }

    pub(crate) fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let gap = Self { first: reader.offset()?, last: reader.offset()? };
        reader.finish()?;
        if gap.first <= gap.last { Ok(gap) } else { Err(DecodeError::Value) }
    }
}

impl PageEnd {
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        put_frame(out, opcode::PAGE_END, |out| {
            put_u32(out, self.request.0);
            put_u64(out, self.last.0);
            put_u64(out, self.log_end.0);
            out.push(u8::from(self.live));
        });
    }

    pub(crate) fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let end = Self {
            request: reader.request()?,
            last: reader.offset()?,
            log_end: reader.offset()?,
            live: reader.flag()?,
        };
        reader.finish()?;
        Ok(end)
    }
}

impl SyncNeeded {
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        put_frame(out, opcode::SYNC_NEEDED, |out| put_u64(out, self.last.0));
    }

    pub(crate) fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let last = reader.offset()?;
        reader.finish()?;
        Ok(Self { last })
    }
}
