//! The signature key of a device, and its credential.
//!
//! ```text
//! credential: device 1+n · public key 32 · signature 64, by that key, of user 1+n · device 1+n · public key 32
//! ```

use iris_types::{DeviceId, UserId};

use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::crypto::{Label, PublicKey, Random, SIGNATURE_BYTES, SignatureKey};
use crate::secret::SecretBytes;

/// A device with its public key, as a member of an MLS group. The key identifies it, because a name can be used again.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Member {
    pub user: UserId,
    pub device: DeviceId,
    pub key: PublicKey,
}

impl Member {
    /// Returns the names of user and device, each behind its length.
    pub(crate) fn names(&self) -> Vec<u8> {
        Writer::default().name(self.user.as_bytes()).name(self.device.as_bytes()).finish()
    }
}

/// Secret key of a device. It signs entries of the device list, prekeys, key events and messages.
#[derive(Clone, Debug)]
pub struct DeviceKey {
    member: Member,
    key: SignatureKey,
}

impl DeviceKey {
    #[must_use]
    pub fn generate(user: UserId, device: DeviceId, random: &mut Random) -> Self {
        Self::new(user, device, SignatureKey::new(&random.secret()))
    }

    fn new(user: UserId, device: DeviceId, key: SignatureKey) -> Self {
        Self { member: Member { user, device, key: key.public() }, key }
    }

    #[must_use]
    pub const fn member(&self) -> &Member {
        &self.member
    }

    pub(crate) const fn key(&self) -> &SignatureKey {
        &self.key
    }

    #[must_use]
    pub fn credential(&self) -> Credential {
        let signature = self.key.sign(Label::CREDENTIAL, &[&self.member.names(), &self.member.key.0]);
        Credential { member: self.member.clone(), signature }
    }

    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::DEVICE_KEY, |writer| {
            writer.bytes(&self.member.names()).bytes(self.key.seed());
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::DEVICE_KEY)?;
        let key = Self::new(reader.user()?, reader.device()?, SignatureKey::new(&reader.secret()?));
        reader.end().map(|()| key)
    }
}

/// A device's name and public key, signed with that key. It proves that the key's holder wants to be this device. Only
/// the device list proves that the user agrees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Credential {
    member: Member,
    signature: [u8; SIGNATURE_BYTES],
}

impl Credential {
    /// Reads the credential of a device of `user`, and checks its signature.
    pub fn decode(user: &UserId, bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "device credential");
        let credential = Self::read(user, &mut reader)?;
        reader.require(credential.is_signed())?;
        reader.end().map(|()| credential)
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let Member { device, key, .. } = &self.member;
        Writer::default().name(device.as_bytes()).bytes(&key.0).bytes(&self.signature).finish()
    }

    #[must_use]
    pub const fn member(&self) -> &Member {
        &self.member
    }

    /// Reads a credential without checking its signature.
    pub(crate) fn read(user: &UserId, reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let member =
            Member { user: user.clone(), device: reader.device()?, key: PublicKey(*reader.array()?) };
        Ok(Self { member, signature: *reader.array()? })
    }

    pub(crate) fn is_signed(&self) -> bool {
        let key = &self.member.key;
        key.verifies(Label::CREDENTIAL, &[&self.member.names(), &key.0], &self.signature)
    }
}
