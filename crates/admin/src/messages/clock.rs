//! The messages about the time by which the server destroys data.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ClockRequest {
    /// The reply is a [`ClockReport`] as JSON.
    Show,
    /// Confirms the wall clock, unless it has jumped since it showed `wall_ms`.
    Confirm { wall_ms: u64 },
    /// The reply says what a new retention will delete, and when. It is empty if none is waiting.
    RetentionCountdown,
}

/// The clock of the core that was asked.
#[derive(Debug, Serialize, Deserialize)]
pub struct ClockReport {
    pub wall_ms: u64,
    pub settled_ms: u64,
    /// Reason for which the wall clock is not trusted yet.
    pub doubt: Option<String>,
    /// Descriptions of the data that the server may delete after a confirmation.
    pub destroys: Vec<String>,
}
