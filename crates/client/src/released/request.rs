//! The requests of the protocol, as released. A program can pass some of them to [`crate::Client::ask`], but each of those
//! also has a method of [`crate::Client`].

mod answer;
mod keys;
mod session;

use iris_types::placement::VnodeCount;
use iris_types::request as inner;
pub use iris_types::request::{
    BlockUser, CursorCheck, HistoryFrom, ListConversations, MarkRead, ReadHistory, ReadReceipts, ReadRoster,
    RenameDevice, RequestId, RevokeDevice, SendMessage, SetFlags,
};
use iris_types::{
    ConversationId, CreateGroup, Offset, PresenceTarget, SettingsChange, Target, UserId, VnodeId,
};

pub use self::answer::{Answer, AnswerKind, Attached, ConversationPage, HistoryPage, InboxPage, Sent};
// Programs have reached these only as fields. The listing of the interface sees their methods only if they are exported.
#[doc(hidden)]
pub use self::keys::{KeyAnswer, KeyAnswerKind, KeyRequest, KeySubject};
pub use self::session::{ConnectionId, Login, Registration, TokenInfo};
#[doc(hidden)]
pub use super::groups::ChangeGroup;
use crate::mirror::mirror;

mirror! {
    /// A request of a logged-in device.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Request {
        SendMessage(fields: SendMessage),
        ReadInbox { after: Offset, check: CursorCheck },
        Acknowledge { up_to: Offset },
        ReadHistory(fields: ReadHistory),
        ListConversations(fields: ListConversations),
        ListDevices,
        RenameDevice(fields: RenameDevice),
        RevokeDevice(fields: RevokeDevice),
        CreateGroup(fields: CreateGroup),
        ReadGroup { group: ConversationId },
        ReadRoster(fields: ReadRoster),
        MarkRead(fields: MarkRead),
        ReadReceipts(fields: ReadReceipts),
        SetFlags(fields: SetFlags),
        BlockUser(fields: BlockUser),
        ReadSettings,
        ChangeSettings(change: SettingsChange),
        Watch(users: Vec<PresenceTarget>),
        ReadPresence(users: Vec<PresenceTarget>),
        Typing { target: Target, on: bool },
    } also {
        ChangeGroup(ChangeGroup),
        /// A request about keys, files or webhooks, which only the client itself makes.
        Keys(KeyRequest),
    },
    into inner::Request {
        Request::ChangeGroup(change) => Self::ChangeGroup(change.into()),
        Request::Keys(keys) => keys.into_inner(),
    };
    try_from inner::Request;
}

impl Request {
    /// Returns the name of this kind of request, for example `send_message`.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::SendMessage(_) => "send_message",
            Self::ReadInbox { .. } => "read_inbox",
            Self::Acknowledge { .. } => "acknowledge",
            Self::ReadHistory(_) => "read_history",
            Self::ListConversations(_) => "list_conversations",
            Self::ListDevices => "list_devices",
            Self::RenameDevice(_) => "rename_device",
            Self::RevokeDevice(_) => "revoke_device",
            Self::CreateGroup(_) => "create_group",
            Self::ChangeGroup(_) => "change_group",
            Self::ReadGroup { .. } => "read_group",
            Self::ReadRoster(_) => "read_roster",
            Self::MarkRead(_) => "mark_read",
            Self::ReadReceipts(_) => "read_receipts",
            Self::SetFlags(_) => "set_flags",
            Self::BlockUser(_) => "block_user",
            Self::ReadSettings => "read_settings",
            Self::ChangeSettings(_) => "change_settings",
            Self::Watch(_) => "watch",
            Self::ReadPresence(_) => "read_presence",
            Self::Typing { .. } => "typing",
            Self::Keys(keys) => keys.name(),
        }
    }

    /// Returns the vnode that decides this request of `user`.
    #[must_use]
    pub fn home(&self, user: &UserId, vnodes: VnodeCount) -> VnodeId {
        inner::Request::from(self.clone()).home(user, vnodes)
    }

    /// Returns the answer that this kind of request gets, its cost, and whether it writes stored data.
    #[must_use]
    pub const fn properties(&self) -> Properties {
        use Access::{Read, Write};
        use Cost::{Page, Small};
        let (answer, cost, access) = match self {
            Self::SendMessage(_) | Self::CreateGroup(_) => (AnswerKind::Sent, Small, Write),
            Self::ReadInbox { .. } => (AnswerKind::InboxPage, Page, Read),
            Self::Acknowledge { .. } => (AnswerKind::None, Small, Write),
            Self::ReadHistory(_) => (AnswerKind::HistoryPage, Page, Read),
            Self::ListConversations(_) => (AnswerKind::Conversations, Page, Read),
            Self::ListDevices => (AnswerKind::Devices, Small, Read),
            Self::ChangeGroup(_) => (AnswerKind::SentOrDone, Small, Write),
            Self::ReadGroup { .. } => (AnswerKind::Group, Small, Read),
            Self::ReadRoster(_) => (AnswerKind::Roster, Page, Read),
            Self::ReadReceipts(_) => (AnswerKind::Receipts, Page, Read),
            Self::ReadSettings => (AnswerKind::Settings, Small, Read),
            Self::Watch(_) => (AnswerKind::Done, Page, Read),
            Self::ReadPresence(_) => (AnswerKind::Presence, Page, Read),
            Self::Typing { .. } => (AnswerKind::None, Small, Read),
            Self::Keys(keys) => return keys.properties(),
            Self::RenameDevice(_)
            | Self::RevokeDevice(_)
            | Self::MarkRead(_)
            | Self::SetFlags(_)
            | Self::BlockUser(_)
            | Self::ChangeSettings(_) => (AnswerKind::Done, Small, Write),
        };
        Properties { answer, cost, access }
    }

    /// Returns the approximate heap memory of the request in bytes, or 0 for kinds of requests that are always small.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        inner::Request::from(self.clone()).heap_bytes()
    }

    /// Returns one example of each kind of request, for tests.
    #[must_use]
    pub fn samples() -> Vec<Self> {
        let released = |sample: inner::Request| match Self::try_from(sample) {
            Ok(request) => Some(request),
            Err(inner::Request::ChangeGroup(change)) => ChangeGroup::of(change).map(Self::ChangeGroup),
            Err(other) => KeyRequest::of(other).map(Self::Keys),
        };
        inner::Request::samples().into_iter().filter_map(released).collect()
    }
}

impl From<KeyRequest> for Request {
    fn from(request: KeyRequest) -> Self {
        Self::Keys(request)
    }
}

/// Properties that all requests of one kind share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Properties {
    pub answer: AnswerKind,
    pub cost: Cost,
    pub access: Access,
}

/// Amount of work that a request causes for the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cost {
    Small,
    Page,
    Keys,
}

/// Kind of access to stored data that a request needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Read,
    Write,
}
