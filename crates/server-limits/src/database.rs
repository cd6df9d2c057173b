//! Limits of the engine on PostgreSQL.

/// Connections to PostgreSQL for each worker, with which a server reads runs.
pub const DATABASE_READERS_PER_WORKER: usize = 4;
/// Connections for each worker's other work: six for its log, flushes, heartbeats, merges and isolations, and two to
/// spare. With fewer, heartbeats would wait behind flushes.
pub const DATABASE_WRITERS_PER_WORKER: usize = 8;
/// All connections for each worker. One more waits for all standbys, so that a slow standby delays nothing else.
pub const DATABASE_CONNECTIONS_PER_WORKER: usize =
    DATABASE_READERS_PER_WORKER + DATABASE_WRITERS_PER_WORKER + 1;
/// Number of workers that get connections of their own, and the most that a core of a cluster may have. PostgreSQL
/// permits 100 connections by default.
pub const DATABASE_WORKERS_MAX: usize = 3;
/// Maximum number of connections that a server with one worker has to one server of PostgreSQL. Besides those of the
/// worker, there is one each for the lease, for overdue statements and for the status.
pub const DATABASE_CONNECTIONS_MAX: usize = DATABASE_CONNECTIONS_PER_WORKER + 3;
/// Further connections that a server may need: one for a recovery copy, and one during a backup.
pub const DATABASE_OPTIONAL_CONNECTIONS: usize = 2;
/// Connections that a core opens before it joins a cluster, besides that of its lease. It does not join with fewer.
/// Otherwise requests for a vnode that moves would wait for logins to the database.
pub const DATABASE_CONNECTIONS_AHEAD: usize = DATABASE_CONNECTIONS_PER_WORKER;
/// Milliseconds after which a server gives up a statement or a login, although the database may still be at work.
pub const DATABASE_WAIT_MS_MAX: u64 = 30_000;
/// Maximum number of bytes that one SQL statement sends or receives, unless a single row is larger. It is limited,
/// because PostgreSQL holds several copies of these bytes in memory.
pub const DATABASE_BATCH_BYTES: usize = 4 * 1_024 * 1_024;
/// Bytes of each log's newest chunks that stay in memory, to be written again if a fail-over of PostgreSQL loses the
/// last commits. A standby that is about to take over lacks at most the commits of a few hundred milliseconds.
pub const DATABASE_KEPT_BYTES_MAX: usize = 8 * 1_024 * 1_024;
/// Milliseconds for which a backup may keep its snapshot. Until the snapshot ends, PostgreSQL cannot reuse the space of
/// deleted chunks.
pub const SNAPSHOT_MS_MAX: u64 = 60_000;
/// Bytes of runs that a backup may still lack when it takes its snapshot.
pub const SNAPSHOT_RUN_BYTES: u64 = 32 * 1_024 * 1_024;
/// Bytes of memory tables that one flush writes to a database, unless flushing is urgent.
pub const DATABASE_FLUSH_BYTES: usize = 1_024 * 1_024;
/// Bytes that the merges of one call read from a database, unless a single merge is larger.
pub const DATABASE_MERGE_BYTES: u64 = 512 * 1_024;
/// Size in bytes up to which a run that is written to a database is also put into the block cache.
pub const DATABASE_CACHED_RUN_BYTES_MAX: u64 = 2 * 1_024 * 1_024;
/// Greatest length of the pause after a flush or merge on a database, as a multiple of the time that it took.
pub const DATABASE_PAUSE_FACTOR: u64 = 16;
/// Longest such pause in milliseconds. A flush or merge that waited for a fail-over causes no long pause.
pub const PAUSE_MS_MAX: u64 = 1_000;
/// Milliseconds between two questions about the recovery copy, while packets for other cells wait for it.
pub const COPY_POLL_MS: u64 = 5;
/// Milliseconds after which a packet may be dropped if the recovery copy has made no progress meanwhile. Its sender has
/// repeated it by then.
pub const HELD_PACKET_MS_MAX: u64 = 5_000;
/// Bytes of the packets that wait for the recovery copy, from which on further ones are dropped.
pub const HELD_PACKETS_BYTES_MAX: usize = 64 * 1_024 * 1_024;
/// Milliseconds between two announcements of the cells' generations. A replaced core that is reached stops within two of them.
pub const GENERATIONS_INTERVAL_MS: u64 = 1_000;
