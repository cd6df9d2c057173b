//! The ways in which a rejoin ends.

use iris_server_limits::ERAS_MAX;
use iris_store::StoreError;
use iris_types::{CellId, UserId};

/// The findings of a rejoin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// Number of conversations that have lost messages which other cells have seen.
    pub conversations: u64,
    /// Number of the removals from groups that are repeated.
    pub removals: u64,
    /// Number of the users who have moved here since the backup, and whose former homes still have their rows.
    pub fetched_users: u64,
    /// Users who have moved here since the backup, and whose rows no cell has.
    pub lost_users: Vec<UserId>,
}

/// Reason for which a rejoin has ended early. It can be begun again.
#[derive(Debug, thiserror::Error)]
pub enum RejoinError {
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The [`super::Link`] has given up.
    #[error("{0}")]
    Link(String),
    #[error("region {} has given an answer that makes no sense", .0.0 + 1)]
    Nonsense(CellId),
    #[error("a core with the former data of this region still runs, and has reached region {}: stop it", .0.0 + 1)]
    FormerCoreRuns(CellId),
    #[error("regions can be restored {ERAS_MAX} times in all, and that many restores are used")]
    NoEraLeft,
}
