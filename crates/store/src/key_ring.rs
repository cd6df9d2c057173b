//! The key ring: the data key with which a store writes, and during a rotation also the key before it.
//!
//! A ring with one key is stored as that key alone: see [`crate::keys`]. Two keys share one tag, so that a shortened file
//! cannot pass for a ring that lacks a key.
//!
//! # A wrapped ring with two keys, 112 bytes, all fields big-endian
//!
//! | offset | bytes | field |
//! |---|---|---|
//! | 0 | 8 | magic `IRISKEY2` |
//! | 8 | 4 | epoch of the current key |
//! | 12 | 4 | epoch of the previous key |
//! | 16 | 4 | zero |
//! | 20 | 12 | nonce, random |
//! | 32 | 80 | current and previous key, AES-256-GCM under the master key, tag behind them; bytes 0 to 20 are authenticated too |

use aws_lc_rs::aead::{Aad, Nonce};
use zeroize::Zeroizing;

use crate::keys::{DataKey, KEY_BYTES, KeyEpoch, KeyError, MasterKey, NONCE_AT, SEALED_AT};

const MAGIC: &[u8; 8] = b"IRISKEY2";
const WRAPPED_RING_BYTES: usize = 112;

/// The data keys of a store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyRing {
    /// Key with which all new data are encrypted.
    pub current: DataKey,
    /// Key that only decrypts. It is removed when the store needs nothing that was encrypted with it.
    pub previous: Option<DataKey>,
}

/// The master keys that an operator has given to a node.
#[derive(Clone, Debug)]
pub struct MasterKeys {
    pub current: MasterKey,
    /// Key that only unwraps: the ring of a store before its rotation, or that of an older backup.
    pub previous: Option<MasterKey>,
}

/// A key ring, together with its stored form and the master key that wraps it.
#[derive(Clone, Debug)]
pub struct OpenRing {
    pub ring: KeyRing,
    pub master: MasterKey,
    pub wrapped: Vec<u8>,
}

impl From<DataKey> for KeyRing {
    fn from(current: DataKey) -> Self {
        Self { current, previous: None }
    }
}

impl KeyRing {
    /// Returns the key with this epoch.
    #[must_use]
    pub fn key(&self, epoch: KeyEpoch) -> Option<&DataKey> {
        std::iter::once(&self.current).chain(&self.previous).find(|key| key.epoch() == epoch)
    }

    #[must_use]
    pub fn oldest_epoch(&self) -> KeyEpoch {
        self.previous.as_ref().unwrap_or(&self.current).epoch()
    }

    /// Encrypts the keys with the master key. `nonce` has to be random and must be used only once.
    ///
    /// # Errors
    /// [`KeyError::Cipher`].
    pub fn wrap(&self, master: &MasterKey, nonce: [u8; 12]) -> Result<Vec<u8>, KeyError> {
        let Some(previous) = &self.previous else { return Ok(self.current.wrap(master, nonce)?.to_vec()) };
        let mut wrapped = MAGIC.to_vec();
        for number in [self.current.epoch().0, previous.epoch().0, 0] {
            wrapped.extend_from_slice(&number.to_be_bytes());
        }
        let mut keys = Zeroizing::new([*self.current.bytes(), *previous.bytes()]);
        let aad = Aad::from(wrapped.as_slice());
        let tag = master
            .cipher()?
            .seal_in_place_separate_tag(Nonce::assume_unique_for_key(nonce), aad, keys.as_flattened_mut())
            .map_err(|_| KeyError::Cipher)?;
        wrapped.extend_from_slice(&nonce);
        wrapped.extend_from_slice(keys.as_flattened());
        wrapped.extend_from_slice(tag.as_ref());
        Ok(wrapped)
    }

    /// Decrypts the result of [`Self::wrap`].
    ///
    /// # Errors
    /// Any [`KeyError`].
    pub fn unwrap(wrapped: &[u8], master: &MasterKey) -> Result<Self, KeyError> {
        if wrapped.len() != WRAPPED_RING_BYTES || !wrapped.starts_with(MAGIC) {
            return DataKey::unwrap(wrapped, master).map(Self::from);
        }
        let (head, sealed) = wrapped.split_at(SEALED_AT);
        let (fields, nonce) = head.split_at(NONCE_AT);
        let nonce = Nonce::try_assume_unique_for_key(nonce).map_err(|_| KeyError::Malformed)?;
        let mut sealed = Zeroizing::new(sealed.to_vec());
        let keys = master
            .cipher()?
            .open_in_place(nonce, Aad::from(fields), sealed.as_mut_slice())
            .map_err(|_| KeyError::WrongMasterKey)?;
        let key = |number: usize| {
            let epoch = KeyEpoch::of(fields.get(MAGIC.len() + 4 * number..)?)?;
            Some(DataKey::new(*keys.get(number * KEY_BYTES..)?.first_chunk()?, epoch))
        };
        let current = key(0).ok_or(KeyError::Malformed)?;
        let previous = key(1).ok_or(KeyError::Malformed)?;
        Ok(Self { current, previous: Some(previous) })
    }
}

impl From<MasterKey> for MasterKeys {
    fn from(current: MasterKey) -> Self {
        Self { current, previous: None }
    }
}

impl MasterKeys {
    /// Decrypts a wrapped ring with whichever of the master keys fits.
    ///
    /// # Errors
    /// Any [`KeyError`].
    pub fn open(&self, wrapped: &[u8]) -> Result<OpenRing, KeyError> {
        let open = |master: &MasterKey| -> Result<OpenRing, KeyError> {
            let ring = KeyRing::unwrap(wrapped, master)?;
            Ok(OpenRing { ring, master: master.clone(), wrapped: wrapped.to_vec() })
        };
        open(&self.current).or_else(|error| self.previous.as_ref().map_or(Err(error), open))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn ring() -> KeyRing {
        let previous = Some(DataKey::new([6; 32], KeyEpoch(1)));
        KeyRing { current: DataKey::new([7; 32], KeyEpoch(2)), previous }
    }

    #[test]
    fn ring_opens_with_the_current_or_the_previous_master_key() {
        let [old, new] = [8, 9].map(|byte| MasterKey::new([byte; 32]));
        let wrapped = ring().wrap(&old, [1; 12]).unwrap();
        assert_eq!(MasterKeys::from(new.clone()).open(&wrapped).err(), Some(KeyError::WrongMasterKey));
        let open = MasterKeys { current: new, previous: Some(old.clone()) }.open(&wrapped).unwrap();
        assert_eq!((open.ring, open.master), (ring(), old));
    }

    #[test]
    fn single_key_is_stored_as_in_earlier_releases() {
        let master = MasterKey::new([9; 32]);
        let alone = ring().current.wrap(&master, [1; 12]).unwrap();
        assert_eq!(KeyRing::from(ring().current).wrap(&master, [1; 12]).unwrap(), alone);
    }

    #[test]
    fn changed_or_shortened_ring_is_refused() {
        let master = MasterKey::new([9; 32]);
        let wrapped = ring().wrap(&master, [1; 12]).unwrap();
        for at in 0..wrapped.len() {
            let mut changed = wrapped.clone();
            changed[at] ^= 3;
            assert!(KeyRing::unwrap(&changed, &master).is_err(), "byte {at}");
            assert!(KeyRing::unwrap(&wrapped[..at], &master).is_err(), "length {at}");
        }
    }
}
