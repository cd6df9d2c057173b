//! Answers to logins and requests, as plain data.

use std::sync::Arc;

use crate::files::{FileRefusal, FileTicket};
use crate::hook::{Hook, HookRefusal};
use crate::keys::{KeyAnswer, KeyAnswerKind};
use crate::{
    ConversationId, ConversationSummary, DeviceSummary, Durability, Fingerprint, GroupSummary, HistoryEntry,
    InboxEntry, MessageId, Offset, Presence, QuietHours, ReceiptPage, Refusal, RosterPage, Seq, Settings,
    Timestamp,
};

/// Answer to a login or a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    Attached(Attached),
    Sent(Sent),
    /// The server has decided to commit the message with this id, but has not committed it yet, so a failure can lose
    /// it. Only messages with [`Durability::BestEffort`] get this answer.
    Accepted(MessageId),
    /// The message with this id is durable in the sender's region, and waits for the region of its conversation. An
    /// inbox entry tells the result later.
    Queued(MessageId),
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
    /// The user's quiet hours, and the server's time, by which they and the ends of mutes count.
    QuietHours(Box<QuietHours>, Timestamp),
    /// Presence of the requested users, in the same order.
    Presence(Vec<Presence>),
    Keys(KeyAnswer),
    /// The ticket with which the device uploads or downloads a file.
    FileTicket(Result<FileTicket, FileRefusal>),
    /// The webhooks of a group after the request, oldest first.
    Hooks(Result<Vec<Hook>, HookRefusal>),
    Pins(crate::Pins),
    /// The request or login was refused. `server_time` is the server's current time, with which a client can correct a
    /// wrong clock.
    Refused {
        refusal: Refusal,
        server_time: Timestamp,
    },
}

/// Kind of answer that a request gets unless it is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerKind {
    /// The request gets no answer if it succeeds. The server can still refuse a
    /// [`crate::request::Request::Acknowledge`].
    None,
    Sent,
    /// Answer to a change of a group: `Sent` for the message that records the change, or `Done` if nothing had to
    /// change.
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
    QuietHours,
    Presence,
    Keys(KeyAnswerKind),
    FileTicket,
    Hooks,
    Pins,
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
            Self::QuietHours => matches!(answer, Answer::QuietHours(..)),
            Self::Presence => matches!(answer, Answer::Presence(_)),
            Self::Keys(kind) => matches!(answer, Answer::Keys(keys) if keys.kind() as u8 == kind as u8),
            Self::FileTicket => matches!(answer, Answer::FileTicket(_)),
            Self::Hooks => matches!(answer, Answer::Hooks(_)),
            Self::Pins => matches!(answer, Answer::Pins(_)),
        }
    }
}

/// Answer to an accepted login. From then on, the server pushes new inbox entries to the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attached {
    /// Offset up to which the device has acknowledged the inbox, 0 for a new device.
    pub cursor: Offset,
    /// Offset of the newest entry in the inbox, 0 if there was none yet.
    pub last: Offset,
    pub server_time: Timestamp,
    /// Fingerprint of the inbox entry at `cursor`. `None` if `cursor` is 0 or the entry is deleted.
    pub fingerprint: Option<Fingerprint>,
}

/// Answer to a sent message, given once the message is durable. Retries get the same `seq` and `sent_at`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    pub id: MessageId,
    pub conversation: ConversationId,
    pub seq: Seq,
    pub sent_at: Timestamp,
    /// Offset at which the message was appended to the sender's own inbox. `None` if the request was a retry, if
    /// another worker holds that inbox, or if the connection cannot be pushed this entry now. In these cases the sending
    /// device learns the offset when it gets the entry by push or sync.
    pub offset: Option<Offset>,
    /// Durability that the message has reached: [`Durability::Quorum`] or [`Durability::Guaranteed`].
    pub durability: Durability,
}

/// A page of a user's inbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InboxPage {
    /// Offset that the request named. The page contains the entries after it.
    pub after: Offset,
    /// First and last offset of the entries directly after `after` that the server has deleted, and that the device
    /// therefore misses. `None` if there is no such gap.
    pub gap: Option<(Offset, Offset)>,
    /// Entries with consecutive offsets. They begin at `after + 1`, or directly after `gap` if there is one.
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
