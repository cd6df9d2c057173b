//! The organisation's settings: one row for each that is set, at the vnode of the user directory.
//!
//! The key of a row is `#`, 2, and the name of the setting. Its value is text, which the vnode does not interpret. A change
//! writes only its own rows, so concurrent changes of different settings do not undo each other.

use std::ops::Range;

use bytes::Bytes;

use crate::page::Row;

const PREFIX: &[u8] = b"#\x02";

/// A setting of the organisation. An empty value removes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    pub name: Bytes,
    pub value: Bytes,
}

impl Setting {
    /// Returns the key of the setting's row.
    #[must_use]
    pub fn key(&self) -> Bytes {
        [PREFIX, &self.name].concat().into()
    }

    /// Returns the keys of all settings.
    #[must_use]
    pub const fn keys() -> Range<Bytes> {
        Bytes::from_static(PREFIX)..Bytes::from_static(b"#\x03")
    }

    /// Reads a row with one of [`Self::keys`].
    #[must_use]
    pub fn of_row((key, value): &Row) -> Self {
        Self { name: key.slice(PREFIX.len().min(key.len())..), value: value.clone() }
    }
}
