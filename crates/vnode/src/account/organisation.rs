//! The organisation's settings: one row for each that is set, at the vnode of [`super::DIRECTORY_HOME`]. The first home of that
//! name has the original, and each other cell a copy.
//!
//! The key of a row is `#`, 2, and the name of the setting. Its value is text or a key, which the vnode does not
//! interpret. A change writes only its own rows, so concurrent changes of different settings do not undo each other.

use std::fmt;
use std::ops::Range;

use bytes::Bytes;
use sha2::{Digest as _, Sha256};

use crate::page::Row;

const PREFIX: &[u8] = b"#\x02";
/// Beginning of the name of each setting that holds a [`HandleKey`].
const HANDLE_KEY: &[u8] = b"passkey_handle_key.";

/// A setting of the organisation. An empty value removes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    pub name: Bytes,
    pub value: Bytes,
}

/// Key that encrypts user names to the user handles of passkeys. It also invents the salts of names without a password.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct HandleKey(pub [u8; 32]);

impl HandleKey {
    /// Returns the setting that stores the key. Each key has its own, so edges that make one at the same time lose none.
    #[must_use]
    pub fn to_setting(self) -> Setting {
        Setting {
            name: [HANDLE_KEY, &Sha256::digest(self.0)[..8]].concat().into(),
            value: Bytes::copy_from_slice(&self.0),
        }
    }

    /// Returns the key in a setting, or `None` for any other setting.
    #[must_use]
    pub fn of_setting(setting: &Setting) -> Option<Self> {
        let key = setting.value[..].try_into().ok()?;
        setting.name.starts_with(HANDLE_KEY).then_some(Self(key))
    }
}

impl fmt::Debug for HandleKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("HandleKey(..)")
    }
}

impl Setting {
    /// Name of the setting with the number of days after which messages are removed.
    pub const RETENTION_DAYS: &str = "retention_days";

    /// Returns `true` if the setting turns the retention on or changes it.
    pub(crate) fn is_retention(&self) -> bool {
        self.name == Self::RETENTION_DAYS && !self.value.is_empty()
    }

    /// Returns the retention that this setting gives, which is `Some(None)` if it lifts it. `None` for any other setting.
    #[must_use]
    pub fn retention(&self) -> Option<Option<u32>> {
        (self.name == Self::RETENTION_DAYS).then(|| str::from_utf8(&self.value).ok()?.parse().ok())
    }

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
