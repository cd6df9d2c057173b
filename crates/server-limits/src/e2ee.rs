//! Limits of end-to-end encryption.

use iris_types::limits::KEY_EVENT_BYTES_MAX;

/// Milliseconds for which the server keeps the parts of a key event after the latest of them has arrived.
pub const KEY_EVENT_PARTS_KEPT_MS: u64 = 60_000;
/// Maximum size in bytes of the parts of one user's key events that a worker keeps in memory: two of the largest. Above
/// it, the parts of the user's oldest key event are dropped.
pub const KEY_EVENT_PARTS_PER_USER_BYTES_MAX: usize = 2 * KEY_EVENT_BYTES_MAX;
/// Maximum size in bytes of all parts of key events that a worker keeps in memory. Above it, the oldest are dropped.
pub const KEY_EVENT_PARTS_BYTES_MAX: usize = 16 * KEY_EVENT_BYTES_MAX;
/// Number of key events that a user who has been idle may put at once. A new device puts one or two into each
/// conversation.
pub const KEY_EVENTS_BURST: u32 = 2_000;
/// Key events that a user may put per minute after the burst.
pub const KEY_EVENTS_PER_MINUTE: u32 = 300;
/// KiB of key events that a user who has been idle may put at once: several of the largest.
pub const KEY_EVENT_KIB_BURST: u32 = 32 * 1_024;
/// KiB of key events that a user may put per minute after the burst: about as much as by the largest messages.
pub const KEY_EVENT_KIB_PER_MINUTE: u32 = 4 * 1_024;
/// Maximum number of users whose rate of key events a worker remembers.
pub const KEY_EVENT_QUOTAS_MAX: usize = 65_536;

/// Maximum number of entries in a page of a device list, so that the page fits one frame.
pub const DEVICE_LIST_PAGE_MAX: usize = 40;
/// Milliseconds by which a device's last login may lie before that of the user's other devices (30 days). After that the
/// device is idle, and its prekeys are not given out.
pub const DEVICE_IDLE_MS: u64 = 30 * 24 * 3_600_000;
/// Milliseconds after its first login within which a device that encrypts has made its user's device list.
pub const DEVICE_SETUP_MS: u64 = 60_000;
/// Milliseconds for which the claim of a one-time prekey counts towards the two limits below (a day).
pub const PREKEY_CLAIM_COUNTED_MS: u64 = 24 * 3_600_000;
/// Maximum number of one-time prekeys of a device that one user gets in a day, so that nobody can use them all up.
pub const PREKEY_CLAIMS_PER_USER_MAX: usize = 3;
/// Maximum number of one-time prekeys of a device that all users together get in a day. It bounds the row of the claims.
pub const PREKEY_CLAIMS_MAX: usize = 512;
/// KiB of keys that a user may store at once. Each request counts one more. A first login needs about 100.
pub const KEY_WRITES_BURST_KIB: u32 = 2_048;
/// KiB of keys that a user may store per minute. It bounds the growth of the key backup and the device list.
pub const KEY_WRITES_KIB_PER_MINUTE: u32 = 256;
/// Number of waiting requests about one user's keys at which those of other users are refused with `busy`.
pub const KEY_REQUESTS_WAITING_MAX: usize = 1_024;
/// Maximum number of rows of an erased user's keys that one commit removes.
pub const KEY_ROWS_ERASED_MAX: usize = 2_048;
