//! Reads a database for a backup, while servers use it.
//!
//! Runs never change, so most of them are read without a transaction. Only the logs, the registers and the newest runs need
//! a snapshot, which has to be short: it keeps PostgreSQL from reusing the space of deleted chunks.

use iris_server_limits::DATABASE_BATCH_BYTES;
use iris_store::{Item, LogEnd, NewRun, RunInfo, StoreError};
use iris_types::{ChunkId, LogId, Position};
use tokio_postgres::Row;
use tokio_postgres::types::Type;

use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::logs::{counter, id_of, integer};
use crate::monitor::TAKEN_OVER;
use crate::servers::Primary;
use crate::session::{Values, bytes_of, value};
use crate::{registers, runs};

/// Query for the fields of each [`StoredRun`].
const RUNS: &str = "
SELECT name, vnode, blocks, bytes, coalesce((
  SELECT substring(body FROM octet_length(body) - 7) FROM iris.block WHERE block.run = run.name AND number = 0
), '') FROM iris.run";

const BLOCKS: &str = "SELECT body FROM iris.block WHERE run = $1 AND number >= $2 ORDER BY number LIMIT 256";

const REGISTERS: &str = "SELECT key, version, value FROM iris.register";

const LOGS: &str = "SELECT log, position, last, sealed FROM iris.log";

/// Query for the chunks after position `$2` of the log `$1`, and then those of further logs, until they have `$3` bytes.
const CHUNKS: &str = "
SELECT log, position, id, body FROM (
  SELECT *, sum(octet_length(body)) OVER (ORDER BY log, position) - octet_length(body) AS before FROM (
    SELECT * FROM iris.chunk WHERE (log, position) > ($1, $2) ORDER BY log, position LIMIT 1024
  ) AS next
) AS counted WHERE before < $3 ORDER BY log, position";

/// A run in the database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredRun {
    pub info: RunInfo,
    /// The last bytes of its first block. They differ if a run with the same name was encrypted with another key, as after
    /// an import.
    pub fingerprint: Vec<u8>,
}

/// A connection with which one backup is read. Dropping it ends its snapshot.
pub struct BackupReader {
    engine: PostgresEngine,
    primary: Primary,
}

impl PostgresEngine {
    /// Returns a reader with a connection of its own, so that a backup takes none from the workers.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn backup_reader(&self) -> Result<BackupReader, StoreError> {
        Ok(BackupReader { engine: self.clone(), primary: self.0.servers.take().map_err(Failure::from)? })
    }
}

impl BackupReader {
    /// Returns all runs.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn runs(&self) -> Result<Vec<StoredRun>, StoreError> {
        let read = |row: &Row| Ok(StoredRun { info: runs::info(row)?, fingerprint: value(row, 4)? });
        Ok(self.query(RUNS, &[])?.iter().map(read).collect::<Result<_, Failure>>()?)
    }

    /// Reads a run. Returns `None` if it lacks a block. Outside the snapshot, that means that it has been dropped.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn read_run(&self, run: &RunInfo) -> Result<Option<NewRun>, StoreError> {
        let name = &run.name.0[..];
        let mut blocks = Vec::new();
        while blocks.len() < run.blocks as usize {
            let first = integer(blocks.len() as u64);
            let rows = self.query(BLOCKS, &[(&name, Type::BYTEA), (&first, Type::INT8)])?;
            if rows.is_empty() {
                break;
            }
            blocks.extend(rows.iter().map(|row| bytes_of(row, 0)).collect::<Result<Vec<_>, _>>()?);
        }
        let bytes: u64 = blocks.iter().map(|block| block.len() as u64).sum();
        let is_whole = (blocks.len(), bytes) == (run.blocks as usize, run.bytes);
        Ok(is_whole.then_some(NewRun { vnode: run.vnode, name: run.name, blocks }))
    }

    /// Makes all further reads see the database at one moment, which is not before this call.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn begin_snapshot(&self) -> Result<(), StoreError> {
        Ok(self.primary.session().batch("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")?)
    }

    /// Passes all registers, logs and chunks to `visit`.
    ///
    /// # Errors
    /// The database does not answer, or `visit` has failed.
    pub fn visit_items<E: From<StoreError>>(
        &self,
        mut visit: impl FnMut(Item) -> Result<(), E>,
    ) -> Result<(), E> {
        for row in self.query(REGISTERS, &[])? {
            let (key, value) = registers::read(&row).map_err(StoreError::from)?;
            visit(Item::Register { key, value })?;
        }
        for row in self.query(LOGS, &[])? {
            visit(log_of(&row).map_err(StoreError::from)?)?;
        }
        let bytes_max = integer(DATABASE_BATCH_BYTES as u64);
        let mut after: (Vec<u8>, i64) = (Vec::new(), 0);
        loop {
            let values: Values<'_> =
                &[(&after.0, Type::BYTEA), (&after.1, Type::INT8), (&bytes_max, Type::INT8)];
            let rows = self.query(CHUNKS, values)?;
            let Some(last) = rows.last() else { return Ok(()) }; // An empty page follows the last chunk.
            after = value(last, 0).and_then(|log| Ok((log, value(last, 1)?))).map_err(StoreError::from)?;
            for row in &rows {
                visit(chunk_of(row).map_err(StoreError::from)?)?;
            }
        }
    }

    /// Ends the snapshot, and proves with a write that it came from the real primary.
    ///
    /// # Errors
    /// There is no proof, so the backup may lack data that were acknowledged before it began.
    pub fn finish(self) -> Result<(), StoreError> {
        self.primary.session().batch("COMMIT")?;
        self.engine.0.writers.with(|session| session.query_proven("SELECT 1", &[], 0))?;
        if !self.engine.0.servers.is_current(&self.primary) {
            return Err(Failure::InDoubt(TAKEN_OVER.to_owned()).into());
        }
        Ok(())
    }

    fn query(&self, sql: &str, values: Values<'_>) -> Result<Vec<Row>, StoreError> {
        Ok(self.primary.session().query(sql, values, DATABASE_BATCH_BYTES)?)
    }
}

fn log_of(row: &Row) -> Result<Item, Failure> {
    let chunk = value::<Option<Vec<u8>>>(row, 2)?.map(id_of).transpose()?.map(ChunkId);
    let end = LogEnd { last: Position(counter(row, 1)?), chunk };
    Ok(Item::Log { log: LogId(id_of(value(row, 0)?)?), end, is_sealed: value(row, 3)? })
}

fn chunk_of(row: &Row) -> Result<Item, Failure> {
    Ok(Item::Chunk {
        log: LogId(id_of(value(row, 0)?)?),
        position: Position(counter(row, 1)?),
        chunk: ChunkId(id_of(value(row, 2)?)?),
        bytes: bytes_of(row, 3)?,
    })
}
