//! Limits of the record of revocations that is kept beside backups, so that a restore does not undo them.

/// Directories of backups in which revocations are recorded: those that were used last.
pub const BACKUP_DIRECTORIES_MAX: usize = 4;
/// Revocations that wait until a directory of backups can be written, about 1 MiB. Further ones are not recorded, and an
/// error is logged.
pub const REVOCATIONS_WAITING_MAX: usize = 10_000;
/// Milliseconds after which revocations are written again to a directory that could not be written.
pub const REVOCATIONS_RETRY_MS: u64 = 5_000;
/// Milliseconds for which `iris admin revoke`, and a server that stops, wait until revocations are recorded.
pub const REVOCATIONS_WAIT_MS: u64 = 3_000;
/// Milliseconds by which a recorded revocation has to be older than a backup to count as contained in it. This allows for a
/// clock that was set back.
pub const REVOCATIONS_MARGIN_MS: u64 = 24 * 3_600_000;
/// Revocations in one register, in which they wait between a restore and the next start: at most 140 KiB.
pub const REVOCATIONS_PER_REGISTER_MAX: usize = 1_000;
/// Milliseconds for which the first start after a restore waits for the commit of each revocation that it applies
/// again. After that, the start fails.
pub const REVOCATIONS_REPEAT_MS_MAX: u64 = 60_000;
