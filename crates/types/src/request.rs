//! Requests of a logged-in device, as plain data. The protocol, the link between edge and core, and the domain share
//! them. A new request begins here, see `docs/internals/extending.md`.

#![deny(clippy::wildcard_enum_match_arm)]

mod samples;

pub(crate) use self::samples::valid;
pub use crate::answer::{Answer, AnswerKind, Attached, ConversationPage, HistoryPage, InboxPage, Sent};
use crate::files::{CreateFile, OpenFile};
use crate::hook::ChangeHook;
use crate::keys::KeyRequest;
use crate::limits::{NAME_BYTES_MAX, NONCE_BYTES};
use crate::placement::VnodeCount;
use crate::{
    Body, ChangeGroup, ConversationId, CreateGroup, DeviceId, DeviceLabel, Durability, Fingerprint, Flags,
    MessageId, Offset, PresenceTarget, QuietChange, Seq, SettingsChange, Target, Timestamp, UserId, VnodeId,
};

/// Address of an open connection: its edge, its event loop, and its slot in that loop. Slots are reused, and
/// `generation` distinguishes the connections that have had the same slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConnectionId {
    /// Number by which the core knows the edge that holds the connection. 0 is the edge in the core's own process. A
    /// remote edge also writes 0, which the core replaces by the number that it has given that edge's link.
    pub edge: u32,
    pub event_loop: u16,
    pub slot: u32,
    pub generation: u32,
}

/// Id that a client gives a request. The answer repeats it, so that the client can match the two.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId(pub u32);

/// A login whose token the edge has checked. The user's vnode decides if it is accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Login {
    pub user: UserId,
    pub device: DeviceId,
    pub token: TokenInfo,
    pub nonce: [u8; NONCE_BYTES],
    /// Time of the login by the device's clock.
    pub at: Timestamp,
}

/// A session that an edge reports to a core which has lost it, because the core restarted or the link was down. The
/// connection has stayed open meanwhile, so the device does not log in again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Registration {
    pub user: UserId,
    pub device: DeviceId,
    pub token: TokenInfo,
    /// Time of the login by the core's clock. If a device has two connections, the one with the later login is kept.
    pub logged_in_at: Timestamp,
    /// Offset of the last inbox entry that the device has acknowledged. The edge repeats it, because the core may have
    /// lost the acknowledgement.
    pub acknowledged: Offset,
    /// Users whose presence the connection watches.
    pub watched: Vec<PresenceTarget>,
}

/// Claims of a token that are needed to find out if the token was revoked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TokenInfo {
    /// Id of the token: the first 16 bytes of the SHA-256 hash of the claim `jti`. If an API key has got the token,
    /// [`Self::API_KEY_MARK`] replaces the first half.
    pub id: [u8; 16],
    /// Time at which the token was issued: the claim `iat`, in milliseconds.
    pub issued_at: Timestamp,
    /// Time at which the token expires: the claim `exp`, in milliseconds.
    pub expires_at: Timestamp,
    /// `true` if the token has the claim `dev`. Only the device that the claim names can use such a token.
    pub is_bound: bool,
}

impl TokenInfo {
    /// Beginning of the id of each token that an API key has got.
    pub const API_KEY_MARK: [u8; 8] = *b"api key ";
}

/// A request of a logged-in device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    SendMessage(SendMessage),
    /// Requests the inbox entries after an offset.
    ReadInbox {
        after: Offset,
        check: CursorCheck,
    },
    /// Acknowledges all inbox entries up to an offset. The server answers only if it refuses this.
    Acknowledge {
        up_to: Offset,
    },
    ReadHistory(ReadHistory),
    ListConversations(ListConversations),
    /// Lists the direct conversations whose other member the user has blocked, also those without a message.
    ListBlocked(ListConversations),
    /// Requests the list of the user's devices.
    ListDevices,
    RenameDevice(RenameDevice),
    RevokeDevice(RevokeDevice),
    CreateGroup(CreateGroup),
    ChangeGroup(ChangeGroup),
    /// Requests title, settings and size of a group. The answer is a [`crate::GroupSummary`].
    ReadGroup {
        group: ConversationId,
    },
    ReadRoster(ReadRoster),
    /// Requests those invited users of a group who have asked to join.
    ListAskers(ReadRoster),
    /// Requests the pinned messages of a conversation.
    ReadPins(Target),
    MarkRead(MarkRead),
    ReadReceipts(ReadReceipts),
    SetFlags(SetFlags),
    BlockUser(BlockUser),
    /// Requests the user's privacy settings.
    ReadSettings,
    ChangeSettings(SettingsChange),
    ReadQuietHours,
    /// Changes the user's quiet hours, and requests the result.
    ChangeQuietHours(Box<QuietChange>),
    /// Replaces the list of users whose presence the connection watches. The connection gets their presence immediately
    /// and after each change.
    Watch(Vec<PresenceTarget>),
    /// Requests the current presence of users. Later changes are not reported.
    ReadPresence(Vec<PresenceTarget>),
    /// Tells the other members of a conversation that the user has started or stopped writing. There is no answer.
    Typing {
        target: Target,
        on: bool,
    },
    /// A request about the keys of end-to-end encryption.
    Keys(KeyRequest),
    CreateFile(CreateFile),
    OpenFile(OpenFile),
    ChangeHook(ChangeHook),
    /// Requests the webhooks of a group.
    ListHooks {
        group: ConversationId,
    },
}

impl Request {
    /// Returns the name of this kind of request, for example `send_message`. The names must never change, because
    /// stored isolations contain them.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::SendMessage(_) => "send_message",
            Self::ReadInbox { .. } => "read_inbox",
            Self::Acknowledge { .. } => "acknowledge",
            Self::ReadHistory(_) => "read_history",
            Self::ListConversations(_) => "list_conversations",
            Self::ListBlocked(_) => "list_blocked",
            Self::ListDevices => "list_devices",
            Self::RenameDevice(_) => "rename_device",
            Self::RevokeDevice(_) => "revoke_device",
            Self::CreateGroup(_) => "create_group",
            Self::ChangeGroup(_) => "change_group",
            Self::ReadGroup { .. } => "read_group",
            Self::ReadRoster(_) => "read_roster",
            Self::ListAskers(_) => "list_askers",
            Self::ReadPins(_) => "read_pins",
            Self::MarkRead(_) => "mark_read",
            Self::ReadReceipts(_) => "read_receipts",
            Self::SetFlags(_) => "set_flags",
            Self::BlockUser(_) => "block_user",
            Self::ReadSettings => "read_settings",
            Self::ChangeSettings(_) => "change_settings",
            Self::ReadQuietHours => "read_quiet_hours",
            Self::ChangeQuietHours(_) => "change_quiet_hours",
            Self::Watch(_) => "watch",
            Self::ReadPresence(_) => "read_presence",
            Self::Typing { .. } => "typing",
            Self::Keys(keys) => keys.name(),
            Self::CreateFile(_) => "create_file",
            Self::OpenFile(_) => "open_file",
            Self::ChangeHook(_) => "change_hook",
            Self::ListHooks { .. } => "list_hooks",
        }
    }

    /// Returns the vnode that decides this request of `user`: the conversation's vnode if the decision depends on state
    /// that all members share, otherwise the user's.
    #[must_use]
    pub fn home(&self, user: &UserId, vnodes: VnodeCount) -> VnodeId {
        match self {
            Self::SendMessage(send) => vnodes.of_target(user, &send.to),
            Self::ReadHistory(read) => vnodes.of_target(user, &read.with),
            Self::ReadPins(with) => vnodes.of_target(user, with),
            Self::CreateGroup(create) => vnodes.of_group(ConversationId::group(user, create.id)),
            Self::ChangeGroup(change) => vnodes.of_group(change.group),
            Self::ReadGroup { group } | Self::ListHooks { group } => vnodes.of_group(*group),
            Self::ReadRoster(read) | Self::ListAskers(read) => vnodes.of_group(read.group),
            Self::BlockUser(block) => vnodes.of_direct(user, &block.user),
            Self::Keys(keys) => keys.home(user, vnodes),
            Self::CreateFile(create) => vnodes.of_target(user, &create.target),
            Self::OpenFile(open) => vnodes.of_target(user, &open.target),
            Self::ChangeHook(change) => vnodes.of_group(change.group),
            Self::ReadInbox { .. }
            | Self::Acknowledge { .. }
            | Self::ListConversations(_)
            | Self::ListBlocked(_)
            | Self::ListDevices
            | Self::RenameDevice(_)
            | Self::RevokeDevice(_)
            | Self::MarkRead(_)
            // The receipts also depend on the user's own settings, so the user's vnode reads them from the
            // conversation's vnode.
            | Self::ReadReceipts(_)
            | Self::SetFlags(_)
            | Self::ReadSettings
            | Self::ChangeSettings(_)
            | Self::ReadQuietHours
            | Self::ChangeQuietHours(_)
            | Self::Watch(_)
            | Self::ReadPresence(_)
            | Self::Typing { .. } => vnodes.of_user(user),
        }
    }

    /// Returns the properties of this kind of request: the answer that it gets, its cost, and whether it writes stored
    /// data.
    #[must_use]
    pub const fn properties(&self) -> Properties {
        use Access::{Read, Write};
        use Cost::{Page, Small};
        let (answer, cost, access) = match self {
            Self::SendMessage(_) | Self::CreateGroup(_) => (AnswerKind::Sent, Small, Write),
            Self::ReadInbox { .. } => (AnswerKind::InboxPage, Page, Read),
            Self::Acknowledge { .. } => (AnswerKind::None, Small, Write),
            Self::ReadHistory(_) => (AnswerKind::HistoryPage, Page, Read),
            Self::ListConversations(_) | Self::ListBlocked(_) => (AnswerKind::Conversations, Page, Read),
            Self::ListDevices => (AnswerKind::Devices, Small, Read),
            Self::ChangeGroup(_) => (AnswerKind::SentOrDone, Small, Write),
            Self::ReadGroup { .. } => (AnswerKind::Group, Small, Read),
            Self::ReadRoster(_) | Self::ListAskers(_) => (AnswerKind::Roster, Page, Read),
            Self::ReadReceipts(_) => (AnswerKind::Receipts, Page, Read),
            Self::ReadPins(_) => (AnswerKind::Pins, Small, Read),
            Self::ReadSettings => (AnswerKind::Settings, Small, Read),
            Self::ReadQuietHours => (AnswerKind::QuietHours, Small, Read),
            Self::ChangeQuietHours(_) => (AnswerKind::QuietHours, Small, Write),
            Self::Watch(_) => (AnswerKind::Done, Page, Read),
            Self::ReadPresence(_) => (AnswerKind::Presence, Page, Read),
            Self::Typing { .. } => (AnswerKind::None, Small, Read),
            Self::Keys(keys) => return keys.properties(),
            Self::CreateFile(_) => (AnswerKind::FileTicket, Cost::Keys, Write),
            Self::OpenFile(_) => (AnswerKind::FileTicket, Cost::Keys, Read),
            Self::ChangeHook(_) => (AnswerKind::Hooks, Cost::Keys, Write),
            Self::ListHooks { .. } => (AnswerKind::Hooks, Cost::Keys, Read),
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
    /// The queues between edge and core count it against their size limits.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        match self {
            Self::SendMessage(send) => send.body.bytes().len(),
            Self::Keys(keys) => keys.heap_bytes(),
            Self::CreateGroup(create) => create.members.len() * (size_of::<UserId>() + NAME_BYTES_MAX),
            Self::Watch(watched) | Self::ReadPresence(watched) => {
                watched.len() * (size_of::<PresenceTarget>() + NAME_BYTES_MAX)
            }
            Self::ReadInbox { .. }
            | Self::Acknowledge { .. }
            | Self::ReadHistory(_)
            | Self::ListConversations(_)
            | Self::ListBlocked(_)
            | Self::ListDevices
            | Self::RenameDevice(_)
            | Self::RevokeDevice(_)
            | Self::ChangeGroup(_)
            | Self::ReadGroup { .. }
            | Self::ReadRoster(_)
            | Self::ListAskers(_)
            | Self::ReadPins(_)
            | Self::MarkRead(_)
            | Self::ReadReceipts(_)
            | Self::SetFlags(_)
            | Self::BlockUser(_)
            | Self::ReadSettings
            | Self::ChangeSettings(_)
            | Self::ReadQuietHours
            | Self::ChangeQuietHours(_)
            | Self::Typing { .. }
            | Self::CreateFile(_)
            | Self::OpenFile(_)
            | Self::ChangeHook(_)
            | Self::ListHooks { .. } => 0,
        }
    }
}

impl From<KeyRequest> for Request {
    fn from(request: KeyRequest) -> Self {
        Self::Keys(request)
    }
}

/// Properties that all requests of one kind share: the kind of their answer, their cost, and whether they write stored
/// data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Properties {
    pub answer: AnswerKind,
    pub cost: Cost,
    pub access: Access,
}

/// Amount of work that a request causes for the server. It decides how many such requests a connection may have in
/// flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cost {
    /// The server does little work, and the answer is short.
    Small,
    /// The server reads a page of rows. A connection may have only a few such requests in flight.
    Page,
    /// The request is about keys. It or its answer can fill a frame. These requests have a limit of their own, so that
    /// a device that sets up many conversations can still read pages. The protocol counts the requests about files and
    /// webhooks against the same limit.
    Keys,
}

/// Kind of access to stored data that a request needs: reading only, or also writing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Read,
    /// The request changes stored data. It is refused while the server's disk is nearly full.
    Write,
}

/// Evidence that a device and the server have the same inbox entry at the device's cursor. The two can differ after the
/// server was restored from a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CursorCheck {
    /// No check is needed: the server has sent the entry at the cursor in the previous page on this connection.
    PreviousPage,
    /// The cursor comes from the device. If the device has sent a fingerprint with it, the server compares that with
    /// the fingerprint of its own entry at the cursor.
    Claimed(Option<Fingerprint>),
}

impl CursorCheck {
    /// Returns the fingerprint that the device has sent, `None` if there is none.
    #[must_use]
    pub const fn fingerprint(self) -> Option<Fingerprint> {
        match self {
            Self::PreviousPage => None,
            Self::Claimed(fingerprint) => fingerprint,
        }
    }
}

/// Request to send a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SendMessage {
    pub id: MessageId,
    pub to: Target,
    /// Id of the device's previous message in this conversation, if that one has no answer yet, otherwise `None`. The
    /// server refuses the new message until it has accepted the previous one, so that retries cannot reorder them.
    pub previous: Option<MessageId>,
    pub body: Body,
    pub durability: Durability,
}

/// Request for a page of a conversation's history. The messages in the page are ascending by `seq`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadHistory {
    pub with: Target,
    pub from: HistoryFrom,
    /// Greatest number of messages in the page, at least 1.
    pub limit: u16,
}

/// Part of the history that a page contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryFrom {
    /// The page contains the newest messages.
    Latest,
    /// The page contains the newest messages before the one with this `seq`.
    Before(Seq),
    /// The page contains the oldest messages after the one with this `seq`.
    After(Seq),
}

/// Request for a page of the user's conversation list, ascending by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ListConversations {
    pub after: Option<ConversationId>,
    pub limit: u16,
}

/// Request to change the label of one of the user's devices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RenameDevice {
    pub device: DeviceId,
    pub label: DeviceLabel,
}

/// Request to revoke one of the user's devices for ever. A device can revoke itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokeDevice {
    pub device: DeviceId,
}

/// Request for a page of a group's members and invited users, ascending by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadRoster {
    pub group: ConversationId,
    pub after: Option<UserId>,
    pub limit: u16,
}

/// Request to mark a conversation as read up to a message. It applies to all of the user's devices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkRead {
    pub target: Target,
    pub up_to: Seq,
}

/// Request for a page of the members who have received a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadReceipts {
    pub target: Target,
    pub seq: Seq,
    pub after: Option<UserId>,
    pub limit: u16,
}

/// Request to change the user's flags for a conversation. Flags outside `mask` keep their value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetFlags {
    pub target: Target,
    pub mask: Flags,
    pub values: Flags,
}

/// Request to block `user` if `on` is `true`, or to unblock `user` if it is `false`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockUser {
    pub user: UserId,
    pub on: bool,
}
