//! Limits of the engine on PostgreSQL.

use super::LOGS_MAX;

/// Connections to PostgreSQL with which one server reads runs. PostgreSQL permits 100 connections by default.
pub const DATABASE_READERS_MAX: usize = 16;
/// Connections to PostgreSQL for all work but reading runs: one for each log, and some for flushes, registers, merges
/// and maintenance.
pub const DATABASE_WRITERS_MAX: usize = LOGS_MAX + 8;
/// Bytes that one statement sends or receives, unless a single row is larger. PostgreSQL keeps them in memory several times.
pub const DATABASE_BATCH_BYTES: usize = 4 * 1_024 * 1_024;
/// Bytes of each log's newest chunks that stay in memory, to be written again if a fail-over of PostgreSQL loses the
/// last commits. A standby that is about to take over lacks at most the commits of a few hundred milliseconds.
pub const DATABASE_KEPT_BYTES_MAX: usize = 8 * 1_024 * 1_024;
