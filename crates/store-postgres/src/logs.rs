//! Implementation of the `Logs` trait on PostgreSQL. Each log is a row of `iris.log`, and each chunk a row of
//! `iris.chunk`.

use iris_server_limits::DATABASE_BATCH_BYTES;
use iris_store::{Appended, Copies, LogChunk, LogEnd, LogInfo, Logs, Resolved, StoreError};
use iris_types::{ChunkId, LogId, Position};
use tokio_postgres::Row;
use tokio_postgres::types::Type;

use crate::append::kept_chunk;
use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::session::{Session, Values, bytes_of, value};

pub(crate) const CREATE: &str =
    "INSERT INTO iris.log (log, position, sealed) VALUES ($1, 0, false) ON CONFLICT DO NOTHING";

/// Statement that returns a log's last position, the id of its last chunk, and its `sealed` flag. It is an update,
/// because only a real primary can complete a write, so the answer cannot be outdated: see `session.rs`.
pub(crate) const HEAD: &str =
    "UPDATE iris.log SET reads = reads + 1 WHERE log = $1 RETURNING position, last, sealed";

/// Statement that seals the log `$1`, and returns its last position, the id of its last chunk, and its `sealed` flag.
/// It waits for an append that is under way, and creates the log if it does not exist.
pub(crate) const SEAL: &str = "
INSERT INTO iris.log (log, position, sealed) VALUES ($1, 0, true)
ON CONFLICT (log) DO UPDATE SET sealed = true
RETURNING position, last, sealed";

const CHUNKS: &str = "
SELECT position, id, body FROM iris.chunk WHERE log = $1 AND position >= $2 ORDER BY position LIMIT $3";

/// Statement that deletes at most `$3` of a log's oldest chunks before position `$2`. Deleting many at once would delay
/// appends.
const TRIM: &str = "
DELETE FROM iris.chunk WHERE log = $1 AND position = ANY (ARRAY (
  SELECT position FROM iris.chunk WHERE log = $1 AND position < $2 ORDER BY position LIMIT $3
))";

const LIST: &str = "
SELECT head.log, head.sealed,
  (SELECT coalesce(sum(octet_length(body)), 0)::int8 FROM iris.chunk WHERE chunk.log = head.log)
FROM iris.log AS head";

/// Maximum number of chunks that a replay reads with one statement.
const CHUNKS_PER_READ: i64 = 8;
/// Maximum number of chunks that a trim deletes with one statement.
const CHUNKS_PER_TRIM: i64 = 64;

/// A log's row in the table `iris.log`: the position and id of the log's last chunk, and its `sealed` flag.
pub(crate) struct Head {
    pub(crate) end: LogEnd,
    pub(crate) is_sealed: bool,
}

/// Runs `sql`, which is [`HEAD`] or [`SEAL`], and returns the log's end and its `sealed` flag. Returns `None` if the
/// log does not exist.
pub(crate) fn head(session: &Session, sql: &str, log: LogId) -> Result<Option<Head>, Failure> {
    let id = &log.0[..];
    let rows = session.query(sql, &[(&id, Type::BYTEA)], 0)?;
    let read = |row: &Row| {
        let chunk = value::<Option<Vec<u8>>>(row, 1)?.map(id_of).transpose()?.map(ChunkId);
        let end = LogEnd { last: Position(counter(row, 0)?), chunk };
        Ok(Head { end, is_sealed: value(row, 2)? })
    };
    rows.first().map(read).transpose()
}

/// Converts a number to PostgreSQL's `int8`, which is signed. A number that is too large becomes -1, which matches no
/// stored number.
pub(crate) fn integer(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(-1)
}

/// Reads an `int8` column of a row as an unsigned number. A negative value is an error.
pub(crate) fn counter(row: &Row, column: usize) -> Result<u64, Failure> {
    let number: i64 = value(row, column)?;
    u64::try_from(number).map_err(|_| Failure::Malformed(format!("the number {number}")))
}

/// Converts the stored id of a log, chunk or run to an array. Any length other than 16 bytes is an error.
pub(crate) fn id_of(bytes: Vec<u8>) -> Result<[u8; 16], Failure> {
    <[u8; 16]>::try_from(bytes).map_err(|bytes| Failure::Malformed(format!("an id of {} bytes", bytes.len())))
}

impl Logs for PostgresEngine {
    fn create(&self, log: LogId) -> Result<(), StoreError> {
        let id = &log.0[..];
        let is_created = self.0.writers.until_answered(|session, is_repeated| {
            let is_created = session.execute(CREATE, &[(&id, Type::BYTEA)], 0)? == 1;
            if is_created || !is_repeated {
                return Ok(is_created);
            }
            // The earlier attempt may have created it. Nobody else uses this id, or appends to the log.
            let found = head(session, HEAD, log)?;
            Ok(found.is_some_and(|found| !found.is_sealed && found.end.last == Position::ZERO))
        })?;
        if is_created { Ok(()) } else { Err(StoreError::LogExists(log)) }
    }

    fn append(&self, log: LogId, at: Position, chunk: ChunkId, bytes: &[u8]) -> Appended {
        self.append_chunk(log, kept_chunk(at, chunk, bytes))
    }

    fn resolve(&self, log: LogId, at: Position, chunk: ChunkId) -> Result<Resolved, StoreError> {
        self.outcome(log, at, chunk)
    }

    fn await_copies(&self, log: LogId, at: Position) -> Result<Copies, StoreError> {
        self.await_standbys(log, at)
    }

    fn seal(&self, log: LogId) -> Result<LogEnd, StoreError> {
        let sealed = self.0.writers.until_answered(|session, _| {
            head(session, SEAL, log)?.ok_or_else(|| Failure::Malformed("a seal without an answer".to_owned()))
        })?;
        self.kept().forget(log);
        Ok(sealed.end)
    }

    fn replay(
        &self,
        log: LogId,
        from: Position,
        visit: &mut dyn FnMut(LogChunk<'_>) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        let found = self.0.writers.until_answered(|session, _| head(session, HEAD, log))?;
        let found = found.ok_or(StoreError::NoSuchLog(log))?;
        if !found.is_sealed {
            return Err(StoreError::NotSealed(log));
        }
        let missing = StoreError::NoSuchPosition { log, position: from };
        if from == Position::ZERO || from.0 > found.end.last.0 + 1 {
            return Err(missing);
        }
        let (id, mut next) = (&log.0[..], from);
        while next <= found.end.last {
            let start = integer(next.0);
            let values: Values<'_> =
                &[(&id, Type::BYTEA), (&start, Type::INT8), (&CHUNKS_PER_READ, Type::INT8)];
            let rows = self
                .0
                .writers
                .until_answered(|session, _| session.query(CHUNKS, values, DATABASE_BATCH_BYTES))?;
            if rows.is_empty() {
                return Err(missing);
            }
            for row in &rows {
                let chunk = ChunkId(id_of(value(row, 1)?)?);
                let is_last = next == found.end.last;
                if counter(row, 0)? != next.0 || is_last && Some(chunk) != found.end.chunk {
                    let what = format!("log {log} lacks position {next}");
                    return Err(if next == from { missing } else { StoreError::Corrupt { what } });
                }
                visit(LogChunk { position: next, chunk, bytes: &bytes_of(row, 2)? })?;
                next = Position(next.0 + 1);
            }
        }
        Ok(())
    }

    fn trim(&self, log: LogId, before: Position) -> Result<(), StoreError> {
        let (id, before) = (&log.0[..], integer(before.0));
        let values: Values<'_> = &[(&id, Type::BYTEA), (&before, Type::INT8), (&CHUNKS_PER_TRIM, Type::INT8)];
        let mut has_trimmed = false;
        loop {
            let deleted = self
                .0
                .writers
                .until_answered(|session, _| session.execute(TRIM, values, DATABASE_BATCH_BYTES))?;
            if deleted == 0 && !has_trimmed {
                let found = self.0.writers.until_answered(|session, _| head(session, HEAD, log))?;
                return found.map(drop).ok_or(StoreError::NoSuchLog(log));
            }
            if deleted < CHUNKS_PER_TRIM.unsigned_abs() {
                return Ok(());
            }
            has_trimmed = true;
        }
    }

    fn list(&self) -> Result<Vec<LogInfo>, StoreError> {
        let rows = self.0.writers.until_answered(|session, _| session.query_proven(LIST, &[], 0))?;
        let info = |row: &Row| {
            let log = LogId(id_of(value(row, 0)?)?);
            Ok(LogInfo { log, sealed: value(row, 1)?, bytes: counter(row, 2)? })
        };
        rows.iter().map(info).collect::<Result<_, Failure>>().map_err(StoreError::from)
    }
}
