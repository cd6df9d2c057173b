//! Limits of the record of revocations that is kept beside backups, so that a restore does not undo them.

/// Maximum number of backup directories in which the server records revocations. The most recently used ones are
/// chosen.
pub const BACKUP_DIRECTORIES_MAX: usize = 4;
/// Maximum number of revocations that are queued while a backup directory cannot be written (about 1 MiB). Further ones
/// are not recorded there, and an error is logged.
pub const REVOCATIONS_WAITING_MAX: usize = 10_000;
/// Milliseconds until a failed write of revocations to a backup directory is tried again.
pub const REVOCATIONS_RETRY_MS: u64 = 5_000;
/// Milliseconds for which `iris admin revoke`, and a server that stops, wait until revocations are recorded in the
/// backup directories.
pub const REVOCATIONS_WAIT_MS: u64 = 3_000;
/// Milliseconds by which a recorded revocation has to be older than a backup before a restore assumes that the backup
/// contains it. Newer revocations are applied again. The margin allows for a clock that was set back.
pub const REVOCATIONS_MARGIN_MS: u64 = 24 * 3_600_000;
/// Maximum number of revocations in one register (at most 140 KiB). A restore writes revocations to registers, and the
/// next start applies them again.
pub const REVOCATIONS_PER_REGISTER_MAX: usize = 1_000;
/// Milliseconds for which the first start after a restore waits for the commit of each revocation that it applies
/// again. After that, the start fails.
pub const REVOCATIONS_REPEAT_MS_MAX: u64 = 60_000;
