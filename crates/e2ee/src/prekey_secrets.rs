//! The secrets of a device's own prekeys. A client stores them before it uploads the prekeys.

use iris_types::Timestamp;
use iris_types::limits::{
    ONE_TIME_PREKEYS_LOW, ONE_TIME_PREKEYS_MAX, ONE_TIME_SECRETS_MAX, PREKEY_REFILL_MAX,
    SIGNED_PREKEY_KEPT_MS, SIGNED_PREKEY_RENEWAL_MS, SIGNED_SECRETS_MAX,
};
use mls_rs::extension::ExtensionType;
use mls_rs::{Extension, ExtensionList};
use mls_rs_core::key_package::KeyPackageData;

use crate::cipher_suite::Suite;
use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::crypto::{Label, Random, XWingKey, prefix, sha256};
use crate::device_key::DeviceKey;
use crate::mls::{self, MlsFailure};
use crate::prekey;
use crate::secret::{Secret, SecretBytes};

/// A KeyPackage with its secrets.
#[derive(Clone, Debug)]
struct Package {
    /// Hash by which a Welcome names the KeyPackage.
    reference: Vec<u8>,
    key_package: Vec<u8>,
    init_key: SecretBytes,
    leaf_key: SecretBytes,
}

#[derive(Clone, Debug)]
struct Signed {
    made_at: Timestamp,
    x_wing: Secret,
    package: Package,
}

/// Secrets of the signed prekeys and the one-time prekeys of a device, each the oldest first.
#[derive(Clone, Debug)]
pub struct PrekeySecrets {
    /// The newest signed prekey, as the server gets it.
    signed_prekey: Vec<u8>,
    signed: Vec<Signed>,
    one_time: Vec<Package>,
}

impl PrekeySecrets {
    /// Makes the first signed prekey of a device.
    pub fn generate(device: &DeviceKey, now: Timestamp, random: &mut Random) -> Result<Self, MlsFailure> {
        let mut secrets = Self { signed_prekey: Vec::new(), signed: Vec::new(), one_time: Vec::new() };
        secrets.maintain(device, now, now, random).map(|_| secrets)
    }

    #[must_use]
    pub fn signed_prekey(&self) -> &[u8] {
        &self.signed_prekey
    }

    /// Returns the beginning of the SHA-256 of the signed prekey, by which the server tells which one it has.
    #[must_use]
    pub fn signed_prekey_hash(&self) -> [u8; 8] {
        prefix(&sha256(&self.signed_prekey))
    }

    /// Replaces the signed prekey after a week, and deletes the secrets of those that were replaced long ago. Returns
    /// `true` if anything has changed. The caller then stores the secrets and uploads [`Self::signed_prekey`].
    /// Secrets are deleted only by the time `certain`, because `now` may come from a wrong clock.
    pub fn maintain(
        &mut self,
        device: &DeviceKey,
        now: Timestamp,
        certain: Timestamp,
        random: &mut Random,
    ) -> Result<bool, MlsFailure> {
        // A prekey from the future, made while the clock was wrong, would otherwise stay in use for too long.
        let is_old = |signed: &Signed| now.0.abs_diff(signed.made_at.0) >= SIGNED_PREKEY_RENEWAL_MS;
        let is_due = self.signed.last().is_none_or(is_old);
        if is_due {
            let mark = Extension::new(ExtensionType::LAST_RESORT_KEY_PACKAGE, Vec::new());
            let (package, public) = Package::generate(device, vec![mark].into(), random)?;
            let x_wing = random.secret();
            self.signed_prekey = prekey::sign(device, now, &XWingKey::of(&x_wing), &public);
            self.signed.push(Signed { made_at: now, x_wing, package });
        }
        let successors = self.signed.iter().skip(1);
        let expired =
            successors.take_while(|next| certain.millis_since(next.made_at) >= SIGNED_PREKEY_KEPT_MS).count();
        let deleted = expired.max(self.signed.len().saturating_sub(SIGNED_SECRETS_MAX));
        self.signed.drain(..deleted);
        Ok(is_due || deleted > 0)
    }

    /// Returns `true` if the server has so few one-time prekeys left that the client has to warn and refill.
    #[must_use]
    pub const fn is_low(left: usize) -> bool {
        left < ONE_TIME_PREKEYS_LOW
    }

    /// Makes up to ten one-time prekeys for a server that has `left` of them. Returns none if its pool is full.
    pub fn refill(
        &mut self,
        device: &DeviceKey,
        left: usize,
        random: &mut Random,
    ) -> Result<Vec<Vec<u8>>, MlsFailure> {
        let count = ONE_TIME_PREKEYS_MAX.saturating_sub(left).min(PREKEY_REFILL_MAX);
        let made = (0..count).map(|_| Package::generate(device, ExtensionList::new(), random));
        let (packages, prekeys): (Vec<_>, _) = made.collect::<Result<_, _>>()?;
        self.one_time.extend(packages);
        self.one_time.drain(..self.one_time.len().saturating_sub(ONE_TIME_SECRETS_MAX));
        Ok(prekeys)
    }

    /// Decrypts what was encrypted to the X-Wing key of one of the signed prekeys.
    pub(crate) fn decrypt(&self, label: Label, context: &[u8], bytes: &[u8]) -> Option<SecretBytes> {
        self.signed.iter().rev().find_map(|signed| XWingKey::decrypt(&signed.x_wing, label, context, bytes))
    }

    /// Returns the secrets of a KeyPackage for `mls-rs`.
    pub(crate) fn key_package(&self, reference: &[u8]) -> Option<KeyPackageData> {
        let mut packages = self.one_time.iter().chain(self.signed.iter().map(|signed| &signed.package));
        let package = packages.find(|package| package.reference == reference)?;
        let (init_key, leaf_key) = (package.init_key.to_vec().into(), package.leaf_key.to_vec().into());
        Some(KeyPackageData::new(package.key_package.clone(), init_key, leaf_key, u64::MAX))
    }

    /// Returns the secrets that remain after a KeyPackage was used. Those of a signed prekey remain.
    pub(crate) fn after_use(&self, reference: &[u8]) -> Self {
        let mut remaining = self.clone();
        remaining.one_time.retain(|package| package.reference != reference);
        remaining
    }

    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::PREKEY_SECRETS, |writer| {
            writer.sized(&self.signed_prekey).count(self.signed.len());
            for signed in &self.signed {
                signed.package.write(writer.u64(signed.made_at.0).bytes(signed.x_wing.bytes()));
            }
            writer.count(self.one_time.len());
            self.one_time.iter().for_each(|package| package.write(writer));
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::PREKEY_SECRETS)?;
        let mut secrets =
            Self { signed_prekey: reader.sized()?.to_vec(), signed: Vec::new(), one_time: Vec::new() };
        for _ in 0..reader.count(SIGNED_SECRETS_MAX)? {
            let (made_at, x_wing) = (Timestamp(reader.u64()?), reader.secret()?);
            secrets.signed.push(Signed { made_at, x_wing, package: Package::read(&mut reader)? });
        }
        for _ in 0..reader.count(ONE_TIME_SECRETS_MAX)? {
            secrets.one_time.push(Package::read(&mut reader)?);
        }
        reader.end().map(|()| secrets)
    }
}

impl Package {
    /// Makes a KeyPackage. Returns its secrets, and the bytes that others get.
    fn generate(
        device: &DeviceKey,
        extensions: ExtensionList,
        random: &mut Random,
    ) -> Result<(Self, Vec<u8>), MlsFailure> {
        let client = mls::client(Suite::new(random), Some(device));
        let message = client.generate_key_package_message(extensions, ExtensionList::new(), None)?;
        let made = client.key_package_store().key_packages().pop();
        let (reference, data) = made.ok_or_else(|| MlsFailure::new("mls-rs has stored no KeyPackage"))?;
        let (init_key, leaf_key) = (data.init_key.to_vec().into(), data.leaf_node_key.to_vec().into());
        Ok((Self { reference, key_package: data.key_package_bytes, init_key, leaf_key }, message.to_bytes()?))
    }

    fn write(&self, writer: &mut Writer) {
        writer.sized(&self.reference).sized(&self.key_package).sized(&self.init_key).sized(&self.leaf_key);
    }

    fn read(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let mut field = || reader.sized().map(<[u8]>::to_vec);
        Ok(Self {
            reference: field()?,
            key_package: field()?,
            init_key: field()?.into(),
            leaf_key: field()?.into(),
        })
    }
}
