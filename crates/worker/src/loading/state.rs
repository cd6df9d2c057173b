//! Reads that are under way, and what they are for.

use std::collections::{BTreeMap, VecDeque};

use std::ops::Range;

use bytes::Bytes;
use iris_tables::{Direction, Table};
use iris_types::keys::ReadKeyEvent;
use iris_types::placement::VnodeCount;
use iris_types::{ConversationId, Offset, RemovedMessage, Seq, UserId, VnodeId};
use iris_vnode::account::{AuditId, CellRow, FileCursor, GroupCursor, Shard, UserCursor, WordSearch, Words};
use iris_vnode::list_conversations::ConversationPageBuilder;
use iris_vnode::page::{MessageKey, Row, number_of};
use iris_vnode::removal::RemovalTarget;
use iris_vnode::{ChunkNumber, read_history, read_inbox, read_key_log};

use crate::admin::AdminId;
use crate::calls::read::Read;
use crate::commands::Caller;
use crate::commands::QueuedCommand;
use crate::files::state::FileRead;
use crate::memory::key_queues::KeyRead;
use crate::memory::refs::{ConversationKey, ConversationRef, UserRef};
use crate::references::state::Asker;

/// Reads that are issued at the end of the turn, and the amount of work that waits for reads.
#[derive(Debug, Default)]
pub(crate) struct Loading {
    pub(super) reads: Vec<(LoadPurpose, Read)>,
    /// Number of commands and requests for pages that wait, in a conversation's queue or for a read. It is limited by
    /// `waiting_max`.
    pub(crate) waiting: usize,
    /// Bytes of the message bodies that the queued commands of all conversations hold.
    pub(crate) waiting_bytes: usize,
    /// Number that the next queued command gets. It is unique on this worker, so that the result of a read finds the
    /// command that waits for it.
    pub(crate) next_pending: u64,
    /// An empty queue for the next conversation that gets a command. Most commands are decided at once, so that all
    /// conversations take turns with this one.
    pub(crate) spare_queue: VecDeque<QueuedCommand>,
    /// Words under which users were listed in the user directory, in chunks that may not be committed yet. Reads do not find
    /// their rows.
    pub(crate) listings: BTreeMap<UserId, (ChunkNumber, Words)>,
}

impl Loading {
    /// Returns the purpose of each read that was requested in this turn and has not been passed to the engine yet.
    pub(crate) fn planned(&self) -> impl Iterator<Item = &LoadPurpose> {
        self.reads.iter().map(|(purpose, _)| purpose)
    }
}

/// Purpose of a read, kept until its result arrives.
#[derive(Debug)]
pub(crate) enum LoadPurpose {
    User {
        slot: UserRef,
        memory: Vec<Row>,
        runs_version: u64,
    },
    Conversation {
        slot: ConversationRef,
        memory: Vec<Row>,
        runs_version: u64,
    },
    UserConversation {
        slot: UserRef,
        conversation: ConversationId,
        memory: Vec<Row>,
        runs_version: u64,
    },
    /// The read gets inbox entries that the user's devices have acknowledged. The authors of the messages in them get
    /// receipts.
    AcknowledgedEntries {
        slot: UserRef,
        first: Offset,
        furthest: Offset,
        memory: Vec<Row>,
    },
    Dedup {
        conversation: ConversationKey,
        pending: u64,
        is_previous: bool,
        runs_version: u64,
    },
    Targets(Box<TargetsRead>),
    /// The read gets a message to which a page of an inbox or a conversation list refers. `asker` names this page.
    Message {
        asker: Asker,
        vnode: VnodeId,
        message: MessageKey,
    },
    /// The read gets rows for the first command in the queue of a user's keys.
    Keys {
        slot: UserRef,
        read: KeyRead,
    },
    /// The read `number` gets a page of the rows of a user who moves, or has moved.
    Move {
        user: UserId,
        vnode: VnodeId,
        number: u64,
    },
    Page(Box<Page>),
    /// The read gets a page of the user directory or of the audit log, for the call `id`.
    Directory {
        id: AdminId,
        vnode: VnodeId,
        listing: Box<Listing>,
        memory: Vec<Row>,
    },
}

/// A read of the messages that a deletion names. The deletion is the command `pending` in the conversation's queue.
#[derive(Debug)]
pub(crate) struct TargetsRead {
    pub(crate) conversation: ConversationKey,
    pub(crate) pending: u64,
    /// Messages that were found in memory.
    pub(crate) found: Vec<RemovalTarget>,
    /// Messages that are read, in the order of the result.
    pub(crate) names: Vec<RemovedMessage>,
}

/// A page of users, audit entries, settings, groups or files that an account call asks for.
#[derive(Debug)]
pub(crate) enum Listing {
    /// The index of the groups that may be open.
    OpenGroups {
        after: Option<iris_types::ConversationId>,
    },
    /// Entries of the user directory of format 1.
    Users {
        after: Option<UserId>,
    },
    Shard {
        shard: Shard,
        after: Option<UserId>,
    },
    Search {
        shard: Shard,
        search: WordSearch,
    },
    /// The users whom `manager` manages, or else the bots.
    Index {
        shard: Shard,
        manager: Option<UserId>,
        after: Option<UserId>,
    },
    /// The conversation list of a user, in which groups are looked for.
    GroupsEver {
        user: UserId,
        after: Option<iris_types::ConversationId>,
    },
    Row(CellRow),
    /// One row of a picture.
    Picture(std::ops::Range<bytes::Bytes>),
    /// The row that leads from a provider's user to an account.
    ExternalId(iris_vnode::account::ExternalId),
    /// The weights, by which a new user is then placed.
    Place(UserId),
    /// Rows of users, in which those with an account or a device are looked for.
    Homes(UserCursor),
    /// The entry of a user, whose rows are then replaced by those for `words`.
    Replaced {
        user: UserId,
        words: Option<Words>,
    },
    Audit {
        before: Option<AuditId>,
    },
    Settings,
    /// Rows of conversations, in which groups are looked for. `count` is the number of all vnodes.
    Groups {
        from: GroupCursor,
        count: VnodeCount,
    },
    /// Rows of files. `count` is the number of all vnodes.
    Files {
        from: FileCursor,
        count: VnodeCount,
        /// `true` if the answer has the whole rows.
        has_rows: bool,
    },
}

/// A requested page of an inbox, a history, a key log or a conversation list, whose rows are being read from runs.
/// `memory` has the rows that were found in memory tables.
#[derive(Debug)]
pub(crate) struct Page {
    pub(crate) caller: Caller,
    pub(crate) rows: RowRange,
    pub(crate) memory: Vec<Row>,
    pub(crate) kind: PageKind,
}

/// The range of rows that a page covers.
#[derive(Clone, Debug)]
pub(crate) struct RowRange {
    pub(crate) vnode: VnodeId,
    pub(crate) table: Table,
    pub(crate) keys: Range<Bytes>,
    pub(crate) direction: Direction,
    pub(crate) count: usize,
    /// Offset or seq of the page's first row. `None` for a conversation list, whose rows are not numbered.
    pub(crate) first: Option<u64>,
}

#[derive(Debug)]
pub(crate) enum PageKind {
    Inbox(read_inbox::Plan),
    History {
        plan: read_history::Plan,
        conversation: ConversationId,
        names: Option<[UserId; 2]>,
        /// Number of the last chunk that may have changed the caller's permission to read the conversation. The answer
        /// waits until it is committed.
        may_read: ChunkNumber,
    },
    Conversations(ConversationPageBuilder),
    File(Box<FileRead>),
    /// `may_read` is as for a history.
    KeyLog {
        read: Box<KeyLogRead>,
        may_read: ChunkNumber,
    },
}

/// Purpose of a read of the table KeyEvents.
#[derive(Debug)]
pub(crate) enum KeyLogRead {
    Page {
        plan: read_key_log::Plan,
        undelivered: Vec<(UserId, Seq)>,
    },
    /// The read gets the head of the key event of which a range is requested.
    Head {
        plan: read_key_log::Plan,
        conversation: ConversationId,
        request: ReadKeyEvent,
    },
    /// The read gets the pieces of that range.
    Pieces(read_key_log::ByteRange),
}

impl RowRange {
    /// Returns `true` if `memory`, the rows found in memory tables, contains all rows of the page, so that no run has
    /// to be read. The rows have consecutive numbers, and the newest ones are in memory. So an ascending page is
    /// complete if `memory` starts with its first row, and a descending page if `memory` also has `count` rows.
    pub(crate) fn is_covered_by(&self, memory: &[Row]) -> bool {
        // Without consecutive numbers, any row may be in a run.
        let Some(first) = self.first else { return false };
        let starts_with_first = memory.first().is_some_and(|(key, _)| number_of(key) == Some(first));
        starts_with_first && (self.direction == Direction::Forward || memory.len() >= self.count)
    }
}
