//! One entry of a device list.
//!
//! ```text
//! version 1 · user 1+n · number 4 · hash of the entry before 32 · at 8 · kind 1 · fields · signer 1+n · signature 64
//! kinds: 1 create, 2 add, 4 renew: credential      3 remove: device 1+n · reason 1 (1 retired, 2 lost)
//!        5 recovery key: public key 32 · hash of its X-Wing key 32      6 key backup: id 32
//! ```
//!
//! The signer is a device's name, or empty for the recovery key. The signature covers all before it.
//!
//! In the removal of a lost device, a time with its highest bit set is the *date of the loss*: the user last had the device for sure
//! then. Releases up to 0.3 ignore that time, whereas they would refuse a new kind of entry, and all entries after it.

use iris_types::{DeviceId, Timestamp, UserId};

use crate::codec::{Malformed, Reader, VERSION, Writer};
use crate::crypto::{Label, PublicKey, SIGNATURE_BYTES, SignatureKey};
use crate::device_key::Credential;

/// The bit that makes the time of an entry the date of a loss.
const DATED: u64 = 1 << 63;

/// Content of an entry of a device list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListChange {
    /// Begins the list with its first device.
    Create(Credential),
    Add(Credential),
    /// Removes a device. `is_lost` says that somebody else may have its keys.
    Remove {
        device: DeviceId,
        is_lost: bool,
    },
    /// Removes a lost device that its user had for sure until `since`.
    RemoveLost {
        device: DeviceId,
        since: Timestamp,
    },
    /// Gives a device of the list a new key.
    Renew(Credential),
    /// Names the recovery key. [`crate::RecoveryKey::list_change`] makes this change.
    RecoveryKey {
        key: PublicKey,
        x_wing_hash: [u8; 32],
    },
    /// Names the current secrets of the key backup. [`crate::KeyBackup::list_change`] makes this change.
    KeyBackup {
        id: [u8; 32],
    },
}

/// Reason why a key that was in a device list is no longer valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Withdrawal {
    Retired,
    /// A thief may have had the device from this time on, which is zero if the user has given no date.
    Lost(Timestamp),
    Renewed,
}

pub(crate) struct Entry {
    pub(crate) user: UserId,
    pub(crate) number: u32,
    /// Hash of the entry before. Zeros in the first.
    pub(crate) previous: [u8; 32],
    /// Time on the signer's clock. It is for people, and no rule depends on it.
    pub(crate) at: Timestamp,
    pub(crate) change: ListChange,
    /// The signing device. `None` stands for the recovery key.
    pub(crate) signer: Option<DeviceId>,
}

impl Entry {
    pub(crate) fn sign(&self, key: &SignatureKey) -> Vec<u8> {
        let mut writer = Writer::default();
        let at =
            if let ListChange::RemoveLost { since, .. } = self.change { since.0 | DATED } else { self.at.0 };
        writer.u8(VERSION).name(self.user.as_bytes()).u32(self.number).bytes(&self.previous).u64(at);
        match &self.change {
            ListChange::Create(credential) => writer.u8(1).bytes(&credential.encode()),
            ListChange::Add(credential) => writer.u8(2).bytes(&credential.encode()),
            ListChange::Remove { device, is_lost } => {
                writer.u8(3).name(device.as_bytes()).u8(if *is_lost { 2 } else { 1 })
            }
            ListChange::RemoveLost { device, .. } => writer.u8(3).name(device.as_bytes()).u8(2),
            ListChange::Renew(credential) => writer.u8(4).bytes(&credential.encode()),
            ListChange::RecoveryKey { key, x_wing_hash } => writer.u8(5).bytes(&key.0).bytes(x_wing_hash),
            ListChange::KeyBackup { id } => writer.u8(6).bytes(id),
        };
        writer.name(self.signer.as_ref().map_or(&[], DeviceId::as_bytes));
        let signature = key.sign(Label::LIST_ENTRY, &[writer.written()]);
        writer.bytes(&signature).finish()
    }

    /// Reads an entry without checking any signature.
    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "entry of a device list");
        reader.version()?;
        let (user, number, previous) = (reader.user()?, reader.u32()?, *reader.array()?);
        let at = Timestamp(reader.u64()?);
        let change = match reader.u8()? {
            1 => ListChange::Create(Credential::read(&user, &mut reader)?),
            2 => ListChange::Add(Credential::read(&user, &mut reader)?),
            3 => {
                let (device, reason) = (reader.device()?, reader.u8()?);
                reader.require(matches!(reason, 1 | 2))?;
                if reason == 2 && at.0 & DATED != 0 {
                    ListChange::RemoveLost { device, since: Timestamp(at.0 & !DATED) }
                } else {
                    ListChange::Remove { device, is_lost: reason == 2 }
                }
            }
            4 => ListChange::Renew(Credential::read(&user, &mut reader)?),
            5 => ListChange::RecoveryKey { key: PublicKey(*reader.array()?), x_wing_hash: *reader.array()? },
            6 => ListChange::KeyBackup { id: *reader.array()? },
            _ => return Err(reader.malformed()),
        };
        let signer = match reader.name()? {
            [] => None,
            name => Some(DeviceId::from_bytes(name).map_err(|_| reader.malformed())?),
        };
        reader.bytes(SIGNATURE_BYTES)?;
        reader.require(number > 0)?;
        reader.end().map(|()| Self { user, number, previous, at, change, signer })
    }

    /// Returns `true` if `key` has signed `bytes`, which are this entry, and if a credential in it is signed, too.
    pub(crate) fn is_signed(&self, bytes: &[u8], key: &PublicKey) -> bool {
        let has_valid_credential = match &self.change {
            ListChange::Create(new) | ListChange::Add(new) | ListChange::Renew(new) => new.is_signed(),
            ListChange::Remove { .. }
            | ListChange::RemoveLost { .. }
            | ListChange::RecoveryKey { .. }
            | ListChange::KeyBackup { .. } => true,
        };
        let verifies = |(signed, signature)| key.verifies(Label::LIST_ENTRY, &[signed], signature);
        has_valid_credential && bytes.split_last_chunk().is_some_and(verifies)
    }
}
