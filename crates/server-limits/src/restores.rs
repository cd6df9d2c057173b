//! Limits of restores: of the record of revocations that is kept beside backups, and of the rejoin of a restored cell.

/// Maximum number of backup directories in which the server records revocations. The most recently used ones are
/// chosen.
pub const BACKUP_DIRECTORIES_MAX: usize = 4;
/// Maximum number of revocations that are queued while a backup directory cannot be written (about 1 MiB). Beyond that
/// some are not recorded there, first those of single tokens, and the server asks for a backup.
pub const REVOCATIONS_WAITING_MAX: usize = 10_000;
/// Milliseconds until a failed write of revocations to a backup directory is tried again.
pub const REVOCATIONS_RETRY_MS: u64 = 5_000;
/// Milliseconds for which `iris admin revoke`, and a server that stops, wait until revocations are recorded in the
/// backup directories.
pub const REVOCATIONS_WAIT_MS: u64 = 3_000;
/// Maximum number of revocations in one register (at most 140 KiB). A restore writes revocations to registers, and the
/// next start applies them again.
pub const REVOCATIONS_PER_REGISTER_MAX: usize = 1_000;
/// Milliseconds for which the first start after a restore waits for the commit of each revocation that it applies
/// again. After that, the start fails.
pub const REVOCATIONS_REPEAT_MS_MAX: u64 = 60_000;
/// Greatest era. A device adds up the offsets of all eras that it has seen, and JavaScript counts exactly up to 2^53.
pub const ERAS_MAX: u16 = 500;
/// Milliseconds for which a former home keeps the rows of a user, in case the new home is restored from an earlier backup.
pub const HOME_KEPT_MS: u64 = 48 * 3_600_000;
/// Number of users whose rows one worker keeps in this way. Beyond that it deletes the oldest early.
pub const HOMES_KEPT_MAX: usize = 250_000;
/// Number of rows that a core reads at a time for a cell that rejoins.
pub const REJOIN_SCAN_ROWS: usize = 512;
/// Work after which it ends an answer, so that the answer is in time. A row of a scan counts 1.
pub const REJOIN_ANSWER_WORK_MAX: usize = 20_000;
/// The work of a scan or of the look-up of a key, apart from the rows, because each may have to read a block.
pub const REJOIN_READ_WORK: usize = 40;
/// Size in bytes from which on such an answer is full.
pub const REJOIN_ANSWER_BYTES: usize = 256 * 1_024;
/// Bytes of the cache of blocks from which a core answers.
pub const REJOIN_CACHE_BYTES: usize = 32 * 1_024 * 1_024;
/// Number of users or groups for whose rows a cell that rejoins asks at a time.
pub const REJOIN_USERS_MAX: usize = 64;
/// Number of quiet messages at the end of a conversation behind which it looks for the last other one.
pub const REJOIN_QUIET_MESSAGES_MAX: u64 = 64;
/// Milliseconds between two questions to a cell that is not ready.
pub const REJOIN_POLL_MS: u64 = 300;
/// Milliseconds after which `iris restore` says for which region it waits.
pub const REJOIN_QUIET_WAIT_MS: u64 = 5_000;
/// Milliseconds after which it says so again.
pub const REJOIN_REMINDER_MS: u64 = 60_000;
/// Milliseconds between two looks of a core at the mark that a rejoin leaves.
pub const REJOIN_LOOK_MS: u64 = 1_000;
/// Number of questions that a command which rejoins takes from other cells at a time.
pub const REJOIN_QUESTIONS_MAX: usize = 128;
/// Maximum number of deletions and writes to device lists that are queued for a backup directory, apart from its revocations (12 to
/// 100 MiB). Each KiB of a write counts as one more. Further ones are not recorded, and the server asks for a backup.
pub const FREQUENT_RECORDS_WAITING_MAX: usize = 100_000;
/// Number of writes of such records to the backup directories that may follow each other at once.
pub const FREQUENT_RECORD_WRITES_BURST: u32 = 32;
/// Number of such writes in a minute after that. Each is a file, with all records since the one before.
pub const FREQUENT_RECORD_WRITES_PER_MINUTE: u32 = 12;
/// Maximum number of deletions from restores that a core keeps in memory (about 120 MiB). The oldest ones make room.
pub const RESTORED_DELETIONS_MAX: usize = 1_000_000;
/// Bytes of one user's writes to the device list after which a restore repeats no more of them. A change of devices takes a few KiB.
pub const RESTORED_KEY_BYTES_PER_USER_MAX: usize = 1_024 * 1_024;
