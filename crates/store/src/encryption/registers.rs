//! Encryption of registers. Version and key of the register are authenticated. The nonce is random and stored before
//! the ciphertext: it cannot be derived from the version, because a compare-and-set with an unknown outcome may be
//! repeated with the same version and another value.

use std::sync::Arc;

use bytes::Bytes;

use super::cipher::{EPOCH_BYTES, Keys, Kind, NONCE_BYTES, Randomness};
use super::key_source::KeySource;
use super::store_keys::RING_REGISTER;
use crate::keys::KeyEpoch;
use crate::{Change, Compared, Registers, StoreError, Value, Version};

pub(super) struct EncryptedRegisters {
    inner: Arc<dyn Registers>,
    keys: KeySource,
    randomness: Randomness,
}

impl EncryptedRegisters {
    pub(super) fn new(inner: Arc<dyn Registers>, keys: KeySource, randomness: Randomness) -> Self {
        Self { inner, keys, randomness }
    }

    /// Returns all registers as they were at one moment, each with the epoch of the key that decrypts it.
    pub(super) fn with_epochs(&self) -> Result<Vec<(String, Value, KeyEpoch)>, StoreError> {
        let mut registers = Vec::new();
        for (key, value) in self.inner.scan("")?.into_iter().filter(|(key, _)| key != RING_REGISTER) {
            // A value without an epoch cannot be decrypted.
            let epoch = KeyEpoch::of(&value.bytes).unwrap_or(KeyEpoch(0));
            let value = self.decrypt_value(&key, value)?;
            registers.push((key, value, epoch));
        }
        Ok(registers)
    }

    fn encrypt_change(&self, keys: &Keys, change: &Change) -> Result<Change, StoreError> {
        let mut nonce = [0; NONCE_BYTES];
        (self.randomness)(&mut nonce);
        let subkey = keys.subkey(Kind::Register, change.key.as_bytes())?;
        let mut out = Vec::new();
        subkey.encrypt(nonce, &context(&change.key, change.version()), &nonce, &change.bytes, &mut out)?;
        Ok(Change { key: change.key.clone(), expected: change.expected, bytes: Bytes::from(out) })
    }

    fn decrypt_value(&self, key: &str, value: Value) -> Result<Value, StoreError> {
        let what = || format!("register {key:?}: cannot be decrypted with the data key");
        let mut encrypted = Vec::from(value.bytes);
        let nonce = encrypted.get(EPOCH_BYTES..EPOCH_BYTES + NONCE_BYTES).and_then(|at| at.try_into().ok());
        let nonce: [u8; NONCE_BYTES] = nonce.ok_or_else(|| StoreError::Corrupt { what: what() })?;
        let subkey = self.keys.for_reading(&encrypted)?.subkey(Kind::Register, key.as_bytes())?;
        let decrypted = subkey.decrypt(nonce, &context(key, value.version), NONCE_BYTES, &mut encrypted);
        let length = decrypted.map(<[u8]>::len).ok_or_else(|| StoreError::Corrupt { what: what() })?;
        let from = EPOCH_BYTES + NONCE_BYTES;
        Ok(Value { version: value.version, bytes: Bytes::from(encrypted).slice(from..from + length) })
    }

    fn decrypt_values(&self, stored: Vec<(String, Value)>) -> Result<Vec<(String, Value)>, StoreError> {
        let open = |(key, value): (String, Value)| self.decrypt_value(&key, value).map(|value| (key, value));
        stored.into_iter().map(open).collect()
    }
}

impl Registers for EncryptedRegisters {
    fn read(&self, key: &str) -> Result<Option<Value>, StoreError> {
        self.inner.read(key)?.map(|value| self.decrypt_value(key, value)).transpose()
    }

    fn scan(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError> {
        self.decrypt_values(self.inner.scan(prefix)?)
    }

    fn peek(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError> {
        self.decrypt_values(self.inner.peek(prefix)?)
    }

    fn compare_and_set(&self, changes: &[Change]) -> Result<Compared, StoreError> {
        let write = |ring: Option<Change>| {
            let keys = self.keys.for_writing();
            let encrypted = changes.iter().map(|change| self.encrypt_change(&keys, change));
            self.inner
                .compare_and_set(&encrypted.chain(ring.map(Ok)).collect::<Result<Vec<_>, StoreError>>()?)
        };
        let creates = changes.iter().any(|change| change.expected.is_none());
        if creates { self.keys.with_ring_unchanged(&write) } else { write(None) }
    }
}

fn context(key: &str, version: Version) -> Vec<u8> {
    [&version.0.to_be_bytes()[..], key.as_bytes()].concat()
}
