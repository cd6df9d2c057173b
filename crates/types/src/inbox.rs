//! Data that users sync and read in pages: inbox entries, messages, and conversations.

use bytes::Bytes;

use crate::keys::KeyNotice;
use crate::{
    Body, BodyKind, ConversationId, ConversationTitle, DeviceId, ErrorCode, Flags, GroupReceipt, MessageId,
    Offset, Receipt, Seq, Settings, Timestamp, UserId,
};

/// An entry of a user's inbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxEntry {
    pub offset: Offset,
    pub item: InboxItem,
}

/// Four bytes that distinguish an inbox entry from another one at the same offset. A server that was restored from a
/// backup reuses the offsets of lost entries. Fingerprints reveal that a device still has such a lost entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Fingerprint(pub [u8; 4]);

impl Fingerprint {
    /// Returns the fingerprint of an entry that contains a message: the last 4 bytes of the message id, which are
    /// random.
    #[must_use]
    pub const fn of_message(id: MessageId) -> Self {
        let [.., a, b, c, d] = id.to_bytes();
        Self([a, b, c, d])
    }

    /// Returns the fingerprint of an entry without a message: the last 4 bytes of its time in milliseconds.
    #[must_use]
    pub const fn of_time(at: Timestamp) -> Self {
        let [.., a, b, c, d] = at.0.to_be_bytes();
        Self([a, b, c, d])
    }
}

/// A device's place in its user's inbox: the offset and fingerprint of the last entry that it has received.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cursor {
    /// Offset of the last entry that the device has, 0 if it has none.
    pub offset: Offset,
    /// Fingerprint of the entry at `offset`. `None` if the device does not know it.
    pub fingerprint: Option<Fingerprint>,
}

impl From<Offset> for Cursor {
    fn from(offset: Offset) -> Self {
        Self { offset, fingerprint: None }
    }
}

/// Content of an inbox entry. `B` is the type of a message's body, by default [`Body`]. Stored entries use another
/// type, which can hold a reference to the body instead of a copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InboxItem<B = Body> {
    Message(InboxMessage<B>),
    Receipt(Receipt),
    GroupReceipt(GroupReceipt),
    /// New state of a conversation, because one of the user's devices has changed its read marker or its flags.
    State(ConversationState),
    /// The user's new privacy settings after one of the user's devices has changed them, and the time of the change.
    Settings(Settings, Timestamp),
    Keys(KeyNotice),
    Queued(QueuedResult),
}

/// Result of a message that was answered with [`crate::request::Answer::Queued`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueuedResult {
    pub id: MessageId,
    pub outcome: QueuedOutcome,
    /// Time at which the result reached the sender's cell. Only cores know it; it is 0 at edges and clients.
    pub at: Timestamp,
}

/// Decision of a conversation about a queued message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueuedOutcome {
    Sent { conversation: ConversationId, seq: Seq, sent_at: Timestamp },
    Refused(ErrorCode),
}

impl<B> InboxItem<B> {
    /// Returns the fingerprint of an entry with this content. Devices store it with the entry's offset.
    #[must_use]
    pub const fn fingerprint(&self) -> Fingerprint {
        match self {
            Self::Message(InboxMessage { id, .. }) | Self::Queued(QueuedResult { id, .. }) => {
                Fingerprint::of_message(*id)
            }
            other => Fingerprint::of_time(other.at()),
        }
    }

    /// Returns the time at which the server created the item.
    #[must_use]
    pub const fn at(&self) -> Timestamp {
        match self {
            Self::Message(message) => message.sent_at,
            Self::Receipt(receipt) => receipt.at,
            Self::GroupReceipt(receipt) => receipt.at,
            Self::State(state) => state.at,
            Self::Settings(_, at) => *at,
            Self::Keys(notice) => notice.at,
            Self::Queued(result) => result.at,
        }
    }

    /// Returns the item with its message's body replaced by the result of `map`, or `None` if `map` returns `None`. An
    /// item that is not a message is returned unchanged.
    pub fn try_map_body<C>(self, map: impl FnOnce(B) -> Option<C>) -> Option<InboxItem<C>> {
        Some(match self {
            Self::Message(message) => InboxItem::Message(message.try_map_body(map)?),
            Self::Receipt(receipt) => InboxItem::Receipt(receipt),
            Self::GroupReceipt(receipt) => InboxItem::GroupReceipt(receipt),
            Self::State(state) => InboxItem::State(state),
            Self::Settings(settings, at) => InboxItem::Settings(settings, at),
            Self::Keys(notice) => InboxItem::Keys(notice),
            Self::Queued(result) => InboxItem::Queued(result),
        })
    }
}

/// A received or sent message in a user's inbox. `B` is the type of its body, as in [`InboxItem`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxMessage<B = Body> {
    pub conversation: ConversationId,
    pub seq: Seq,
    pub id: MessageId,
    pub from: UserId,
    /// Name under which the owner of the inbox sees the conversation: the other user, or the title of the group.
    pub with: ConversationTitle,
    /// Device that sent the message, if this is the sender's own inbox. `None` in all other inboxes. That device gets
    /// the entry without the body, because it already has the body.
    pub origin: Option<DeviceId>,
    /// Time at which the server accepted the message.
    pub sent_at: Timestamp,
    pub body: B,
}

impl<B> InboxMessage<B> {
    /// Replaces the message's body by the result of `map`. Returns `None` if `map` returns `None`.
    pub fn try_map_body<C>(self, map: impl FnOnce(B) -> Option<C>) -> Option<InboxMessage<C>> {
        let Self { conversation, seq, id, from, with, origin, sent_at, body } = self;
        Some(InboxMessage { conversation, seq, id, from, with, origin, sent_at, body: map(body)? })
    }
}

/// A message in the history of a conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryEntry {
    pub seq: Seq,
    pub id: MessageId,
    pub from: UserId,
    pub sent_at: Timestamp,
    pub body: Body,
}

/// State of a conversation for one user, the same on all of the user's devices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConversationState {
    pub conversation: ConversationId,
    /// `seq` of the last message that the user has read.
    pub read: Seq,
    /// Number of unread messages: those that other users wrote after `read`. Their changes of the group count as
    /// messages.
    pub unread: u64,
    pub flags: Flags,
    pub at: Timestamp,
}

/// A conversation in a user's conversation list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConversationSummary {
    pub conversation: ConversationId,
    pub with: ConversationTitle,
    pub standing: MembershipStatus,
    /// `seq` of the last message that the user may see.
    pub last_seq: Seq,
    /// `seq` of the last message that the user has read.
    pub read: Seq,
    /// Number of unread messages: those that other users wrote after `read`. Their changes of the group count as
    /// messages.
    pub unread: u64,
    pub flags: Flags,
    /// Preview of the conversation's last message, to show in the list.
    pub last: Preview,
}

/// Membership of a user in a conversation: member, invited, or former member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum MembershipStatus {
    #[default]
    Member = 0,
    /// The user is invited to the group, and has not accepted yet.
    Invited = 1,
    /// A former member, who can still read the messages from the time of the membership.
    Gone = 2,
}

impl MembershipStatus {
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    #[must_use]
    pub const fn from_number(number: u8) -> Option<Self> {
        match number {
            0 => Some(Self::Member),
            1 => Some(Self::Invited),
            2 => Some(Self::Gone),
            _ => None,
        }
    }

    /// Returns the name of the status in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Member => "member",
            Self::Invited => "invited",
            Self::Gone => "gone",
        }
    }
}

/// The beginning of a message, for the conversation list.
#[derive(Clone, PartialEq, Eq)]
pub struct Preview {
    pub from: UserId,
    pub sent_at: Timestamp,
    pub kind: BodyKind,
    /// Content to show. For a text message, its first [`crate::limits::PREVIEW_BYTES_MAX`] bytes at most, cut at a
    /// character boundary. For a [`crate::Change`], the whole body if it fits that limit. For a notice, its body with the
    /// text cut to that limit. Otherwise empty.
    pub text: Bytes,
}

impl Preview {
    #[must_use]
    pub fn of(from: UserId, sent_at: Timestamp, body: &Body) -> Self {
        Self { from, sent_at, kind: body.kind(), text: body.preview() }
    }
}

/// Writes the length instead of the text, because logs must not contain messages.
impl std::fmt::Debug for Preview {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Preview(from {}, kind {}, {} bytes)", self.from, self.kind.0, self.text.len())
    }
}
