//! The messages about the regions in which users are at home.

use serde::{Deserialize, Serialize};

/// A question about the homes of at most `HOME_REQUEST_USERS_MAX` users. The reply is a [`HomeReport`] for each, as one
/// line of JSON, which warnings may follow.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HomesRequest {
    pub users: Vec<String>,
    pub change: Option<HomeChange>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HomeChange {
    MoveTo(String),
    Cancel,
}

/// The state of one user's home.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HomeReport {
    In(String),
    Moving {
        from: String,
        to: String,
        rows_copied: u64,
    },
    /// The user's region has not answered in time, or is busy. It may have made the change.
    Unknown,
    Refused(String),
}

impl std::fmt::Display for HomeReport {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::In(region) => write!(f, "in {region}"),
            Self::Moving { from, to, rows_copied } => {
                write!(f, "in {from}, moving to {to}: {rows_copied} rows copied")
            }
            Self::Unknown => f.write_str("unknown: no answer"),
            Self::Refused(reason) => write!(f, "refused: {reason}"),
        }
    }
}
