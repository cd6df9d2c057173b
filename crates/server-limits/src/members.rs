//! Limits of the members of a cluster. Most times are numbers of heartbeats, so that one setting scales them all.

/// Milliseconds between two heartbeats of a member.
pub const HEARTBEAT_MS: u64 = 1_000;
/// Number of heartbeats that a member of a cluster may miss before the others suspect it and claim its vnodes.
pub const SUSPECT_HEARTBEATS: u64 = 5;
/// Number of missed heartbeats after which a member of a cluster is suspected if its address also refuses connections.
/// It is lower than `SUSPECT_HEARTBEATS`, because a refused connection shows that the process has probably ended.
pub const REFUSING_HEARTBEATS: u64 = 2;
/// Heartbeats that a member may fail to write before it stops suspecting other members, and reports that it is not
/// ready. Without this rule all members would suspect each other after each fail-over of the database.
pub const DOUBT_HEARTBEATS: u64 = 3;
/// Number of heartbeats that a member may fail to write before it tells the edges that it serves no vnodes. The edges
/// close the connections of these vnodes' users [`crate::LINK_LOSS_MS_MAX`] later. A revocation that the next owner of
/// a vnode accepts therefore takes effect within 30 s. On a slow database, the time of two commits is added.
pub const CUT_OFF_HEARTBEATS: u64 = 12;
/// Duration of a heartbeat, in intervals, from which on vnodes are not rebalanced. A move takes about eight commits, and
/// has to end within [`iris_types::limits::HELD_REQUEST_MS_MAX`].
pub const SLOW_MOVE_HEARTBEATS: u64 = 2;
/// Delay in heartbeats between the members' attempts to claim a vnode without an owner. The members are ranked for each
/// vnode. The first, the vnode's target, claims at once, and each further member waits this much longer.
pub const RANK_HEARTBEATS: u64 = 2;
/// Number of heartbeats for which no member may have joined or failed before vnodes are rebalanced. Rebalancing right
/// after a crash would move most of them twice, because the crashed member usually returns.
pub const STABLE_HEARTBEATS: u64 = 10;
/// Number of heartbeats that a member waits before it releases a vnode again to a target that did not claim it the last
/// time. Otherwise the member would release the vnode and claim it back in an endless loop.
pub const OFFER_HEARTBEATS: u64 = 60;
/// Milliseconds for which a member does not claim a vnode again after its claim has failed, so that it can claim other
/// vnodes meanwhile.
pub const CLAIM_PAUSE_MS: u64 = 2_000;
/// Number of heartbeats between two searches for sealed logs that no vnode needs any more, so that they can be trimmed.
pub const COLLECT_HEARTBEATS: u64 = 60;
/// Maximum number of vnodes that one member releases at the same time. Requests for these vnodes wait until all of them
/// are flushed.
pub const RELEASES_MAX: usize = 8;
/// Maximum number of members that a cluster can have at the same time.
pub const MEMBERS_MAX: u16 = 1_024;
/// Number of members' records from which on a new name takes the record of a member that has gone. Each heartbeat reads
/// all records.
pub const MEMBER_RECORDS_KEPT: usize = 64;
/// Milliseconds without a heartbeat after which a member has gone, although it has not said that it leaves.
pub const MEMBER_GONE_MS: u64 = 3_600_000;
/// Greatest weight that an operator can give a member of a cluster. Members get vnodes in proportion to their weights.
pub const MEMBER_WEIGHT_MAX: u8 = 100;
/// Bytes of a member's log after the oldest checkpoint above which vnodes are flushed. If the member fails, its users
/// wait while another member replays these bytes.
pub const MEMBER_LOG_TAIL_BYTES_MAX: u64 = 32 * 1_024 * 1_024;
/// Maximum number of requests and commands that a worker has passed on to other vnodes and that have no answer yet.
/// Further ones are refused with `busy`.
pub const RELAYS_MAX: usize = 65_536;
/// Milliseconds after which a request that a worker has passed on to another vnode is refused with `unavailable` if it
/// has no answer. A fail-over takes less.
pub const RELAY_MS_MAX: u64 = 15_000;
/// Milliseconds after which a request that a worker has passed on to another vnode is sent again, because it or its
/// answer may be lost.
pub const RELAY_RESEND_MS: u64 = 2_000;
/// Number of queued commands at which a conversation gets `busy` if half of its worker's waiting places are taken.
pub const LONG_QUEUE_COMMANDS: usize = 256;
/// Size in bytes at which a packet of internal messages for another worker is full. A larger message is split if it
/// consists of several items.
pub const WORKER_PACKET_BYTES: usize = 1_024 * 1_024;
/// Maximum total size in bytes of the packets from other members that are queued for a worker. Further ones are
/// dropped, and their senders repeat them.
pub const WAITING_PACKETS_BYTES_MAX: usize = 64 * 1_024 * 1_024;
