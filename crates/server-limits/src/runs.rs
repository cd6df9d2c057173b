//! Limits of the blocks and indexes of runs, and of their merges.

/// Target size in bytes of a run block in tables whose rows are looked up by key. It is small, because a whole block is
/// read and decrypted for one row.
pub const POINT_BLOCK_BYTES: usize = 8 * 1_024 - BLOCK_MARGIN_BYTES;
/// Bytes by which a block that is cached stays below a power of two. The allocator would round a block with its codec,
/// encryption and checksum up by a quarter otherwise.
const BLOCK_MARGIN_BYTES: usize = 32;
/// Target size in bytes of a run block in tables whose rows are read in ranges (history, inbox, streams).
pub const SCAN_BLOCK_BYTES: usize = 32 * 1_024;
/// Target size in bytes of a block of a run's index. One such block points to hundreds of other blocks.
pub const INDEX_BLOCK_BYTES: usize = 16 * 1_024 - BLOCK_MARGIN_BYTES;
/// Maximum size in bytes of a run block that is compressed. A larger block has a single row, and is stored
/// uncompressed. Readers refuse compressed blocks that claim to be larger.
pub const COMPRESSED_BLOCK_BYTES_MAX: usize = 256 * 1_024;
/// Number of run blocks that a scan of a key range reads with one call. Only its first block is read alone.
pub const READ_AHEAD_BLOCKS: usize = 4;
/// Number of runs that the search for a page opens one by one, because most pages are in the newest runs.
pub const RUNS_OPENED_ALONE: usize = 3;
/// Number of further runs whose indexes that search reads with one call.
pub const READ_AHEAD_RUNS: usize = 16;
/// Bits in a run's Bloom filter for each user or conversation that has rows in the run. With 10 bits, about one in a
/// hundred lookups of a user or conversation without rows in the run reads a block in vain.
pub const FILTER_BITS_PER_PREFIX: usize = 10;
/// The same for the newer runs of tables whose rows are overwritten: one lookup in a thousand reads a block in vain. Every
/// lookup asks all of these runs, although together they have at most half of the rows.
pub const NEWER_FILTER_BITS_PER_PREFIX: usize = 16;
/// The same for the oldest runs of conversations: one lookup in five hundred. The first message of every conversation asks
/// them for rows that they do not have.
pub const CONVERSATION_FILTER_BITS_PER_PREFIX: usize = 14;
/// Maximum size in bytes of a run's Bloom filter that is kept in memory. Runs with such small filters are new, and are
/// read most often.
pub const ROOT_FILTER_BYTES_MAX: usize = 4 * 1_024;
/// The same in tables whose rows are overwritten. They have few runs, and a message to a cold conversation asks them all.
pub const REPLACED_ROOT_FILTER_BYTES_MAX: usize = 8 * 1_024;
/// Maximum size in bytes of the top node of a run's index that is kept in memory. It lists about 30 blocks.
pub const ROOT_INDEX_BYTES_MAX: usize = 512;
/// Bytes after which a run ends and the next run of the sequence begins. All blocks of a new run are in memory until it
/// is written.
pub const RUN_BYTES_MAX: u64 = 32 * 1_024 * 1_024;
/// Number of sequences of runs at one level that starts a merge, in tables whose rows are overwritten. It is low,
/// because a user or conversation that changes often has rows in every sequence, which makes reads slow.
pub const REPLACED_MERGE_RUNS_MIN: usize = 4;
/// Number of sequences of runs at one level that starts a merge, in tables whose rows are written only once. With 4,
/// merges would rewrite a message seven times within a month instead of five.
pub const APPENDED_MERGE_RUNS_MIN: usize = 8;
/// Maximum number of sequences of runs that one merge reads. A few blocks of each are in memory at the same time.
pub const MERGE_RUNS_MAX: usize = 32;
/// Number of runs that wait for one merge, from which merges run without pauses and at normal priority.
pub const OVERDUE_MERGE_RUNS: usize = 16;
/// Bytes that merges have to read for each byte of new rows, while [`MERGE_RUNS_MAX`] runs wait for one merge. Messages
/// beyond this rate wait, and are then refused with `busy`.
pub const MERGED_PER_NEW_BYTE: u64 = 2;
/// Bytes that merges on files read for each byte that is appended to the log, while clients write. That is about enough to merge
/// each new row once.
pub const MERGED_PER_LOGGED_BYTE: u64 = 2;
/// Number of runs that wait for one merge, above which merges on files read more than that, so that they do not become overdue.
pub const LATE_MERGE_RUNS: usize = 12;
/// Maximum pause in milliseconds after a call of merges on files.
pub const MERGE_PAUSE_MS_MAX: u64 = 2_000;
/// Bytes per second by which the log has to grow for that pause. With fewer writes, the pause is shorter in proportion.
pub const BUSY_LOG_BYTES_PER_SECOND: u64 = 2_000_000;
/// Maximum input in bytes of one merge in a time window that has ended. It bounds the extra disk space that the merge
/// needs, and the time for which it can delay a shutdown. Sequences of runs above half of this size are not merged any
/// more.
pub const MERGE_BYTES_MAX: u64 = 512 * 1_024 * 1_024;
/// Size ratio that starts a full merge in tables whose rows are overwritten. The oldest runs are merged with all newer
/// runs once they are at most this many times as large as the newer runs together. Outdated rows therefore take at most
/// half as much space as current ones while merges keep up.
pub const REPLACED_MERGE_RATIO_MAX: u64 = 2;
/// Total input in bytes up to which merges or expiries of several vnodes are combined in one call of a worker. A single
/// merge may be larger.
pub const MERGE_BATCH_BYTES: u64 = 16 * 1_024 * 1_024;
