//! The options of a conversion, and the reports of its progress.

use iris_store::Change;
use iris_store::encryption::Randomness;
use iris_store::keys::DataKey;
use iris_types::{RunName, Timestamp};

use crate::kinds::MovedKind;

/// Keys and settings for a conversion.
pub struct Options<'a> {
    pub old_key: &'a DataKey,
    pub new_key: &'a DataKey,
    /// Contents of the files that hold `new_key`.
    pub wrapped_key: &'a [u8],
    pub files: iris_store_local::Config,
    /// Further registers that the new store begins with.
    pub registers: &'a [Change],
    pub randomness: Randomness,
    pub now: Timestamp,
    pub report: &'a dyn Fn(Progress),
}

/// A run that the operator has given up, by moving its file to the quarantine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostRun {
    pub name: RunName,
    pub rows: u64,
    /// Name of its rows for the operator, in the plural.
    pub contents: &'static str,
}

/// An event of a conversion that its operator should know of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// Messages of a kind that is reserved today get another one.
    KindMoved(MovedKind),
    /// The conversion goes on without a run.
    RunLost(LostRun),
    /// The rows of `done` of the `all` vnodes are converted.
    Vnodes { done: usize, all: usize },
    /// The new store is complete, and was read again.
    Checked { messages: u64, rows: u64 },
}
