//! The MLS group of a conversation in one key epoch. `re_key.rs` makes key events, and `follow.rs` reads those of others.

use std::collections::BTreeSet;

use iris_types::{ConversationId, KeyEventNumber, UserId};

use crate::cipher_suite::Suite;
use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::collect_tree::CollectTree;
use crate::device_key::Member;
use crate::device_list::{DeviceList, DeviceLists};
use crate::key_epoch::KeyEpoch;
use crate::mls::{Loaded, MlsFailure, Snapshot};
use crate::secret::{Secret, SecretBytes};
use crate::sender_key::RootKey;

/// Reason why a key event does not begin a key epoch on this device. The device's state is as before.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyEventError {
    /// The key event names devices that are not in the given device lists of these users. It is invalid if that stays so
    /// after the lists were read again.
    #[error("the key event has unknown devices: read the device lists of {0:?}")]
    UnknownDevices(Vec<UserId>),
    #[error("the Welcome is not for a prekey that this device has: ask to be added again")]
    NoPrekey,
    #[error("the key event is older than one that this device has applied: ignore it")]
    Stale,
    #[error("the key event is invalid, and the key epoch stays: {0}")]
    Invalid(#[from] MlsFailure),
}

/// The device lists against which a key event is checked.
pub trait KnownDevices {
    /// Returns `true` if the device is or was in a device list of its user.
    fn has_had(&self, device: &Member) -> bool;
}

impl KnownDevices for DeviceLists {
    fn has_had(&self, device: &Member) -> bool {
        self.get(&device.user).is_some_and(|list| list.has_had(device))
    }
}

/// Place of a key event in a key log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    pub conversation: ConversationId,
    pub number: KeyEventNumber,
    /// Number of the key event that began the device's last key epoch in this conversation, also if the device has been
    /// removed since. Zero if there was none. It keeps a server from taking the device back to an old key epoch.
    pub applied: KeyEventNumber,
}

impl Place {
    /// Checks that a key event that was made after the key event `after` can be at this place.
    pub(crate) fn check(&self, after: KeyEventNumber) -> Result<(), KeyEventError> {
        if self.applied <= after && after < self.number { Ok(()) } else { Err(KeyEventError::Stale) }
    }
}

/// The state of a conversation after a key event. A client stores all of it in one transaction, over the old state.
#[derive(Debug)]
pub struct NewEpoch {
    pub group: MlsGroup,
    pub keys: KeyEpoch,
    /// The key that decrypts the whole key epoch. The client encrypts it for the key backup, and drops it.
    pub root: RootKey,
}

impl NewEpoch {
    pub(crate) fn new(
        conversation: ConversationId,
        key_event: KeyEventNumber,
        (state, root): (Snapshot, Secret),
    ) -> Self {
        let root = RootKey::new(conversation, key_event, root);
        let keys = KeyEpoch::new(&root, &state.members, state.own_leaf);
        Self { group: MlsGroup { conversation, key_event, state }, keys, root }
    }
}

/// Devices by which an MLS group differs from the device lists of its conversation's members.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Differences {
    /// Devices that cannot read the messages yet.
    pub missing: Vec<Member>,
    /// Devices that must not read further messages. A client removes them before it encrypts anything.
    pub surplus: Vec<Member>,
}

/// The devices that share a conversation's keys, as one of them knows them. The value never changes: each key event makes
/// a new one, so the caller can inspect the result before it drops the old one.
#[derive(Clone, Debug)]
pub struct MlsGroup {
    conversation: ConversationId,
    key_event: KeyEventNumber,
    state: Snapshot,
}

impl MlsGroup {
    #[must_use]
    pub const fn conversation(&self) -> ConversationId {
        self.conversation
    }

    /// Returns the number of the key event that began this key epoch.
    #[must_use]
    pub const fn key_event(&self) -> KeyEventNumber {
        self.key_event
    }

    pub fn members(&self) -> impl Iterator<Item = &Member> {
        self.state.members.values()
    }

    /// Compares the members with the current devices in `lists`, which are the device lists of all users who belong to the
    /// conversation now.
    #[must_use]
    pub fn differences<'a>(&self, lists: impl IntoIterator<Item = &'a DeviceList>) -> Differences {
        let wanted: BTreeSet<&Member> = lists.into_iter().flat_map(DeviceList::devices).collect_tree();
        let present: BTreeSet<&Member> = self.members().collect_tree();
        Differences {
            missing: wanted.difference(&present).copied().cloned().collect(),
            surplus: present.difference(&wanted).copied().cloned().collect(),
        }
    }

    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::MLS_GROUP, |writer| {
            write_state(writer.bytes(&self.conversation.0).u64(self.key_event.0), &self.state);
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::MLS_GROUP)?;
        Ok(Self {
            conversation: reader.conversation()?,
            key_event: reader.key_event()?,
            state: read_state(reader)?,
        })
    }

    pub(crate) const fn state(&self) -> &Snapshot {
        &self.state
    }

    pub(crate) fn load(&self, suite: Suite) -> Result<Loaded, MlsFailure> {
        Loaded::load(suite, &self.state.id, &self.state.bytes)
    }
}

pub(crate) fn write_state(writer: &mut Writer, state: &Snapshot) {
    writer.sized(&state.id).bytes(&state.bytes);
}

/// Reads the state of `mls-rs`, which is the last field of a stored value.
pub(crate) fn read_state(mut reader: Reader<'_>) -> Result<Snapshot, Malformed> {
    let (id, bytes) = (reader.sized()?, reader.rest());
    let loaded = Loaded::load(Suite::default(), id, bytes).map_err(|_| reader.malformed())?;
    let members = loaded.members().map_err(|_| reader.malformed())?;
    Ok(Snapshot {
        id: id.to_vec(),
        bytes: bytes.to_vec().into(),
        members,
        own_leaf: loaded.group.current_member_index(),
    })
}

/// Checks that each device is or was in its user's device list.
///
/// Former devices count, because members read a key event at different times. If a later removal made it invalid for
/// some of them, they would be in different key epochs. [`MlsGroup::differences`] finds former devices.
pub(crate) fn check_listed<'a>(
    devices: impl Iterator<Item = &'a Member>,
    lists: &impl KnownDevices,
) -> Result<(), KeyEventError> {
    let unknown = devices.filter(|device| !lists.has_had(device));
    let users: BTreeSet<UserId> = unknown.map(|device| device.user.clone()).collect_tree();
    if users.is_empty() { Ok(()) } else { Err(KeyEventError::UnknownDevices(users.into_iter().collect())) }
}
