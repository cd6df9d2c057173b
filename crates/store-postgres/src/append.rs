//! Appends chunks to commit logs in PostgreSQL, and finds out the outcome of appends in doubt.

use std::sync::atomic::Ordering;

use bytes::Bytes;
use iris_store::{Appended, Doubt, LogEnd, Resolved, StoreError};
use iris_types::{ChunkId, LogId, Position};
use tokio_postgres::error::SqlState;
use tokio_postgres::types::Type;

use crate::check::Problem;
use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::kept::{KeptChunk, KeptLog};
use crate::logs::{CREATE, HEAD, SEAL, head, integer};
use crate::session::{Session, Values};
use crate::wait::lock;

/// Statement that appends a chunk if the log is not sealed, the position is the next one, and the database is
/// configured with a synchronous standby (unless `$5` permits a single server). Otherwise it inserts no row. The
/// condition about the standby only keeps chunks out that could not be proven.
const APPEND: &str = "
WITH head AS (
  UPDATE iris.log SET position = $2, last = $3
  WHERE log = $1 AND position = $2 - 1 AND NOT sealed
    AND ($5 OR current_setting('synchronous_standby_names') <> '')
  RETURNING 1
)
INSERT INTO iris.chunk (log, position, id, body) SELECT $1, $2, $3, $4 FROM head";

impl PostgresEngine {
    pub(crate) fn append_chunk(&self, log: LogId, kept: KeptChunk) -> Appended {
        let (at, chunk) = (kept.at, kept.chunk);
        self.kept().keep(log, kept.clone());
        let is_single = !self.0.servers.config().needs_standby();
        match self.0.writers.with_position(|session| append(session, log, &kept, is_single)) {
            Ok((true, end)) => {
                self.0.is_unsafe.store(false, Ordering::Relaxed);
                self.kept().acknowledge(log, at);
                self.kept().locate(log, at, end);
                Appended::Committed
            }
            Ok((false, _)) => self.refused(log, at, chunk),
            Err(Failure::Unsafe(problem)) => self.postpone(&problem),
            Err(failure) if failure.is(&SqlState::DISK_FULL) => Appended::InDoubt(Doubt::NoSpace),
            Err(failure) => {
                tracing::debug!(%failure, "an append to the database is in doubt");
                Appended::InDoubt(Doubt::NoAnswer)
            }
        }
    }

    /// Returns the outcome of an append for which the database inserted no row. The chunk may be in the log already,
    /// the log may be sealed, the position may be wrong, or the database may have no synchronous standby.
    fn refused(&self, log: LogId, at: Position, chunk: ChunkId) -> Appended {
        match self.outcome(log, at, chunk) {
            Ok(Resolved::Committed) => Appended::Committed,
            Ok(Resolved::Sealed(end)) => Appended::Sealed(end),
            Ok(Resolved::Open) => self.postpone(&Problem::NoStandby),
            Err(error @ (StoreError::NoSuchLog(_) | StoreError::NoSuchPosition { .. })) => {
                Appended::InDoubt(Doubt::Misuse(error.to_string()))
            }
            Err(_) => Appended::InDoubt(Doubt::NoAnswer),
        }
    }

    /// Returns the outcome of an append to a database that has become unsafe. The worker tries again after a while, and
    /// meanwhile refuses what would need space.
    fn postpone(&self, problem: &Problem) -> Appended {
        if !self.0.is_unsafe.swap(true, Ordering::Relaxed) {
            tracing::error!("sends wait until the database is safe again: {problem}");
        }
        Appended::InDoubt(Doubt::NoSpace)
    }

    /// Finds out if the append of `chunk` at position `at` has taken effect, by reading the end of the log. If the
    /// database has lost chunks of the log that it had acknowledged, first calls `restore_logs`, which seals the log.
    pub(crate) fn outcome(&self, log: LogId, at: Position, chunk: ChunkId) -> Result<Resolved, StoreError> {
        // This is read first, because another worker's `restore_logs` may seal and forget the log after its end was read.
        let acknowledged = self.kept().acknowledged(log);
        let found = self.0.writers.with(|session| head(session, HEAD, log))?;
        let found = found.ok_or(StoreError::NoSuchLog(log))?;
        if found.end == (LogEnd { last: at, chunk: Some(chunk) }) {
            self.kept().acknowledge(log, at);
            return Ok(Resolved::Committed);
        }
        if found.is_sealed {
            self.kept().forget(log);
            return Ok(Resolved::Sealed(found.end));
        }
        if found.end.last < acknowledged {
            self.restore_logs()?;
            // The log is sealed now.
            return self.outcome(log, at, chunk);
        }
        if found.end.last.next() == Some(at) {
            return Ok(Resolved::Open);
        }
        Err(StoreError::NoSuchPosition { log, position: at })
    }

    /// Checks after a fail-over that the new primary has all chunks that the database had acknowledged to this process.
    /// If some are missing, appends them again from copies in memory and seals this process's logs. Does nothing if
    /// there was no fail-over since the last check. Has to be called about once a second.
    ///
    /// # Errors
    /// The database does not answer. The next call tries again.
    pub fn compare_logs(&self) -> Result<(), StoreError> {
        let newest = self.0.servers.newest();
        let mut compared = lock(&self.0.compared);
        if *compared == newest {
            return Ok(());
        }
        let logs: Vec<(LogId, Position)> =
            self.kept().logs().map(|(log, kept)| (log, kept.acknowledged)).collect();
        for (log, acknowledged) in logs {
            let found = self.0.writers.with(|session| head(session, HEAD, log))?;
            if found.is_none_or(|found| found.end.last < acknowledged) {
                self.restore_logs()?;
                break;
            }
        }
        *compared = newest;
        Ok(())
    }

    /// Appends again, from their copies in memory, the chunks that the database has lost although it had acknowledged
    /// them. Then seals all logs to which this process appends.
    ///
    /// A database that has lost chunks may also have lost its last changes of runs and registers. Sealing the logs
    /// forces the workers to restart, so that they read the vnode directory again and replay the repaired logs.
    fn restore_logs(&self) -> Result<(), StoreError> {
        // The workers' next appends wait until this is done.
        let mut kept = self.kept();
        while let Some((log, of_log)) = kept.first_log() {
            self.0.writers.until_answered(|session, _| restore(session, log, of_log))?;
            kept.forget(log);
        }
        Ok(())
    }
}

/// Appends a chunk to a log in the database. Returns `false` if nothing was appended: the log is missing or sealed, the
/// position is not the next one, or there is no synchronous standby and `is_single` is `false`.
fn append(session: &Session, log: LogId, kept: &KeptChunk, is_single: bool) -> Result<bool, Failure> {
    let (log, chunk, bytes) = (&log.0[..], &kept.chunk.0[..], &kept.bytes[..]);
    let at = integer(kept.at.0);
    let values: Values<'_> = &[
        (&log, Type::BYTEA),
        (&at, Type::INT8),
        (&chunk, Type::BYTEA),
        (&bytes, Type::BYTEA),
        (&is_single, Type::BOOL),
    ];
    session.execute_prepared(APPEND, values, bytes.len()).map(|rows| rows == 1)
}

fn restore(session: &Session, log: LogId, kept: &KeptLog) -> Result<(), Failure> {
    let id = &log.0[..];
    // The log itself may be lost as well.
    session.execute(CREATE, &[(&id, Type::BYTEA)], 0)?;
    let found = head(session, HEAD, log)?;
    if let Some(found) = found.filter(|found| !found.is_sealed && found.end.last < kept.acknowledged) {
        let lost = kept.acknowledged.0 - found.end.last.0;
        match kept.after(found.end.last) {
            Some(chunks) => {
                for chunk in chunks {
                    append(session, log, chunk, true)?;
                }
                tracing::error!(
                    %log, lost,
                    "the database had lost chunks that it had acknowledged; they were written again"
                );
            }
            None => tracing::error!(
                %log, lost,
                "the database has lost chunks that it had acknowledged: messages are missing"
            ),
        }
    }
    head(session, SEAL, log).map(drop)
}

/// Returns a copy of a chunk to keep in memory, so that it can be appended again if the database loses it.
pub(crate) fn kept_chunk(at: Position, chunk: ChunkId, bytes: &[u8]) -> KeptChunk {
    KeptChunk { at, chunk, bytes: Bytes::copy_from_slice(bytes) }
}
