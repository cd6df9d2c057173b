//! Encryption at rest, as a layer over any engine.
//!
//! All data is encrypted with AES-256-GCM. Each log, run and register has a subkey of its own (HKDF-SHA256 of the data
//! key). In logs and runs, the nonce is derived from the position of the data. The kind and position of the data are
//! authenticated, so decryption fails for data that was moved, exchanged or shortened. Names, positions, lengths and
//! register keys are not encrypted, because they contain no user names.
//!
//! # Encrypted data, big-endian
//!
//! | bytes | field |
//! |---|---|
//! | 4 | key epoch |
//! | 12 | nonce, registers and single files only; logs and runs derive it |
//! | n | ciphertext |
//! | 16 | tag |

mod cipher;
mod file;
mod key_source;
mod logs;
mod registers;
mod runs;
mod store_keys;
#[cfg(test)]
mod tests;

use std::sync::Arc;

pub use cipher::Randomness;
pub use file::{decrypt_file, encrypt_file};
use iris_types::BlockRef;
pub use store_keys::{
    PinnedRing, RING_REGISTER, ReadMasterKeys, RingStorage, RotationError, StoreKeys, WriteRing,
};

use self::key_source::KeySource;
use self::logs::EncryptedLogs;
use self::registers::EncryptedRegisters;
use self::runs::EncryptedRuns;
use crate::keys::{DataKey, KeyEpoch, KeyError};
use crate::{Engine, StoreError, Value};

/// Returns an engine that encrypts all data with one fixed key before it passes the data to `engine`.
///
/// Reading returns [`StoreError::Corrupt`] if the data was changed, or was encrypted with another key.
///
/// # Errors
/// [`KeyError::Cipher`] if the cipher refuses the key.
pub fn encrypt(engine: Engine, key: &DataKey, randomness: Randomness) -> Result<Engine, KeyError> {
    let keys = Arc::new(cipher::Keys::new(key));
    keys.check()?;
    let keys = KeySource::Fixed(keys);
    Ok(Engine {
        logs: Arc::new(EncryptedLogs::new(engine.logs, keys.clone())),
        runs: Arc::new(EncryptedRuns::new(engine.runs, keys.clone())),
        registers: Arc::new(EncryptedRegisters::new(engine.registers, keys, randomness)),
    })
}

/// An encrypted store whose keys can be rotated while it is in use.
#[derive(Clone)]
pub struct EncryptedStore {
    keys: Arc<StoreKeys>,
    logs: Arc<EncryptedLogs>,
    runs: Arc<EncryptedRuns>,
    registers: Arc<EncryptedRegisters>,
}

impl EncryptedStore {
    /// Returns a store that keeps its encrypted data in `engine`.
    #[must_use]
    pub fn new(engine: Engine, keys: StoreKeys) -> Self {
        let randomness = Arc::clone(&keys.randomness);
        let keys = Arc::new(keys);
        let source = KeySource::Rotating(Arc::clone(&keys));
        Self {
            keys,
            logs: Arc::new(EncryptedLogs::new(engine.logs, source.clone())),
            runs: Arc::new(EncryptedRuns::new(engine.runs, source.clone())),
            registers: Arc::new(EncryptedRegisters::new(engine.registers, source, randomness)),
        }
    }

    /// Returns the engine that encrypts with the current key, and decrypts with any key of the ring.
    #[must_use]
    pub fn engine(&self) -> Engine {
        Engine { logs: self.logs.clone(), runs: self.runs.clone(), registers: self.registers.clone() }
    }

    #[must_use]
    pub const fn keys(&self) -> &Arc<StoreKeys> {
        &self.keys
    }

    /// Returns the epoch of the key that decrypts a block, and with it the whole run.
    ///
    /// # Errors
    /// As [`crate::Runs::get`].
    pub fn epoch_of(&self, block: BlockRef) -> Result<KeyEpoch, StoreError> {
        self.runs.epoch_of(block)
    }

    /// Returns all registers as they were at one moment, each with the epoch of the key that decrypts it.
    ///
    /// # Errors
    /// As [`crate::Registers::scan`].
    pub fn registers_with_epochs(&self) -> Result<Vec<(String, Value, KeyEpoch)>, StoreError> {
        self.registers.with_epochs()
    }
}
