//! The wraps of an account, and what is known of its recovery key.
//!
//! A wrap is the recovery key, which a browser has encrypted under a password or passkey. The server cannot open it. An
//! edge gives it only to somebody who has just proved that credential, because it allows to guess a password offline.

use std::fmt;

use bytes::Bytes;

use super::state::{Account, Credential};

/// The ways in which a user gets the history back after the loss of all devices.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recovery {
    /// Grows whenever a wrap changes, or a credential is replaced or removed.
    pub version: u32,
    /// At most one for each credential.
    pub wraps: Vec<Wrap>,
    pub key: RecoveryKeyState,
    /// `true` if the user wants no wrap under the password.
    pub refuses_password: bool,
}

/// The recovery key, encrypted under one credential.
#[derive(Clone, PartialEq, Eq)]
pub struct Wrap {
    /// The credential's [`Credential::id`].
    pub credential: Bytes,
    pub bytes: Bytes,
}

/// The user's knowledge of the recovery key, as a browser has reported it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RecoveryKeyState {
    #[default]
    Unknown,
    /// The key has never been shown, so it is lost with the last wrap.
    Unwritten,
    /// The user has seen the key.
    Written,
}

/// A user's change of [`Recovery`]. A field that is `None` stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecoveryChange {
    /// The [`Recovery::version`] that the browser has seen. So of two browsers, neither overwrites a key unseen.
    pub version: u32,
    /// Wraps to store. One without bytes removes the wrap of its credential.
    pub wraps: Vec<Wrap>,
    pub key: Option<RecoveryKeyState>,
    pub refuses_password: Option<bool>,
}

impl Recovery {
    /// Returns the wrap of the credential with this [`Credential::id`].
    #[must_use]
    pub fn wrap_of(&self, credential: &[u8]) -> Option<&Bytes> {
        self.wraps.iter().find(|wrap| wrap.credential == credential).map(|wrap| &wrap.bytes)
    }

    /// Stores a wrap in the place of its credential's present one. A wrap without bytes only removes that.
    pub(super) fn put(&mut self, wrap: Wrap) {
        self.wraps.retain(|other| other.credential != wrap.credential);
        if !wrap.bytes.is_empty() {
            self.wraps.push(wrap);
            self.wraps.sort_by(|one, other| one.credential.cmp(&other.credential));
        }
    }
}

impl Credential {
    /// Returns the id of a passkey. That of the password is empty.
    #[must_use]
    pub fn id(&self) -> &[u8] {
        match self {
            Self::Password(_) | Self::DerivedPassword(_) => &[],
            Self::Passkey(passkey) => &passkey.id,
        }
    }
}

impl Account {
    /// Replaces the credentials. A wrap ends with its credential.
    pub(crate) fn set_credentials(&mut self, list: Vec<Credential>) {
        let kept: Vec<&Credential> = self.credentials.iter().filter(|one| list.contains(one)).collect();
        self.recovery.wraps.retain(|wrap| kept.iter().any(|one| one.id() == wrap.credential));
        // An account that has never used wraps keeps the layout of format 1.
        if self.recovery != Recovery::default() || list.iter().any(Credential::is_derived_password) {
            self.recovery.version = self.recovery.version.wrapping_add(1);
        }
        self.credentials = list;
    }
}

impl fmt::Debug for Wrap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Wrap(..)")
    }
}
