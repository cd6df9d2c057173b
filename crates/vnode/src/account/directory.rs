//! The user directory of format 1: one row for each account, all at one vnode of one cell. Once the upgrade is finished, a core
//! lists each of its users in a [`super::Shard`], and removes the row.
//!
//! The key of a row is `#`, 0, user. No user has that name, so the rows share the table Users. The value is the display
//! name behind its length.

use std::ops::Range;

use bytes::Bytes;
use iris_types::UserId;

use super::state::DisplayName;
use crate::Malformed;
use crate::page::Row;

/// Name whose vnode holds these rows, the settings and the audit log. Calls about them are addressed to this user, who need
/// not exist.
pub const DIRECTORY_HOME: &str = "directory";

const PREFIX: &[u8] = b"#\0";

/// A user in the directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DirectoryEntry {
    pub user: UserId,
    pub name: DisplayName,
}

impl DirectoryEntry {
    /// Returns the key of a user's row.
    #[must_use]
    pub fn key(user: &UserId) -> Bytes {
        [PREFIX, user.as_bytes()].concat().into()
    }

    /// Returns the keys of the rows behind that of `after`, or of all rows.
    #[must_use]
    pub fn keys_after(after: Option<&UserId>) -> Range<Bytes> {
        let start = after.map_or(PREFIX.to_vec(), |user| [PREFIX, user.as_bytes(), &[0]].concat());
        start.into()..Bytes::from_static(b"#\x01")
    }

    /// Reads a row.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn read((key, value): &Row) -> Result<Self, Malformed> {
        let user = key.strip_prefix(PREFIX).and_then(|name| UserId::from_bytes(name).ok());
        Ok(Self {
            user: user.ok_or(Malformed("key of the user directory"))?,
            name: DisplayName::decode(value)?,
        })
    }
}
