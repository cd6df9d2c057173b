//! Items: the lines of a conversation as people see them.

use std::fmt;

use iris_client_base::{FileInfo, MessageNumber, Piece};
use iris_types::{Body, BodyKind, MessageId, Seq, Timestamp, UserId};

/// A line of a conversation, with all edits, reactions and deletions applied.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Item {
    /// Opaque name of the item in its conversation. It stays the same when an unsent message is sent.
    pub key: String,
    /// `None` while the message is unsent.
    pub seq: Option<Seq>,
    pub id: Option<MessageId>,
    pub from: UserId,
    /// Time at which the server accepted the message, or at which this device did while it is unsent.
    pub sent_at: Timestamp,
    /// Number of a message that this device has written.
    pub outbox_number: Option<MessageNumber>,
    /// `None` once the server has committed the message. A message that fails leaves the timeline.
    pub sending: Option<Sending>,
    pub is_encrypted: bool,
    /// `true` if somebody else than its author may have written the message, or a change to it.
    pub is_doubtful: bool,
    /// Time at which the item disappears.
    pub expires_at: Option<Timestamp>,
    /// `true` if it disappears by the timer of its chat, and not only by the organisation's retention.
    pub is_timed: bool,
    pub kind: ItemKind,
}

/// State of an unsent message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Sending {
    Waiting,
    /// The server has the message, which waits for the region of its conversation.
    Queued,
}

/// Content of an item.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ItemKind {
    Message(Box<MessageItem>),
    /// A message that its author or an admin of the group has deleted.
    Deleted {
        by: UserId,
    },
    /// One message or several neighbours that the server has removed, without a signed deletion or timer that explains it.
    Removed,
    /// One message or several neighbours that the server has lost by damage. Their authors and times are unknown.
    Lost,
    /// A message of the kind `ENCRYPTED`, `NO_KEY`, `REJECTED` or `UNSUPPORTED`.
    Unreadable(BodyKind),
    /// A change of the group, which [`iris_types::Change::from_body`] reads, or the notice or change of a webhook, which
    /// [`iris_types::hook::HookChange::from_body`] reads.
    Change(Body),
    /// A change of the timer for disappearing messages. `None` turns it off.
    Timer {
        seconds: Option<u32>,
    },
    /// A message of an application's own kind.
    Custom(Body),
}

/// A text, a file, or both.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct MessageItem {
    /// Latest version of the text, with its markers. It is empty for a file without a caption.
    pub text: String,
    pub pieces: Vec<Piece>,
    /// The users whom the pieces mention, each once.
    pub mentions: Vec<UserId>,
    /// `true` if a piece mentions all members of the group.
    pub mentions_all: bool,
    /// `true` if the author has passed on somebody's text or file.
    pub is_forwarded: bool,
    pub reply_to: Option<Quote>,
    pub file: Option<FileInfo>,
    pub is_edited: bool,
    /// All reactions, also the votes of a poll.
    pub reactions: Vec<Reaction>,
    /// Set for a poll, whose question and numbered options are also the text.
    pub poll: Option<PollResult>,
    /// The reason for [`Item::is_doubtful`].
    pub doubt: Option<Doubt>,
    /// With [`Doubt::Edit`]: the last version of the text that is beyond doubt, with its markers.
    pub earlier_text: Option<String>,
}

/// The part of a message that somebody else than its author may have made, for example on a lost device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Doubt {
    /// The message itself.
    Message,
    /// The edit that has its latest text.
    Edit,
    /// A deletion, which has therefore not erased the message.
    Deletion,
    /// One of its reactions.
    Reaction,
}

/// An emoji, and the users who have reacted with it, ascending by name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reaction {
    pub emoji: String,
    pub users: Vec<UserId>,
}

/// A poll with its votes.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PollResult {
    pub question: String,
    pub options: Vec<PollOption>,
    /// `true` if each user may vote for several options. Otherwise only a user's lowest option counts.
    pub is_multiple: bool,
}

/// An option of a poll, and the users whose votes for it count, ascending by name.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PollOption {
    pub text: String,
    /// The reaction that votes for this option.
    pub emoji: &'static str,
    pub voters: Vec<UserId>,
}

/// The message to which a reply refers, as the timeline has it now.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quote {
    pub from: UserId,
    /// `None` while the message has no id.
    pub id: Option<MessageId>,
    /// Key of its item, `None` if the device has none.
    pub key: Option<String>,
    pub state: QuoteState,
    /// Beginning of its text, without markers. Empty unless the state is [`QuoteState::Shown`].
    pub text: String,
    /// The same beginning with its styles and mentions.
    pub pieces: Vec<Piece>,
    pub file: Option<FileInfo>,
    pub is_edited: bool,
    /// `true` if somebody else than its author may have written the text.
    pub is_doubtful: bool,
}

/// Availability of a quoted message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum QuoteState {
    Shown,
    /// The device does not have the message, cannot read it, or it has expired.
    Missing,
    Deleted,
}

impl Item {
    /// Returns an item that has only the fields that all items have.
    #[must_use]
    pub const fn new(key: String, from: UserId, sent_at: Timestamp, kind: ItemKind) -> Self {
        Self {
            key,
            seq: None,
            id: None,
            from,
            sent_at,
            outbox_number: None,
            sending: None,
            is_encrypted: false,
            is_doubtful: false,
            expires_at: None,
            is_timed: false,
            kind,
        }
    }

    /// Returns text, file and reactions, `None` for other kinds of items.
    #[must_use]
    pub fn message(&self) -> Option<&MessageItem> {
        if let ItemKind::Message(message) = &self.kind { Some(message) } else { None }
    }
}

impl Reaction {
    #[must_use]
    pub const fn new(emoji: String, users: Vec<UserId>) -> Self {
        Self { emoji, users }
    }
}

impl Quote {
    /// Returns the quote of a message that the device does not have.
    #[must_use]
    pub const fn missing(from: UserId, id: Option<MessageId>) -> Self {
        Self {
            from,
            id,
            key: None,
            state: QuoteState::Missing,
            text: String::new(),
            pieces: Vec::new(),
            file: None,
            is_edited: false,
            is_doubtful: false,
        }
    }
}

/// Writes the length instead of the text, because logs must not contain messages.
impl fmt::Debug for MessageItem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "MessageItem({} bytes, {} reactions)", self.text.len(), self.reactions.len())
    }
}

/// Leaves the text out, because logs must not contain messages.
impl fmt::Debug for Quote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Quote(from {}, {:?})", self.from, self.state)
    }
}

/// Writes no text, because logs must not contain messages.
impl fmt::Debug for PollResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(&self.options).finish()
    }
}

/// Writes no text, because logs must not contain messages.
impl fmt::Debug for PollOption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PollOption({} votes)", self.voters.len())
    }
}
