//! Limits of joining a cluster, and of the certificates that its nodes get from the cores.

/// Milliseconds for which a join token is valid (1 hour).
pub const JOIN_TOKEN_MS: u64 = 3_600_000;
/// Maximum number of valid join tokens at one core.
pub const JOIN_TOKENS_MAX: usize = 1_024;
/// Maximum size in bytes of a request for a certificate. Its sender may be anybody, and it has only a key and a few names.
pub const JOIN_REQUEST_BYTES_MAX: u64 = 4 * 1_024;
/// Maximum size in bytes of the answer. The largest has a configuration with all its files, lists of authorities included.
pub const JOIN_ANSWER_BYTES_MAX: u64 = 16 * 1_024 * 1_024;
/// Milliseconds in which such a request has to be answered, connection included.
pub const JOIN_EXCHANGE_MS_MAX: u64 = 10_000;
/// Milliseconds for which an edge that starts without a certificate keeps asking the cores for one.
pub const FIRST_NODE_CERTIFICATE_MS_MAX: u64 = 60_000;
/// Maximum number of names that a cluster keeps as removed. They are one register, which every core reads again and again.
pub const REMOVED_NODES_MAX: usize = 1_024;
/// Milliseconds between two reads of the removed names and of the certificate for clients by a core.
pub const CERTIFICATES_READ_MS: u64 = 1_000;
/// Milliseconds between two requests of an edge for the certificate for clients.
pub const CERTIFICATE_FETCH_MS: u64 = 2_000;
/// Milliseconds for which an order waits until all edges have its challenge. It exceeds the sum of the two above.
pub const CHALLENGE_SPREAD_MS: u64 = 5_000;
/// Minimum lifetime in milliseconds of the certificate of a node. A renewal has a third of it for its attempts.
pub const NODE_CERTIFICATE_MS_MIN: u64 = 10_000;
/// Milliseconds for which `iris setup` waits until a new database has a primary and a synchronous standby.
pub const NEW_DATABASE_MS_MAX: u64 = 300_000;
/// Days for which the certificate of the database servers that `iris setup` configures is valid.
pub const DATABASE_CERTIFICATE_DAYS: u16 = 3_650;
/// Least GiB of write-ahead log that such a database keeps for an absent standby, so that a reboot needs no new copy.
pub const KEPT_LOG_GIB_MIN: u64 = 1;
/// Most GiB of that log, because a standby has to replay all of it.
pub const KEPT_LOG_GIB_MAX: u64 = 64;
/// Value of `max_connections` in such a database.
pub const OWN_DATABASE_CONNECTIONS: usize = 300;
