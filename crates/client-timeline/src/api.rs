//! Queries about the timeline, their answers, and the notices of its changes.

use std::fmt;

use iris_client_base::{QueryNumber, Reference};
use iris_types::{
    ConversationId, ConversationTitle, Flags, MembershipStatus, Refusal, Seq, Target, Timestamp,
};

use super::item::Item;

/// A query about the timeline. All but `Fetch` are answered from the device, also offline.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum TimelineQuery {
    /// Requests neighbouring items, at most [`iris_types::limits::PAGE_ITEMS_MAX`]. Ends with [`TimelineNotice::Page`].
    Page { with: Target, at: Anchor, limit: usize },
    /// Looks for all words of `text` in texts and file names, whatever their order, case and accents: in one conversation, or in
    /// all. Words in quotation marks are a phrase. `from:bob` names the author, and `in:sales` or `"in:sales team"` a part of
    /// the chat's name. It is answered by [`TimelineNotice::Found`], with `limit` hits at most.
    Search { text: String, with: Option<Target>, limit: usize },
    /// Looks for the unread messages that mention the user or all members, in one conversation or in all. Those of blocked users
    /// are left out. It is answered like [`Self::Search`].
    Mentions { with: Option<Target>, limit: usize },
    /// Lists the stored messages of a conversation that have a file: the newest, or those before a `seq`. It is answered like
    /// [`Self::Search`]. Files of blocked users are among them, so that an application can fold them.
    Gallery { with: Target, before: Option<Seq>, limit: usize },
    /// Requests the conversations that the device knows. Ends with [`TimelineNotice::Chats`].
    Chats,
    /// Fetches the next page of history that the device lacks. Ends with the event `Done`, after a
    /// [`TimelineNotice::Fetched`].
    Fetch { with: Target },
}

/// Place of a page in its conversation. The strings are keys of items; an unknown key gives the newest items.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Anchor {
    /// The newest items, unsent ones included.
    Latest,
    Before(String),
    After(String),
    Around(String),
    AroundSeq(Seq),
    /// The items around a message. While the device lacks it, the page has the newest items, and history is fetched.
    AroundMessage(Reference),
}

/// All that the timeline tells the application once it is stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TimelineEvent {
    Timeline(TimelineNotice),
    /// The end of a [`TimelineQuery::Fetch`].
    Done {
        query: QueryNumber,
    },
    /// The server has refused the history for a [`TimelineQuery::Fetch`].
    QueryFailed {
        query: QueryNumber,
        refusal: Refusal,
    },
}

/// An answer to a [`TimelineQuery`], or news of the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TimelineNotice {
    Page {
        query: QueryNumber,
        page: TimelinePage,
    },
    Found {
        query: QueryNumber,
        batch: SearchBatch,
    },
    /// The conversations with a message or a block, the one with the latest item first.
    Chats {
        query: QueryNumber,
        chats: Vec<ChatSummary>,
    },
    /// A conversation has changed. `keys` name the items that are new or different, and `gone` those that have left. Quotes,
    /// removed messages and the ends of a page can change without being named, so read the shown page again.
    Changed {
        with: Target,
        conversation: ConversationId,
        keys: Vec<String>,
        gone: Vec<String>,
    },
    /// History has been fetched and stored. The device lacks at most `left` messages; 0 means that it has all that it can get.
    Fetched {
        with: Target,
        conversation: ConversationId,
        left: u64,
    },
    /// Any conversation may have changed, for example by a restore of the server. Read all shown pages again.
    Stale,
}

/// Neighbouring items of a conversation, the oldest first.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TimelinePage {
    pub with: Target,
    pub conversation: ConversationId,
    pub items: Vec<Item>,
    /// Key of the item around which the page was requested. `None` for other pages, and if the device lacks that item.
    pub anchor: Option<String>,
    /// `true` if there are older items, on the device or on the server.
    pub has_older: bool,
    pub has_newer: bool,
    /// `true` if the device lacks a part of the page. It fetches that when it is connected, and then sends
    /// [`TimelineNotice::Changed`].
    pub is_fetching: bool,
    /// `true` if marks of doubt may be missing, because a device was lost or an identity has changed since the items were stored.
    /// The device checks them again when it is connected, and ends a [`TimelineQuery::Fetch`] only afterwards.
    pub is_checking: bool,
    /// Newest `seq` of the conversation, hidden messages included. Mark it as read when the user has seen the last item.
    pub last_seq: Seq,
    /// Seconds after which new messages disappear.
    pub timer: Option<u32>,
}

/// The next hits of a search, the newest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct SearchBatch {
    pub hits: Vec<Hit>,
    /// `true` if further batches follow.
    pub more: bool,
    /// The device lacks history from before this time, which was not searched. `None` if it has everything.
    pub since: Option<Timestamp>,
}

/// An item that a search has found.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Hit {
    pub with: Target,
    pub conversation: ConversationId,
    pub item: Item,
}

/// A conversation as the device has last known it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ChatSummary {
    pub conversation: ConversationId,
    pub with: Target,
    /// `None` for a group whose title the device has not seen.
    pub title: Option<ConversationTitle>,
    pub standing: MembershipStatus,
    pub flags: Flags,
    /// Newest `seq`, hidden messages included.
    pub last_seq: Seq,
    pub read: Seq,
    pub unread: u64,
    /// The newest item that the device has, which may be unsent.
    pub last: Option<Item>,
}

impl TimelineNotice {
    /// Returns the number of the query that ends with this notice, `None` for other notices.
    #[must_use]
    pub const fn answers(&self) -> Option<QueryNumber> {
        match self {
            Self::Page { query, .. } | Self::Chats { query, .. } => Some(*query),
            Self::Found { query, batch } if !batch.more => Some(*query),
            _ => None,
        }
    }
}

impl TimelinePage {
    /// Returns the page of a conversation that has only these items.
    #[must_use]
    pub const fn new(with: Target, conversation: ConversationId, items: Vec<Item>) -> Self {
        Self {
            with,
            conversation,
            items,
            anchor: None,
            has_older: false,
            has_newer: false,
            is_fetching: false,
            is_checking: false,
            last_seq: Seq(0),
            timer: None,
        }
    }
}

impl Hit {
    #[must_use]
    pub const fn new(with: Target, conversation: ConversationId, item: Item) -> Self {
        Self { with, conversation, item }
    }
}

/// Writes only the name, because logs must not contain the words of a search.
impl fmt::Debug for TimelineQuery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Page { .. } => "Page",
            Self::Search { .. } => "Search",
            Self::Mentions { .. } => "Mentions",
            Self::Gallery { .. } => "Gallery",
            Self::Chats => "Chats",
            Self::Fetch { .. } => "Fetch",
        })
    }
}
