//! Derives a separate key (a *subkey*) for each log, run, register and file from the data key, and encrypts with it.
//! The callers (`logs.rs`, `runs.rs`, `registers.rs`, `file.rs`) supply nonces and authenticated data.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use aws_lc_rs::aead::{AES_256_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use aws_lc_rs::hkdf::{HKDF_SHA256, KeyType, Prk, Salt};
use iris_types::{LogId, RunName};
use zeroize::Zeroize as _;

use crate::StoreError;
use crate::keys::{DataKey, KEY_BYTES, KeyEpoch, KeyError};

pub(super) const EPOCH_BYTES: usize = 4;
pub(super) const NONCE_BYTES: usize = 12;
pub(super) const TAG_BYTES: usize = 16;

/// A function that fills a buffer with random bytes, for nonces and new keys. The bytes come from the operating system,
/// or from a seeded generator in the simulator.
pub type Randomness = Arc<dyn Fn(&mut [u8]) + Send + Sync>;

/// Kind of encrypted data. The number of a kind never changes, because subkeys are derived from it and it is
/// authenticated with the data: with another number, stored data could not be decrypted.
#[derive(Clone, Copy)]
pub(super) enum Kind {
    Log = 1,
    Run = 2,
    Register = 3,
    File = 4,
}

/// One data key, from which the subkeys of logs, runs and registers are derived.
pub(super) struct Keys {
    secret: Prk,
    epoch: KeyEpoch,
    logs: Subkeys,
    runs: Subkeys,
}

/// AES-256-GCM cipher for one log, run, register or file. Its key is derived from the data key.
pub(super) struct Subkey {
    cipher: LessSafeKey,
    epoch: KeyEpoch,
    kind: Kind,
}

/// A cache of the ciphers of recently used logs or runs, by id. It saves deriving their keys from the data key again,
/// which costs as much as decrypting a few kilobytes.
type Subkeys = Mutex<BTreeMap<[u8; 16], Arc<Subkey>>>;

/// Maximum number of ciphers that a `Subkeys` cache holds. A full cache is emptied. Each cipher takes about 600 bytes.
const SUBKEYS_MAX: usize = iris_server_limits::CIPHERS_MAX;

struct KeyLength;

impl KeyType for KeyLength {
    fn len(&self) -> usize {
        KEY_BYTES
    }
}

impl Keys {
    pub(super) fn new(key: &DataKey) -> Self {
        let salt = Salt::new(HKDF_SHA256, b"iris at rest 1");
        Self {
            secret: salt.extract(key.bytes()),
            epoch: key.epoch(),
            logs: Subkeys::default(),
            runs: Subkeys::default(),
        }
    }

    pub(super) const fn epoch(&self) -> KeyEpoch {
        self.epoch
    }

    pub(super) fn check(&self) -> Result<(), KeyError> {
        self.subkey(Kind::Log, &[]).map(drop).map_err(|_| KeyError::Cipher)
    }

    /// Derives the cipher for one log, run, register or file from the data key. `id` is the id of the log, the name of
    /// the run or file, or the key of the register.
    pub(super) fn subkey(&self, kind: Kind, id: &[u8]) -> Result<Subkey, StoreError> {
        let mut bytes = [0; KEY_BYTES];
        let info: [&[u8]; 2] = [&[kind as u8], id];
        let derived = self.secret.expand(&info, KeyLength).and_then(|okm| okm.fill(&mut bytes));
        let cipher = derived.and_then(|()| UnboundKey::new(&AES_256_GCM, &bytes)).map(LessSafeKey::new);
        bytes.zeroize();
        let cipher = cipher.map_err(|_| StoreError::Io("the cipher refused a derived key".to_owned()))?;
        Ok(Subkey { cipher, epoch: self.epoch, kind })
    }

    pub(super) fn of_log(&self, log: LogId) -> Result<Arc<Subkey>, StoreError> {
        self.cached(&self.logs, Kind::Log, log.0)
    }

    pub(super) fn of_run(&self, run: RunName) -> Result<Arc<Subkey>, StoreError> {
        self.cached(&self.runs, Kind::Run, run.0)
    }

    /// Returns the cipher for the log or run with this id. Derives and caches the cipher if it is not in the cache.
    fn cached(&self, cache: &Subkeys, kind: Kind, id: [u8; 16]) -> Result<Arc<Subkey>, StoreError> {
        let lock = || cache.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(subkey) = lock().get(&id) {
            return Ok(Arc::clone(subkey));
        }
        // Not under the lock: all reads would wait for a merge that loses its processor here.
        let subkey = Arc::new(self.subkey(kind, &id)?);
        let mut ready = lock();
        let evicted = (ready.len() >= SUBKEYS_MAX).then(|| std::mem::take(&mut *ready));
        ready.insert(id, Arc::clone(&subkey));
        drop((ready, evicted));
        Ok(subkey)
    }
}

impl Subkey {
    /// Encrypts `plain`. Appends to `out` the number of the data key (`KeyEpoch`), the unencrypted bytes `prefix`, the
    /// ciphertext and the authentication tag.
    ///
    /// `context` identifies where the data is stored, for example by log and position. It is authenticated but not
    /// stored, so the caller has to pass the same bytes to [`Self::decrypt`].
    pub(super) fn encrypt(
        &self,
        nonce: [u8; NONCE_BYTES],
        context: &[u8],
        prefix: &[u8],
        plain: &[u8],
        out: &mut Vec<u8>,
    ) -> Result<(), StoreError> {
        out.reserve(EPOCH_BYTES + prefix.len() + plain.len() + TAG_BYTES);
        out.extend_from_slice(&self.epoch.0.to_be_bytes());
        out.extend_from_slice(prefix);
        let body = out.len();
        out.extend_from_slice(plain);
        let aad = Aad::from(self.authenticated(context));
        let nonce = Nonce::assume_unique_for_key(nonce);
        let encrypted = out
            .get_mut(body..)
            .ok_or(())
            .and_then(|text| self.cipher.seal_in_place_separate_tag(nonce, aad, text).map_err(|_| ()));
        let tag = encrypted.map_err(|()| StoreError::Io("the cipher refused to encrypt".to_owned()))?;
        out.extend_from_slice(tag.as_ref());
        Ok(())
    }

    /// Decrypts the result of [`Self::encrypt`] in place, and returns the plaintext. `prefix_bytes` is the length of
    /// the `prefix` that was passed to `encrypt`. Returns `None` if the data was changed, or was encrypted with another
    /// key or another `context`.
    pub(super) fn decrypt<'a>(
        &self,
        nonce: [u8; NONCE_BYTES],
        context: &[u8],
        prefix_bytes: usize,
        encrypted: &'a mut [u8],
    ) -> Option<&'a [u8]> {
        let (epoch, rest) = encrypted.split_at_mut_checked(EPOCH_BYTES)?;
        if *epoch != self.epoch.0.to_be_bytes() {
            return None;
        }
        let (_, body) = rest.split_at_mut_checked(prefix_bytes)?;
        let aad = Aad::from(self.authenticated(context));
        let decrypted = self.cipher.open_in_place(Nonce::assume_unique_for_key(nonce), aad, body);
        decrypted.ok().map(|plain| &*plain)
    }

    /// Returns the additional authenticated data for AES-GCM: the kind of data, the number of the data key, and
    /// `context`, which identifies where the data is stored. Only the last field of a context may vary in length, so
    /// two different contexts never give the same bytes.
    fn authenticated(&self, context: &[u8]) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(1 + EPOCH_BYTES + context.len());
        bytes.push(self.kind as u8);
        bytes.extend_from_slice(&self.epoch.0.to_be_bytes());
        bytes.extend_from_slice(context);
        bytes
    }
}
