//! Calls about the rows that each cell keeps for itself: its user directory, its audit log and its copy of the settings.
//!
//! The rows belong to no user, so such a call loads none, and ignores where the name that it is addressed to is at home.

use iris_types::{Format, InvalidName, UserId};

use super::audit::{AuditEntry, AuditId};
use super::directory::DIRECTORY_HOME;
use super::organisation::Setting;
use super::shard::{Shard, WordSearch};
use super::words::Words;

/// A call for one cell. It has to be addressed to [`Self::addressee`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CellCall {
    /// Reads the cell's rows of settings.
    ReadSettings,
    /// Sets or removes some of them in one commit.
    CopySettings {
        changes: Vec<Setting>,
    },
    /// Writes an entry of the audit log, or its outcome.
    Record {
        entry: AuditEntry,
    },
    /// Reads a page of the audit log, the newest entry first.
    ReadAudit {
        before: Option<AuditId>,
    },
    /// Replaces the words under which a user is in the user directory. `None` removes the user.
    List {
        user: UserId,
        words: Option<Words>,
    },
    /// Reads the first users of a shard behind `after`. The page is full unless it is the last.
    ReadUsers {
        shard: Shard,
        after: Option<UserId>,
    },
    Search {
        shard: Shard,
        search: WordSearch,
    },
}

impl CellCall {
    /// The first format in which these calls exist.
    pub const FORMAT: Format = Format(2);

    /// Returns the name whose vnode has the rows. That user need not exist.
    ///
    /// # Errors
    /// None, because the names are valid.
    pub fn addressee(&self) -> Result<UserId, InvalidName> {
        let of_shard = |shard: Shard| UserId::new(&format!("{DIRECTORY_HOME}.{}", shard.0));
        match self {
            Self::List { user, .. } => of_shard(Shard::of(user)),
            Self::ReadUsers { shard, .. } | Self::Search { shard, .. } => of_shard(*shard),
            Self::ReadSettings | Self::CopySettings { .. } | Self::Record { .. } | Self::ReadAudit { .. } => {
                UserId::new(DIRECTORY_HOME)
            }
        }
    }

    /// Returns `true` if the call changes nothing.
    #[must_use]
    pub const fn is_read(&self) -> bool {
        !matches!(self, Self::CopySettings { .. } | Self::Record { .. } | Self::List { .. })
    }

    /// Returns `false` for the calls that any edge may make.
    pub(super) const fn is_for_operators(&self) -> bool {
        !matches!(self, Self::ReadSettings | Self::ReadUsers { .. } | Self::Search { .. })
    }
}
