//! Limits of the log, and of the state that is derived from it.

/// Size in bytes at which a chunk takes no further decisions. The events of its last decision may exceed this size.
pub const CHUNK_BYTES_MAX: usize = 1_024 * 1_024;
/// Bytes of events that are decided but not committed. Above this, requests are refused with `busy`.
pub const UNCOMMITTED_BYTES_MAX: usize = 32 * CHUNK_BYTES_MAX;
/// Maximum number of logs to which one server appends, and therefore of its workers, which have one log each. The
/// positions of all logs have to fit into one block of the durable mark.
pub const LOGS_MAX: usize = 16;
/// Size in bytes of one segment file of a commit log.
pub const SEGMENT_BYTES: u64 = 16 * 1_024 * 1_024;
/// Maximum size in bytes of the part of a log that a start has to replay: all chunks after the oldest checkpoint of its
/// vnodes. Above this, vnodes are flushed, the one with the oldest checkpoint first.
pub const LOG_TAIL_BYTES_MAX: u64 = 128 * 1_024 * 1_024;
/// Bytes of a vnode's memory tables above which the vnode is flushed.
pub const FLUSH_BYTES: usize = 1_024 * 1_024;
/// Milliseconds after which a vnode with unflushed rows is flushed (30 minutes). A long interval makes fewer runs, and
/// inbox entries that are acknowledged within it are never written to a run. [`LOG_TAIL_BYTES_MAX`] keeps the replay at
/// a start short nevertheless.
pub const FLUSH_INTERVAL_MS: u64 = 1_800_000;
/// Maximum size in bytes of the memory tables in one flush. It is limited, because a flush copies their rows.
pub const FLUSH_CYCLE_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Milliseconds without a commit after which a worker counts as idle, and may flush early (`QUIET_FLUSH_BYTES`).
pub const QUIET_MS: u64 = 2_000;
/// Bytes of memory tables above which an idle worker flushes, to free memory and shorten the next start.
pub const QUIET_FLUSH_BYTES: usize = 4 * 1_024 * 1_024;
/// Maximum size in bytes of all memory tables of a worker. Above this, new work waits until a flush frees memory.
pub const DIRTY_BYTES_MAX: usize = 84 * 1_024 * 1_024;
/// Divisor that limits the rows of one decision to a quarter of the memory that is still free under
/// [`DIRTY_BYTES_MAX`]. A decision that needs more, such as a message to a large group, waits for a flush.
pub const FREE_MEMORY_DIVISOR: usize = 4;
/// Maximum size in bytes of the messages that wait in a worker for their conversation or users to be loaded, or for
/// free memory. Above this, messages are refused with `busy`.
pub const WAITING_BYTES_MAX: usize = 64 * 1_024 * 1_024;
/// Default size in bytes of the cache of decoded run blocks.
pub const BLOCK_CACHE_BYTES: usize = 42 * 1_024 * 1_024;
/// Number of inbox entries from which on those that a device has yet to read are a *backlog*.
pub const BACKLOG_ENTRIES_MIN: u64 = 1_000;
/// Most bytes of the block cache that the rows of backlogs take. Those of a small cache take an eighth.
pub const BACKLOG_CACHE_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Default of the further memory for the indexes and Bloom filters of runs, in bytes. A conversation takes about two
/// bytes, so only a very large store fills it.
pub const INDEX_CACHE_BYTES: usize = 128 * 1_024 * 1_024;
/// Bytes of loaded users and conversations that a worker keeps in memory. Above this, unchanged ones are evicted.
pub const STATE_CACHE_BYTES: usize = 20 * 1_024 * 1_024;
/// Free bytes on the disk below which the server refuses writes. On a small disk the limit is 5 % of its size.
pub const DISK_RESERVE_BYTES: u64 = 1_024 * 1_024 * 1_024;
/// Size in bytes of the first read of each run file at a start. It covers the header and index of most files.
pub const RUN_FILE_FIRST_READ_BYTES: u64 = 16 * 1_024;
/// Number of run files that a start requests from the disk before it needs them, so that their reads overlap.
pub const RUN_FILES_READ_AHEAD: usize = 64;
/// Maximum size in bytes of a run file's index, which lists the file's runs. It is far more than a flush needs.
pub const RUN_FILE_INDEX_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Maximum number of run files that are kept open, so that later reads need not open them again.
pub const RUN_FILES_OPEN_MAX: usize = 256;
/// Bytes of runs that one compaction copies out of files with mostly dropped runs, so that these can be deleted.
pub const COMPACT_BYTES: u64 = 16 * 1_024 * 1_024;
/// Divisor that allows files with mostly dropped runs to waste a sixteenth of all run files, or of the free space.
pub const COMPACT_WASTE_DIVISOR: u64 = 16;
/// Maximum number of run files that have less than four times the minimum of parity in needed runs. With one more, all are packed into one file.
pub const SMALL_RUN_FILES_MAX: usize = 7;
/// Bytes that a scrub reads per second: 600 GB a week, without a noticeable load.
pub const SCRUB_BYTES_PER_S: u64 = 1_024 * 1_024;
/// Bytes that a scrub reads in one step. A shutdown may have to wait for the end of a step.
pub const SCRUB_TURN_BYTES: u64 = 256 * 1_024;
/// Least time in milliseconds from the start of one scrub to the start of the next, so that a small store is not read
/// all the time.
pub const SCRUB_ROUND_MS_MIN: u64 = 24 * 3_600_000;
/// Milliseconds between two checks for run files that need repair because a read has found damage in them.
pub const REPAIR_INTERVAL_MS: u64 = 1_000;
/// Milliseconds until a failed repair of a run file is tried again. It can fail because the disk is full.
pub const REPAIR_RETRY_MS: u64 = 60_000;
/// Milliseconds that a backup may take. While it runs, some files that are no longer needed stay on the disk.
pub const BACKUP_MS_MAX: u64 = 3_600_000;
/// Milliseconds that a backup gets to stop after it has exceeded its time, or after the server's disk has become nearly
/// full. Afterwards the server assumes that the backup's disk hangs, and abandons the backup.
pub const BACKUP_HANGS_MS: u64 = 60_000;
/// Bytes that are written with one call when a new log segment is created and filled with blank blocks.
pub const SEGMENT_STRIDE_BYTES: usize = 256 * 1_024;
/// Size ratio that starts a merge in a time window that has ended. An old run is merged with all newer runs of the
/// window if it is at most this many times as large as the newer runs together.
pub const CLOSED_MERGE_RATIO_MAX: u64 = 4;
/// Bytes of a run file that are written with one call.
pub const RUN_FILE_WRITE_BYTES: usize = 1_024 * 1_024;
/// Bytes after which a new run file or a blank segment is synced while it is written. The disk gets all unsynced bytes at
/// once, and reads and commits wait behind them.
pub const UNSYNCED_BYTES_MAX: u64 = 2 * 1_024 * 1_024;
/// Maximum number of cached ciphers with which logs and runs are encrypted on disk. Each takes about 600 bytes.
pub const CIPHERS_MAX: usize = 1_024;
/// Milliseconds until a worker checks again if an append in doubt was written.
pub const DOUBT_RETRY_MS: u64 = 1_000;
/// Upper bound for the bytes that one decision adds to a chunk. The worst case is the creation of, or a message to, a
/// group with [`iris_types::limits::GROUP_MEMBERS_HARD_MAX`] members in different vnodes. A test measures 722,776 bytes.
pub const DECISION_BYTES_MAX: usize = 1_024 * 1_024;
/// Milliseconds until a failed flush is tried again.
pub const FLUSH_RETRY_MS: u64 = 1_000;
/// Milliseconds between two checks of a worker for stored rows that have expired and can be deleted.
pub const EXPIRY_CHECK_INTERVAL_MS: u64 = 10_000;
/// Milliseconds after a start during which no expired data is deleted, so that neither the start nor a command that runs
/// a core briefly has to wait for that.
pub const EXPIRY_START_CAUTION_MS: u64 = 10_000;
/// Milliseconds until a merge, or the deletion of merged runs, is tried again after a failure.
pub const MERGE_RETRY_MS: u64 = 10_000;
/// Milliseconds after a write of the vnode directory with an unknown outcome until the worker reads it to find out.
pub const DIRECTORY_RETRY_MS: u64 = 1_000;
/// Milliseconds that a client has to wait before it repeats a request that was refused with `storage_full`.
pub const STORAGE_FULL_RETRY_AFTER_MS: u32 = 5_000;
/// Maximum number of forwards that a stream between two vnodes sends in one frame.
pub const STREAM_FRAME_FORWARDS_MAX: usize = 256;
/// Milliseconds after which the source of a stream sends unconfirmed forwards again.
pub const STREAM_RESEND_MS: u64 = 1_000;
/// Milliseconds between attempts to load a user or conversation whose rows were unreadable, while forwards wait.
pub const UNREADABLE_RETRY_MS: u64 = 10_000;
/// Milliseconds for which reads of a recipient's rows may fail, other than by damage, before its forwards are parked.
pub const UNREADABLE_AFTER_MS: u64 = 5_000;
/// Maximum number of parked forwards that wait for the same unreadable rows. With more, the oldest are dropped.
pub const PARKED_FOR_SAME_ROWS_MAX: usize = 1_024;
/// Maximum size in bytes of the parked forwards that wait for the same unreadable rows. Above it, the oldest are
/// dropped.
pub const PARKED_FOR_SAME_ROWS_BYTES_MAX: usize = 1_024 * 1_024;
/// Maximum size in bytes of all parked forwards in a worker's memory. Above it, old ones are dropped.
pub const PARKED_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Maximum number of groups and users that a worker loads at a time to send receipts left over from before its start.
pub const UNSENT_RECEIPT_LOADS_MAX: usize = 32;
/// Milliseconds between two batches of [`UNSENT_RECEIPT_LOADS_MAX`] groups and users that a worker loads to send the
/// receipts left over from before its start.
pub const UNSENT_RECEIPT_LOADS_MS: u64 = 250;
/// Forwards that wait at the destination of a stream until their recipients are loaded. Further ones are dropped, and
/// the source sends them again later.
pub const STREAM_INCOMING_MAX: usize = 4_096;
/// Maximum size in bytes of the rows that are held in memory while a start replays the logs.
pub const RECOVER_BYTES_MAX: usize = 32 * 1_024 * 1_024;
/// Size in bytes up to which a sealed log counts as already trimmed. A start trims larger ones that no vnode needs.
pub const TRIMMED_LOG_BYTES: u64 = 64 * 1_024;
/// Maximum size in bytes of a chunk in storage. It has room for [`CHUNK_BYTES_MAX`], for a last decision that exceeds
/// that size, and for the overhead of encryption.
pub const STORED_CHUNK_BYTES_MAX: usize = 4 * CHUNK_BYTES_MAX;
/// Maximum length in bytes of a register's key.
pub const REGISTER_KEY_BYTES_MAX: usize = 256;
/// Maximum size in bytes of a register's value. The manifest of a vnode with tens of thousands of runs fits.
pub const REGISTER_BYTES_MAX: usize = 4 * 1_024 * 1_024;
/// Maximum size in bytes of a vnode's directory entry: that of a register's value, less the overhead of encryption.
pub const DIRECTORY_ENTRY_BYTES_MAX: usize = REGISTER_BYTES_MAX - 1_024;
