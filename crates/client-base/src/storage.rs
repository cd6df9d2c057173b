//! Content of a device's local database.

use std::fmt;

use bytes::Bytes;
use iris_e2ee::SecretBytes;
use iris_types::{
    Body, BodyKind, ConversationId, Cursor, Durability, FileId, HistoryEntry, InboxItem, InboxMessage,
    MessageId, Offset, Seq, Target, Timestamp, UserId,
};

use crate::Failure;

/// Number of an `Output::Store`, for `ClientCore::stored`. Later outputs have greater numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StoreToken(pub u64);

/// Number of a message that this device sends. Later messages have greater numbers, and a database never uses a number
/// twice.
///
/// The message id cannot identify a message locally. It contains the server's time, so a message written offline gets
/// its id only when it is first sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageNumber(pub u64);

/// Number that matches a query to the events that answer it. Later queries have greater numbers. The numbering restarts
/// whenever the client starts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct QueryNumber(pub u64);

/// A message that the application wants to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewMessage {
    pub to: Target,
    pub body: Body,
    /// Message id that the application has chosen, `None` to let the client create one. The client never replaces a
    /// chosen id: if it is dated in the future, the message fails.
    pub id: Option<MessageId>,
    /// Data for the application, for example to recognise the message. The client does not read it, and returns it with
    /// the result, even after a restart.
    pub reference: Option<Bytes>,
    pub durability: Durability,
}

impl NewMessage {
    /// Returns a message with the default durability, without a chosen id and without a reference.
    #[must_use]
    pub const fn new(to: Target, body: Body) -> Self {
        Self { to, body, id: None, reference: None, durability: Durability::Quorum }
    }
}

/// A message in the outbox: the server has not committed it, and not refused it for good.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnsentMessage {
    pub number: MessageNumber,
    pub to: Target,
    pub body: Body,
    /// Id of the message. `None` if the message was accepted offline and has not been sent yet. Once there is an id,
    /// the server may have received the message.
    pub id: Option<MessageId>,
    /// `true` if the application has chosen the message id.
    pub id_given: bool,
    pub reference: Option<Bytes>,
    pub durability: Durability,
    /// `true` if the server has answered Queued. The client does not repeat the message, but waits for the inbox entry
    /// with its result.
    pub is_queued: bool,
}

/// A message that has left the outbox, with its final result: committed by the server, or refused for good.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettledMessage {
    pub number: MessageNumber,
    pub to: Target,
    pub id: Option<MessageId>,
    pub reference: Option<Bytes>,
    pub outcome: Outcome,
}

/// Final result of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The server has committed the message.
    Sent { conversation: ConversationId, seq: Seq, sent_at: Timestamp, durability: Durability },
    /// The server has taken a message with [`Durability::BestEffort`], but had not committed it. The message may be lost,
    /// so it must not be shown as sent. It has no `seq`, and is not stored in the device's copy of the conversation.
    Accepted,
    /// The message will never be sent, and is no longer in the outbox.
    Failed(Failure),
}

/// A message of this device that the server has committed, as it is stored in its conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnMessage {
    pub conversation: ConversationId,
    pub seq: Seq,
    pub id: MessageId,
    pub from: UserId,
    pub to: Target,
    pub sent_at: Timestamp,
    pub body: Body,
}

/// Identifies a message without its `seq`, which can change when the server is restored from a backup.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageName {
    pub conversation: ConversationId,
    pub id: MessageId,
    /// Authors choose their ids, so two of them can use the same one.
    pub from: UserId,
}

/// Returns `true` if [`StoreOperation::StartOver`] keeps a message of this kind, because it can be a decrypted one.
#[must_use]
pub const fn is_kept(kind: BodyKind) -> bool {
    match kind {
        BodyKind::DECRYPTED_TEXT
        | BodyKind::DOUBTFUL_TEXT
        | BodyKind::CONTENT
        | BodyKind::DOUBTFUL_CONTENT => true,
        BodyKind::CHANGE | BodyKind::TEXT | BodyKind::ENCRYPTED => false,
        _ => !kind.is_local(),
    }
}

/// A row of the timeline's table. Only the client core knows what its bytes mean.
#[derive(Clone, PartialEq, Eq)]
pub struct TableRow {
    pub key: Bytes,
    pub value: Bytes,
}

/// Writes the length instead of the value, because logs must not contain messages.
impl fmt::Debug for TableRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "TableRow({} bytes)", self.value.len())
    }
}

/// A read of the timeline's table: the first `limit` rows with `start <= key < end`, or the last ones, descending.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Scan {
    pub start: Bytes,
    /// Always greater than `start`.
    pub end: Bytes,
    /// At least 1.
    pub limit: usize,
    pub is_descending: bool,
}

/// An operation on the timeline's table, whose keys are ordered byte by byte.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableOperation {
    Put(TableRow),
    Delete(Bytes),
    /// Deletes the rows with `start <= key < end`.
    DeleteRange {
        start: Bytes,
        end: Bytes,
    },
    /// Reads rows, as all earlier operations have left them. The driver reports them as one [`Recognised::Rows`].
    Scan(Scan),
}

/// A message that was deleted or has expired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErasedMessage {
    pub name: MessageName,
    /// Place of the message in its conversation. Another message, or none, may be there.
    pub seq: Seq,
    /// File of the message. A driver that keeps a copy of it deletes that.
    pub file: Option<FileId>,
}

/// A finding of the database: a message from before a restore of the server, or the result of a read. The driver passes
/// it to `ClientCore::stored`. Findings of one kind are in the order of their operations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recognised {
    /// The message of the [`StoreOperation::PutReceived`] at this offset is a duplicate.
    Repeated(Offset),
    /// The result of a [`StoreOperation::FindKept`].
    Kept(MessageName, Body),
    /// The result of a [`TableOperation::Scan`], also if it is empty.
    Rows(Vec<TableRow>),
    /// The result of a [`StoreOperation::ReadMessages`], also if it is empty.
    Messages(Vec<(ConversationId, HistoryEntry)>),
}

/// A change of the local database.
///
/// The changes of one `Output::Store` are applied in order, together or not at all. Different outputs are
/// applied in the order of their tokens. Offsets always ascend. They are the server's offsets plus [`Restored::base`],
/// which grows when the server is restored from a backup and its own offsets go back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoreOperation {
    /// Adds a message to the outbox, or replaces the one with the same number.
    PutUnsent(UnsentMessage),
    /// Removes a message from the outbox, and stores its result until the application has processed it.
    Settle(SettledMessage),
    /// Removes the result of a message, because the application has processed it.
    DropSettled(MessageNumber),
    /// Adds a sent message to its conversation, and stores the target of the conversation.
    PutSent(OwnMessage),
    /// Adds an entry that the application has not processed, under its offset. If it is a message, also adds it to its
    /// conversation, and stores the target of the conversation.
    ///
    /// A message that the database already had before a [`Self::StartOver`], under the same [`MessageName`], is a
    /// duplicate. It is only added to its conversation, and the driver reports it as [`Recognised::Repeated`].
    PutReceived { offset: Offset, item: InboxItem },
    /// Adds the notice that the entries from `first` to `last` have expired. It has the offset `last`, and stays until
    /// the application has processed it.
    PutGap { first: Offset, last: Offset },
    /// Removes the unprocessed inbox entries up to and including this offset, because the application has now processed
    /// them. Messages stay in their conversations.
    SetShown(Offset),
    /// Stores the device's cursor. The device has received all inbox entries up to it, and the next sync starts there.
    SetCursor(Cursor),
    /// Adds the notice that the server was restored from a backup. It has the offset `at`, which also becomes
    /// [`Restored::base`]. Removes all messages and read markers, but keeps entries that the application has not
    /// processed, the names of received messages, the outbox, results of messages, keys, and the targets of conversations.
    /// It also keeps the bodies of received and sent messages for which [`is_kept`] holds, by their [`MessageName`].
    StartOver { at: Offset },
    /// Looks for a body that a [`Self::StartOver`] has kept. If there is one, the driver reports it as
    /// [`Recognised::Kept`]. It changes nothing.
    FindKept(MessageName),
    /// Adds a read marker that the server has not confirmed. It replaces an earlier one for the same conversation.
    PutReadMark { target: Target, up_to: Seq },
    /// Removes a read marker, because the server has confirmed or refused it.
    DropReadMark(Target),
    /// Stores a value about keys, or deletes it if `bytes` is `None`. The name is ASCII. The value can contain secret keys
    /// and texts of messages, so no older version of it may stay readable.
    PutKeys { name: String, bytes: Option<SecretBytes> },
    /// Puts a message into its conversation, in the place of the one with the same `seq` that could not be decrypted.
    PutDecrypted(InboxMessage),
    /// Changes or reads the timeline's table. [`Self::StartOver`] leaves that table alone.
    Timeline(TableOperation),
    /// Reads the first `limit` messages behind `after`, ascending by conversation and `seq`, and skips damaged ones. The
    /// driver reports them as one [`Recognised::Messages`]. This is how messages from before the timeline enter it.
    ReadMessages { after: Option<(ConversationId, Seq)>, limit: usize },
    /// Removes messages, found by their names, from their conversations, from the entries that the application has not
    /// processed, and from the bodies that [`Self::StartOver`] has kept. A received message that is removed from its
    /// conversation counts as a duplicate from then on.
    Erase(Vec<ErasedMessage>),
}

impl StoreOperation {
    /// Returns `true` if the operation changes nothing. An output with only such operations needs no write to the disk.
    #[must_use]
    pub const fn is_read(&self) -> bool {
        matches!(
            self,
            Self::FindKept(_) | Self::ReadMessages { .. } | Self::Timeline(TableOperation::Scan(_))
        )
    }
}

/// A stored inbox entry or notice that the application has not processed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UndeliveredEntry {
    Item {
        offset: Offset,
        item: InboxItem,
    },
    Gap {
        first: Offset,
        last: Offset,
    },
    /// The server was restored from a backup.
    ServerRestored {
        at: Offset,
    },
}

impl UndeliveredEntry {
    /// Returns the offset with which the application reports the entry as processed.
    #[must_use]
    pub const fn offset(&self) -> Offset {
        match self {
            Self::Item { offset, .. } => *offset,
            Self::Gap { last, .. } => *last,
            Self::ServerRestored { at } => *at,
        }
    }
}

/// Content of the local database when the client starts. A new database is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Restored {
    /// Cursor up to which the device has stored the user's inbox. Its offset is the server's offset plus `base`.
    pub cursor: Cursor,
    /// Difference between offsets of the database and those of the server: the offset of the last
    /// [`StoreOperation::StartOver`], 0 if there was none.
    pub base: Offset,
    /// Greatest `MessageNumber` assigned so far, 0 if none. New messages get greater numbers.
    pub last_number: MessageNumber,
    /// Messages in the outbox, ascending by number.
    pub unsent: Vec<UnsentMessage>,
    /// Settled messages whose result the application has not processed, ascending by number.
    pub settled: Vec<SettledMessage>,
    /// Inbox entries and notices that the application has not processed, ascending by offset.
    pub undelivered: Vec<UndeliveredEntry>,
    /// Target of each conversation from which this database ever had a message.
    pub targets: Vec<(ConversationId, Target)>,
    /// Read markers that the server has not confirmed.
    pub read_marks: Vec<(Target, Seq)>,
    /// All values of [`StoreOperation::PutKeys`] with their names, in any order.
    pub keys: Vec<(String, SecretBytes)>,
}
