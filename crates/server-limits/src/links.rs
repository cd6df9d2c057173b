//! Limits between edges and cores, in one process or over a network.

/// Maximum number of requests in the queue from an event loop to a worker. Further ones are refused with `busy`.
pub const LINK_ITEMS_MAX: usize = 131_072;
/// Maximum total size in bytes of the requests in the queue from an event loop to a worker.
pub const LINK_BYTES_MAX: usize = 64 * 1_024 * 1_024;
/// Least number of requests in flight with which a connection's requests are bulk, and its next read may be deferred.
/// A person who chats has fewer.
pub const DEFERRABLE_REQUESTS_MIN: u32 = 4;
/// Milliseconds for which the read of a connection may be deferred. Clients wait longer for the answer to a request or
/// an ordinary ping.
pub const DEFERRED_READ_MS_MAX: u64 = 5_000;
/// Milliseconds for which requests wait for a worker that is overloaded or starting. Afterwards they are refused.
pub const INTAKE_PAUSE_MS_MAX: u64 = 1_000;
/// Milliseconds until an event loop tries again to pass on requests for which the core had no room.
pub const CORE_RETRY_MS: u64 = 5;
/// Milliseconds within which all edges are expected to register their sessions at a core that has started. The watches
/// of a registered session are renewed only after this time, so that watched users do not appear to be offline.
pub const REGISTRATION_MS_MAX: u64 = 1_000;
/// Maximum size in bytes of a frame on a link between two processes. The largest are lists of vnodes, and pages of
/// inboxes.
pub const LINK_FRAME_BYTES_MAX: usize = 2 * 1_024 * 1_024;
/// Bytes of messages that one end of a link may send before the other end has processed them.
pub const LINK_WINDOW_BYTES: usize = 8 * 1_024 * 1_024;
/// Size in bytes below which the window of an edge's link does not shrink, however many edges share a core.
pub const LINK_WINDOW_BYTES_MIN: usize = 64 * 1_024;
/// Bytes by which the windows of all edges at a core together may exceed [`LINK_WINDOW_BYTES_MIN`]. A core may have to
/// keep what they send in memory.
pub const SHARED_WINDOW_BYTES: usize = 512 * 1_024 * 1_024;
/// Maximum number of bytes that one end of a link encodes before it writes them to the socket.
pub const LINK_OUTPUT_BYTES_MAX: usize = 256 * 1_024;
/// Minimum size in bytes of a message body that a link deduplicates: if consecutive pushes contain the same message,
/// its body is sent only once.
pub const LINK_SHARED_BODY_BYTES: usize = 256;
/// Milliseconds between the heartbeats of a link on which nothing else is sent.
pub const LINK_HEARTBEAT_MS: u64 = 1_000;
/// Milliseconds of silence after which a link counts as lost.
pub const LINK_SILENCE_MS_MAX: u64 = 3_000;
/// Milliseconds that a node may take to open the TCP connection of a link.
pub const LINK_CONNECT_MS_MAX: u64 = 1_000;
/// Milliseconds that a new link may take for each of these steps: the name lookup, the TLS handshake, and the arrival
/// of the other end's greeting (its first frame).
pub const LINK_GREETING_MS_MAX: u64 = 3_000;
/// Greatest pause in milliseconds before a node connects to a core again after a network failure. The pause is random,
/// so that nodes do not all come at once. It is short, because requests of clients wait meanwhile.
pub const LINK_RETRY_MS_MAX: u64 = 200;
/// Milliseconds without an owner of a vnode after which an edge closes the connections of the vnode's users. Otherwise
/// they would stay open even if their device or token were revoked, because only the owner reports revocations.
pub const LINK_LOSS_MS_MAX: u64 = 20_000;
/// Milliseconds for which a core keeps the sessions of an edge whose link is lost. If the edge comes back in time, no
/// user appears to be offline.
pub const LOST_EDGE_MS_MAX: u64 = 5_000;
/// Maximum number of edges that can be linked to one core at the same time.
pub const EDGES_MAX: usize = 1_024;
/// Maximum number of other cores, of all regions, that can be connected to one core at the same time.
pub const INCOMING_CORES_MAX: usize = 1_024;
/// Sessions that one edge may have at a core. Further logins are refused with `busy`. Linux allows a process about as many
/// sockets, unless `fs.nr_open` is raised.
pub const EDGE_SESSIONS_MAX: usize = 1_024 * 1_024;
/// Milliseconds by which the clocks of edge and core may differ without a warning in the log.
pub const LINK_CLOCK_SKEW_MS_MAX: u64 = 1_000;
/// Maximum number of cores to which one edge or core can connect.
pub const CORES_MAX: usize = 256;
/// Maximum size in bytes of an internal message from one core to another.
pub const CORE_MESSAGE_BYTES_MAX: usize = 4 * 1_024 * 1_024;
/// Maximum total size in bytes of the messages that are queued for sending to one other core. Further ones are dropped,
/// and the workers send them again later.
pub const CORE_QUEUE_BYTES_MAX: usize = 32 * 1_024 * 1_024;
/// Maximum number of bytes that one end of a link reads from its socket with one call.
pub const LINK_READ_BYTES: usize = 64 * 1_024;
/// Maximum number of TLS handshakes in progress at a core's listener for other nodes. A further one aborts the oldest,
/// so that silent connections cannot lock real nodes out.
pub const LINK_HANDSHAKES_MAX: usize = 256;
/// Milliseconds that a node waits before it connects again, after the other node has refused its certificate or its
/// greeting. The pause is long, because only an operator can fix the cause.
pub const LINK_REFUSED_RETRY_MS: u64 = 1_000;
/// Minimum time in milliseconds between two warnings that a core logs about refused connections at its listener for
/// other nodes.
pub const LINK_REFUSAL_LOG_MS: u64 = 10_000;
/// Number of links between an edge and an owner in another region. Each may be silent for [`LINK_SILENCE_MS_MAX`] before it
/// counts as lost, and with [`LINK_LOSS_MS_MAX`] that has to stay below the 30 s within which a revocation takes effect.
pub const RELAY_HOPS: u64 = 3;
/// Bytes that wait at a gateway for one link, from which on the gateway refuses the requests that need this link with `busy`.
pub const RELAY_QUEUE_BYTES: usize = 4 * 1_024 * 1_024;
/// Bytes that may wait at a gateway for all links that lead in one direction and back. Beyond that it ends the link with the
/// longest queue.
pub const RELAY_QUEUES_BYTES_MAX: usize = 256 * 1_024 * 1_024;
/// Maximum number of edges of other regions that reach a cell through one of its gateways.
pub const RELAYED_EDGES_MAX: usize = 4_096;
/// Milliseconds for which a node's gateway may lack a cell before the node also links to the other gateways.
pub const GATEWAY_PATIENCE_MS: u64 = 2_000;
/// Milliseconds for which a node's preferred gateway has to work again before the node returns to it.
pub const GATEWAY_RETURN_MS: u64 = 5_000;
/// Days for which the certificate of a node is valid, unless the operator asks for another time.
pub const NODE_CERTIFICATE_DAYS: u16 = 90;
/// Days for which the certificate authority of a cluster is valid.
pub const AUTHORITY_DAYS: u16 = 7_300;
