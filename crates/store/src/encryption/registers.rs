//! Encryption of registers. Version and key of the register are authenticated. The nonce is random and stored before
//! the ciphertext: it cannot be derived from the version, because a compare-and-set with an unknown outcome may be
//! repeated with the same version and another value.

use std::sync::Arc;

use bytes::Bytes;

use super::Randomness;
use super::cipher::{EPOCH_BYTES, Keys, Kind, NONCE_BYTES};
use crate::{Change, Compared, Registers, StoreError, Value, Version};

pub(super) struct EncryptedRegisters {
    inner: Arc<dyn Registers>,
    keys: Arc<Keys>,
    randomness: Randomness,
}

impl EncryptedRegisters {
    pub(super) fn new(inner: Arc<dyn Registers>, keys: Arc<Keys>, randomness: Randomness) -> Self {
        Self { inner, keys, randomness }
    }

    fn encrypt_change(&self, change: &Change) -> Result<Change, StoreError> {
        let mut nonce = [0; NONCE_BYTES];
        (self.randomness)(&mut nonce);
        let subkey = self.keys.subkey(Kind::Register, change.key.as_bytes())?;
        let mut out = Vec::new();
        subkey.encrypt(nonce, &context(&change.key, change.version()), &nonce, &change.bytes, &mut out)?;
        Ok(Change { key: change.key.clone(), expected: change.expected, bytes: Bytes::from(out) })
    }

    fn decrypt_value(&self, key: &str, value: Value) -> Result<Value, StoreError> {
        let what = || format!("register {key:?}: cannot be decrypted with the data key");
        let mut encrypted = Vec::from(value.bytes);
        let nonce = encrypted.get(EPOCH_BYTES..EPOCH_BYTES + NONCE_BYTES).and_then(|at| at.try_into().ok());
        let nonce: [u8; NONCE_BYTES] = nonce.ok_or_else(|| StoreError::Corrupt { what: what() })?;
        let subkey = self.keys.subkey(Kind::Register, key.as_bytes())?;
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
        let encrypted =
            changes.iter().map(|change| self.encrypt_change(change)).collect::<Result<Vec<_>, _>>()?;
        self.inner.compare_and_set(&encrypted)
    }
}

fn context(key: &str, version: Version) -> Vec<u8> {
    [&version.0.to_be_bytes()[..], key.as_bytes()].concat()
}
