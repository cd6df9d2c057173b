//! The user key: an X-Wing key pair that follows from a secret of the key backup, so that all devices of a user and the
//! recovery key have it.
//!
//! ```text
//! published key: version 1 · identity hash 32 · id of the key backup's secrets 32 · X-Wing key 1,216 · device 1+n
//!                · signature 64
//! ```
//!
//! The signature covers `user 1+n` and all before it.

use iris_types::UserId;

use crate::codec::{Malformed, Reader, Stored, VERSION, Writer};
use crate::crypto::{Label, X_WING_KEY_BYTES, XWingKey, derive, hash, prefix};
use crate::device_key::DeviceKey;
use crate::device_list::{DeviceList, IdentityHash};
use crate::secret::Secret;

const LAYOUT: &str = "published user key";

/// Name of a box in the index of a key event. It follows from the user and the key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BoxTag(pub [u8; 8]);

/// Public key to which writers encrypt root keys for one user: a user key, or an invitation key.
#[derive(Clone, Debug)]
pub struct UserKey {
    user: UserId,
    x_wing: XWingKey,
    tag: BoxTag,
}

impl UserKey {
    pub(crate) fn new(user: UserId, x_wing: XWingKey) -> Self {
        let tag = BoxTag(prefix(&hash(Label::BOX, &[&name(&user), &x_wing.to_bytes()])));
        Self { user, x_wing, tag }
    }

    #[must_use]
    pub const fn user(&self) -> &UserId {
        &self.user
    }

    #[must_use]
    pub const fn tag(&self) -> BoxTag {
        self.tag
    }

    pub(crate) const fn x_wing(&self) -> &XWingKey {
        &self.x_wing
    }
}

/// A user key with its secret half, which opens boxes.
#[derive(Clone, Debug)]
pub struct UserKeyPair {
    secret: Secret,
    public: UserKey,
}

impl UserKeyPair {
    /// Derives the key pair from a secret of a key backup, or from the secret of an invitation.
    pub(crate) fn derive(user: UserId, from: &Secret) -> Self {
        let secret = x_wing_secret(from);
        Self { public: UserKey::new(user, XWingKey::of(&secret)), secret }
    }

    #[must_use]
    pub const fn public(&self) -> &UserKey {
        &self.public
    }

    pub(crate) const fn secret(&self) -> &Secret {
        &self.secret
    }
}

/// Reason why a published user key is not used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UserKeyError {
    #[error(transparent)]
    Malformed(#[from] Malformed),
    #[error(
        "the device list names other secrets, or a lost device knows them: the user has to publish a new key"
    )]
    NotCurrent,
    #[error("the key is not signed by a device that was listed together with its secret")]
    NotSigned,
}

/// A user key that a device of its user has signed.
#[derive(Clone, Debug)]
pub struct PublishedKey {
    identity: IdentityHash,
    backup_id: [u8; 32],
    key: UserKey,
}

impl PublishedKey {
    /// Checks the shared value `user/key` against the device list of its user.
    pub fn verify(list: &DeviceList, bytes: &[u8]) -> Result<Self, UserKeyError> {
        let (signed, signature) = bytes.split_last_chunk().ok_or(Malformed(LAYOUT))?;
        let mut reader = Reader::new(signed, LAYOUT);
        reader.version()?;
        let published = Self::read(list.user().clone(), &mut reader)?;
        let device = reader.device()?;
        reader.end()?;
        if published.key_for(list).is_none() {
            return Err(UserKeyError::NotCurrent);
        }
        let mut signers = list.listed_with_key_backup().filter(|member| member.device == device);
        let user = name(list.user());
        let is_signed =
            signers.any(|signer| signer.key.verifies(Label::USER_KEY, &[&user, signed], signature));
        is_signed.then_some(published).ok_or(UserKeyError::NotSigned)
    }

    /// Returns the key, if `list` still names its secret and no device was lost since.
    #[must_use]
    pub fn key_for(&self, list: &DeviceList) -> Option<&UserKey> {
        let is_named = list.identity() == self.identity && list.key_backup() == Some(self.backup_id);
        (is_named && !list.is_key_backup_lost()).then_some(&self.key)
    }

    /// Returns the key, whatever has become of its secret.
    #[must_use]
    pub const fn unchecked_key(&self) -> &UserKey {
        &self.key
    }

    #[must_use]
    pub fn to_stored(&self) -> Vec<u8> {
        Writer::stored(Stored::PUBLISHED_KEY, |writer| self.write(writer.name(self.key.user.as_bytes())))
            .to_vec()
    }

    /// Reads a key from the client's own store. The signature is not checked again, so the bytes must not come from others.
    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::PUBLISHED_KEY)?;
        let published = Self::read(reader.user()?, &mut reader)?;
        reader.end().map(|()| published)
    }

    fn write(&self, writer: &mut Writer) {
        writer.bytes(&self.identity.0).bytes(&self.backup_id).bytes(&self.key.x_wing.to_bytes());
    }

    fn read(user: UserId, reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let identity = IdentityHash(*reader.array()?);
        let backup_id = *reader.array()?;
        let x_wing = XWingKey::from_bytes(reader.bytes(X_WING_KEY_BYTES)?).ok_or(reader.malformed())?;
        Ok(Self { identity, backup_id, key: UserKey::new(user, x_wing) })
    }
}

/// Returns the bytes of a published key.
pub(crate) fn sign(identity: IdentityHash, backup_id: [u8; 32], key: UserKey, device: &DeviceKey) -> Vec<u8> {
    let user = name(&key.user);
    let mut writer = Writer::default();
    PublishedKey { identity, backup_id, key }.write(writer.u8(VERSION));
    writer.name(device.member().device.as_bytes());
    let signature = device.key().sign(Label::USER_KEY, &[&user, writer.written()]);
    writer.bytes(&signature).finish()
}

/// Returns the secret key of X-Wing that a secret of a key backup or of an invitation yields.
pub(crate) fn x_wing_secret(from: &Secret) -> Secret {
    derive(from, Label::USER_KEY, &[])
}

fn name(user: &UserId) -> Vec<u8> {
    Writer::default().name(user.as_bytes()).finish()
}
