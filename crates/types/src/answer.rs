//! Answers to logins and requests, as plain data.

use std::sync::Arc;

use crate::{
    ConversationId, ConversationSummary, DeviceSummary, Fingerprint, GroupSummary, HistoryEntry, InboxEntry,
    MessageId, Offset, Presence, ReceiptPage, Refusal, RosterPage, Seq, Settings, Timestamp,
};

/// Answer to a login or a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    Attached(Attached),
    Sent(Sent),
    InboxPage(InboxPage),
    HistoryPage(HistoryPage),
    Conversations(ConversationPage),
    /// Devices of the user, in the order of their first logins.
    Devices(Vec<DeviceSummary>),
    /// The request has been carried out, and its changes are durable.
    Done,
    Group(GroupSummary),
    Roster(RosterPage),
    Receipts(ReceiptPage),
    Settings(Settings),
    /// Presence of the requested users, in the same order.
    Presence(Vec<Presence>),
    /// A refusal. `server_time` tells a client whose clock is wrong the time of the server's clock.
    Refused {
        refusal: Refusal,
        server_time: Timestamp,
    },
}

/// Kind of answer that a request gets unless it is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerKind {
    /// The request gets no answer. [`crate::request::Request::Acknowledge`] can still be refused.
    None,
    Sent,
    /// The group message that describes the change (`Sent`), or `Done` if the group was already as requested.
    SentOrDone,
    InboxPage,
    HistoryPage,
    Conversations,
    Devices,
    Done,
    Group,
    Roster,
    Receipts,
    Settings,
    Presence,
}

impl AnswerKind {
    /// Returns `true` if `answer` is of this kind. A refusal belongs to no kind.
    #[must_use]
    pub const fn includes(self, answer: &Answer) -> bool {
        match self {
            Self::None => false,
            Self::Sent => matches!(answer, Answer::Sent(_)),
            Self::SentOrDone => matches!(answer, Answer::Sent(_) | Answer::Done),
            Self::InboxPage => matches!(answer, Answer::InboxPage(_)),
            Self::HistoryPage => matches!(answer, Answer::HistoryPage(_)),
            Self::Conversations => matches!(answer, Answer::Conversations(_)),
            Self::Devices => matches!(answer, Answer::Devices(_)),
            Self::Done => matches!(answer, Answer::Done),
            Self::Group => matches!(answer, Answer::Group(_)),
            Self::Roster => matches!(answer, Answer::Roster(_)),
            Self::Receipts => matches!(answer, Answer::Receipts(_)),
            Self::Settings => matches!(answer, Answer::Settings(_)),
            Self::Presence => matches!(answer, Answer::Presence(_)),
        }
    }
}

/// An accepted login. From now on, entries are pushed to the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attached {
    /// Offset up to which the device has acknowledged the inbox, 0 for a new device.
    pub cursor: Offset,
    /// Offset of the newest entry in the inbox, 0 if there was none yet.
    pub last: Offset,
    pub server_time: Timestamp,
    /// Fingerprint of the entry at `cursor`. `None` if `cursor` is 0 or the entry is deleted.
    pub fingerprint: Option<Fingerprint>,
}

/// Answer to a sent message, given once the message is durable. Retries get the same `seq` and `sent_at`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    pub id: MessageId,
    pub conversation: ConversationId,
    pub seq: Seq,
    pub sent_at: Timestamp,
    /// Offset of the entry for the message in the sender's own inbox. `None` for a retry, or if another worker holds
    /// that inbox. The device then gets the entry by push or sync, without the body.
    pub offset: Option<Offset>,
}

/// A page of a user's inbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxPage {
    /// Offset after which the page was requested.
    pub after: Offset,
    /// First and last offset of the deleted entries between `after` and the first of `entries`. `None` if none is
    /// deleted.
    pub gap: Option<(Offset, Offset)>,
    /// Entries without holes in their offsets, beginning at `after + 1`, or after the gap.
    pub entries: Vec<Arc<InboxEntry>>,
    /// Offset of the newest entry in the inbox when the page was read. A device that has this entry is up to date.
    pub last: Offset,
}

/// A page of a conversation's history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryPage {
    pub conversation: ConversationId,
    /// Messages, ascending by `seq`, without those written while the user was not a member.
    pub entries: Vec<HistoryEntry>,
    /// `true` if the history has more messages in the requested direction.
    pub more: bool,
}

/// A page of the conversation list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConversationPage {
    pub items: Vec<ConversationSummary>,
    pub more: bool,
}
