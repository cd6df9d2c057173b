//! Configuration of a worker.

use iris_types::VnodeId;
use iris_types::limits::{
    ACKNOWLEDGE_INTERVAL_MS_MIN, BODY_COPIES_BYTES_MAX, CHUNK_BYTES_MAX, DIRTY_BYTES_MAX, EXPIRY_CAUTION_MS,
    FLUSH_BYTES, FLUSH_INTERVAL_MS, GROUP_MEMBERS_MAX, LOG_TAIL_BYTES_MAX, MESSAGE_READS_MAX,
    STATE_CACHE_BYTES, UNCOMMITTED_BYTES_MAX,
};
use iris_types::placement::VnodeCount;
use iris_vnode::token_bucket::Rate;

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
    pub placement: Placement,
    pub index: WorkerIndex,
    pub limits: WorkerLimits,
    /// Seed for the names of logs, chunks and runs. It has to be random and new for every worker that uses the same
    /// engine.
    pub seed: [u8; 32],
}

/// Configuration of a worker as a member of a cluster. [`WorkerConfig::index`] is then the number that
/// [`crate::engine::members::member_index`] returns for its name, and [`WorkerConfig::placement`] is not used.
#[derive(Clone, Debug)]
pub struct MemberConfig {
    /// Name that no other member has. It decides which vnodes belong to the member.
    pub name: String,
    /// Host and port at which edges and other cores reach the member.
    pub address: String,
    /// Share of the vnodes in relation to other members: 1 to [`iris_types::limits::MEMBER_WEIGHT_MAX`].
    pub weight: u8,
    /// Milliseconds between two heartbeats. All members need the same value.
    pub heartbeat_ms: u64,
}

/// Limits that a deployment, a test or the simulator can set.
#[derive(Clone, Copy, Debug)]
pub struct WorkerLimits {
    /// Size in bytes at which a chunk is full. The events of later decisions go to the next chunk.
    pub chunk_bytes_max: usize,
    /// Bytes of events that wait until the chunk in flight is committed. Above this limit requests are refused with
    /// `busy`.
    pub gathered_bytes_max: usize,
    /// Milliseconds that a chunk waits for more events before it is appended, when no other chunk is being appended.
    pub linger_ms: u64,
    /// Size in bytes at which a vnode's memory table is flushed.
    pub flush_bytes: usize,
    /// Milliseconds after which the rows of a vnode are flushed, however few they are.
    pub flush_interval_ms: u64,
    /// Bytes of all memory tables. Above this limit messages are refused with `busy` until a flush is finished.
    pub dirty_bytes_max: usize,
    /// Size in bytes that the worker's log should not exceed after the oldest checkpoint of its vnodes, because a start
    /// has to replay this part. At half of this size, vnodes are flushed.
    pub log_tail_bytes_max: u64,
    /// Bytes of users and conversations in memory. Above this limit unchanged ones that are not in use are evicted.
    pub state_cache_bytes: usize,
    /// Number of requests that wait until users or conversations are loaded. Further ones are refused with `busy`.
    pub waiting_max: usize,
    /// Greatest number of messages that are read from runs at the same time, for pages of inboxes and conversation
    /// lists that refer to them. Further ones wait until a read ends. They do not count towards [`Self::waiting_max`].
    pub message_reads_max: usize,
    /// Number of unconfirmed forwards of one stream. Above this limit messages that need the stream are refused with
    /// `busy`.
    pub stream_backlog_max: u64,
    /// Choice of how a direct message reaches a recipient of this worker who is not in memory. `true`: the message
    /// waits until the recipient is loaded, so that it needs no forward. `false`: it is decided at once, and sent as a
    /// forward, unless the recipient is on the conversation's own vnode.
    pub waits_for_recipient: bool,
    /// Greatest size in bytes of all copies of one message body together, in the inboxes of all recipients. If they
    /// would be larger, the body is stored only in its conversation. A new value of this limit applies only to new
    /// messages.
    pub body_copies_bytes_max: usize,
    /// Greatest number of members and invited users of one group.
    pub group_members_max: usize,
    /// Rate at which one user, with all devices together, may send messages and change groups.
    pub messages: Rate,
    /// Milliseconds during which acknowledgements and receipt markers of one user are combined into one event. While
    /// acknowledgements continue, the interval grows up to [`iris_types::limits::ACKNOWLEDGE_INTERVAL_MS_MAX`].
    pub acknowledge_interval_ms: u64,
    /// Milliseconds for which no data expires after the clock has jumped ahead, because it may be wrong. There is the
    /// same pause after a start, but of at most [`iris_types::limits::EXPIRY_START_CAUTION_MS`].
    pub expiry_caution_ms: u64,
}

impl Default for WorkerLimits {
    fn default() -> Self {
        Self {
            chunk_bytes_max: CHUNK_BYTES_MAX,
            gathered_bytes_max: UNCOMMITTED_BYTES_MAX,
            linger_ms: 0,
            flush_bytes: FLUSH_BYTES,
            flush_interval_ms: FLUSH_INTERVAL_MS,
            dirty_bytes_max: DIRTY_BYTES_MAX,
            log_tail_bytes_max: LOG_TAIL_BYTES_MAX,
            state_cache_bytes: STATE_CACHE_BYTES,
            waiting_max: 65_536,
            message_reads_max: MESSAGE_READS_MAX,
            stream_backlog_max: 4_096,
            waits_for_recipient: true,
            body_copies_bytes_max: BODY_COPIES_BYTES_MAX,
            group_members_max: GROUP_MEMBERS_MAX,
            messages: Rate::GENEROUS,
            acknowledge_interval_ms: ACKNOWLEDGE_INTERVAL_MS_MIN,
            expiry_caution_ms: EXPIRY_CAUTION_MS,
        }
    }
}
