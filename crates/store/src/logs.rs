//! The `Logs` trait, through which a storage engine stores commit logs, and the types of its results.

use std::collections::BTreeSet;

use iris_types::{ChunkId, LogId, Position};

use crate::StoreError;

/// Commit logs. A log is created once, appended to by one writer, sealed once by any process, and only read afterwards.
pub trait Logs: Send + Sync {
    /// Creates an empty log that is open for appends.
    ///
    /// # Errors
    /// [`StoreError::LogExists`] if a log ever had this id.
    fn create(&self, log: LogId) -> Result<(), StoreError>;

    /// Appends one chunk durably at position `at`. The log has to be open, and `at` has to be the position after its
    /// last chunk. The first position is 1. Only one append per log may be under way at a time.
    ///
    /// An append never reports a plain failure: its outcome is either known or in doubt. After an append in doubt, the
    /// caller's next call for this log has to be [`Self::resolve`], or another append of the same chunk.
    fn append(&self, log: LogId, at: Position, chunk: ChunkId, bytes: &[u8]) -> Appended;

    /// Finds out the outcome of an append in doubt. [`Resolved::Open`] means that the outcome is still unknown: the
    /// chunk may be appended later. Then the caller has to append the same chunk again, or to seal the log.
    ///
    /// # Errors
    /// Any [`StoreError`]. The append is still in doubt.
    fn resolve(&self, log: LogId, at: Position, chunk: ChunkId) -> Result<Resolved, StoreError>;

    /// Waits until every copy that the deployment names has the committed chunk at position `at`, and everything else
    /// that the engine had made durable before this call, in any log or run. An append waits only for a quorum of the
    /// copies. This call waits for about [`iris_server_limits::COPIES_WAIT_MS_MAX`] at most, and delays no other call.
    ///
    /// # Errors
    /// [`StoreError::NoSuchLog`], [`StoreError::NoSuchPosition`] if the log ends before `at`, or any other
    /// [`StoreError`]. The caller can repeat the call.
    fn await_copies(&self, log: LogId, at: Position) -> Result<Copies, StoreError>;

    /// Seals a log, so that no process can append to it any more. Returns the position and id of its last chunk.
    /// Sealing a sealed log returns the same result. If no log has this id, an empty, sealed one is created.
    ///
    /// # Errors
    /// Any [`StoreError`]. Then it is unknown if the log is sealed. The caller can repeat the call.
    fn seal(&self, log: LogId) -> Result<LogEnd, StoreError>;

    /// Passes every chunk of a sealed log from position `from` on to `visit`, in order, and checks that none is missing
    /// or damaged. If `from` is the position after the last chunk, `visit` is not called.
    ///
    /// # Errors
    /// [`StoreError::NotSealed`], [`StoreError::NoSuchPosition`] if the chunk at `from` was deleted by [`Self::trim`],
    /// [`StoreError::Corrupt`], or the error of `visit`.
    fn replay(
        &self,
        log: LogId,
        from: Position,
        visit: &mut dyn FnMut(LogChunk<'_>) -> Result<(), StoreError>,
    ) -> Result<(), StoreError>;

    /// Allows the engine to delete the log's chunks at positions before `before`. An engine may keep some of them, for
    /// example because it deletes only whole segments. The position and id of the last chunk remain known even if all
    /// chunks are deleted.
    ///
    /// # Errors
    /// Any [`StoreError`]. Chunks from `before` on are never deleted.
    fn trim(&self, log: LogId, before: Position) -> Result<(), StoreError>;

    /// Returns all logs, including sealed ones, in any order.
    ///
    /// # Errors
    /// Any [`StoreError`].
    fn list(&self) -> Result<Vec<LogInfo>, StoreError>;

    /// Returns the ids of the logs that an operator has cut at a damaged place, which loses the chunks from there on.
    /// The default implementation, for engines whose logs cannot be cut, returns an empty set.
    ///
    /// # Errors
    /// Any [`StoreError`].
    fn cut(&self) -> Result<BTreeSet<LogId>, StoreError> {
        Ok(BTreeSet::new())
    }
}

/// Outcome of an append.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Appended {
    /// The chunk is durable.
    Committed,
    /// The chunk was not appended, and never will be, because the log is sealed. Contains the end of the log. If the
    /// log was sealed after an earlier attempt had appended this chunk, the outcome is [`Appended::Committed`] instead.
    Sealed(LogEnd),
    /// It is unknown if the chunk is or will be in the log. The caller has to find out: see [`Logs::resolve`].
    InDoubt(Doubt),
}

/// Reason for which an append is in doubt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The storage cannot take the chunk now: it has no space, the process has no file descriptor left, or the database
    /// has no synchronous standby. The caller has to append the same chunk again later.
    NoSpace,
    /// The storage did not answer in time. The caller has to call [`Logs::resolve`], or to append the same chunk again.
    NoAnswer,
    /// A write or a sync failed. The writer has to stop. The next start of the worker finds out if the chunk is in the
    /// log.
    Poisoned(String),
    /// The log does not exist, or the position is not the next one. This is a defect of the caller.
    Misuse(String),
}

/// Result of [`Logs::resolve`] for an append that was in doubt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Resolved {
    Committed,
    /// The log was sealed before the chunk was appended, so the chunk will never be in it. Contains the end of the log.
    Sealed(LogEnd),
    /// The append is still in doubt: the chunk is not in the log, but may be appended later.
    Open,
}

/// End of a sealed log: the position and id of its last chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEnd {
    /// Position of the last chunk, or 0 if the log is empty.
    pub last: Position,
    /// Id of the last chunk, or `None` if the log is empty.
    pub chunk: Option<ChunkId>,
}

/// A chunk that [`Logs::replay`] passes to its caller.
#[derive(Clone, Copy, Debug)]
pub struct LogChunk<'a> {
    pub position: Position,
    pub chunk: ChunkId,
    pub bytes: &'a [u8],
}

/// Properties of a log, as [`Logs::list`] returns them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogInfo {
    pub log: LogId,
    pub sealed: bool,
    /// Space that the log takes in the storage, in bytes.
    pub bytes: u64,
}

/// Result of [`Logs::await_copies`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Copies {
    /// Every copy that the deployment names has the data on its disk.
    Complete,
    /// A copy lacks the data. The text names the copy and the reason, for the operator.
    Incomplete(String),
}
