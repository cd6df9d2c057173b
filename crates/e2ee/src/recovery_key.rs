//! The recovery key: 32 random bytes that a user keeps outside all devices.

use zeroize::Zeroizing;

use crate::base32;
use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::crypto::{Label, PublicKey, Random, SignatureKey, XWingKey, derive, sha256};
use crate::device_list_entry::ListChange;
use crate::secret::{Secret, SecretBytes};

const CHARACTERS: usize = 52;

/// Error for a text that cannot be a recovery key. A key with a wrong character is usually refused only later, because
/// the device list names another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a recovery key has {CHARACTERS} letters and digits: check what was typed")]
pub struct InvalidRecoveryKey;

/// Key that signs entries of the device list and decrypts a copy of the key backup's secrets. No device keeps it.
#[derive(Clone, Debug)]
pub struct RecoveryKey(Secret);

impl RecoveryKey {
    #[must_use]
    pub fn generate(random: &mut Random) -> Self {
        Self(random.secret())
    }

    /// Returns the key that consists of these random bytes.
    #[must_use]
    pub fn from_bytes(bytes: &[u8; 32]) -> Self {
        Self(Secret::new(bytes))
    }

    pub fn parse(text: &str) -> Result<Self, InvalidRecoveryKey> {
        let mut decoded = None;
        let secret = Secret::with(|bytes| decoded = base32::decode(text, CHARACTERS, bytes));
        decoded.map(|()| Self(secret)).ok_or(InvalidRecoveryKey)
    }

    /// Returns the 52 characters that the user writes down, in groups of four.
    #[must_use]
    pub fn reveal(&self) -> Zeroizing<String> {
        base32::encode(self.0.bytes(), CHARACTERS)
    }

    /// Returns the key with which the entries that this key signs are checked.
    #[must_use]
    pub fn public_key(&self) -> PublicKey {
        self.signature_key().public()
    }

    /// Returns the change that makes this the recovery key of a device list.
    #[must_use]
    pub fn list_change(&self) -> ListChange {
        ListChange::RecoveryKey { key: self.public_key(), x_wing_hash: sha256(&self.x_wing_key()) }
    }

    /// Returns the public key to which devices encrypt the key backup's secrets. The server keeps it. The device list has
    /// only its hash, because contacts do not need its 1,216 bytes.
    #[must_use]
    pub fn x_wing_key(&self) -> Vec<u8> {
        XWingKey::of(&self.x_wing_secret()).to_bytes()
    }

    /// Returns the key for the store of the device that has made it, which keeps it until the user has seen it.
    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::RECOVERY_KEY, |writer| {
            writer.bytes(self.0.bytes());
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::RECOVERY_KEY)?;
        let key = Self(reader.secret()?);
        reader.end().map(|()| key)
    }

    pub(crate) fn signature_key(&self) -> SignatureKey {
        SignatureKey::new(&derive(&self.0, Label::RECOVERY_SIGNATURE_KEY, &[]))
    }

    pub(crate) fn x_wing_secret(&self) -> Secret {
        derive(&self.0, Label::RECOVERY_X_WING_KEY, &[])
    }
}

/// Compares the public keys, so that the time taken tells nothing about the secrets.
impl PartialEq for RecoveryKey {
    fn eq(&self, other: &Self) -> bool {
        self.public_key() == other.public_key()
    }
}

impl Eq for RecoveryKey {}
