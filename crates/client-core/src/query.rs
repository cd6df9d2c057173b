//! The queries of an application, as plain data.

use std::num::NonZeroU64;

use iris_types::limits::{FRAME_PAYLOAD_BYTES_MAX, GROUP_MEMBERS_HARD_MAX, WATCHED_MAX};
use iris_types::request::{AnswerKind, HistoryFrom, Request};
use iris_types::{
    ConversationId, Flags, GroupChange, GroupDescription, GroupTitle, Policy, Seq, Target, UserId,
};

use crate::EncryptionQuery;

/// A query for [`crate::ClientCore::ask`]. Each query ends with one event that carries its query number. That is the
/// event documented on the variant, or [`crate::ClientEvent::QueryFailed`] if the server refuses the query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Query {
    /// A request with a single answer. Ends with [`crate::ClientEvent::Done`], `Devices`, `Group`, `Settings` or
    /// `Presences`.
    ///
    /// - If the request changes something, wait for the answer before you change the same thing again. Otherwise the
    ///   first change could be repeated after the second one.
    /// - If a device revokes itself (`RevokeDevice`), the answer can be lost. [`crate::ClientEvent::Stopped`] then
    ///   takes its place.
    /// - `BlockUser` also declines the open invitations of the blocked user.
    /// - `MarkRead` replaces an earlier one for the same conversation that is still waiting, and both get the same
    ///   answer. The read marker is stored and sent even after a restart, but then without an answer.
    /// - After `Watch`, the event [`crate::ClientEvent::Presence`] occurs for each user immediately and after each
    ///   change. A new list replaces the previous one. The client sends the list again on each connection, but not
    ///   after a restart.
    Request(Request),
    /// Requests a part of a conversation's history. Ends with [`crate::ClientEvent::HistoryEnd`], after any number of
    /// [`crate::ClientEvent::HistoryPage`]s.
    History(HistoryQuery),
    /// Requests the list of conversations. Ends with [`crate::ClientEvent::Conversations`].
    Conversations(ConversationsQuery),
    /// Requests the direct conversations with the users whom this one has blocked. Those without a message have the
    /// `last_seq` 0, and are missing before the server's upgrade is finished. Ends with [`crate::ClientEvent::Conversations`].
    Blocked,
    /// Creates a group. Ends with [`crate::ClientEvent::GroupCreated`].
    CreateGroup(NewGroup),
    /// Changes a group. Ends with [`crate::ClientEvent::GroupChanged`].
    ChangeGroup { group: ConversationId, change: GroupChange },
    /// Requests the members of a group. Ends with [`crate::ClientEvent::Roster`].
    Roster(RosterQuery),
    /// Requests the users who have asked to join a group. Ends with [`crate::ClientEvent::Roster`].
    Askers(ConversationId),
    /// Requests the members who have received and read a message. Ends with [`crate::ClientEvent::Receipts`].
    Receipts { target: Target, seq: Seq },
    /// A query about end-to-end encryption.
    Encryption(EncryptionQuery),
}

impl From<EncryptionQuery> for Query {
    fn from(query: EncryptionQuery) -> Self {
        Self::Encryption(query)
    }
}

impl From<Request> for Query {
    fn from(request: Request) -> Self {
        Self::Request(request)
    }
}

/// Query for a part of a conversation's history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryQuery {
    pub with: Target,
    pub from: HistoryFrom,
    /// Number of messages to read. There is no upper limit, because the client reads them page by page.
    pub limit: NonZeroU64,
}

/// Query for the list of conversations, ascending by id.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConversationsQuery {
    pub after: Option<ConversationId>,
    /// Number of conversations to read, `None` for all. There is no upper limit, because the client reads them page by
    /// page.
    pub limit: Option<NonZeroU64>,
}

/// Query for the members and invited users of a group, ascending by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RosterQuery {
    pub group: ConversationId,
    pub after: Option<UserId>,
    /// Number of users to read, `None` for all. There is no upper limit, because the client reads them page by page.
    pub limit: Option<NonZeroU64>,
}

/// Settings and first members of a group that the user creates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewGroup {
    pub title: GroupTitle,
    pub description: GroupDescription,
    pub policy: Policy,
    /// Users to add. They become members immediately if the policy lets admins add users without their consent.
    /// Otherwise they are invited.
    pub members: Vec<UserId>,
}

/// Reason why `ClientCore::ask` rejected a query without sending it to the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QueryError {
    #[error("too many queries wait for their answers")]
    TooMany,
    #[error("one device watches at most {WATCHED_MAX} users, and asks for 1 to {WATCHED_MAX} at once")]
    Watched,
    #[error("a group cannot be created with that many members at once")]
    TooManyMembers,
    #[error("no such flag can be set")]
    Flags,
    #[error("this request has its own kind of query or its own method")]
    NotPlain,
    #[error("this client does not encrypt")]
    NoEncryption,
}

impl Query {
    /// Returns an error if every server would refuse the query, for example because it exceeds a limit of the protocol.
    pub(crate) fn check(&self) -> Result<(), QueryError> {
        match self {
            Self::Request(request) => check_request(request),
            Self::CreateGroup(group) if !group.fits() => Err(QueryError::TooManyMembers),
            _ => Ok(()),
        }
    }
}

fn check_request(request: &Request) -> Result<(), QueryError> {
    match request {
        Request::Watch(items) if items.len() > WATCHED_MAX => Err(QueryError::Watched),
        Request::ReadPresence(items) if items.is_empty() || items.len() > WATCHED_MAX => {
            Err(QueryError::Watched)
        }
        Request::SetFlags(set) if set.mask == Flags::default() || !set.mask.is_settable() => {
            Err(QueryError::Flags)
        }
        Request::Keys(_) => Err(QueryError::NotPlain),
        request if is_plain(request.properties().answer) => Ok(()),
        _ => Err(QueryError::NotPlain),
    }
}

/// Returns `true` if the application can pass a request with this kind of answer as [`Query::Request`], because the
/// answer always fits one page. Other requests have their own variant of [`Query`], or a method.
const fn is_plain(answer: AnswerKind) -> bool {
    match answer {
        AnswerKind::Devices
        | AnswerKind::Done
        | AnswerKind::Group
        | AnswerKind::Settings
        | AnswerKind::QuietHours
        | AnswerKind::Pins
        | AnswerKind::Presence => true,
        AnswerKind::None
        | AnswerKind::Keys(_)
        | AnswerKind::FileTicket
        | AnswerKind::Hooks
        | AnswerKind::Sent
        | AnswerKind::SentOrDone
        | AnswerKind::InboxPage
        | AnswerKind::HistoryPage
        | AnswerKind::Conversations
        | AnswerKind::Roster
        | AnswerKind::Receipts => false,
    }
}

impl NewGroup {
    /// Returns `true` if the group has an allowed number of members, and the request that creates it fits one frame.
    /// The estimate allows 32 bytes for request id, message id, policy and length fields.
    fn fits(&self) -> bool {
        let names: usize = self.members.iter().map(|member| 1 + member.as_bytes().len()).sum();
        let bytes = 32 + self.title.as_bytes().len() + self.description.as_bytes().len() + names;
        self.members.len() <= GROUP_MEMBERS_HARD_MAX && bytes <= FRAME_PAYLOAD_BYTES_MAX
    }
}
