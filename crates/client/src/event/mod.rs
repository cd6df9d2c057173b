//! The events of a client, and the errors in them. [`crate::Events::recv`] returns them.
//!
//! Later releases add variants to these enums, and fields to their variants. So end each `match` with `_ => {}`, and each
//! pattern with `..`.

mod encryption;
mod failure;
mod methods;
mod reports;

use std::sync::Arc;

use bytes::Bytes;
pub use iris_types::ErrorCode;

pub use self::encryption::{Alarm, EncryptionFailure, EncryptionStatus, WaitReason};
pub use self::failure::Failure;
use crate::{
    ConnectError, Contact, ContactTrust, Content, ConversationEncryption, ConversationId, ConversationState,
    ConversationSummary, DatabaseError, DecryptedNumber, DeviceId, DeviceSummary, Durability, FirstKey,
    GroupReceipt, GroupSummary, HistoryEntry, Hook, HookSecret, InboxMessage, KeyChange, LostMessage,
    MessageId, MessageNumber, Offset, OwnDevice, Presence, QueryNumber, Receipt, ReceiptPage, RecoveryKey,
    RosterItem, Seq, Settings, Target, TimelineNotice, Timestamp, Transfer, Typing, UserId,
};

/// An event for the application. One for which [`Self::mark`] returns a value comes again after each restart, until the
/// application has confirmed it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Event {
    // The connection and the client itself.
    /// The device has logged in. Occurs on each connection.
    Ready,
    /// The application has got all entries that were in the inbox at the login. Occurs once on each connection.
    Synced,
    /// The connection has ended or could not be opened. Not repeated until the next [`Self::Ready`].
    Disconnected,
    /// The client could not open a connection. It tries again by itself. The same reason is reported once until a
    /// connection succeeds.
    #[non_exhaustive]
    ConnectFailed { error: Arc<ConnectError> },
    /// The server has refused the login or a sync, or has closed the connection. The client tries again by itself.
    #[non_exhaustive]
    Refused { failure: Failure },
    /// The server has refused the device for good. The client does not connect again.
    #[non_exhaustive]
    Stopped { failure: Failure },
    /// The server is too old to encrypt, so messages wait on the device. Follows the [`Self::Ready`] of each connection.
    OldServer,
    /// The server's overload level has changed. It is 0 without overload and without a connection, and at most 5 so far.
    ///
    /// From level 1 the client sends no typing notices. From level 2 it reports watched users as hidden, and watches them
    /// again afterwards. From level 4 `is_busy` is set: answers and messages may take long, so tell the user. The client
    /// repeats all requests by itself.
    #[non_exhaustive]
    Load { level: u8, is_busy: bool },
    /// The local database has failed, and the client has stopped. After a restart, the server sends again what was not
    /// stored.
    #[non_exhaustive]
    DatabaseFailed { error: Arc<DatabaseError> },
    /// The client has stopped because of a defect. Standard error has the details. After a restart, the server sends
    /// again what was not stored.
    Panicked,

    // Messages of this device. Each ends with one of the first three.
    /// The server has committed a message.
    #[non_exhaustive]
    Sent {
        number: MessageNumber,
        to: Target,
        id: Option<MessageId>,
        reference: Option<Bytes>,
        conversation: ConversationId,
        seq: Seq,
        sent_at: Timestamp,
        durability: Durability,
    },
    /// The server has taken a message with [`Durability::BestEffort`], but had not committed it. It may be lost, so it
    /// must not be shown as sent.
    #[non_exhaustive]
    Accepted { number: MessageNumber, to: Target, id: Option<MessageId>, reference: Option<Bytes> },
    /// A message will never be sent, and has left the outbox.
    #[non_exhaustive]
    SendFailed {
        number: MessageNumber,
        to: Target,
        id: Option<MessageId>,
        reference: Option<Bytes>,
        failure: Failure,
    },
    /// The server has a message of the outbox, which waits for the region of its conversation. The message is not sent
    /// yet, and stays in the outbox until it is sent or has failed. The event is not repeated after a restart.
    #[non_exhaustive]
    Queued { number: MessageNumber, to: Target, id: MessageId, reference: Option<Bytes> },
    /// A message stays in the outbox until the reason has passed.
    #[non_exhaustive]
    SendWaits { number: MessageNumber, to: Target, reason: WaitReason },
    /// The message `number` is sent, but these other members have no copy of its key for their accounts. Occurs before its
    /// [`Self::Sent`], unless both lists are empty.
    ///
    /// Those in `without_keys` read it on devices that are in use now, or get its key when another member is online.
    #[non_exhaustive]
    Reach { number: MessageNumber, with: Target, without_keys: Vec<UserId>, first_keys: Vec<FirstKey> },
    /// These users of a conversation cannot read encrypted messages, because none of their clients encrypts. Occurs when
    /// this device is about to encrypt there, once for each start and set of users.
    ///
    /// Unless `is_encrypted` is set, messages wait until these users have keys, or until
    /// [`crate::EncryptionQuery::AllowPlainText`] decides.
    #[non_exhaustive]
    CannotRead { with: Target, users: Vec<UserId>, is_encrypted: bool },
    /// An upload or download has begun, advanced or ended.
    Transfer(Transfer),

    // Messages and changes of others, and of the user's other devices.
    /// A message from another user or another device of this user, or a change of a group (see
    /// [`crate::Change::from_body`]). Occurs once for each message. The messages of a conversation come ascending
    /// by `seq`.
    #[non_exhaustive]
    Message { offset: Offset, message: InboxMessage },
    /// Another user or device has sent an edit, a reaction, a deletion or a timer. No [`Self::Message`] announces
    /// these. Only edits by the target's author occur, and only deletions by the author or with the server's consent.
    /// The event needs [`crate::ClientBuilder::report_changes`].
    #[non_exhaustive]
    Changed { with: Target, from: UserId, seq: Seq, id: MessageId, sent_at: Timestamp, content: Content },
    /// The other member of a direct conversation has received or read messages of the user.
    #[non_exhaustive]
    Receipt { offset: Offset, receipt: Receipt },
    /// Members of a group have received or read the user's last message there.
    #[non_exhaustive]
    GroupReceipt { offset: Offset, receipt: GroupReceipt },
    /// A device of the user, possibly this one, has changed the read marker or the flags of a conversation.
    #[non_exhaustive]
    State { offset: Offset, state: ConversationState },
    /// A device of the user, possibly this one, has changed the privacy settings.
    #[non_exhaustive]
    SettingsChanged { offset: Offset, settings: Settings, at: Timestamp },
    /// The presence of a watched user has changed. Under load, changes can be left out, but never the latest one.
    Presence(Presence),
    /// Another user has started or stopped typing. A server under load may drop such notices. If a notice is not
    /// renewed in time, the client itself reports that the user has stopped.
    Typing(Typing),
    /// Inbox entries have expired before the device received them. The history of the conversations may still contain
    /// the messages.
    #[non_exhaustive]
    Gap { first: Offset, last: Offset },
    /// An answer to [`crate::Client::ask_timeline`], or a change of the timeline. Changes need
    /// [`crate::ClientBuilder::report_changes`].
    Timeline(TimelineNotice),

    // Restores of the server.
    /// The server was restored from a backup, and has lost everything newer than the backup. The application has to
    /// discard the conversations that it shows, with their `seq` and read markers, and to read the conversation list
    /// and the histories again. The outbox is kept. Messages that the device already has are not delivered again.
    #[non_exhaustive]
    ServerRestored { offset: Offset },
    /// A restore of the server has lost a message that it had acknowledged, and this device does not repeat it. Occurs once.
    /// The message stays among the losses that the client lists, until it is sent again or discarded.
    Lost(LostMessage),
    /// A restore of the server has undone the removal or departure of a user at the time `at`. If `is_encrypted` is set, this
    /// device gives the user no keys. Occurs once. The user stays among the losses until they are out again or admitted anew.
    #[non_exhaustive]
    BroughtBack { group: ConversationId, user: UserId, at: Timestamp, is_encrypted: bool },
    /// A [`Self::Lost`] or [`Self::BroughtBack`] of this conversation no longer applies.
    #[non_exhaustive]
    LossEnded { with: Target },
    /// A message that this device has sent or received before a restore of the server is back in the history, with a new `seq`
    /// and time. No [`Self::Message`] announces it again, so an application that shows the history adds it there.
    #[non_exhaustive]
    Repeated { with: Target, entry: HistoryEntry },

    // Answers to queries.
    /// A query has failed, and the client does not retry it.
    #[non_exhaustive]
    QueryFailed { query: QueryNumber, failure: Failure },
    /// A query has succeeded that returns no data, such as a change of flags. Stored changes are durable.
    #[non_exhaustive]
    Done { query: QueryNumber },
    /// A part of the answer to a history query. Messages ascend by `seq`, also from part to part. The client reads the
    /// next part once the application has processed this one.
    #[non_exhaustive]
    HistoryPage { query: QueryNumber, conversation: ConversationId, with: Target, entries: Vec<HistoryEntry> },
    /// The end of the answer to a history query. `count` is the number of messages in all parts. `more` is `true` if
    /// the history has more messages in the requested direction.
    #[non_exhaustive]
    HistoryEnd { query: QueryNumber, with: Target, count: u64, more: bool },
    /// Answer to a query for conversations, ascending by id. `next` is the last conversation of the answer if the
    /// server has more, otherwise `None`.
    #[non_exhaustive]
    Conversations { query: QueryNumber, items: Vec<ConversationSummary>, next: Option<ConversationId> },
    /// Answer to a query for the user's devices, in the order of their first logins.
    #[non_exhaustive]
    Devices { query: QueryNumber, items: Vec<DeviceSummary> },
    /// The requested group was created. The user is its owner.
    #[non_exhaustive]
    GroupCreated { query: QueryNumber, group: ConversationId },
    /// The requested change of a group is durable. `seq` identifies the message that announces the change in the group.
    /// It is `None` if nothing had to change, so that no message was written.
    #[non_exhaustive]
    GroupChanged { query: QueryNumber, group: ConversationId, seq: Option<Seq> },
    /// Answer to a query for a group's title, description, policy and size.
    #[non_exhaustive]
    Group { query: QueryNumber, group: GroupSummary },
    /// Answer to a query for the members and invited users of a group, ascending by name. `next` is the last user of
    /// the answer if the group has more, otherwise `None`.
    #[non_exhaustive]
    Roster { query: QueryNumber, group: ConversationId, items: Vec<RosterItem>, next: Option<UserId> },
    /// Answer to a query for the members who have received and read a message.
    #[non_exhaustive]
    Receipts { query: QueryNumber, target: Target, seq: Seq, receipts: ReceiptPage },
    /// Answer to a query for the user's privacy settings.
    #[non_exhaustive]
    Settings { query: QueryNumber, settings: Settings },
    /// Answer to [`crate::Client::quiet_hours`] and [`crate::Client::change_quiet_hours`]. `at` is the server's time, by which
    /// they and the ends of mutes count.
    #[non_exhaustive]
    QuietHours { query: QueryNumber, hours: Box<crate::QuietHours>, at: Timestamp },
    /// The answer to [`crate::Client::pins`]: the pinned messages, the one that was pinned last first.
    #[non_exhaustive]
    Pins { query: QueryNumber, with: crate::Target, items: Vec<crate::Pin> },
    /// Answer to a query for the presence of users, in the requested order.
    #[non_exhaustive]
    Presences { query: QueryNumber, items: Vec<Presence> },
    /// The webhooks of a group after a query about them, oldest first. `secret` is that of a webhook which the query has
    /// added.
    #[non_exhaustive]
    Hooks { query: QueryNumber, group: ConversationId, hooks: Vec<Hook>, secret: Option<HookSecret> },

    // End-to-end encryption.
    /// The status of this device. Occurs at the start and after each change.
    EncryptionStatus(EncryptionStatus),
    /// A device has signed in as the user and asks for approval. Occurs again after a restart while it still asks.
    #[non_exhaustive]
    ApprovalRequested { device: DeviceId },
    /// The user's device list has changed, or a device no longer asks for approval.
    #[non_exhaustive]
    OwnDevicesChanged { added: Vec<DeviceId>, removed: Vec<DeviceId> },
    /// The server had only `left` one-time prekeys of this device. The client refills them by itself.
    #[non_exhaustive]
    PrekeysLow { left: u16 },
    /// A contact's device list has changed. A device with a new key is in both lists.
    #[non_exhaustive]
    ContactDevicesChanged { user: UserId, added: Vec<DeviceId>, removed: Vec<DeviceId>, trust: ContactTrust },
    /// A contact has a new identity, and so a new safety number. If `blocks_sending` is set, messages to the contact wait
    /// for [`crate::EncryptionQuery::AcceptIdentity`].
    #[non_exhaustive]
    IdentityChanged { user: UserId, blocks_sending: bool },
    /// The server or a member has done something that honest ones do not. The user has to be told.
    Alarm(Alarm),
    /// The messages of a conversation are encrypted from the `seq` `from` on, for good.
    #[non_exhaustive]
    Encrypted { conversation: ConversationId, with: Target, from: Seq },
    /// This device has first seen the members of a group in a list that `by` has signed, and takes that list on trust.
    #[non_exhaustive]
    MembersConfirmed { group: ConversationId, by: UserId },
    /// A message that was delivered with the kind `ENCRYPTED` or `NO_KEY` now has its final body, which has replaced the
    /// other in the local database. The event comes again after each restart, until the application has confirmed it.
    #[non_exhaustive]
    Decrypted { number: DecryptedNumber, message: InboxMessage },
    /// Answer to [`crate::EncryptionQuery::Summary`]. `undecrypted` counts the received messages that wait for their keys.
    #[non_exhaustive]
    EncryptionSummary { query: QueryNumber, status: EncryptionStatus, undecrypted: u64 },
    /// Answer to [`crate::EncryptionQuery::Devices`], ascending by name.
    #[non_exhaustive]
    DeviceKeys { query: QueryNumber, items: Vec<OwnDevice> },
    /// Answer to [`crate::EncryptionQuery::CreateRecoveryKey`]. The user has to write the key down, because no device
    /// keeps it.
    #[non_exhaustive]
    RecoveryKey { query: QueryNumber, key: RecoveryKey },
    /// Answer to [`crate::EncryptionQuery::Contact`].
    #[non_exhaustive]
    Contact { query: QueryNumber, contact: Contact },
    /// Answer to [`crate::EncryptionQuery::Conversation`].
    #[non_exhaustive]
    ConversationEncryption { query: QueryNumber, state: ConversationEncryption },
    /// All places in a conversation at which a user's keys have changed. The list replaces the one before. Occurs when it
    /// changes, and with each answer to [`crate::EncryptionQuery::Conversation`] unless it is empty.
    #[non_exhaustive]
    KeysChanged { with: Target, changes: Vec<KeyChange> },
    /// These members have only an invitation key. Occurs before the answer to an [`crate::EncryptionQuery::Conversation`], if
    /// there are any.
    #[non_exhaustive]
    FirstKeys { query: QueryNumber, with: Target, first_keys: Vec<FirstKey> },
    /// The setting of [`crate::Client::set_strict`], as the answer to that method or to [`crate::Client::ask_strict`].
    #[non_exhaustive]
    Strict { query: QueryNumber, is_on: bool },
}
