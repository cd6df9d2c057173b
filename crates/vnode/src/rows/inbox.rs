//! Rows of users: the inbox and the conversation list.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_types::limits::PREVIEW_BYTES_MAX;
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, MembershipStatus, Offset, Preview, Seq, Timestamp,
    UserId,
};

use super::build;
use super::user::{put_name_key, split_user_key};
use crate::codec::{Malformed, Reader, put_conversation_title, put_date, put_name, put_sized, put_varint};
use crate::entry_body::{EntryBody, StoredItem, StoredMessage};
use crate::page::Row;
use crate::{UserConversation, item};

/// Bit that is set in the membership byte of an encoded [`ConversationListRow`] if the row has no preview of its
/// message. The row's length cannot show this, because later versions may append fields.
const NO_PREVIEW: u8 = 0x80;

#[must_use]
pub fn inbox_key(user: &UserId, offset: Offset) -> Bytes {
    build(user.as_bytes().len() + 9, |bytes| put_inbox_key(bytes, user, offset))
}

#[inline]
pub fn put_inbox_key(bytes: &mut Vec<u8>, user: &UserId, offset: Offset) {
    bytes.put_slice(user.as_bytes());
    bytes.put_u8(0);
    bytes.put_u64(offset.0);
}

/// Returns the user's name and the offset in a key of the table Inbox. `None` if the key is malformed.
#[must_use]
pub fn split_inbox_key(key: &[u8]) -> Option<(&[u8], Offset)> {
    let (front, offset) = key.split_last_chunk::<8>()?;
    let (zero, user) = front.split_last()?;
    (*zero == 0).then_some((user, Offset(u64::from_be_bytes(*offset))))
}

/// An inbox entry as it is stored. A message may contain a reference instead of its body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredEntry {
    pub offset: Offset,
    pub item: StoredItem,
}

/// Decodes a row of the table Inbox that belongs to the user `owner`. For the layout of its value see [`crate::item`].
///
/// # Errors
/// [`Malformed`].
pub fn read_inbox(key: &[u8], value: Bytes, owner: &UserId) -> Result<StoredEntry, Malformed> {
    let (_, offset) = split_inbox_key(key).ok_or(Malformed("inbox row"))?;
    Ok(StoredEntry { offset, item: item::decode(value, owner)? })
}

/// Row of a user's conversation list that describes the last message of one conversation. Each new message overwrites
/// it without reading it first. The user's read marker and flags are therefore in a separate row
/// ([`UserConversation`]).
///
/// Layout: seq, membership (1 byte, plus 128 if the row has no preview), title, time of the message. If the row
/// contains a preview, it follows: author (empty: the other user of a direct conversation), kind (1 byte), length,
/// text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConversationListRow {
    pub with: ConversationTitle,
    pub standing: MembershipStatus,
    pub last: Seq,
    pub message: LastMessage,
}

/// The last message of a conversation, as a row of the conversation list stores it. The row has a preview if the
/// message's inbox entries have copies of the body. Otherwise it only refers to the message, to save space.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LastMessage {
    Preview(Preview),
    /// No preview is stored. It is made from the message, which has to be read from its conversation.
    Reference {
        sent_at: Timestamp,
    },
}

impl LastMessage {
    #[must_use]
    pub const fn sent_at(&self) -> Timestamp {
        match self {
            Self::Preview(Preview { sent_at, .. }) | Self::Reference { sent_at } => *sent_at,
        }
    }
}

/// Returns the preview of a message for a conversation list. It has no text if the message is removed or will expire,
/// because the list's row does not know when.
pub(crate) fn list_preview(from: UserId, sent_at: Timestamp, body: &Body) -> Preview {
    let (kind, text) = preview_content(body);
    Preview { from, sent_at, kind, text }
}

/// Returns the kind and the text of [`list_preview`].
#[inline]
fn preview_content(body: &Body) -> (BodyKind, Bytes) {
    match body.as_stub() {
        None if body.attributes().expires_at.is_none() => (body.kind(), body.preview()),
        stub => (stub.map_or(body.kind(), |stub| stub.kind), Bytes::new()),
    }
}

impl ConversationListRow {
    #[must_use]
    pub fn of(message: &StoredMessage, standing: MembershipStatus) -> Self {
        let last_message = match &message.body {
            EntryBody::Copy(body) => {
                LastMessage::Preview(list_preview(message.from.clone(), message.sent_at, body))
            }
            EntryBody::Reference(_) => LastMessage::Reference { sent_at: message.sent_at },
        };
        Self { with: message.with.clone(), standing, last: message.seq, message: last_message }
    }

    pub fn put(&self, bytes: &mut Vec<u8>) {
        let (sent_at, preview) = match &self.message {
            LastMessage::Preview(Preview { from, sent_at, kind, text }) => {
                (*sent_at, Some((from, *kind, &text[..])))
            }
            LastMessage::Reference { sent_at } => (*sent_at, None),
        };
        ListRowFields { with: &self.with, standing: self.standing, last: self.last, sent_at, preview }
            .put(bytes);
    }

    /// Writes the row that [`Self::of`] returns, without copying names.
    pub(crate) fn put_of(bytes: &mut Vec<u8>, message: &StoredMessage, standing: MembershipStatus) {
        let content = match &message.body {
            EntryBody::Copy(body) => Some(preview_content(body)),
            EntryBody::Reference(_) => None,
        };
        let preview = content.as_ref().map(|(kind, text)| (&message.from, *kind, &text[..]));
        let StoredMessage { ref with, seq, sent_at, .. } = *message;
        ListRowFields { with, standing, last: seq, sent_at, preview }.put(bytes);
    }

    #[must_use]
    pub fn encode(&self) -> Bytes {
        build(256, |bytes| self.put(bytes))
    }

    /// Reads a row of the conversation list.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(value: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(value, "conversation list row");
        let row = Self::read(&mut reader)?;
        reader.end()?;
        Ok(row)
    }

    /// Reads a row of the conversation list from the front of `reader`. Bytes after it, such as fields that a later
    /// version has added, are left unread.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let last = reader.seq()?;
        let flags = reader.u8()?;
        let standing = MembershipStatus::from_number(flags & !NO_PREVIEW).ok_or(reader.malformed())?;
        let (with, sent_at) = (reader.conversation_title()?, reader.date()?);
        if flags & NO_PREVIEW > 0 {
            return Ok(Self { with, standing, last, message: LastMessage::Reference { sent_at } });
        }
        let from = reader.optional_user()?.or_else(|| with.user().cloned()).ok_or(reader.malformed())?;
        let (kind, text) = (BodyKind(reader.u8()?), reader.sized()?);
        if text.len() > PREVIEW_BYTES_MAX {
            return Err(reader.malformed());
        }
        let message = LastMessage::Preview(Preview { from, sent_at, kind, text });
        Ok(Self { with, standing, last, message })
    }
}

/// The borrowed fields of a [`ConversationListRow`].
struct ListRowFields<'a> {
    with: &'a ConversationTitle,
    standing: MembershipStatus,
    last: Seq,
    sent_at: Timestamp,
    /// Author, kind and text.
    preview: Option<(&'a UserId, BodyKind, &'a [u8])>,
}

impl ListRowFields<'_> {
    #[inline]
    fn put(&self, bytes: &mut Vec<u8>) {
        put_varint(bytes, self.last.0);
        bytes.put_u8(self.standing.number() | if self.preview.is_none() { NO_PREVIEW } else { 0 });
        put_conversation_title(bytes, self.with);
        put_date(bytes, self.sent_at);
        if let Some((from, kind, text)) = self.preview {
            put_name(bytes, if self.with.user() == Some(from) { &[] } else { from.as_bytes() });
            bytes.put_u8(kind.0);
            put_sized(bytes, text);
        }
    }
}

/// Kinds of rows that a conversation has in the conversation list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ListRowKind {
    /// The value is a [`ConversationListRow`].
    LastMessage = 0,
    /// The value is a [`UserConversation`].
    UserConversation = 1,
}

#[must_use]
pub fn list_key(user: &UserId, conversation: ConversationId, part: ListRowKind) -> Bytes {
    build(user.as_bytes().len() + 18, |bytes| put_list_key(bytes, user, conversation, part))
}

#[inline]
pub fn put_list_key(bytes: &mut Vec<u8>, user: &UserId, conversation: ConversationId, part: ListRowKind) {
    put_name_key(bytes, user.as_bytes());
    bytes.put_slice(&conversation.0);
    bytes.put_u8(part as u8);
}

/// Returns the user's name, the conversation and the kind of row in a key of the table ConversationLists. `None` if the
/// key is malformed.
#[must_use]
pub fn split_list_key(key: &[u8]) -> Option<(&[u8], ConversationId, ListRowKind)> {
    let (user, row) = split_user_key(key)?;
    let (conversation, kind) = row.split_first_chunk::<16>()?;
    let kind = match kind {
        [0] => ListRowKind::LastMessage,
        [1] => ListRowKind::UserConversation,
        _ => return None,
    };
    Some((user, ConversationId(*conversation), kind))
}

/// Returns the range of the rows that a conversation has in the conversation list of a user. It starts at their prefix.
#[must_use]
pub fn list_item_keys(user: &UserId, conversation: ConversationId) -> Range<Bytes> {
    let key = |kind: &[u8]| {
        build(user.as_bytes().len() + 18, |bytes| {
            put_name_key(bytes, user.as_bytes());
            bytes.put_slice(&conversation.0);
            bytes.put_slice(kind);
        })
    };
    key(&[])..key(&[ListRowKind::UserConversation as u8 + 1])
}

/// Reads the two rows that a conversation can have in a user's conversation list. Returns the row about the last
/// message (`None` before the first message), and the user's state of the conversation (`None` if none was stored yet).
///
/// # Errors
/// [`Malformed`].
pub fn read_list_item(
    rows: Vec<Row>,
) -> Result<(Option<ConversationListRow>, Option<UserConversation>), Malformed> {
    let (mut listed, mut state) = (None, None);
    for (key, value) in rows {
        match split_list_key(&key).ok_or(Malformed("conversation list key"))?.2 {
            ListRowKind::LastMessage => listed = Some(ConversationListRow::decode(value)?),
            ListRowKind::UserConversation => state = Some(UserConversation::decode(value)?),
        }
    }
    Ok((listed, state))
}

/// Returns the range of keys of a user's conversation list. If `after` is given, the range begins after that
/// conversation.
#[must_use]
pub fn list_keys(user: &UserId, after: Option<ConversationId>) -> Range<Bytes> {
    let start = build(user.as_bytes().len() + 18, |bytes| {
        put_name_key(bytes, user.as_bytes());
        if let Some(after) = after {
            bytes.put_slice(&after.0);
            bytes.put_u8(u8::MAX);
        }
    });
    let end = build(user.as_bytes().len() + 1, |bytes| {
        bytes.put_slice(user.as_bytes());
        bytes.put_u8(1);
    });
    start..end
}
