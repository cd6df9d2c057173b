//! Limits and times with which a client looks after the keys of its device and of users.

/// Maximum number of a user's former device lists that a client keeps, for the signatures in the history.
pub const FORMER_IDENTITIES_MAX: usize = 8;
/// Maximum number of compared contacts that a user's devices share. The newest fit one shared value.
pub const SHARED_COMPARISONS_MAX: usize = 256;

/// Maximum number of root keys that wait for the key backup. They pile up only while the server refuses them, or the
/// device lacks the backup's secrets.
pub const WAITING_ROOT_KEYS_MAX: usize = 16_384;
/// Number of records of the key backup that one request reads. A page of the history rarely needs more.
pub const KEY_BACKUP_PAGE_RECORDS: u16 = 64;
/// Maximum number of pages of the key backup in memory. It is above the number of answers that one turn can bring.
pub const KEY_BACKUP_CACHED_PAGES_MAX: usize = 64;

/// Milliseconds between two questions for the number of prekeys. A prekey can be claimed and never used.
pub const PREKEY_CHECK_MS: u64 = 3_600_000;
/// Maximum number of uploads after one such question. A server that always reports an empty pool could otherwise push
/// the secrets of real prekeys out of the device.
pub const PREKEY_UPLOADS_MAX: u32 = 12;

/// Milliseconds between two reads of a device that waits for approval, at first. It gets no notices.
pub const APPROVAL_POLL_MS: u64 = 1_000;
/// Number of those reads after which nobody seems to be typing the code.
pub const APPROVAL_POLLS_QUICK: u32 = 120;
/// Milliseconds between the later reads.
pub const APPROVAL_POLL_SLOW_MS: u64 = 10_000;
/// Number of reads for which an approved device waits for the key backup's secrets before it receives messages.
pub const BACKUP_SECRETS_POLLS_MAX: u32 = 5;
/// Milliseconds between those reads. The approving device needs three round trips.
pub const BACKUP_SECRETS_POLL_MS: u64 = 500;
/// Milliseconds for which the device waits beyond those reads, if its approver has a session. That may have to connect again, or to
/// pause after a refusal.
pub const APPROVER_WAIT_MS: u64 = 2 * KEY_PAUSE_MS;
/// Milliseconds after which a device that has not got the key backup's secrets adds one of its own.
pub const BACKUP_SECRETS_WAIT_MS: u64 = 10 * 60_000;
/// Milliseconds before a device whose session has ended is removed. The device that has revoked it gets the time to
/// remove it first, because only that one knows the reason.
pub const ENDED_SESSION_WAIT_MS: u64 = 60_000;

/// Maximum number of rounds of writes without a pause. More happen only if the server or a thief undoes them.
pub const KEY_WRITE_ROUNDS_MAX: u32 = 32;
/// Milliseconds of that pause, and of the pause after the server has refused a request for good.
pub const KEY_PAUSE_MS: u64 = 15_000;
