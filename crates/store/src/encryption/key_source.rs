//! Chooses the data key for each piece that the layer of encryption writes or reads.

use std::sync::Arc;

use super::cipher::Keys;
use super::store_keys::StoreKeys;
use crate::keys::KeyEpoch;
use crate::{Change, Compared, StoreError};

/// The data keys of an encrypting engine.
#[derive(Clone)]
pub(super) enum KeySource {
    /// One key that never changes.
    Fixed(Arc<Keys>),
    Rotating(Arc<StoreKeys>),
}

impl KeySource {
    pub(super) fn for_writing(&self) -> Arc<Keys> {
        match self {
            Self::Fixed(keys) => Arc::clone(keys),
            Self::Rotating(keys) => keys.for_writing(),
        }
    }

    /// Returns the key whose epoch `encrypted` names. If there is none, returns the current key. That key refuses the
    /// piece, so a damaged or removed epoch is reported like any other damage.
    pub(super) fn for_reading(&self, encrypted: &[u8]) -> Result<Arc<Keys>, StoreError> {
        let named = match (self, KeyEpoch::of(encrypted)) {
            (Self::Rotating(keys), Some(epoch)) => keys.for_reading(epoch)?,
            _ => None,
        };
        Ok(named.unwrap_or_else(|| self.for_writing()))
    }

    /// Calls `write` as [`StoreKeys::with_ring_unchanged`] does.
    pub(super) fn with_ring_unchanged(
        &self,
        write: &dyn Fn(Option<Change>) -> Result<Compared, StoreError>,
    ) -> Result<Compared, StoreError> {
        match self {
            Self::Fixed(_) => write(None),
            Self::Rotating(keys) => keys.with_ring_unchanged(write),
        }
    }
}
