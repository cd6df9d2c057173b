//! Limits of the work that a server does by itself: scheduled backups, and the renewal of its certificate.

/// Milliseconds after which a failed scheduled backup or check is tried again. The time doubles with each failure, up to
/// the interval of the schedule.
pub const BACKUP_RETRY_MS: u64 = 60_000;
/// Milliseconds after which a core of a cluster looks again, if another one is making or checking a backup.
pub const BACKUP_TURN_MS: u64 = 1_000;
/// Milliseconds of such waiting after which the core warns, because the other one may hang.
pub const BACKUP_WAIT_WARNING_MS: u64 = 15 * 60_000;
/// Milliseconds after which the server reads its backup directory again, to notice backups and checks that an operator
/// has made.
pub const BACKUP_LOOK_MS: u64 = 60_000;
/// Milliseconds after a backup that an administrator has asked for, before the console can ask for another.
pub const BACKUP_REQUEST_PAUSE_MS: u64 = 15 * 60_000;

/// Milliseconds between two readings of the message counter, from which the console's figure for the last minute comes.
pub const OVERVIEW_SAMPLE_MS: u64 = 5_000;
/// The console warns when the free space of the disk is less than this multiple of its reserve.
pub const DISK_WARNING_RESERVES: u64 = 2;

/// Milliseconds after which a failed renewal of the certificate is tried again. The time doubles with each failure. So
/// there are five attempts in the first hour, which is the number of failures that Let's Encrypt allows.
pub const RENEWAL_RETRY_MS: u64 = 120_000;
/// Maximum time in milliseconds between two failed attempts to renew the certificate. Let's Encrypt suspends orders for a
/// name that keeps failing more often than once a day.
pub const RENEWAL_RETRY_MS_MAX: u64 = 86_400_000;
/// Milliseconds after which the server compares the end of its certificate with the clock again, because the clock may have
/// been set.
pub const RENEWAL_PAUSE_MS_MAX: u64 = 3_600_000;
/// Milliseconds between two requests for renewal information, unless the authority names a time (RFC 9773 section 4.3).
pub const RENEWAL_INFO_MS: u64 = 6 * 3_600_000;
/// Minimum of that time in milliseconds, whatever the authority names.
pub const RENEWAL_INFO_MS_MIN: u64 = 60_000;
/// Maximum of that time in milliseconds, so that the server learns of a revocation in time.
pub const RENEWAL_INFO_MS_MAX: u64 = 86_400_000;
/// Milliseconds that an order at an ACME authority may take, from the first request to the certificate.
pub const ACME_ORDER_MS_MAX: u64 = 180_000;
/// Milliseconds that one request to an ACME authority may take.
pub const ACME_REQUEST_MS_MAX: u64 = 30_000;
/// Maximum size in bytes of an answer of an ACME authority. The largest, a chain of certificates, has about 5 KiB.
pub const ACME_ANSWER_BYTES_MAX: usize = 256 * 1_024;
/// Days for which a server's own certificate authority is valid. Every device has to be told to trust the next one.
pub const OWN_AUTHORITY_DAYS: u32 = 3_650;
/// Days for which a certificate from the server's own authority is valid.
pub const OWN_CERTIFICATE_DAYS: u32 = 90;
