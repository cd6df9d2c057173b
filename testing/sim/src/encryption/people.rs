//! The state that the scenario keeps of each user and each device.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_core::{EncryptionStatus, MemoryDatabase, Query, QueryNumber, RecoveryKey};
use iris_types::{BodyKind, ConversationId, DeviceId, MessageId, Offset, Seq, UserId};

use super::holdings::Holdings;

/// A user.
#[derive(Default)]
pub(super) struct Person {
    /// The recovery key that the user has written down.
    pub(super) recovery_key: Option<RecoveryKey>,
    /// The recovery key in the configuration of all devices of a bot. It stays there even if the user has given it up.
    pub(super) configured_key: Option<RecoveryKey>,
    /// Devices that the user wants to remove, each with `true` if it is lost.
    pub(super) to_remove: BTreeMap<DeviceId, bool>,
    /// `true` if a device was switched off, removed or copied, or has reset the identity.
    pub(super) has_lost_keys: bool,
}

/// An installation of the application. One that gets another storage continues as a new device with the same name.
#[derive(Default)]
pub(super) struct Device {
    pub(super) person: usize,
    pub(super) is_off: bool,
    pub(super) status: Option<EncryptionStatus>,
    pub(super) was_ready: bool,
    /// `true` if the device has reset the identity without any keys, and no device with keys was left.
    pub(super) began_anew: bool,
    /// Time from which the device has to get every message. `None` before its first sync, and after a gap.
    pub(super) complete_from: Option<u64>,
    /// Queries without an answer, of the incarnation in the first field.
    pub(super) asked: (u32, BTreeMap<QueryNumber, Query>),
    /// Kind with which the application has each message that came through the inbox, or was sent here.
    pub(super) shown: BTreeMap<MessageId, BodyKind>,
    /// Kind with which each message was last read from the history.
    pub(super) read: BTreeMap<MessageId, BodyKind>,
    pub(super) last_shown: BTreeMap<ConversationId, Seq>,
    /// The inbox offset at which the stub of each deleted message has arrived. Applications get no event for a stub.
    pub(super) stubs: BTreeMap<MessageId, Offset>,
    /// The number of waiting messages in the last summary, less those that were decrypted since.
    pub(super) undecrypted: u64,
    pub(super) holdings: Holdings,
    /// `true` if the device has started with a copy of another one's storage.
    pub(super) is_copy: bool,
    pub(super) old_storage: Option<MemoryDatabase>,
    /// Removals that the server has answered without a change, until the device has read the key log and rests.
    pub(super) empty_removals: BTreeSet<(ConversationId, UserId)>,
    /// The time since which messages wait for the user's own admission to each group.
    pub(super) not_admitted: BTreeMap<ConversationId, u64>,
}

impl Device {
    pub(super) fn is_ready(&self) -> bool {
        !self.is_off && matches!(self.status, Some(EncryptionStatus::Ready { .. }))
    }
}
