//! The roles of accounts.

/// Rights of a user in the organisation. A greater role has all rights of a smaller one. No role opens a conversation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    #[default]
    Standard,
    /// Manages all users except owners.
    Administrator,
    Owner,
}

/// Error for a text that names no [`Role`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a role is owner, administrator or standard")]
pub struct InvalidRole;

impl Role {
    /// Returns the name in commands and in the HTTP API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Standard => "standard",
            Self::Administrator => "administrator",
            Self::Owner => "owner",
        }
    }
}

impl std::str::FromStr for Role {
    type Err = InvalidRole;

    fn from_str(text: &str) -> Result<Self, InvalidRole> {
        let all = [Self::Standard, Self::Administrator, Self::Owner];
        all.into_iter().find(|role| role.name() == text).ok_or(InvalidRole)
    }
}
