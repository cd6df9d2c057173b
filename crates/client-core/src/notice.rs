//! Notices for the application. Unlike events they need no confirmation, and later versions add kinds of them.

use std::fmt;

use iris_types::{Seq, Target, Timestamp, UserId};

use crate::QueryNumber;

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
    /// The message `number` is sent, but these other members have no copy of its key for their accounts. Occurs before its
    /// [`crate::ClientEvent::Settled`], unless both lists are empty.
    ///
    /// Those in `without_keys` read it on devices that are in use now, or get its key when another member is online.
    #[non_exhaustive]
    Reach {
        number: crate::MessageNumber,
        with: Target,
        without_keys: Vec<UserId>,
        first_keys: Vec<crate::FirstKey>,
    },
    /// These members have only an invitation key. Occurs before the answer to an [`crate::EncryptionQuery::Conversation`], if
    /// there are any.
    #[non_exhaustive]
    FirstKeys { query: crate::QueryNumber, with: Target, first_keys: Vec<crate::FirstKey> },
    /// All places in a conversation at which a user's keys have changed. The list replaces the one before. Occurs when it
    /// changes, and with each answer to [`crate::EncryptionQuery::Conversation`] unless it is empty.
    #[non_exhaustive]
    KeysChanged { with: Target, changes: Vec<KeyChange> },
    /// The setting of [`crate::ClientCore::set_strict`], as the answer to that method or to [`crate::ClientCore::ask_strict`].
    #[non_exhaustive]
    Strict { query: QueryNumber, is_on: bool },
}

/// The place of the line that says that a user's keys have changed. It stands before the first message that is later than both
/// `after` and `at`, or else at the end.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyChange {
    /// A member, a former member, or this device's own user.
    pub user: UserId,
    pub at: Timestamp,
    pub after: Seq,
}

impl KeyChange {
    #[must_use]
    pub const fn new(user: UserId, at: Timestamp, after: Seq) -> Self {
        Self { user, at, after }
    }
}

impl Notice {
    /// Returns a [`Self::KeysChanged`].
    #[must_use]
    pub const fn keys_changed(with: Target, changes: Vec<KeyChange>) -> Self {
        Self::KeysChanged { with, changes }
    }

    /// Returns a [`Self::Strict`].
    #[must_use]
    pub const fn strict(query: QueryNumber, is_on: bool) -> Self {
        Self::Strict { query, is_on }
    }

    /// Returns a [`Self::CannotRead`].
    #[must_use]
    pub const fn cannot_read(with: Target, users: Vec<UserId>, is_encrypted: bool) -> Self {
        Self::CannotRead { with, users, is_encrypted }
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Reach { without_keys, first_keys, .. } => {
                crate::reach::describe(f, without_keys, first_keys)
            }
            Self::FirstKeys { first_keys, .. } => crate::reach::describe(f, &[], first_keys),
            Self::KeysChanged { changes, .. } => {
                let mut names: Vec<&str> = changes.iter().map(|change| change.user.as_str()).collect();
                names.dedup();
                write!(
                    f,
                    "the keys of {} have changed, as they do when somebody starts over on a new device",
                    names.join(", ")
                )
            }
            Self::Strict { is_on: true, .. } => f.write_str(
                "strict checks are on: this device asks before it writes to new keys or a new group",
            ),
            Self::Strict { is_on: false, .. } => f.write_str("strict checks are off"),
            Self::CannotRead { users, .. } => {
                let names: Vec<&str> = users.iter().map(UserId::as_str).collect();
                let clients = if users.len() == 1 { "client does" } else { "clients do" };
                write!(f, "{} cannot read encrypted messages: their {clients} not encrypt", names.join(", "))
            }
        }
    }
}
