//! The notices about members who have no user key.

use std::fmt;

use iris_types::{Target, UserId};

use crate::{MessageNumber, Notice, QueryNumber};

/// A member who has not signed in yet, and for whom messages are encrypted to an invitation key. Whoever has invited the
/// member or runs the server may be able to read them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FirstKey {
    pub user: UserId,
    /// `true` if the server says that it has the key's secret. Nothing proves the opposite.
    pub is_held_by_server: bool,
}

impl FirstKey {
    #[must_use]
    pub const fn new(user: UserId, is_held_by_server: bool) -> Self {
        Self { user, is_held_by_server }
    }
}

impl Notice {
    /// Returns a [`Self::Reach`].
    #[must_use]
    pub const fn reach(
        number: MessageNumber,
        with: Target,
        without_keys: Vec<UserId>,
        first_keys: Vec<FirstKey>,
    ) -> Self {
        Self::Reach { number, with, without_keys, first_keys }
    }

    /// Returns a [`Self::FirstKeys`].
    #[must_use]
    pub const fn first_keys(query: QueryNumber, with: Target, first_keys: Vec<FirstKey>) -> Self {
        Self::FirstKeys { query, with, first_keys }
    }
}

/// Writes a sentence for each kind of member that there is.
pub(crate) fn describe(
    f: &mut fmt::Formatter<'_>,
    without_keys: &[UserId],
    first_keys: &[FirstKey],
) -> fmt::Result {
    if !first_keys.is_empty() {
        let names: Vec<&str> = first_keys.iter().map(|key| key.user.as_str()).collect();
        let end = if without_keys.is_empty() { "" } else { "; " };
        write!(
            f,
            "until the first sign-in of {}, whoever has invited them or runs the server may be able to read this{end}",
            names.join(", ")
        )?;
    }
    if !without_keys.is_empty() {
        let names: Vec<&str> = without_keys.iter().map(UserId::as_str).collect();
        write!(f, "{} may be able to read this only once another member is online", names.join(", "))?;
    }
    Ok(())
}
