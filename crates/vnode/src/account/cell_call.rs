//! Calls about the rows that each cell keeps for itself: its user directory, its audit log, its copy of the settings, and
//! the state of its weights.
//!
//! The rows belong to no user, so such a call loads none, and ignores where the name that it is addressed to is at home.

use std::ops::Range;

use bytes::Bytes;
use iris_types::{ConversationId, InvalidName, UserId};

use super::audit::{AuditEntry, AuditId};
use super::directory::DIRECTORY_HOME;
use super::organisation::Setting;
use super::shard::{Shard, WordSearch};
use super::sign_on::ExternalId;
use super::weights::UserCursor;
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
    /// Reads a row. Its value is empty if there is none.
    ReadRow {
        row: CellRow,
    },
    WriteRow {
        row: CellRow,
        value: Bytes,
    },
    /// Reads the row that has the name of the user who may be connected to `id`. Its value is empty if there is none.
    ReadExternalId {
        id: ExternalId,
    },
    /// Writes that row. It needs no role, because it counts only if the account agrees.
    WriteExternalId {
        id: ExternalId,
        user: UserId,
    },
    /// Orders the first move of a new user of this cell, if the weights place the user in another one.
    Place {
        user: UserId,
    },
    /// Lists some users whose rows are in one vnode of the cell. A user who has just left may be among them.
    ScanUsers {
        from: UserCursor,
    },
    /// Asks the owner of `vnode` how many cells its configuration has.
    CountCells {
        vnode: u32,
    },
    /// Adds a user to the index of those whom `manager` manages. `None` stands for the index of all bots.
    Index {
        manager: Option<UserId>,
        user: UserId,
    },
    /// Reads the first users of such an index in one shard behind `after`. The page is full unless it is the last.
    ReadIndex {
        shard: Shard,
        manager: Option<UserId>,
        after: Option<UserId>,
    },
    /// Adds a group to the [index](crate::open_group) of those that may be open.
    IndexOpenGroup {
        group: ConversationId,
    },
    /// Reads the first groups of that index behind `after`. The page is full unless it is the last.
    ReadOpenGroups {
        after: Option<ConversationId>,
    },
}

/// A single row that a cell keeps for itself, in the table UserKeys. Its key is `&`, 1, and its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellRow {
    /// The [`super::Weights`] of the cell's region. They follow from the settings and the configuration, which workers do not know.
    Weights = 1,
    /// The progress of a rebalancing, which workers do not interpret.
    Rebalancing = 2,
}

impl CellRow {
    /// Returns a range that begins with the row's key, and has no other.
    #[must_use]
    pub fn keys(self) -> Range<Bytes> {
        Bytes::from(vec![b'&', 1, self as u8])..Bytes::from(vec![b'&', 1, self as u8 + 1])
    }
}

impl CellCall {
    /// Returns the name whose vnode has the rows. That user need not exist.
    ///
    /// # Errors
    /// None, because the names are valid.
    pub fn addressee(&self) -> Result<UserId, InvalidName> {
        let of_shard = |shard: Shard| UserId::new(&format!("{DIRECTORY_HOME}.{}", shard.0));
        match self {
            Self::List { user, .. } | Self::Index { user, .. } => of_shard(Shard::of(user)),
            Self::ReadUsers { shard, .. } | Self::Search { shard, .. } | Self::ReadIndex { shard, .. } => {
                of_shard(*shard)
            }
            _ => UserId::new(DIRECTORY_HOME),
        }
    }

    /// Returns the number of the vnode that runs the call, unless that is the vnode of [`Self::addressee`].
    #[must_use]
    pub const fn vnode(&self) -> Option<u32> {
        match self {
            Self::ScanUsers { from: UserCursor { vnode, .. } } | Self::CountCells { vnode } => Some(*vnode),
            _ => None,
        }
    }

    /// Returns `true` if the call changes nothing.
    #[must_use]
    pub const fn is_read(&self) -> bool {
        !matches!(
            self,
            Self::CopySettings { .. }
                | Self::Record { .. }
                | Self::List { .. }
                | Self::Index { .. }
                | Self::IndexOpenGroup { .. }
                | Self::WriteRow { .. }
                | Self::WriteExternalId { .. }
                | Self::Place { .. }
        )
    }

    /// Returns `false` for the calls that any edge may make.
    pub(super) const fn is_for_operators(&self) -> bool {
        !matches!(
            self,
            Self::ReadSettings
                | Self::ReadUsers { .. }
                | Self::Search { .. }
                | Self::ReadOpenGroups { .. }
                | Self::ReadExternalId { .. }
                | Self::WriteExternalId { .. }
        )
    }
}
