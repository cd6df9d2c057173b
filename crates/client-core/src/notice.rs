//! Notices for the application. Unlike events they need no confirmation, and later versions add kinds of them.

use std::fmt;

use iris_types::{Target, UserId};

/// News that an application can show or ignore. `Display` gives a sentence for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Notice {
    /// These users of a conversation cannot read encrypted messages, because none of their clients encrypts. Occurs when
    /// this device is about to encrypt there, once for each start and set of users.
    ///
    /// Unless `is_encrypted` is set, messages wait until these users have keys, or until
    /// [`crate::EncryptionQuery::AllowPlainText`] decides.
    #[non_exhaustive]
    CannotRead { with: Target, users: Vec<UserId>, is_encrypted: bool },
}

impl Notice {
    /// Returns a [`Self::CannotRead`].
    #[must_use]
    pub const fn cannot_read(with: Target, users: Vec<UserId>, is_encrypted: bool) -> Self {
        Self::CannotRead { with, users, is_encrypted }
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CannotRead { users, .. } => {
                let names: Vec<&str> = users.iter().map(UserId::as_str).collect();
                let clients = if users.len() == 1 { "client does" } else { "clients do" };
                write!(f, "{} cannot read encrypted messages: their {clients} not encrypt", names.join(", "))
            }
        }
    }
}
