//! Limits of the engine on PostgreSQL.

use super::LOGS_MAX;

/// Maximum number of connections to PostgreSQL with which one server reads runs. PostgreSQL permits 100 connections by
/// default.
pub const DATABASE_READERS_MAX: usize = 16;
/// Maximum number of one server's connections to PostgreSQL for all work but reading runs: one for each log, and some
/// for flushes, registers, merges and maintenance.
pub const DATABASE_WRITERS_MAX: usize = LOGS_MAX + 8;
/// Connections for reading runs, and as many for other work, that a core opens before it joins a cluster. Otherwise
/// requests for a vnode that moves would wait for logins to the database.
pub const DATABASE_CONNECTIONS_AHEAD: usize = 8;
/// Maximum number of bytes that one SQL statement sends or receives, unless a single row is larger. It is limited,
/// because PostgreSQL holds several copies of these bytes in memory.
pub const DATABASE_BATCH_BYTES: usize = 4 * 1_024 * 1_024;
/// Bytes of each log's newest chunks that stay in memory, to be written again if a fail-over of PostgreSQL loses the
/// last commits. A standby that is about to take over lacks at most the commits of a few hundred milliseconds.
pub const DATABASE_KEPT_BYTES_MAX: usize = 8 * 1_024 * 1_024;
/// Connections to PostgreSQL with which one server waits for all standbys. They are apart from the others, so that a slow
/// standby delays nothing else.
pub const DATABASE_COPY_WATCHERS_MAX: usize = 1;
