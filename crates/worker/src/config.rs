//! Configuration of a worker.

use iris_server_limits::{
    ACKNOWLEDGE_INTERVAL_MS_MIN, BODY_COPIES_BYTES_MAX, CELL_QUEUE_BYTES_MAX, CHUNK_BYTES_MAX,
    DIRTY_BYTES_MAX, FLUSH_BYTES, FLUSH_INTERVAL_MS, GROUP_MEMBERS_MAX, LOG_TAIL_BYTES_MAX,
    MESSAGE_READS_MAX, SETTLING_MS, STATE_CACHE_BYTES, UNCOMMITTED_BYTES_MAX,
};
use iris_types::VnodeId;
use iris_types::placement::{Cells, VnodeCount};
use iris_vnode::files::FileQuota;
use iris_vnode::token_bucket::Rate;

use crate::pacing::Pacing;

/// Number of a worker in a deployment, counted from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WorkerIndex(pub u16);

/// Distribution of vnodes over the workers of a server that is not part of a cluster: vnode `v` belongs to worker `v mod workers`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Placement {
    workers: u16,
}

impl Placement {
    /// A single worker that holds all vnodes.
    pub const SINGLE: Self = Self { workers: 1 };

    /// Returns the distribution over `workers` workers. 0 counts as 1.
    #[must_use]
    pub const fn spread(workers: u16) -> Self {
        Self { workers: if workers == 0 { 1 } else { workers } }
    }

    #[must_use]
    pub const fn workers(self) -> u16 {
        self.workers
    }

    #[must_use]
    pub const fn worker_of(self, vnode: VnodeId) -> WorkerIndex {
        WorkerIndex(vnode.0 % self.workers)
    }
}

/// Configuration of one worker.
#[derive(Clone, Debug)]
pub struct WorkerConfig {
    pub vnodes: VnodeCount,
    pub cells: Cells,
    pub placement: Placement,
    pub index: WorkerIndex,
    pub limits: WorkerLimits,
    /// Seed from which the worker generates the names of its logs, chunks and runs, and the secrets of first keys. It must
    /// be random, secret and never used before with the same engine.
    pub seed: [u8; 32],
}

impl WorkerConfig {
    /// Returns `true` if `placement` gives the vnode to this worker.
    pub(crate) fn holds(&self, vnode: VnodeId) -> bool {
        self.placement.worker_of(vnode) == self.index
    }
}

/// Configuration of a worker as a member of a cluster. [`WorkerConfig::index`] is then the number that
/// [`crate::member_index`] returns for its name, and [`WorkerConfig::placement`] is not used.
#[derive(Clone, Debug)]
pub struct MemberConfig {
    /// Name of this member, unique in the cluster. Vnodes are assigned to members by the hashes of their names.
    pub name: String,
    /// Host and port at which edges and other cores reach the member.
    pub address: String,
    /// Relative weight of this member, from 1 to [`iris_server_limits::MEMBER_WEIGHT_MAX`]. Members get vnodes in
    /// proportion to their weights.
    pub weight: u8,
    /// Milliseconds between two heartbeats. All members need the same value.
    pub heartbeat_ms: u64,
}

/// Limits that a deployment, a test or the simulator can set.
#[derive(Clone, Copy, Debug)]
pub struct WorkerLimits {
    /// Size in bytes at which a chunk is full. The events of later decisions go to the next chunk.
    pub chunk_bytes_max: usize,
    /// Limit on the bytes of events that are collected while the chunk in flight is being committed. Above it, requests
    /// are refused with `busy`.
    pub gathered_bytes_max: usize,
    /// Milliseconds that a chunk waits for more events before it is appended, when no other chunk is being appended.
    pub linger_ms: u64,
    /// Longest time in milliseconds for which receipts, cursors and confirms wait for a commit that something else needs. It
    /// also limits how much later their timers may fire, to share a turn.
    pub ride_ms: u64,
    pub pacing: Pacing,
    /// Milliseconds after which an unfinished append counts as a stall of the storage. `None` for a database, during
    /// whose fail-over requests wait instead of being refused.
    pub append_stall_ms: Option<u64>,
    /// Size in bytes at which a vnode's memory table is flushed.
    pub flush_bytes: usize,
    /// Longest time in milliseconds for which rows stay in a vnode's memory table. Then the table is flushed even if it
    /// is small.
    pub flush_interval_ms: u64,
    /// Limit on the total bytes of the memory tables of all vnodes. Above it, messages are refused with `busy` until a
    /// flush has freed memory.
    pub dirty_bytes_max: usize,
    /// Limit on the bytes of the worker's log after the oldest checkpoint of its vnodes, which is the part that a start
    /// has to replay. When this part reaches half of the limit, vnodes are flushed, so that their checkpoints advance.
    pub log_tail_bytes_max: u64,
    /// Limit on the bytes of the users and conversations that are cached in memory. Above it, those that are idle and
    /// have no uncommitted changes are evicted.
    /// Users who are online do not count.
    pub state_cache_bytes: usize,
    /// Greatest number of requests that may wait for users or conversations to be loaded. Further requests are refused
    /// with `busy`.
    pub waiting_max: usize,
    /// Greatest number of messages that are read from runs at the same time to resolve references in pages of inboxes
    /// and conversation lists. Further reads are queued, and do not count towards [`Self::waiting_max`].
    pub message_reads_max: usize,
    /// Number of threads that carry out calls which read runs. The reads of a turn are spread over so many calls.
    pub readers: usize,
    /// Greatest number of unconfirmed forwards in one stream. At this limit, messages that need the stream are refused
    /// with `busy`.
    pub stream_backlog_max: u64,
    /// Greatest size in bytes of the unconfirmed forwards for one other cell. At this limit, new messages that need the
    /// cell are refused with `busy`.
    pub cell_queue_bytes_max: usize,
    /// Handling of a direct message whose recipient belongs to this worker but is not in memory. If `true`, the message
    /// waits until the recipient is loaded, so that it needs no forward. If `false`, it is decided at once and sent as
    /// a forward, unless the recipient and the conversation are on the same vnode.
    pub waits_for_recipient: bool,
    /// Limit on the total bytes of the copies of one message body in the inboxes of its recipients. Above it, the body
    /// is stored only in its conversation, and the inbox entries refer to it. Changing the limit affects only new
    /// messages.
    pub body_copies_bytes_max: usize,
    /// Greatest number of members and invited users of one group.
    pub group_members_max: usize,
    /// Rate at which one user, with all devices together, may send messages and change groups.
    pub messages: Rate,
    /// The same rate for a bot.
    pub bot_messages: Rate,
    /// Milliseconds during which acknowledgements and receipt markers of one user are combined into one event. While
    /// acknowledgements continue, the interval grows up to [`iris_server_limits::ACKNOWLEDGE_INTERVAL_MS_MAX`].
    pub acknowledge_interval_ms: u64,
    /// Milliseconds for which the wall clock has to keep a lead before data are destroyed by it.
    pub settling_ms: u64,
    /// `true` if all direct conversations are critical, like groups with [`iris_types::Policy::CRITICAL`].
    pub critical_direct_conversations: bool,
    /// `true` if the first message to a user who does not exist or is suspended is refused, and also adding such a user
    /// to a group.
    pub refuses_unknown_users: bool,
    /// `true` if every message that is not encrypted is refused.
    pub requires_encryption: bool,
    /// `false` if the server has no file store, so that it gives out no tickets.
    pub has_files: bool,
    pub file_quota: FileQuota,
    /// `false` if the operator has forbidden incoming webhooks. Groups keep those that they have, but they post nothing.
    pub has_hooks: bool,
    /// Milliseconds for which the rows of a user who has moved to another cell are kept.
    pub home_kept_ms: u64,
    /// Function that makes invitations, if the server holds first keys for users who have never logged in.
    pub first_keys: Option<iris_vnode::user_keys::InvitationOf>,
    /// The users and conversations for which it holds them.
    pub holding: iris_vnode::user_keys::Holding,
}

impl Default for WorkerLimits {
    fn default() -> Self {
        Self {
            chunk_bytes_max: CHUNK_BYTES_MAX,
            gathered_bytes_max: UNCOMMITTED_BYTES_MAX,
            linger_ms: 0,
            ride_ms: 0,
            pacing: Pacing::FILES,
            append_stall_ms: None,
            flush_bytes: FLUSH_BYTES,
            flush_interval_ms: FLUSH_INTERVAL_MS,
            dirty_bytes_max: DIRTY_BYTES_MAX,
            log_tail_bytes_max: LOG_TAIL_BYTES_MAX,
            state_cache_bytes: STATE_CACHE_BYTES,
            waiting_max: 65_536,
            message_reads_max: MESSAGE_READS_MAX,
            readers: 1,
            stream_backlog_max: 4_096,
            cell_queue_bytes_max: CELL_QUEUE_BYTES_MAX,
            waits_for_recipient: true,
            body_copies_bytes_max: BODY_COPIES_BYTES_MAX,
            group_members_max: GROUP_MEMBERS_MAX,
            messages: Rate::GENEROUS,
            bot_messages: Rate::GENEROUS,
            acknowledge_interval_ms: ACKNOWLEDGE_INTERVAL_MS_MIN,
            settling_ms: SETTLING_MS,
            critical_direct_conversations: false,
            refuses_unknown_users: false,
            requires_encryption: false,
            has_files: true,
            file_quota: FileQuota::default(),
            has_hooks: true,
            home_kept_ms: iris_server_limits::HOME_KEPT_MS,
            first_keys: None,
            holding: iris_vnode::user_keys::Holding::DIRECT,
        }
    }
}
