//! Keys that the server stores for a user: the device list, prekeys, the key backup and shared values.

use bytes::Bytes;

use crate::{ConversationId, DeviceId, KeyEventNumber, UserId};

/// Name of the shared value with the user's signed user key. The server gives it to everybody who reads the device list.
pub const USER_KEY_VALUE: &str = "user/key";
/// Name of the shared value with the 32 secret bytes of an invitation key that the server has made. The user's devices can
/// read it once the user has a device list.
pub const HELD_SECRET_VALUE: &str = "invitation/secret";

/// Request to append an entry to the user's device list.
///
/// The server numbers a user's entries by their position, from 1. Positions go on after an identity reset, and the
/// entries of former identities stay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppendDeviceList {
    /// Position of the last entry, 0 if there is none. Any other is refused with `device_list_changed`.
    pub after: u32,
    /// `true` if the entry is the first of a new device list.
    pub begins_identity: bool,
    /// At most [`crate::limits::DEVICE_LIST_ENTRY_BYTES_MAX`] bytes.
    pub entry: Bytes,
}

/// Request for a page of the device list of any user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadDeviceList {
    pub user: UserId,
    /// Position after which the page begins. With `None` it begins with the first entry of the current identity.
    pub after: Option<u32>,
    /// `true` if the sender is about to write a direct message to the user. A server that holds first keys then makes an
    /// invitation key for a user who has never logged in.
    pub wants_first_key: bool,
}

/// A page of a user's device list. It fits one frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeviceListPage {
    /// Position of the first entry of the current identity, 0 if the user has no device list.
    pub identity: u32,
    /// Position of the last entry, 0 if there is none.
    pub last: u32,
    /// Position after which `entries` begin.
    pub after: u32,
    pub entries: Vec<Bytes>,
    /// Devices of which prekeys can be claimed. Clients leave all others out of MLS groups.
    pub active: Vec<DeviceId>,
    /// `false` if a first message to the user would be refused with `unknown_user`.
    pub is_known: bool,
    /// `true` if the user has no device list, but uses a client that does not encrypt, on a server that allows plain text.
    pub lacks_encryption: bool,
    /// The user's shared value [`USER_KEY_VALUE`]. Only the page that ends a device list has it.
    pub user_key: Option<Bytes>,
    /// The public invitation key of a user who has no device list.
    pub invitation: Option<Bytes>,
    /// The bot in whose own groups that key serves although the server holds it. It is the one that manages the user.
    pub serves_groups_of: Option<UserId>,
    /// A number that rises with each restore of the server. It is 0 in the list of another user.
    pub generation: u16,
    /// The devices that were revoked last, at most [`crate::limits::DEVICE_LIST_DEVICES_MAX`]. Only the user gets them.
    pub revoked: Vec<(DeviceId, RevocationCause)>,
}

/// The reason for a device's revocation, as far as the server knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RevocationCause {
    /// Another device of the user has revoked it, or the cause was not stored.
    Unknown = 0,
    /// The device has revoked itself, or an administrator has said that it is only no longer used.
    Retired = 1,
    /// An administrator has revoked it, and somebody else may have it.
    Lost = 2,
}

impl RevocationCause {
    /// Returns the cause with this number.
    #[must_use]
    pub fn from_byte(byte: u8) -> Option<Self> {
        [Self::Unknown, Self::Retired, Self::Lost].into_iter().find(|cause| *cause as u8 == byte)
    }
}

/// Request to store prekeys of the device that sends it. Without any, it only asks for the [`PrekeyCount`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutPrekeys {
    /// Replaces the signed prekey unless it is empty. At most [`crate::limits::SIGNED_PREKEY_BYTES_MAX`] bytes.
    pub signed: Bytes,
    /// Number of the first of `one_time`. The server ignores those below [`PrekeyCount::next`], so that a repeated
    /// request cannot bring back a prekey that was given out.
    pub first: u32,
    /// `true` if the one-time prekeys below `first` are to be deleted, because the device no longer has their secrets.
    pub drops_earlier: bool,
    /// At most [`crate::limits::PREKEY_REFILL_MAX`] prekeys of at most [`crate::limits::MLS_LEAF_BYTES_MAX`] bytes.
    pub one_time: Vec<Bytes>,
}

/// The prekeys that the server has of a device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PrekeyCount {
    /// Number for the next one-time prekey.
    pub next: u32,
    /// Number of one-time prekeys that can still be given out.
    pub left: u16,
    /// The first 8 bytes of the SHA-256 of the signed prekey. `None` if there is none.
    pub signed: Option<[u8; 8]>,
}

/// Request for the prekeys of some devices of one user. Each one-time prekey is given out at most once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimPrekeys {
    pub user: UserId,
    /// At most [`crate::limits::DEVICES_PER_USER_MAX`] devices.
    pub devices: Vec<DeviceId>,
    /// `false` if the signed prekeys are enough.
    pub wants_one_time: bool,
}

/// The prekeys with which one device is added to one MLS group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimedPrekey {
    pub device: DeviceId,
    pub signed: Bytes,
    /// `None` if none is left, or if the user who asks has had too many.
    pub one_time: Option<Bytes>,
}

/// The encrypted root key of the key epoch that began with `key_event`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyBackupRecord {
    pub conversation: ConversationId,
    pub key_event: KeyEventNumber,
    /// At most [`crate::limits::KEY_BACKUP_RECORD_BYTES_MAX`] bytes.
    pub bytes: Bytes,
}

/// Request for the newest records of a conversation, up to and including a key event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadKeyBackup {
    pub conversation: ConversationId,
    pub up_to: KeyEventNumber,
    /// Greatest number of records, at most [`crate::limits::KEY_BACKUP_PAGE_MAX`].
    pub limit: u16,
}

/// A named value that one of a user's devices leaves for the others, such as its request for approval.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedValue {
    /// 1 to [`crate::limits::SHARED_VALUE_NAME_BYTES_MAX`] bytes.
    pub name: Bytes,
    /// At most [`crate::limits::SHARED_VALUE_BYTES_MAX`] bytes.
    pub bytes: Bytes,
}

/// A page of a user's shared values. It fits one frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedValuePage {
    pub values: Vec<SharedValue>,
    pub more: bool,
}
