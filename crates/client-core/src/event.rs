//! Outputs of the client core: work for the driver, and events for the application.

use bytes::Bytes;
use iris_client_keys::KeysEvent;
use iris_client_timeline::TimelineEvent;
use iris_types::files::{FileRefusal, FileTicket};
use iris_types::hook::{Hook, HookRefusal, HookSecret};
use iris_types::{
    ConversationId, ConversationState, ConversationSummary, DeviceSummary, ErrorCode, GroupReceipt,
    GroupSummary, HistoryEntry, InboxItem, InboxMessage, MessageId, Monotonic, Offset, Presence, QuietHours,
    Receipt, ReceiptPage, Refusal, RosterItem, Seq, Settings, Target, Timestamp, Typing, UserId,
};

use crate::{
    Content, DecryptedNumber, EncryptionEvent, FirstKey, KeyChange, LostMessage, MessageNumber, QueryNumber,
    SettledMessage, StoreOperation, StoreToken, TimelineNotice,
};

/// Work for the driver. The driver has to carry out the outputs in their order.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(
    clippy::large_enum_variant,
    reason = "most values are events, and a box would cost each an allocation"
)]
pub enum Output {
    /// Wait until `at`, get a new login token, and open a connection. Then call [`crate::ClientCore::connected`], or
    /// [`crate::ClientCore::disconnected`] if that failed. This cancels an earlier `Connect` that has not finished.
    Connect { at: Monotonic },
    /// Close the connection if there is one. Do not tell the client core about its end, or pass on bytes from it.
    Disconnect,
    /// Write `operations` to the local database in one durable transaction, after those of all smaller tokens. Then
    /// call [`crate::ClientCore::stored`] with `token`. The next `Store` can come before this one is finished.
    Store { token: StoreToken, operations: Vec<StoreOperation> },
    /// Pass an event to the application, in the order of these outputs.
    Event(ClientEvent),
}

/// Event for the application. If [`ClientEvent::mark`] returns a value, the application has to pass it to
/// `ClientCore::handled` after processing the event. Until then, inbox entries and results of sent messages are
/// delivered again after each restart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientEvent {
    /// The device has logged in. Occurs on each connection.
    Ready,
    /// The application has got all entries that were in the inbox at the login. Occurs once on each connection.
    Synced,
    /// A message passed to `ClientCore::send` is now durable in the outbox. The client retries it until it is settled.
    Stored { number: MessageNumber },
    /// The server has a message of the outbox, which waits for the region of its conversation. The message is not sent
    /// yet, and stays in the outbox until it is settled. The event is not repeated after a restart.
    Queued { number: MessageNumber, to: Target, id: MessageId, reference: Option<Bytes> },
    /// The server has committed a message of the outbox, accepted it as best effort, or refused it for good. Occurs
    /// once for each message.
    Settled(SettledMessage),
    /// A message from another user or another device of this user, or a change of a group (see
    /// [`iris_types::Change::from_body`]). Occurs once for each message. The messages of a conversation come ascending
    /// by `seq`.
    Message { offset: Offset, message: InboxMessage },
    /// The other member of a direct conversation has received or read messages of the user.
    Receipt { offset: Offset, receipt: Receipt },
    /// Members of a group have received or read the user's last message there.
    GroupReceipt { offset: Offset, receipt: GroupReceipt },
    /// A device of the user, possibly this one, has changed the read marker or the flags of a conversation.
    State { offset: Offset, state: ConversationState },
    /// A device of the user, possibly this one, has changed the privacy settings.
    SettingsChanged { offset: Offset, settings: Settings, at: Timestamp },
    /// Inbox entries have expired before the device received them. The history of the conversations may still contain
    /// the messages.
    Gap { first: Offset, last: Offset },
    /// The server was restored from a backup, and has lost everything newer than the backup. The application has to
    /// discard the conversations that it shows, with their `seq` and read markers, and to read the conversation list
    /// and the histories again. The outbox is kept. Messages that the device already has are not delivered again.
    ServerRestored { offset: Offset },
    /// A part of the answer to a history query. Messages ascend by `seq`, also from part to part. The client reads the
    /// next part once the application has processed this one.
    HistoryPage { query: QueryNumber, conversation: ConversationId, with: Target, entries: Vec<HistoryEntry> },
    /// The end of the answer to a history query. `count` is the number of messages in all parts. `more` is `true` if
    /// the history has more messages in the requested direction.
    HistoryEnd { query: QueryNumber, with: Target, count: u64, more: bool },
    /// Answer to a query for conversations, ascending by id. `next` is the last conversation of the answer if the
    /// server has more, otherwise `None`.
    Conversations { query: QueryNumber, items: Vec<ConversationSummary>, next: Option<ConversationId> },
    /// Answer to a query for the user's devices, in the order of their first logins.
    Devices { query: QueryNumber, items: Vec<DeviceSummary> },
    /// The server has carried out a query that returns no data, such as a change of flags. Stored changes are durable.
    Done { query: QueryNumber },
    /// The requested group was created. The user is its owner.
    GroupCreated { query: QueryNumber, group: ConversationId },
    /// The requested change of a group is durable. `seq` identifies the message that announces the change in the group.
    /// It is `None` if nothing had to change, so that no message was written.
    GroupChanged { query: QueryNumber, group: ConversationId, seq: Option<Seq> },
    /// Answer to a query for a group's title, description, policy and size.
    Group { query: QueryNumber, group: GroupSummary },
    /// Answer to a query for the members and invited users of a group, ascending by name. `next` is the last user of
    /// the answer if the group has more, otherwise `None`.
    Roster { query: QueryNumber, group: ConversationId, items: Vec<RosterItem>, next: Option<UserId> },
    /// Answer to a query for the members who have received and read a message.
    Receipts { query: QueryNumber, target: Target, seq: Seq, receipts: ReceiptPage },
    /// Answer to a query for the user's privacy settings.
    Settings { query: QueryNumber, settings: Settings },
    /// Answer to a query or a change of the user's quiet hours. `at` is the server's time.
    QuietHours { query: QueryNumber, hours: Box<QuietHours>, at: Timestamp },
    /// The pinned messages of a conversation, the one that was pinned last first.
    Pins { query: QueryNumber, with: Target, items: Vec<iris_types::Pin> },
    /// Answer to a query for the presence of users, in the requested order.
    Presences { query: QueryNumber, items: Vec<Presence> },
    /// The presence of a watched user has changed. Under load, changes can be left out, but never the latest one.
    Presence(Presence),
    /// Another user has started or stopped typing. A server under load may drop such notices. If a notice is not
    /// renewed in time, the client itself reports that the user has stopped.
    Typing(Typing),
    /// An event about end-to-end encryption. Only a client that encrypts has them.
    Encryption(EncryptionEvent),
    /// A query has failed: the server has refused it for good, and the client does not retry it.
    QueryFailed { query: QueryNumber, refusal: Refusal },
    /// The server has refused the login or a sync, or has closed the connection, with this reason. The client tries
    /// again by itself. The code `unknown_opcode` says that the server cannot encrypt: see [`Self::is_old_server`].
    Refused(Refusal),
    /// The server has refused the device for good. The client does not connect again.
    Stopped(Refusal),
    /// The connection has ended or could not be opened. Not repeated until the next [`ClientEvent::Ready`].
    Disconnected,
    /// These users of a conversation cannot read encrypted messages, because none of their clients encrypts. Occurs when
    /// this device is about to encrypt there, once for each start and set of users.
    ///
    /// Unless `is_encrypted` is set, messages wait until these users have keys, or until
    /// [`crate::EncryptionQuery::AllowPlainText`] decides.
    CannotRead { with: Target, users: Vec<UserId>, is_encrypted: bool },
    /// The message `number` is sent, but these other members have no copy of its key for their accounts. Occurs before its
    /// [`Self::Settled`], unless both lists are empty. If that comes again after a start, so does this notice.
    ///
    /// Those in `without_keys` read it on devices that are in use now, or get its key when another member is online.
    Reach { number: MessageNumber, with: Target, without_keys: Vec<UserId>, first_keys: Vec<FirstKey> },
    /// These members have only an invitation key. Occurs before the answer to an [`crate::EncryptionQuery::Conversation`], if
    /// there are any.
    FirstKeys { query: QueryNumber, with: Target, first_keys: Vec<FirstKey> },
    /// All places in a conversation at which a user's keys have changed. The list replaces the one before. Occurs when it
    /// changes, and with each answer to [`crate::EncryptionQuery::Conversation`] unless it is empty.
    KeysChanged { with: Target, changes: Vec<KeyChange> },
    /// The setting of [`crate::ClientCore::set_strict`], as the answer to that method or to [`crate::ClientCore::ask_strict`].
    Strict { query: QueryNumber, is_on: bool },
    /// A restore of the server has lost a message that it had acknowledged, and this device does not repeat it. Occurs once.
    /// The message stays among the losses that the client lists, until it is sent again or discarded.
    Lost(LostMessage),
    /// A restore of the server has undone the removal or departure of a user at the time `at`. If `is_encrypted` is set, this
    /// device gives the user no keys. Occurs once. The user stays among the losses until they are out again or admitted anew.
    BroughtBack { group: ConversationId, user: UserId, at: Timestamp, is_encrypted: bool },
    /// A [`Self::Lost`] or [`Self::BroughtBack`] of this conversation no longer applies.
    LossEnded { with: Target },
    /// A message that this device has sent or received before a restore of the server is back in the history, with a new `seq`
    /// and time. No [`Self::Message`] announces it again, so an application that shows the history adds it there.
    Repeated { with: Target, entry: HistoryEntry },
    /// The server's overload level has changed. It is 0 without overload and without a connection, and at most 5 so far.
    ///
    /// From level 1 the client sends no typing notices. From level 2 it reports watched users as hidden, and watches them
    /// again afterwards. From level 4 `is_busy` is set: answers and messages may take long, so tell the user. The client
    /// repeats all requests by itself.
    Load { level: u8, is_busy: bool },
    /// An answer to [`crate::ClientCore::ask_timeline`], or a change of the timeline.
    Timeline(TimelineNotice),
    /// Another user or device has sent an edit, a reaction, a deletion or a timer. No [`Self::Message`] announces these. Only edits by
    /// the target's author occur, and only deletions by the author or with the server's consent.
    Changed { with: Target, from: UserId, seq: Seq, id: MessageId, sent_at: Timestamp, content: Content },
    /// The answer to [`crate::ClientCore::create_file`] or [`crate::ClientCore::open_file`].
    FileTicket { query: QueryNumber, result: Result<FileTicket, FileRefusal> },
    /// The answer to [`crate::ClientCore::ask_hooks`]: the group's webhooks after the query, oldest first. `secret` is that of
    /// the webhook which the query asks to add.
    Hooks {
        query: QueryNumber,
        group: ConversationId,
        result: Result<Vec<Hook>, HookRefusal>,
        secret: Option<HookSecret>,
    },
}

impl ClientEvent {
    /// Returns the number of the query that ends with this event, `None` for other events.
    #[must_use]
    pub const fn answers(&self) -> Option<QueryNumber> {
        match self {
            Self::HistoryEnd { query, .. }
            | Self::Conversations { query, .. }
            | Self::Devices { query, .. }
            | Self::Done { query }
            | Self::GroupCreated { query, .. }
            | Self::GroupChanged { query, .. }
            | Self::Group { query, .. }
            | Self::Roster { query, .. }
            | Self::Receipts { query, .. }
            | Self::Settings { query, .. }
            | Self::QuietHours { query, .. }
            | Self::Pins { query, .. }
            | Self::Presences { query, .. }
            | Self::FileTicket { query, .. }
            | Self::Hooks { query, .. }
            | Self::QueryFailed { query, .. } => Some(*query),
            Self::Timeline(notice) => notice.answers(),
            Self::Encryption(event) => event.answers(),
            _ => None,
        }
    }

    /// Returns `true` for the [`Self::Refused`] with `unknown_opcode`, which says that the server cannot encrypt. It follows
    /// the [`Self::Ready`] of each connection to such a server, and does not end the connection.
    #[must_use]
    pub const fn is_old_server(&self) -> bool {
        matches!(self, Self::Refused(refusal) if matches!(refusal.code, ErrorCode::UnknownOpcode))
    }

    /// Returns the event that tells the application about an inbox entry. `None` for a key notice, which applications
    /// never see.
    pub(crate) fn of_item(offset: Offset, item: InboxItem) -> Option<Self> {
        Some(match item {
            InboxItem::Message(message) => Self::Message { offset, message },
            InboxItem::Receipt(receipt) => Self::Receipt { offset, receipt },
            InboxItem::GroupReceipt(receipt) => Self::GroupReceipt { offset, receipt },
            InboxItem::State(state) => Self::State { offset, state },
            InboxItem::Settings(settings, at) => Self::SettingsChanged { offset, settings, at },
            InboxItem::Keys(_) | InboxItem::Queued(_) => return None,
        })
    }

    /// Returns the value to pass to [`crate::ClientCore::handled`] once the application has processed the event. `None`
    /// if the event needs no confirmation.
    #[must_use]
    pub const fn mark(&self) -> Option<HandledUpTo> {
        match self {
            Self::Message { offset, .. }
            | Self::Receipt { offset, .. }
            | Self::GroupReceipt { offset, .. }
            | Self::State { offset, .. }
            | Self::SettingsChanged { offset, .. } => Some(HandledUpTo::Entries(*offset)),
            Self::Gap { last: offset, .. } | Self::ServerRestored { offset } => {
                Some(HandledUpTo::Entries(*offset))
            }
            Self::Settled(settled) => Some(HandledUpTo::Send(settled.number)),
            Self::HistoryPage { query, .. } => Some(HandledUpTo::Query(*query)),
            Self::Encryption(EncryptionEvent::Decrypted { number, .. }) => {
                Some(HandledUpTo::Decrypted(*number))
            }
            _ => None,
        }
    }
}

impl From<KeysEvent> for ClientEvent {
    fn from(event: KeysEvent) -> Self {
        match event {
            KeysEvent::Encryption(event) => Self::Encryption(event),
            KeysEvent::Done { query } => Self::Done { query },
            KeysEvent::QueryFailed { query, refusal } => Self::QueryFailed { query, refusal },
            KeysEvent::Refused(refusal) => Self::Refused(refusal),
            KeysEvent::CannotRead { with, users, is_encrypted } => {
                Self::CannotRead { with, users, is_encrypted }
            }
            KeysEvent::Reach { number, with, without_keys, first_keys } => {
                Self::Reach { number, with, without_keys, first_keys }
            }
            KeysEvent::FirstKeys { query, with, first_keys } => Self::FirstKeys { query, with, first_keys },
            KeysEvent::KeysChanged { with, changes } => Self::KeysChanged { with, changes },
        }
    }
}

impl From<TimelineEvent> for ClientEvent {
    fn from(event: TimelineEvent) -> Self {
        match event {
            TimelineEvent::Timeline(notice) => Self::Timeline(notice),
            TimelineEvent::Done { query } => Self::Done { query },
            TimelineEvent::QueryFailed { query, refusal } => Self::QueryFailed { query, refusal },
        }
    }
}

/// Mark of an event: the value that the application passes to [`crate::ClientCore::handled`] to confirm that it has
/// processed the event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HandledUpTo {
    /// All inbox entries up to this offset.
    Entries(Offset),
    /// The event [`ClientEvent::Settled`] of this message.
    Send(MessageNumber),
    /// The latest [`ClientEvent::HistoryPage`] of this query. The client then requests the next page.
    Query(QueryNumber),
    /// The event [`EncryptionEvent::Decrypted`] with this number.
    Decrypted(DecryptedNumber),
}

/// Reason why `ClientCore::send` rejected a message. The message was not added to the outbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    #[error("the outbox is full: too many messages wait for the server, or outcomes for the application")]
    OutboxFull,
    #[error("a reference has at most {0} bytes")]
    ReferenceTooLong(usize),
}
