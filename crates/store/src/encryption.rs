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
mod logs;
mod registers;
mod runs;

use std::sync::Arc;

pub use file::{decrypt_file, encrypt_file};

use crate::Engine;
use crate::keys::{DataKey, KeyError};

/// A function that fills a buffer with random bytes, for the nonces of encrypted registers. The bytes come from the
/// operating system, or from a seeded generator in the simulator.
pub type Randomness = Arc<dyn Fn(&mut [u8]) + Send + Sync>;

/// Returns an engine that encrypts all data before it passes the data to `engine`.
///
/// Reading returns [`StoreError::Corrupt`](crate::StoreError::Corrupt) if the data was changed, or was encrypted with
/// another key.
///
/// # Errors
/// [`KeyError::Cipher`] if the cipher refuses the key.
pub fn encrypt(engine: Engine, key: &DataKey, randomness: Randomness) -> Result<Engine, KeyError> {
    let keys = Arc::new(cipher::Keys::new(key));
    keys.check()?;
    Ok(Engine {
        logs: Arc::new(logs::EncryptedLogs::new(engine.logs, Arc::clone(&keys))),
        runs: Arc::new(runs::EncryptedRuns::new(engine.runs, Arc::clone(&keys))),
        registers: Arc::new(registers::EncryptedRegisters::new(engine.registers, keys, randomness)),
    })
}
