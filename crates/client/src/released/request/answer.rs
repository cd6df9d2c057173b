//! The server's answers, which a release has exported. The SDK neither takes nor returns them.

use std::sync::Arc;

use iris_types::{
    ConversationId, ConversationSummary, DeviceSummary, Durability, Fingerprint, GroupSummary, HistoryEntry,
    InboxEntry, MessageId, Offset, Presence, ReceiptPage, RosterPage, Seq, Settings, Timestamp,
};

use super::keys::{KeyAnswer, KeyAnswerKind};
use crate::released::errors::Refusal;

/// Answer to a login or a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    Attached(Attached),
    Sent(Sent),
    Accepted(MessageId),
    Queued(MessageId),
    InboxPage(InboxPage),
    HistoryPage(HistoryPage),
    Conversations(ConversationPage),
    Devices(Vec<DeviceSummary>),
    Done,
    Group(GroupSummary),
    Roster(RosterPage),
    Receipts(ReceiptPage),
    Settings(Settings),
    Presence(Vec<Presence>),
    Keys(KeyAnswer),
    Refused { refusal: Refusal, server_time: Timestamp },
}

/// Kind of answer that a request gets unless it is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerKind {
    None,
    Sent,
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
    Keys(KeyAnswerKind),
}

impl AnswerKind {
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
            Self::Keys(kind) => matches!(answer, Answer::Keys(keys) if kind.includes(keys)),
        }
    }
}

/// Answer to an accepted login.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attached {
    pub cursor: Offset,
    pub last: Offset,
    pub server_time: Timestamp,
    pub fingerprint: Option<Fingerprint>,
}

/// Answer to a sent message, given once the message is durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    pub id: MessageId,
    pub conversation: ConversationId,
    pub seq: Seq,
    pub sent_at: Timestamp,
    pub offset: Option<Offset>,
    pub durability: Durability,
}

/// A page of a user's inbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxPage {
    pub after: Offset,
    pub gap: Option<(Offset, Offset)>,
    pub entries: Vec<Arc<InboxEntry>>,
    pub last: Offset,
}

/// A page of a conversation's history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryPage {
    pub conversation: ConversationId,
    pub entries: Vec<HistoryEntry>,
    pub more: bool,
}

/// A page of the conversation list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConversationPage {
    pub items: Vec<ConversationSummary>,
    pub more: bool,
}
