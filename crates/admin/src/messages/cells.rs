//! The messages about the weights of cells, and about rebalancing.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum CellsRequest {
    /// The reply is a [`CellReport`] for each cell, as JSON.
    Show,
    SetWeight {
        cell: String,
        weight: u32,
    },
    Rebalance {
        region: String,
        users_per_second: u32,
    },
    Cancel {
        region: String,
    },
    /// The reply is the name of the cell of `region` in which `user` belongs.
    Choose {
        region: String,
        user: String,
    },
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CellReport {
    pub cell: String,
    pub region: String,
    /// `None` if no cell of the region has been given a weight.
    pub weight: Option<u32>,
    pub rebalancing: RebalancingState,
}

/// The state of the last rebalancing in one cell. The numbers count the users who leave it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RebalancingState {
    None,
    /// The cell does not answer.
    Unknown,
    Running {
        percent: u32,
        moved: u64,
        moving: usize,
    },
    Finished {
        moved: u64,
        refused: u64,
    },
    Cancelled {
        moved: u64,
    },
}

impl std::fmt::Display for RebalancingState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::None => Ok(()),
            Self::Unknown => f.write_str("no answer"),
            Self::Running { percent, moved, moving } => {
                write!(f, "{percent} % looked at, {moved} moved away, {moving} moving")
            }
            Self::Finished { moved, refused: 0 } => write!(f, "finished, {moved} moved away"),
            Self::Finished { moved, refused } => {
                write!(f, "finished, {moved} moved away, {refused} cannot move: the cell's log names them")
            }
            Self::Cancelled { moved } => write!(f, "cancelled, {moved} moved away"),
        }
    }
}
