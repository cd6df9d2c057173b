//! A recovery key's signature for a device list that is about to begin.
//!
//! ```text
//! the list's second entry, which names the recovery key 4+n · signature of that entry by the recovery key 64
//! ```

use iris_types::Timestamp;

use crate::codec::{Malformed, Reader, Writer};
use crate::crypto::{Label, SIGNATURE_BYTES};
use crate::device_key::DeviceKey;
use crate::device_list::{AppendError, DeviceList, Signer};
use crate::device_list_entry::{Entry, ListChange};
use crate::recovery_key::RecoveryKey;

/// Proof that a holder of a recovery key has begun a device list. It fits no other list, because its entry contains the hash of
/// the first one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endorsement {
    entry: Vec<u8>,
    signature: [u8; SIGNATURE_BYTES],
}

impl Endorsement {
    /// Endorses the list that [`DeviceList::create`] returns for `device` and `at`.
    pub fn new(device: &DeviceKey, key: &RecoveryKey, at: Timestamp) -> Result<Self, AppendError> {
        let entry =
            DeviceList::create(device, at).next_entry(key.list_change(), Signer::Device(device), at)?;
        let signature = key.signature_key().sign(Label::ENDORSEMENT, &[&entry]);
        Ok(Self { entry, signature })
    }

    /// Reads an endorsement without checking any signature.
    pub fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "endorsement of a device list");
        let entry = reader.sized()?.to_vec();
        let signature = *reader.array()?;
        let Entry { number, change, .. } = Entry::decode(&entry)?;
        reader.require(number == 2 && matches!(change, ListChange::RecoveryKey { .. }))?;
        reader.end().map(|()| Self { entry, signature })
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        Writer::default().sized(&self.entry).bytes(&self.signature).finish()
    }

    /// Returns the entry that names the recovery key.
    #[must_use]
    pub fn entry(&self) -> &[u8] {
        &self.entry
    }

    /// Returns `true` if the list has the entry, or can take it next.
    #[must_use]
    pub fn fits(&self, list: &DeviceList) -> bool {
        match list.entries().get(1) {
            Some(second) => *second == self.entry,
            None => list.clone().append(&self.entry).is_ok(),
        }
    }

    #[must_use]
    pub fn is_signed_by(&self, key: &RecoveryKey) -> bool {
        key.public_key().verifies(Label::ENDORSEMENT, &[&self.entry], &self.signature)
    }
}
