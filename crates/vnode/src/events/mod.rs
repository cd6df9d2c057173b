//! Events: the changes that are committed. An event contains new values, never differences.
//!
//! A chunk is a version byte (2) and events, each: number of the vnode in this chunk, kind, length of the fields,
//! fields. The first event of a vnode has number 0, then vnode 2 and its epoch without the generation; the vnodes are
//! numbered from 1 on in this order. For the fields see [`crate::codec`]. Kinds:
//!
//! 1. direct message: conversation 16, lower member, higher member, side 1, seq, id 16, sent-at, body; an empty
//!    tagged field 1 for [`IdKey::Author`]
//! 2. inbox entry: user, offset, source, [`crate::item`]. The source is 0; or 1, the vnode 2 and the position of the
//!    forward that brought the item
//! 3. forward: destination 2, position, confirmed, [`crate::Forward`]
//! 4. stream: destination 2, last position, confirmed
//! 5. devices: user, [`crate::Devices`]
//! 6. revoked devices: user, [`crate::RevokedDevices`]
//! 7. group message: conversation 16, author, then as in 1 from the seq on
//! 8. group: group 16, [`crate::group::GroupInfo`]
//! 9. member: group 16, user, [`crate::group::Member`]
//! 10. inbox entries for a group message: source, number of entries, each: offset and a recipient as in
//!     [`crate::forward`]; then the message: [`crate::item`]
//! 11. conversation of a user: user, conversation 16, [`crate::UserConversation`]
//! 12. members of a direct conversation: conversation 16, row of [`crate::rows::direct_members_value`]
//! 13. settings: user, [`crate::settings`]
//! 14. last message of a member, and the receipt that the member was sent for it: group 16, user, row of
//!     [`crate::rows::last_sent_value`]
//! 15. forward applied that appended no entry: source 2, position
//! 16. forward parked, because rows of its recipients cannot be read: source 2, position, [`crate::Forward`]
//! 17. forward unparked: user, source 2, position, then 0: delivered; 1: dropped; 2: a dropped message: conversation
//!     16, the user's row of the conversation list, [`crate::UserConversation`] if the user joins with the message
//! 18. offsets skipped: user, offset up to which the inbox has no entries
//! 19. cursors of the devices: user, [`crate::devices::Cursors`]
//! 20. account: user, [`crate::account::Account`]
//! 21. entry of the user directory: user, row of [`crate::account::DirectoryEntry`]
//! 22. entry of the audit log: its id 16, [`crate::account::AuditEntry`]
//! 23. setting of the organisation: name and value, each behind its length
//! 24. key event: conversation 16, number, last one that created an MLS group, row of [`crate::rows::key_event_value`]
//! 25. piece of a key event: conversation 16, number, hash 32, index 2, at, bytes behind their length
//! 26. counters of a user's keys: user, [`crate::user_keys::UserKeys`]
//! 27. row of the table UserKeys: key behind its length, value
//! 28. home of a conversation: conversation 16, cell 2
//! 29. copy of a message of another cell: conversation 16, seq, row of [`crate::rows::MessageRow`]
//! 30. refusal of a queued message: conversation 16, id 16, error code 2; tagged field 1: author; an empty
//!     tagged field 2 for [`IdKey::Author`]
//!
//! Most events of a chunk follow from a message. They name the last message of the chunk instead of repeating it:
//!
//! 32. inbox entry for a direct message: 0 for the lower member, 1 for the higher one, and 2 more if the entry only
//!     refers to the body, or 4 more for [`EntryEvent::omits_body`]; offset, source,
//!     origin device (empty if the user received the message)
//! 33. inbox entries for a group message: 1 if they only refer to the body, otherwise 0; title, source, number of
//!     entries, each: offset and a recipient
//! 34. conversation of the author: [`crate::UserConversation`]
//! 35. forward as in 3 without the body of the message, with which it ends
//!
//! Moves of users between cells have these:
//!
//! 36. home of a member: conversation 16, user, [`crate::home::Home`]
//! 37. home of a user: user, [`crate::home::HomeRow`]
//! 38. rows of a user: user, rows as in [`crate::move_step`]
//!
//! The removal of messages has one:
//!
//! 39. row of the purge: 1 if it is dropped, otherwise 0; [`crate::rows::PurgeRow`]
//!
//! Files have this one:
//!
//! 48. file: key of its row 40, [`rows::FileRow`] behind its length, [`crate::uploads::Uploads`]
//!
//! Replay turns events into rows without deciding anything, so it fails only if an event is malformed.

mod authorship;
mod cells;
mod committable;
mod event_rows;
mod files;
mod key_log;
mod kind;
mod message_rows;
mod parked;
mod reader;
mod writer;

use bytes::Bytes;
use iris_tables::{Table, Window};
use iris_types::{Body, ConversationId, MessageId, Offset, Position, Seq, Timestamp, UserId, VnodeId};

use crate::account::AuditId;
use crate::entry_body::{StoredItem, StoredMessage};
use crate::forward::Recipient;
use crate::group::LastSent;
use crate::message_ids::IdKey;
use crate::rows::PurgeRow;
use crate::stream_ends::StreamProgress;

pub use authorship::Authorship;
pub use cells::CellEvent;
pub use committable::{BorrowedEntry, BorrowedUserConversation, Committable, VnodeChange};
pub use files::FileEvent;
pub use key_log::{KeyEventPiece, KeyLogEvent};
pub use parked::{Dropped, ParkedEvent, SkippedEvent, UnparkedEvent};
pub use reader::ChunkReader;
pub use writer::ChunkWriter;

/// A committed change in one vnode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Message(MessageEvent),
    Entry(EntryEvent),
    /// An encoded forward was appended at `position` to the stream to `destination`. `confirmed` is the position up to
    /// which the destination has confirmed that stream.
    Forward {
        destination: VnodeId,
        position: Position,
        confirmed: Position,
        forward: Bytes,
    },
    /// The destination of a stream has confirmed the forwards up to position `confirmed`. `last` is the position of the
    /// newest forward in that stream.
    Stream {
        destination: VnodeId,
        last: Position,
        confirmed: Position,
    },
    Devices {
        user: UserId,
        devices: Bytes,
    },
    /// Cursors of a user's devices. Committed in the same chunk as [`Self::Devices`] if a device is added or removed.
    Cursors {
        user: UserId,
        cursors: Bytes,
    },
    /// New list of the devices that a user has revoked. It is committed in the same chunk as the [`Self::Devices`]
    /// event that removes a revoked device from the registered ones.
    RevokedDevices {
        user: UserId,
        revoked: Bytes,
    },
    /// New state of a user's account. `account` is an encoded `Account`.
    Account {
        user: UserId,
        account: Bytes,
    },
    /// New counters of a user's keys. `keys` is an encoded `UserKeys`.
    UserKeys {
        user: UserId,
        keys: Bytes,
    },
    /// New row of the table UserKeys. An empty value removes it.
    KeyRow {
        key: Bytes,
        value: Bytes,
    },
    /// New entry of the user directory of format 1. `name` is an encoded `DisplayName`.
    Listed {
        user: UserId,
        name: Bytes,
    },
    /// New entry of the audit log, or its outcome. `entry` is an encoded `AuditEntry`.
    Audited {
        id: AuditId,
        entry: Bytes,
    },
    /// New value of one of the organisation's settings.
    Setting(crate::account::Setting),
    /// New title, description and settings of a group. `info` is an encoded `GroupInfo`.
    Group {
        group: ConversationId,
        info: Bytes,
    },
    Member {
        group: ConversationId,
        user: UserId,
        member: Bytes,
    },
    GroupEntries(GroupEntriesEvent),
    KeyLog(Box<KeyLogEvent>),
    File(Box<FileEvent>),
    Cell(Box<CellEvent>),
    /// New read marker and flags of a user in a conversation. `row` is an encoded `UserConversation`.
    UserConversation {
        user: UserId,
        conversation: ConversationId,
        row: Bytes,
    },
    /// New receipt markers and block flags of the two members of a direct conversation, encoded as their row.
    DirectMembers {
        conversation: ConversationId,
        members: Bytes,
    },
    Settings {
        user: UserId,
        settings: Bytes,
    },
    LastSent {
        group: ConversationId,
        user: UserId,
        sent: LastSent,
    },
    /// The forward at `position` of the stream from `source` was applied or dropped without appending an inbox entry.
    /// The event only advances the stream's watermark. Events of inbox entries and of parked forwards do that themselves.
    ForwardApplied {
        source: VnodeId,
        position: Position,
    },
    Parked(ParkedEvent),
    Unparked(UnparkedEvent),
    Skipped(SkippedEvent),
    /// New row of the purge, or its end if it `is_done`.
    Purge {
        row: PurgeRow,
        is_done: bool,
    },
}

/// Event that appends a new message to a conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageEvent {
    pub conversation: ConversationId,
    pub authorship: Authorship,
    pub seq: Seq,
    pub id: MessageId,
    /// Key under which the id is stored.
    pub id_key: IdKey,
    pub sent_at: Timestamp,
    pub body: Body,
}

/// Event that appends an entry to a user's inbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryEvent {
    pub user: UserId,
    pub offset: Offset,
    /// Source vnode and stream position of the forward that brought the item. `None` if the item came without a
    /// forward, or from a parked one, whose position was recorded when it was parked.
    pub from: Option<(VnodeId, Position)>,
    /// Content of the entry. It is never a group message, because those are stored by a [`GroupEntriesEvent`].
    pub item: StoredItem,
    /// `true` if the inbox stores only a reference to the message's body, although the conversation list gets a preview of it.
    /// The log keeps this flag only if the entry follows its message in a chunk.
    pub omits_body: bool,
}

/// Event that appends a group message to the inboxes of its recipients in one vnode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupEntriesEvent {
    pub from: Option<(VnodeId, Position)>,
    pub message: StoredMessage,
    pub entries: Vec<GroupEntry>,
}

/// Recipient of a group message, and the offset of the entry in the recipient's inbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupEntry {
    pub offset: Offset,
    pub recipient: Recipient,
}

/// Callback that is called with the table, time window, key and value of each row that an event writes.
pub type RowSink<'a> = dyn FnMut(Table, Window, &[u8], &[u8]) + 'a;

/// Approximate memory in bytes that an event or a push takes, without names and message body.
const OVERHEAD_BYTES: usize = 256; // layout
/// Approximate memory in bytes that the rows for one inbox entry take, without the message body: the entry, the inbox's
/// last offset, and the row in the conversation list.
pub const ENTRY_ROWS_BYTES: usize = 400; // layout

impl Event {
    /// Returns the new positions of the stream that this event advances, at the stream's source or at its destination.
    /// `None` if the event advances no stream.
    #[must_use]
    pub fn stream_progress(&self) -> Option<StreamProgress> {
        match self {
            Self::Forward { destination, position: sent, confirmed, .. }
            | Self::Stream { destination, last: sent, confirmed } => Some(StreamProgress::Outgoing {
                destination: *destination,
                sent: *sent,
                confirmed: *confirmed,
            }),
            Self::Entry(EntryEvent { from: Some((source, applied)), .. })
            | Self::GroupEntries(GroupEntriesEvent { from: Some((source, applied)), .. })
            | Self::ForwardApplied { source, position: applied }
            | Self::Parked(ParkedEvent { source, position: applied, .. }) => {
                Some(StreamProgress::Incoming { source: *source, applied: *applied })
            }
            _ => None,
        }
    }
}

impl From<KeyLogEvent> for Event {
    fn from(event: KeyLogEvent) -> Self {
        Self::KeyLog(Box::new(event))
    }
}
