//! Limits of end-to-end encryption.

/// Maximum size in bytes of an encrypted body. Content of [`super::BODY_BYTES_MAX`] bytes fits, with its padding, header
/// and signature.
pub const ENCRYPTED_BODY_BYTES_MAX: usize = 36 * 1_024;
/// Maximum size in bytes of a key event. The creation of an MLS group with [`MLS_GROUP_DEVICES_MAX`] devices fits.
pub const KEY_EVENT_BYTES_MAX: usize = 4 * 1_024 * 1_024;
/// Maximum number of devices in an MLS group. Each member stores and checks the keys of all.
pub const MLS_GROUP_DEVICES_MAX: usize = 2_048;
/// Maximum size in bytes of a KeyPackage, and of a leaf of an MLS group. Ours have under 500. Without a bound, one member
/// could make the ratchet tree too large for a key event.
pub const MLS_LEAF_BYTES_MAX: usize = 1_024;
/// Maximum size in bytes of one device's encrypted Welcome. Ours have about 1,600.
pub const WELCOME_BYTES_MAX: usize = 8 * 1_024;
/// Maximum number of earlier root keys in a box. Such a box is smaller than [`WELCOME_BYTES_MAX`].
pub const BOX_EARLIER_ROOT_KEYS_MAX: usize = 127;
/// Milliseconds for which a writer uses an invitation key, from its own first use (30 days).
pub const INVITATION_KEY_USED_MS: u64 = 30 * 24 * 3_600_000;
/// Milliseconds after which a writer reads an invitation key again, or a user key that the server has not returned.
/// Nothing announces a change of these.
pub const USER_KEY_REREAD_MS: u64 = 10 * 60_000;
/// Maximum number of messages that one device encrypts in one key epoch. It bounds the keys that a reader derives for
/// one message, which takes a few milliseconds at most.
pub const GENERATIONS_MAX: u32 = 4_096;

/// Maximum number of entries in a device list. Every contact stores and checks all of them.
pub const DEVICE_LIST_ENTRIES_MAX: usize = 4_096;
/// Number of the last entries of a device list that only the recovery key may sign, so that a thief cannot lock it out by
/// filling the list.
pub const DEVICE_LIST_RECOVERY_ENTRIES: usize = 64;
/// Maximum number of current devices in a device list. It is above [`super::DEVICES_PER_USER_MAX`], because the server
/// ends the sessions of idle devices, but cannot sign their removal.
pub const DEVICE_LIST_DEVICES_MAX: usize = 32;

/// Maximum number of one-time prekeys that a device leaves at the server.
pub const ONE_TIME_PREKEYS_MAX: usize = 100;
/// Number of one-time prekeys at the server below which a device warns and refills them.
pub const ONE_TIME_PREKEYS_LOW: usize = 20;
/// Maximum number of one-time prekeys that are made in one call, so that a refill does not hold up a client.
pub const PREKEY_REFILL_MAX: usize = 10;
/// Maximum number of secrets of one-time prekeys that a device keeps. Prekeys can be claimed and never used, so the oldest
/// secrets are deleted.
pub const ONE_TIME_SECRETS_MAX: usize = 400;
/// Milliseconds after which a device replaces its signed prekey (7 days).
pub const SIGNED_PREKEY_RENEWAL_MS: u64 = 7 * 24 * 3_600_000;
/// Milliseconds for which a device keeps the secret of a replaced signed prekey (35 days). A Welcome may wait in an inbox
/// for 30 days.
pub const SIGNED_PREKEY_KEPT_MS: u64 = 35 * 24 * 3_600_000;
/// Maximum age in milliseconds of a signed prekey with which a device is added to an MLS group (42 days). It limits how
/// long a server can present one whose secret was stolen.
pub const SIGNED_PREKEY_AGE_MS_MAX: u64 = SIGNED_PREKEY_RENEWAL_MS + SIGNED_PREKEY_KEPT_MS;
/// Maximum number of secrets of signed prekeys that a device keeps. Only a clock that jumps makes more than 7.
pub const SIGNED_SECRETS_MAX: usize = 8;

/// Maximum number of secrets of a user's key backup. Each lost device adds one, and readers of a record try them all.
pub const KEY_BACKUP_SECRETS_MAX: usize = 256;
/// Maximum size in bytes of a record of a key backup. Ours have 60 or 61.
pub const KEY_BACKUP_RECORD_BYTES_MAX: usize = 128;
/// Maximum number of records of a key backup in one request or answer, so that they fit one frame.
pub const KEY_BACKUP_PAGE_MAX: usize = 256;

/// Size in bytes of a part of a key event. A part fits one frame together with the other fields of its request.
pub const KEY_EVENT_PART_BYTES: usize = 48 * 1_024;
/// Maximum number of parts that are sent before a key event.
pub const KEY_EVENT_PARTS_MAX: usize = (KEY_EVENT_BYTES_MAX - 1) / KEY_EVENT_PART_BYTES;
/// Maximum number of bytes of each key event that a page of the key log contains. The key events of a direct conversation
/// fit, so they need no second request.
pub const KEY_EVENT_HEAD_BYTES_MAX: usize = 8 * 1_024;
/// Maximum number of users whose inboxes get a notice of one key event.
pub const KEY_EVENT_NOTIFIED_MAX: usize = 8;
/// Members of a conversation for whom the server remembers the messages that had not reached them when they started over.
pub const UNDELIVERED_USERS_MAX: usize = 32;
/// Maximum number of requests about keys that a connection may have in flight. It bounds the memory for their answers.
pub const KEY_REQUESTS_IN_FLIGHT_MAX: usize = 32;

/// Maximum size in bytes of an entry of a device list. Ours have under 450.
pub const DEVICE_LIST_ENTRY_BYTES_MAX: usize = 1_024;
/// Maximum size in bytes of a signed prekey. Ours have under 1,800.
pub const SIGNED_PREKEY_BYTES_MAX: usize = 4 * 1_024;
/// Maximum size in bytes of the user key or the invitation in a page of a device list. Ours have under 1,500.
pub const USER_KEY_BYTES_MAX: usize = 2 * 1_024;

/// Maximum size in bytes of the name of a shared value. A prefix and the name of a user or device fit.
pub const SHARED_VALUE_NAME_BYTES_MAX: usize = 96;
/// Maximum size in bytes of a shared value. A copy of all secrets of a key backup fits.
pub const SHARED_VALUE_BYTES_MAX: usize = 32 * 1_024;
/// Maximum number of a user's shared values: a few for each device.
pub const SHARED_VALUES_MAX: usize = 128;
