//! Prekeys of other devices, as the server gives them out.
//!
//! ```text
//! signed prekey:   version 1 · made at 8 · X-Wing key 1,216 · length 4 · last-resort KeyPackage · signature 64
//! one-time prekey: KeyPackage
//! ```
//!
//! A KeyPackage is wrapped in an MLSMessage. The signature covers `user 1+n · device 1+n` and all before it.

use iris_types::limits::{MLS_LEAF_BYTES_MAX, SIGNED_PREKEY_AGE_MS_MAX};
use iris_types::{DeviceId, Timestamp};
use mls_rs::MlsMessage;
use mls_rs::extension::ExtensionType;

use crate::codec::{Malformed, Reader, VERSION, Writer};
use crate::crypto::{Label, X_WING_KEY_BYTES, XWingKey};
use crate::device_key::{DeviceKey, Member};
use crate::device_list::DeviceList;
use crate::mls;

/// Reason why a device cannot be added with the prekeys that the server has given out. The caller leaves it out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PrekeyError {
    #[error(transparent)]
    Malformed(#[from] Malformed),
    #[error("the device is not in its user's device list")]
    NotListed,
    #[error(
        "the prekey is not from this device: read the device list again, and warn the user if that does not help"
    )]
    NotSigned,
    #[error("the signed prekey is too old, or from the future: the device has to connect and renew it")]
    Expired,
}

/// Public keys with which one device is added to one MLS group. They belong to a current device of a device list.
#[derive(Clone, Debug)]
pub struct Prekey {
    member: Member,
    x_wing: XWingKey,
    key_package: MlsMessage,
}

impl Prekey {
    /// Checks the prekeys of a device. Without a one-time prekey, the KeyPackage of the signed prekey is used. MLS checks
    /// the signatures inside a KeyPackage when the device is added.
    pub fn verify(
        list: &DeviceList,
        device: &DeviceId,
        signed: &[u8],
        one_time: Option<&[u8]>,
        now: Timestamp,
    ) -> Result<Self, PrekeyError> {
        Self::check(list, device, signed, one_time, Some(now))
    }

    /// Checks a signed prekey of any age, for a copy of the key backup's secrets. A listed device gets those however long
    /// it was away, because they open the boxes of that time.
    pub fn verify_for_copy(list: &DeviceList, device: &DeviceId, signed: &[u8]) -> Result<Self, PrekeyError> {
        Self::check(list, device, signed, None, None)
    }

    fn check(
        list: &DeviceList,
        device: &DeviceId,
        signed: &[u8],
        one_time: Option<&[u8]>,
        now: Option<Timestamp>,
    ) -> Result<Self, PrekeyError> {
        let member = list.device(device).ok_or(PrekeyError::NotListed)?;
        let malformed = Malformed("signed prekey");
        let (fields, signature) = signed.split_last_chunk().ok_or(malformed)?;
        if !member.key.verifies(Label::SIGNED_PREKEY, &[&member.names(), fields], signature) {
            return Err(PrekeyError::NotSigned);
        }
        let mut reader = Reader::new(fields, malformed.0);
        reader.version()?;
        let made_at = Timestamp(reader.u64()?);
        let x_wing = XWingKey::from_bytes(reader.bytes(X_WING_KEY_BYTES)?).ok_or(malformed)?;
        let last_resort = reader.sized()?;
        reader.end()?;
        // A prekey with a date in the far future would otherwise stay valid until then.
        if now.is_some_and(|now| now.0.abs_diff(made_at.0) > SIGNED_PREKEY_AGE_MS_MAX) {
            return Err(PrekeyError::Expired);
        }
        let key_package = key_package(member, one_time.unwrap_or(last_resort), one_time.is_none())?;
        Ok(Self { member: member.clone(), x_wing, key_package })
    }

    #[must_use]
    pub const fn member(&self) -> &Member {
        &self.member
    }

    pub(crate) const fn x_wing(&self) -> &XWingKey {
        &self.x_wing
    }

    pub(crate) const fn key_package(&self) -> &MlsMessage {
        &self.key_package
    }
}

/// Returns the bytes of a signed prekey.
pub(crate) fn sign(device: &DeviceKey, now: Timestamp, x_wing: &XWingKey, last_resort: &[u8]) -> Vec<u8> {
    let mut writer = Writer::default();
    writer.u8(VERSION).u64(now.0).bytes(&x_wing.to_bytes()).sized(last_resort);
    let signature = device.key().sign(Label::SIGNED_PREKEY, &[&device.member().names(), writer.written()]);
    writer.bytes(&signature).finish()
}

fn key_package(member: &Member, bytes: &[u8], is_last_resort: bool) -> Result<MlsMessage, PrekeyError> {
    let malformed = Malformed("KeyPackage");
    let small = Some(bytes).filter(|bytes| bytes.len() <= MLS_LEAF_BYTES_MAX);
    let message = small.and_then(|bytes| MlsMessage::from_bytes(bytes).ok()).ok_or(malformed)?;
    let package = message.as_key_package().ok_or(malformed)?;
    // Otherwise a server could pass off an old last-resort KeyPackage, whose age is not checked, as a one-time prekey.
    if package.extensions.has_extension(ExtensionType::LAST_RESORT_KEY_PACKAGE) != is_last_resort {
        return Err(malformed.into());
    }
    if *package.signing_identity() != mls::identity(member) {
        return Err(PrekeyError::NotSigned);
    }
    Ok(message)
}
