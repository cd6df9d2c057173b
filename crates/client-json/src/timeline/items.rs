//! The items of a timeline, and the answers and notices that carry them.

use serde::Serialize;

use super::notice::NoticeStructure;
use crate::event::is_false;
use crate::{ChangeFields, Chat, FileFields, FlagFields};

/// A line of a conversation, with all edits, reactions and deletions applied. Later releases may add types: skip those.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Item {
    #[serde(flatten)]
    pub head: ItemHead,
    #[serde(flatten)]
    pub kind: ItemKind,
}

/// The fields that all items have.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct ItemHead {
    /// Opaque. It names the item in its conversation, and stays the same when an unsent message is sent.
    pub key: String,
    pub conversation: String,
    pub from: String,
    /// By the device's clock while the message is unsent.
    pub sent_at: u64,
    /// Missing while the message is unsent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seq: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The number of a send of this device.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outbox_number: Option<u64>,
    /// Missing once the server has committed the message. `queued`: it waits for another region. One that fails leaves the timeline.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "'waiting' | 'queued'"))]
    pub sending: Option<&'static str>,
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub encrypted: bool,
    /// Somebody else than `from` may be the author of the message, or of a change to it.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub doubtful: bool,
    /// The time at which the item disappears.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<u64>,
    /// It disappears by the timer of its chat, and not only by the organisation's retention.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub timed: bool,
}

/// The type of an item, and the fields that only this type has.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum ItemKind {
    /// A text, a file, or both.
    Message {
        /// With its markers, as it is edited. It is empty for a file without a caption.
        text: String,
        pieces: Vec<Piece>,
        mentions: Vec<String>,
        /// A piece mentions all members of the group.
        #[serde(skip_serializing_if = "is_false")]
        #[cfg_attr(test, ts(optional, type = "true"))]
        mentions_all: bool,
        /// All reactions, also the votes of a poll.
        reactions: Vec<Reaction>,
        /// Set for a poll, whose question and numbered options are also the text.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        poll: Option<Box<PollResult>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        reply_to: Option<Box<Quote>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        file: Option<Box<FileFields>>,
        #[serde(skip_serializing_if = "is_false")]
        #[cfg_attr(test, ts(optional, type = "true"))]
        edited: bool,
        /// The author has passed on somebody's text or file.
        #[serde(skip_serializing_if = "is_false")]
        #[cfg_attr(test, ts(optional, type = "true"))]
        forwarded: bool,
        /// The part that is `doubtful`. A doubtful deletion has not erased the message. Later releases may add values.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(
            test,
            ts(optional, type = "'message' | 'edit' | 'deletion' | 'reaction' | (string & {})")
        )]
        doubt: Option<&'static str>,
        /// With a doubtful edit: the last version of the text that is beyond doubt.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        earlier_text: Option<String>,
    },
    Deleted {
        by: String,
    },
    /// The server has removed one message or several neighbours, and no signed deletion or timer explains it.
    Removed,
    /// The server has lost one message or several neighbours by damage. `from` and `sent_at` mean nothing.
    Lost,
    Unreadable {
        #[cfg_attr(test, ts(type = "'waiting' | 'no_key' | 'rejected' | 'unsupported'"))]
        unreadable: &'static str,
    },
    /// `from` has changed the group.
    Change {
        #[serde(flatten)]
        change: ChangeFields,
    },
    /// A webhook has posted a text. It is not end-to-end encrypted, and `from` is no member.
    Notice {
        webhook: String,
        text: String,
        /// The whole text, cut at its links. Missing if it has none.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        linked_text: Option<Vec<Piece>>,
        /// Missing if the text is plain.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        structure: Option<Box<NoticeStructure>>,
    },
    /// `from` has added a webhook.
    WebhookAdded {
        webhook: String,
    },
    /// `from` has removed a webhook.
    WebhookRemoved {
        webhook: String,
    },
    /// `from` has set the timer of disappearing messages, or has turned it off.
    Timer {
        seconds: Option<u32>,
    },
    /// A message of an application's own kind. `bytes` are hexadecimal.
    Custom {
        kind: u8,
        bytes: String,
    },
}

/// A part of a text in one style, without its markers. Show it as text, never as markup.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Piece {
    pub text: String,
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub bold: bool,
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub italic: bool,
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub strike: bool,
    /// Code within a line.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub code: bool,
    /// A fenced block of code.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub block: bool,
    /// The word behind the opening fence.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub quote: bool,
    /// The user whom `text` mentions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mention: Option<String>,
    /// `text` is `@all`, and has notified all members of the group.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub mentions_all: bool,
    /// The address to which `text` leads. Its scheme is `http`, `https`, `mailto` or `tel`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
}

/// The message to which a reply refers, as the timeline has it now.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Quote {
    pub from: String,
    /// Missing while the message is unsent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The key of its item. Missing while the device does not have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// `missing`: the device does not have the message, or it has expired. `deleted`: it was deleted. Neither has a text.
    #[cfg_attr(test, ts(type = "'shown' | 'missing' | 'deleted'"))]
    pub state: &'static str,
    /// The beginning of its text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The same beginning with its styles and mentions.
    pub pieces: Vec<Piece>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<Box<FileFields>>,
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub edited: bool,
    /// Somebody else than its author may have written the text.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub doubtful: bool,
}

/// One emoji, and the users who have reacted with it.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Reaction {
    pub emoji: String,
    pub users: Vec<String>,
}

/// A poll with its votes.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PollResult {
    pub question: String,
    pub options: Vec<PollOption>,
    /// Each user may vote for several options. Otherwise only a user's lowest option counts.
    pub multiple: bool,
}

/// An option of a poll, and the users whose votes for it count.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PollOption {
    pub text: String,
    /// The reaction that votes for this option.
    pub emoji: String,
    pub voters: Vec<String>,
}

/// Neighbouring items of a conversation, the oldest first. Unsent messages are the newest.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TimelinePage {
    #[serde(flatten)]
    pub chat: Chat,
    pub items: Vec<Item>,
    /// The key of the item that `around` names. While the device lacks that item, the page has the newest ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub anchor: Option<String>,
    /// There are older items, on the device or on the server.
    pub has_older: bool,
    pub has_newer: bool,
    /// Seconds after which new messages disappear.
    pub timer: Option<u32>,
    /// The newest `seq` of the conversation, also if it has no item. Mark it as read, so that no hidden message stays unread.
    pub last_seq: u64,
    /// The device lacks a part of what was asked for, and fetches it. A notice follows.
    pub fetching: bool,
    /// Marks of doubt may be missing, and the device checks the items again.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(optional, type = "true"))]
    pub checking: bool,
}

/// The next results of a search, the newest first.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SearchBatch {
    pub hits: Vec<Hit>,
    /// Further batches follow.
    pub more: bool,
    /// The device lacks history from before this time, which was not searched. Null if it has everything.
    pub since: Option<u64>,
}

/// An item that a search has found, and its conversation.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Hit {
    #[serde(flatten)]
    pub chat: Chat,
    pub item: Item,
}

/// A conversation as the device has last known it.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct ChatSummary {
    #[serde(flatten)]
    pub chat: Chat,
    /// The title of a group, if the device has seen it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[cfg_attr(test, ts(type = "'member' | 'invited' | 'gone'"))]
    pub standing: &'static str,
    #[serde(flatten)]
    pub flags: FlagFields,
    /// The newest `seq`, also if it has no item.
    pub seq: u64,
    pub read: u64,
    pub unread: u64,
    /// The newest item, which may be unsent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last: Option<Item>,
}

/// Changes of a timeline.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TimelineChanged {
    #[serde(flatten)]
    pub chat: Chat,
    /// Keys of items that are new or have changed. Quotes can change without being named, so read again what is shown.
    pub keys: Vec<String>,
    /// Keys of items that are gone.
    pub gone: Vec<String>,
}

/// An edit, a reaction, a deletion or a timer of another user or device.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageChange {
    #[serde(flatten)]
    pub chat: Chat,
    pub from: String,
    pub id: String,
    pub seq: u64,
    pub sent_at: u64,
}

/// Progress of fetching the history of a conversation.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Fetching {
    #[serde(flatten)]
    pub chat: Chat,
    /// Number of older messages that the device lacks, at most. 0: it has the whole history.
    pub left: u64,
}
