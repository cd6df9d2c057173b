//! Limits of the files that users send, on the server.

/// Greatest number of parts of a file. It leaves room for the padding and the tags of the largest file.
pub const FILE_PARTS_MAX: u64 = 112;
/// Milliseconds for which a ticket is valid. It cannot be revoked, and a new one costs one request.
pub const FILE_TICKET_MS: u64 = 10 * 60_000;
/// Greatest number of parts in the memory of one edge.
pub const FILE_PARTS_IN_MEMORY_MAX: usize = 64;
/// Greatest number of those that belong to one user.
pub const FILE_PARTS_PER_USER_MAX: usize = 4;
/// Milliseconds without progress after which the transfer of a part is given up.
pub const FILE_STALL_MS_MAX: u64 = 30_000;
/// Bytes that count as progress. So a part holds its memory for at most 16 minutes, and 9 kbit/s are enough.
pub const FILE_PROGRESS_BYTES: usize = 32 * 1_024;
/// Milliseconds for which a request waits for the file store. It is less than [`FILE_STALL_MS_MAX`].
pub const FILE_STORE_MS_MAX: u64 = 20_000;
/// Milliseconds after which a client repeats a request that the file store has not answered.
pub const FILE_RETRY_AFTER_MS: u32 = 1_000;
/// Greatest size of a response of S3. A part and a page of a listing are smaller.
pub const S3_RESPONSE_BYTES_MAX: usize = 4 * 1_024 * 1_024;
/// Greatest number of threads of an edge that read and write parts in a directory.
pub const FILE_THREADS_MAX: usize = 8;
/// Milliseconds between two looks at the free disk space, and at a backup for which the collector waits.
pub const FILE_LOOK_MS: u64 = 1_000;

/// Default quota of one user, in MiB of uploads a day.
pub const FILE_MIB_PER_USER_DAY: u32 = 2 * 1_024;
/// Default quota of one conversation, in MiB of stored files.
pub const FILE_MIB_PER_CONVERSATION: u32 = 20 * 1_024;
/// Greatest value of both quotas, which is about a petabyte.
pub const FILE_QUOTA_MIB_MAX: u32 = 1_000_000_000;
/// Number of users in a worker's record of uploads above which those without recent uploads are forgotten.
pub const FILE_QUOTA_USERS_MAX: usize = 65_536;
/// Uploads are refused while less than a tenth of the disk, and less than this, is free. The rest is for messages.
pub const FILE_DISK_RESERVE_BYTES: u64 = 5 * 1_024 * 1_024 * 1_024;

/// Milliseconds within which an upload has to be sent with a message.
pub const UNBOUND_FILE_MS: u64 = 2 * 86_400_000;
/// Greatest number of a conversation's uploads that have no message yet. They are loaded with the conversation.
pub const UNBOUND_FILES_MAX: usize = 512;
/// Greatest number of those that belong to one user.
pub const UNBOUND_FILES_PER_USER_MAX: usize = 64;

/// Greatest number of files in one page of the collector's scan.
pub const FILE_SCAN_ROWS_MAX: usize = 128;
/// Least milliseconds between two collections.
pub const FILE_COLLECTION_MS: u64 = 3_600_000;
/// Milliseconds after which a collection that has failed is repeated.
pub const FILE_COLLECTION_RETRY_MS: u64 = 60_000;
/// Milliseconds between two sweeps, each of which lists the whole file store.
pub const FILE_SWEEP_MS: u64 = 86_400_000;
/// Age from which a sweep deletes a file without a row. With [`FILE_SWEEP_MS`], none outlives its message by 7 days.
pub const ORPHAN_FILE_MS: u64 = 5 * 86_400_000;

/// Greatest number of parts that a copy of a file keeps in memory. Further parts are read a second time.
pub const FILE_COPY_PARTS_MAX: usize = 8;
/// Number of daily surveys that together read all files in a directory.
pub const FILE_REREAD_SURVEYS: u64 = 30;
/// Greatest number of lost files that are named or remembered. Further ones are only counted.
pub const LOST_FILES_NAMED_MAX: usize = 1_000;
/// Milliseconds for which work on files waits for one answer about their rows.
pub const FILE_ROW_ANSWER_MS_MAX: u64 = 60_000;
/// Greatest number of attempts of a call about a file that the server has asked to repeat.
pub const FILE_CALL_ATTEMPTS_MAX: usize = 8;
/// Greatest number of pages of rows that one request of an administrator reads.
pub const FILE_SEARCH_STEPS_MAX: usize = 1_024;
/// Number of selected files after which such a request ends.
pub const FILE_SEARCH_FOUND_MAX: u64 = 2_048;
/// Milliseconds after which such a request begins no further page.
pub const FILE_SEARCH_MS_MAX: u64 = 2_000;
/// Greatest number of files that are removed at the same time.
pub const FILE_REMOVALS_AT_ONCE_MAX: usize = 8;
/// Bytes that copies of files leave free on the disk of the backups, beside the size of one backup of the other data.
pub const FILE_BACKUP_RESERVE_BYTES: u64 = 64 * 1_024 * 1_024;
/// Milliseconds between two reports of the progress of long work on files.
pub const FILE_PROGRESS_MS: u64 = 5_000;
/// Greatest size of the body of a deletion that is accepted while the disk is nearly full.
pub const RESERVE_DELETION_BYTES_MAX: usize = 4 * 1_024;
