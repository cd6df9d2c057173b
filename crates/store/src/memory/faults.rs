//! Fault injection for the engine in memory: errors and appends in doubt that a test has asked for.

use std::collections::VecDeque;

use crate::{Doubt, StoreError};

/// Real outcome of an append that a test makes the engine report as in doubt: the chunk gets into the log now, later,
/// or not at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DoubtOutcome {
    /// The chunk is in the log immediately.
    Written,
    /// The chunk gets into the log with a delay. The first call of [`resolve`](crate::Logs::resolve) returns
    /// [`Resolved::Open`](crate::Resolved::Open), and the second finds the chunk committed. Sealing the log also
    /// commits the chunk.
    WrittenLater,
    /// The chunk gets into the log only if the caller appends it again.
    NotWritten,
}

/// A method of the engine in memory that a test can make fail, with `MemoryEngine::fail_next`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    CreateLog,
    Resolve,
    AwaitCopies,
    Seal,
    Replay,
    Trim,
    ListLogs,
    PutRuns,
    GetBlock,
    ListRuns,
    DropRuns,
    ReadRegister,
    CompareAndSet,
}

pub(super) enum AppendFault {
    Doubt { outcome: DoubtOutcome, doubt: Doubt },
    SealedBefore,
}

#[derive(Default)]
pub(super) struct Faults {
    pub(super) appends: VecDeque<AppendFault>,
    pub(super) failures: Vec<(Operation, StoreError)>,
    pub(super) is_copy_missing: bool,
}

impl Faults {
    /// Returns the error that a test has injected for `operation` with `MemoryEngine::fail_next`, or `Ok` if there is
    /// none. Each injected error is returned once.
    pub(super) fn check(&mut self, operation: Operation) -> Result<(), StoreError> {
        match self.failures.iter().position(|(planned, _)| *planned == operation) {
            Some(index) => Err(self.failures.remove(index).1),
            None => Ok(()),
        }
    }
}
