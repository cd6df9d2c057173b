//! Limits of the circuit breakers, and of the pace at which clients reconnect.

/// Least time in milliseconds for which a core answers none of the requests that wait for it, before the edge's
/// breaker opens.
pub const LINK_STALL_MS_MIN: u64 = 2_000;
/// Multiple of its usual time to answer for which a core has to answer nothing before it counts as stalled.
pub const LINK_STALL_FACTOR: u64 = 8;
/// Number of requests that each connection may have at a core whose breaker is open. A person who chats has fewer.
pub const LINK_PROBES_MAX: usize = 4;
/// Milliseconds after which an unfinished append to a log on files counts as a stalled disk.
pub const APPEND_STALL_MS: u64 = 5_000;
/// Milliseconds for which an edge may lack vnodes that another edge reaches. Then it gives its clients up. By then the
/// other edge has reported whether it lacks them, too, and held requests have not yet run out.
pub const PARTIAL_EDGE_MS_MAX: u64 = 12_000;
/// Milliseconds for which a node believes the report that an edge reaches all vnodes. Such a report takes two steps,
/// which together have to be shorter than [`PARTIAL_EDGE_MS_MAX`].
pub const REACH_REPORT_MS_MAX: u64 = 5_000;
/// Milliseconds for which another edge has to reach all vnodes before an edge gives its clients up. After an outage the
/// edges find the owners at slightly different times.
pub const WHOLE_EDGE_MS_MIN: u64 = 5_000;
/// Milliseconds between two looks of a core at its links to other regions.
pub const REGION_LINK_POLL_MS: u64 = 100;

/// Milliseconds that the clients of a draining edge wait at least before they reconnect.
pub const RECONNECT_AFTER_MS: u32 = 200;
/// Shortest period in milliseconds over which the clients of a draining edge reconnect.
pub const RECONNECT_PERIOD_MS_MIN: u64 = 1_000;
/// Longest period in milliseconds over which the clients of a draining edge reconnect.
pub const RECONNECT_PERIOD_MS_MAX: u64 = 60_000;
/// Milliseconds for which a draining edge serves the clients whose turn to leave has not come. A stop may take 30 s,
/// which have to cover this time, [`DRAIN_GRACE_MS`] and the flush of a core.
pub const DRAIN_SPREAD_MS_MAX: u64 = 15_000;
/// Milliseconds for which a draining edge waits after it has told the last client to leave.
pub const DRAIN_GRACE_MS: u64 = 5_000;

/// Milliseconds for which one turn of an event loop answers TLS ClientHellos, and again for which it accepts
/// connections. Longer turns would delay the clients that are connected.
pub const HANDSHAKE_TURN_MS: u64 = 8;
/// Maximum number of ClientHellos that wait for one event loop. Further connections wait in the listen queue.
pub const HELLOS_WAITING_MAX: usize = 16_384;
/// Number of reads of an incomplete ClientHello that wait for their turn. A proxy's header and each TCP segment may
/// take one. Further reads happen at once, so that a slow client stays among those that are closed to make room.
pub const HELLO_READS_MAX: u8 = 4;
/// Milliseconds that the oldest ClientHello may wait before an event loop answers the newest ones first.
pub const HELLO_IN_ORDER_MS_MAX: u64 = 1_000;
/// Milliseconds after which a waiting ClientHello is not answered, because too little of
/// [`iris_types::limits::HANDSHAKE_MS_MAX`] is left for the rest of the handshake.
pub const HELLO_WAIT_MS_MAX: u64 = 4_000;
