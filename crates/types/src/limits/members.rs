//! Limits of the members of a cluster. Most times are numbers of heartbeats, so that one setting scales them all.

/// Milliseconds between two heartbeats of a member.
pub const HEARTBEAT_MS: u64 = 1_000;
/// Heartbeats that a member may miss before the others suspect it and take its vnodes.
pub const SUSPECT_HEARTBEATS: u64 = 5;
/// Heartbeats that a member may miss if its address also refuses connections, as that of a killed process does.
pub const REFUSING_HEARTBEATS: u64 = 2;
/// Heartbeats that a member may fail to write before it stops suspecting other members, and reports that it is not
/// ready. Without this rule all members would suspect each other after each fail-over of the database.
pub const DOUBT_HEARTBEATS: u64 = 3;
/// Heartbeats that a member may fail to write before it tells the edges that it serves no vnodes. They close its users'
/// connections [`super::LINK_LOSS_MS_MAX`] later, so a revocation at the next owner takes effect within 30 s.
pub const CUT_OFF_HEARTBEATS: u64 = 12;
/// Heartbeats that a member waits before it claims a vnode without an owner, for each member that comes before it in
/// the order of preferred owners of that vnode. The vnode's target is first in this order, and does not wait.
pub const RANK_HEARTBEATS: u64 = 2;
/// Heartbeats without a member joining or failing, after which vnodes are rebalanced. Rebalancing right after a crash
/// would move most of them twice.
pub const STABLE_HEARTBEATS: u64 = 10;
/// Heartbeats for which a member does not release a vnode to the same target again, if the target has not claimed it.
/// Otherwise the vnode would be released and claimed back for ever.
pub const OFFER_HEARTBEATS: u64 = 60;
/// Milliseconds for which a member does not claim a vnode again after its claim has failed, so that it can claim other
/// vnodes meanwhile.
pub const CLAIM_PAUSE_MS: u64 = 2_000;
/// Heartbeats between two searches for logs that nobody needs any more.
pub const COLLECT_HEARTBEATS: u64 = 60;
/// Vnodes that one member releases at the same time. Their requests wait until all of them are flushed.
pub const RELEASES_MAX: usize = 8;
/// Members that a cluster may ever have had under different names.
pub const MEMBERS_MAX: u16 = 1_024;
/// Greatest weight of a member. A member's share of the vnodes is its share of all weights.
pub const MEMBER_WEIGHT_MAX: u8 = 100;
/// Bytes of a member's log after the oldest checkpoint above which vnodes are flushed. If the member fails, its users
/// wait while another member replays these bytes.
pub const MEMBER_LOG_TAIL_BYTES_MAX: u64 = 32 * 1_024 * 1_024;
/// Requests and commands that a worker has passed on to other vnodes and that have no answer yet. Further ones are
/// refused with `busy`.
pub const RELAYS_MAX: usize = 65_536;
/// Milliseconds after which a request that a worker has passed on to another vnode is refused with `unavailable` if it
/// has no answer. A fail-over takes less.
pub const RELAY_MS_MAX: u64 = 15_000;
/// Milliseconds after which a request that a worker has passed on to another vnode is sent again, because it or its
/// answer may be lost.
pub const RELAY_RESEND_MS: u64 = 2_000;
/// Size in bytes at which a packet of messages for another worker is complete. A message above this size that has
/// several items is split.
pub const WORKER_PACKET_BYTES: usize = 1_024 * 1_024;
/// Bytes of other members' packets that wait for a worker. Further ones are dropped, and their senders repeat them.
pub const WAITING_PACKETS_BYTES_MAX: usize = 64 * 1_024 * 1_024;
