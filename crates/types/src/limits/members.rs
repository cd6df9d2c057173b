//! Limits of the members of a cluster. Most times are numbers of heartbeats, so that one setting scales them all.

/// Milliseconds between two heartbeats of a member.
pub const HEARTBEAT_MS: u64 = 1_000;
/// Heartbeats that a member may miss before the others suspect it and take its vnodes.
pub const SUSPECT_HEARTBEATS: u64 = 5;
/// Heartbeats that a member may miss if its address also refuses connections, as that of a killed process does.
pub const REFUSING_HEARTBEATS: u64 = 2;
/// Own heartbeats that a member may miss before it stops judging others by theirs, and reports that it is not ready.
/// Without this rule all members would suspect each other after each fail-over of the database.
pub const DOUBT_HEARTBEATS: u64 = 3;
/// Own heartbeats that a member may miss before it tells the edges that it serves nothing. They close its users'
/// connections [`super::LINK_LOSS_MS_MAX`] later, so a revocation at the next owner takes effect within 30 s.
pub const CUT_OFF_HEARTBEATS: u64 = 12;
/// Heartbeats for which each member leaves a vnode without an owner to those that rank higher for it.
pub const RANK_HEARTBEATS: u64 = 2;
/// Heartbeats without a member joining or failing, after which vnodes are rebalanced. Rebalancing right after a crash
/// would move most of them twice.
pub const STABLE_HEARTBEATS: u64 = 10;
/// Heartbeats for which a member keeps a vnode that it has released for another member, which has not taken it.
pub const OFFER_HEARTBEATS: u64 = 60;
/// Milliseconds for which a member does not claim a vnode whose claim has failed, so that it gets to the others.
pub const CLAIM_PAUSE_MS: u64 = 2_000;
/// Heartbeats between two searches for logs that nobody needs any more.
pub const COLLECT_HEARTBEATS: u64 = 60;
/// Vnodes that one member releases at the same time. Their requests wait until all of them are flushed.
pub const RELEASES_MAX: usize = 8;
/// Members that a cluster may ever have had under different names.
pub const MEMBERS_MAX: u16 = 1_024;
/// Greatest weight of a member. A member's share of the vnodes is its share of all weights.
pub const MEMBER_WEIGHT_MAX: u8 = 100;
/// Size in bytes of a member's log after the oldest checkpoint. Users wait while another member replays it.
pub const MEMBER_LOG_TAIL_BYTES_MAX: u64 = 32 * 1_024 * 1_024;
/// Requests and commands that a worker has passed on to other vnodes and that have no answer yet. Further ones are
/// refused with `busy`.
pub const RELAYS_MAX: usize = 65_536;
/// Milliseconds after which such a request is refused with `unavailable`. A fail-over takes less.
pub const RELAY_MS_MAX: u64 = 15_000;
/// Milliseconds after which such a request is sent again, because it or its answer may be lost.
pub const RELAY_RESEND_MS: u64 = 2_000;
/// Size in bytes from which on a packet of messages between workers is closed, and a large message is split.
pub const WORKER_PACKET_BYTES: usize = 1_024 * 1_024;
/// Bytes of other members' packets that wait for a worker. Further ones are dropped, and their senders repeat them.
pub const WAITING_PACKETS_BYTES_MAX: usize = 64 * 1_024 * 1_024;
