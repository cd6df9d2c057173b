//! Records: the events of a test run.

use serde::{Deserialize, Serialize};

use crate::notifications::{Notification, RequestKind};

macro_rules! abbreviation {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub struct $name(pub u32);

        impl $name {
            /// Returns the position in the recording's table to which this number refers.
            #[must_use]
            pub const fn index(self) -> usize {
                self.0 as usize
            }
        }
    };
}

abbreviation! {
    /// A user. The number is an index of the recording's table of users.
    User
}
abbreviation! {
    /// A device of a user. The number is an index of the recording's table of devices.
    Device
}
abbreviation! {
    /// A conversation. The number is an index of the recording's table of conversations.
    Conversation
}
abbreviation! {
    /// A message. The number is an index of the recording's table of message ids. No two messages of a recording have
    /// the same id.
    Message
}

/// Recipient of a message: a user, or a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MessageTarget {
    User(User),
    Group(Conversation),
}

impl From<User> for MessageTarget {
    fn from(user: User) -> Self {
        Self::User(user)
    }
}

impl Fact {
    /// Returns the offset if the record is about an inbox entry that a device has received. Returns `None` for all
    /// other records.
    #[must_use]
    pub const fn offset(&self) -> Option<u64> {
        match self {
            Self::Delivered(seen) => Some(seen.offset),
            Self::Noticed { offset, .. } => Some(*offset),
            _ => None,
        }
    }
}

impl Device {
    /// The server, in records that no device has written.
    pub const NOBODY: Self = Self(u32::MAX);
}

/// An event with its time and origin. Records are in the order in which the events happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Record {
    /// Time of the event in milliseconds since the start of the recording. All processes use the same clock.
    pub t: u64,
    /// Device that has written the record, or [`Device::NOBODY`].
    pub process: Device,
    /// Number of earlier restarts of the device's process.
    pub incarnation: u32,
    #[serde(flatten)]
    pub fact: Fact,
}

/// Kind and details of a recorded event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "f", rename_all = "snake_case")]
pub enum Fact {
    Send(SendFact),
    Login(LoginFact),
    /// A device has received a message. It was recorded before the client removed duplicates.
    Delivered(Seen),
    /// A device has received an inbox entry that is not a message.
    Noticed {
        offset: u64,
        notice: Notification,
    },
    /// A message was passed to the application, which shows it to the user.
    Shown(Seen),
    /// The application was told that the inbox entries with the offsets `first` to `last` were deleted before the
    /// device could read them.
    Gap {
        first: u64,
        last: u64,
    },
    /// The device has stored all inbox entries up to this offset durably. Only recorders that can observe the device's
    /// database write this.
    Stored {
        up_to: u64,
    },
    /// The device has acknowledged all inbox entries up to this offset.
    Acknowledge {
        up_to: u64,
    },
    /// The device is connected and has its complete inbox. This is written at the end of the recording.
    #[serde(rename = "settled")]
    InboxComplete,
    History(HistoryFact),
    /// An entry of the user's list of conversations: the other member or the group, and the `seq` of the last message.
    /// [`Self::ListedState`] contains the rest.
    Listed {
        conversation: Conversation,
        with: MessageTarget,
        last: u64,
    },
    /// The rest of an entry of the user's list of conversations: unread count, read marker and others.
    #[serde(rename = "standing")]
    ListedState(ConversationState),
    /// At the end of the recording, a message was sent again with the same id, to check the server's answer.
    Repeat(RepeatFact),
    Revocation(RevocationFact),
    /// A device has revoked another device of the same user, or itself.
    DeviceRevocation(DeviceRevocationFact),
    /// A device has sent a request that changes its user's own state.
    #[serde(rename = "asked")]
    RequestSent {
        /// Number of the request, which the recorder has chosen. [`Self::Answered`] refers to it.
        number: u32,
        #[serde(rename = "wish")]
        kind: RequestKind,
    },
    /// A user in the list of a [`RequestKind::Watch`]. These records follow the request.
    Watching {
        number: u32,
        user: User,
        /// A common group through which the presence may be seen. `None` if this is the direct conversation.
        group: Option<Conversation>,
    },
    /// The answer to [`Self::RequestSent`]. `code` is 0 for success, otherwise an error code.
    Answered {
        number: u32,
        code: u16,
    },
    /// A request to create a group. Its members follow as [`Self::InitialMember`], because the message that announces
    /// the group does not name them.
    #[serde(rename = "founding")]
    GroupCreation {
        message: Message,
        group: Conversation,
        policy: u8,
    },
    /// A user who becomes a member or is invited when the group is created.
    #[serde(rename = "founder")]
    InitialMember {
        message: Message,
        user: User,
    },
    /// A member of a group, in a list that the server has returned. [`Self::RosterEnd`] follows the last member.
    #[serde(rename = "enrolled")]
    RosterMember {
        group: Conversation,
        user: User,
        /// 0 for an invited user, 1 to 3 for the role of a member.
        role: u8,
        since: u64,
    },
    RosterEnd {
        group: Conversation,
    },
    /// Receipt markers of a user, in the server's answer to a question about one message. [`Self::ReceiptsEnd`] follows
    /// the last markers.
    #[serde(rename = "has")]
    ReceiptMarkers {
        conversation: Conversation,
        user: User,
        delivered: u64,
        read: u64,
    },
    ReceiptsEnd {
        conversation: Conversation,
        seq: u64,
        delivered: u32,
        read: u32,
        members: u32,
    },
    /// The device has received the presence of a user whom it watches.
    Presence {
        user: User,
        /// 0 if the presence is hidden, 1 if the user is online, 2 if the user was last seen at `last_seen`.
        state: u8,
        /// Time by the server's clock. It is 0 in the other states.
        last_seen: u64,
    },
    Server(ServerFact),
    Observed(Observation),
    /// The message that the device has just received was removed. The client shows nothing for its stub.
    StubDelivered {
        message: Message,
    },
}

/// A message that a user sends, and its outcome. There is one `Invoke` when the application passes the message to the
/// client, and at most one outcome. If there is no outcome, `Info` at the end of the recording may say so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum SendFact {
    Invoke {
        message: Message,
        to: MessageTarget,
        /// Hash of the kind and the bytes of the message: see [`crate::recording::body_hash`].
        body: u64,
    },
    Ok {
        message: Message,
        conversation: Conversation,
        seq: u64,
        /// Time at which the server has committed the message. It is 0 if the recorder does not know it.
        sent_at: u64,
    },
    /// The server has refused the message for good with this error code.
    Fail { message: Message, code: u16 },
    /// It is unknown if the message was committed.
    Info { message: Message },
    /// The requested change of a group had already been made, so the server has written no message.
    Nothing { message: Message },
}

/// A login and its outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum LoginFact {
    Invoke {
        nonce: u64,
        claimed_at: u64,
    },
    Ok {
        nonce: u64,
        /// Date of the login by the device's clock, in milliseconds since 1970.
        claimed_at: u64,
        /// Date of the token, in milliseconds since 1970.
        issued_at: u64,
        /// Cursor of the device, as the server has stored it.
        cursor: u64,
        /// Offset of the last entry in the user's inbox.
        last: u64,
        /// The server's time, in milliseconds since 1970.
        server_time: u64,
    },
    Fail {
        nonce: u64,
        code: u16,
    },
    /// The connection has ended, for any reason.
    Closed,
}

/// A message, as a device has received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Seen {
    /// Offset in the inbox. It is 0 if the message was not received through the inbox.
    pub offset: u64,
    pub conversation: Conversation,
    pub seq: u64,
    pub message: Message,
    pub from: User,
    /// Hash of the body. It is 0 if the device has not received the body, because it has sent the message itself.
    pub body: u64,
}

/// A device reads the history of a conversation, page by page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum HistoryFact {
    Invoke {
        /// Number that the recorder has given this reading of a history.
        reading: u32,
        with: MessageTarget,
    },
    /// A message of the history. The `offset` in `seen` is 0.
    Row {
        reading: u32,
        seen: Seen,
    },
    Ok {
        reading: u32,
        conversation: Conversation,
        /// `true` if the reading covered all messages from the first to the last.
        complete: bool,
    },
    Fail {
        reading: u32,
        code: u16,
    },
}

/// State of a conversation for one user, from the list of conversations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ConversationState {
    pub conversation: Conversation,
    pub last: u64,
    pub read: u64,
    pub unread: u64,
    pub flags: u8,
    /// Number of the user's membership: see [`iris_types::MembershipStatus`].
    pub standing: u8,
}

/// The answer to a message that was sent again at the end of the recording. `body` is the hash of the body that was
/// sent this time, which may be different.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum RepeatFact {
    Ok { message: Message, body: u64, conversation: Conversation, seq: u64 },
    Fail { message: Message, body: u64, code: u16 },
}

/// An operator revokes all tokens of a user that were issued up to a certain time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum RevocationFact {
    Invoke { user: User, issued_up_to: u64 },
    Ok { user: User, issued_up_to: u64 },
}

/// A device revokes another device of the same user, or itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum DeviceRevocationFact {
    Invoke { device: Device },
    Ok { device: Device },
}

/// The server's process has started or ended. The program that controls the process writes this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "phase", rename_all = "snake_case")]
pub enum ServerFact {
    Started,
    Ready,
    Killed,
    /// The server has stopped by itself, for example after a storage error.
    Stopped,
    /// The server has refused to start.
    Refused,
}

/// A fact that no client can see. The program that runs the server records it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "observation", rename_all = "snake_case")]
pub enum Observation {
    /// The storage has reported a message as durable, either when the message was committed or in a replay of the log.
    Durable {
        /// Number that the recorder has given the log.
        log: u32,
        position: u64,
        vnode: u32,
        epoch: u64,
        conversation: Conversation,
        seq: u64,
        message: Message,
    },
    /// The chunk at this position of a log is durable. `chunk` is a hash of its id.
    Chunk { log: u32, position: u64, chunk: u64 },
    /// The server has sent this message to a client, in an acknowledgement, a push or a page.
    Left { conversation: Conversation, seq: u64, message: Message },
    /// A message has arrived at the worker that decides about it.
    Arrived { message: Message },
    /// The message that is about to be `Durable` is small and removes another one, so it may use the reserve of the disk.
    SmallDeletion { message: Message },
    /// The server has answered a best-effort message with Accepted. The message may be lost all the same.
    Accepted { message: Message },
    /// The server has entered read-only mode (`on`) or left it.
    ReadOnly { on: bool },
    /// The storage has no space for writes, or has space again.
    Full { is: bool },
    /// A read was refused because the disk is full.
    ReadRefused,
    /// Greatest size that something limited, such as a queue, has reached, and its limit. `what` is a number that the
    /// recorder has chosen for it.
    Size { what: u32, value: u64, bound: u64 },
    /// Size of something after the server was idle, and the size to which it must have returned.
    Idle { what: u32, value: u64, baseline: u64 },
    /// Number of stored objects of one kind, and what has become of them.
    Audit(Account),
    /// The server's clock was set ahead by this many milliseconds, or back if the number is negative. It need not be recorded
    /// while no connection is open.
    ClockSet { by_ms: i64 },
    /// Faults have ended. All messages must be delivered within this time in milliseconds.
    Healed { bound_ms: u64 },
    /// All outboxes are empty, and all devices have received all messages.
    Converged,
    /// Nothing has happened for so long that all devices must know the current presence of others.
    Quiet,
    /// All receipts have arrived, and none was left out.
    #[serde(rename = "told")]
    AllReceiptsArrived,
    /// Number of messages that are still in a device's outbox at the end.
    OutboxLeft { count: u64 },
    /// The text of a message or the name of a user was found where it must not be readable. `place` is a number that
    /// the recorder has chosen.
    #[serde(rename = "canary")]
    PlainText { place: u32 },
    /// The client's counters at the end of the recording: messages that were sent, acknowledged, refused, and without
    /// an outcome.
    Counted { attempted: u64, acked: u64, refused: u64, indeterminate: u64 },
    /// A message was sent as a quiet one: it does not count as unread, and a group sends no receipt for it.
    QuietMessage { message: Message },
    /// The server has stored that this user is in the group, or invited to it, since its creation.
    Founded { group: Conversation, user: User },
}

/// Number of stored objects of one kind, and what has become of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Account {
    /// Number that the recorder has given this kind of objects.
    pub kind: u32,
    pub taken_in: u64,
    pub live: u64,
    pub expired: u64,
    pub deleted: u64,
    pub quarantined: u64,
}
