//! Fills an empty database from a backup.
//!
//! Runs come first, and may take hours. Logs and registers follow in one transaction, so no server ever finds a part of the
//! data. Until then a log with a fixed id shows that the runs are those of a restore, which may be repeated.

use std::sync::Arc;

use iris_store::{Item, StoreError};
use iris_types::LogId;
use tokio_postgres::types::Type;

use crate::config::Config;
use crate::engine::PostgresEngine;
use crate::error::{Failure, OpenError};
use crate::logs::{CREATE, integer};
use crate::pool::Pool;
use crate::schema;
use crate::servers::Servers;
use crate::session::{Session, Values, get};

/// Id of the log that exists while a restore is unfinished.
const UNFINISHED: LogId = LogId(*b"restore underway");

/// Query for `true` if the database has no data, or only those of the unfinished restore `$1`.
const MAY_RESTORE: &str = "
SELECT NOT EXISTS (SELECT FROM iris.register) AND NOT EXISTS (SELECT FROM iris.log WHERE log <> $1)
  AND (EXISTS (SELECT FROM iris.log) OR NOT EXISTS (SELECT FROM iris.run))";

const ADD_REGISTER: &str = "INSERT INTO iris.register (key, version, value) VALUES ($1, $2, $3)";

const ADD_LOG: &str = "INSERT INTO iris.log (log, position, last, sealed) VALUES ($1, $2, $3, $4)";

const ADD_CHUNK: &str = "INSERT INTO iris.chunk (log, position, id, body) VALUES ($1, $2, $3, $4)";

impl PostgresEngine {
    /// Returns `true` if a restore would replace nothing: the database is empty, or has only an unfinished restore.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn may_restore(&self) -> Result<bool, StoreError> {
        let values: Values<'_> = &[(&&UNFINISHED.0[..], Type::BYTEA)];
        Ok(self
            .0
            .writers
            .until_answered(|session, _| get(&session.query_proven(MAY_RESTORE, values, 0)?, 0))?)
    }

    /// Returns `true` if a database has no tables, or nothing that a restore would replace. Creates nothing.
    ///
    /// # Errors
    /// Any [`OpenError`].
    pub fn has_no_data(config: Config) -> Result<bool, OpenError> {
        let servers = Arc::new(Servers::new(config)?);
        servers.fill(1)?;
        let values: Values<'_> = &[(&&UNFINISHED.0[..], Type::BYTEA)];
        Ok(Pool::new(servers, 1).until_answered(|session, _| {
            if !schema::exists(session)? {
                return Ok(true);
            }
            match session.query(MAY_RESTORE, values, 0) {
                // Opening the database says what is wrong with its tables.
                Err(failure @ Failure::Refused { .. }) if !failure.may_pass() => Ok(false),
                rows => get(&rows?, 0),
            }
        })?)
    }

    /// Marks the database as that of an unfinished restore. The caller then writes the runs.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn begin_restore(&self) -> Result<(), StoreError> {
        let values: Values<'_> = &[(&&UNFINISHED.0[..], Type::BYTEA)];
        self.0.writers.until_answered(|session, _| session.execute(CREATE, values, 0))?;
        Ok(())
    }

    /// Stores the registers, logs and chunks in `items`, and removes the mark, all in one transaction.
    ///
    /// # Errors
    /// The database does not answer, so it is unknown if the restore is finished.
    pub fn finish_restore(&self, items: &[Item]) -> Result<(), StoreError> {
        Ok(self.0.writers.with(|session| {
            session.batch("BEGIN")?;
            session.execute(
                "DELETE FROM iris.log WHERE log = $1",
                &[(&&UNFINISHED.0[..], Type::BYTEA)],
                0,
            )?;
            items.iter().try_for_each(|item| add(session, item).map(drop))?;
            session.batch("COMMIT")
        })?)
    }
}

fn add(session: &Session, item: &Item) -> Result<u64, Failure> {
    match item {
        Item::Register { key, value } => session.execute_prepared(
            ADD_REGISTER,
            &[(key, Type::TEXT), (&integer(value.version.0), Type::INT8), (&&value.bytes[..], Type::BYTEA)],
            value.bytes.len(),
        ),
        Item::Log { log, end, is_sealed } => session.execute_prepared(
            ADD_LOG,
            &[
                (&&log.0[..], Type::BYTEA),
                (&integer(end.last.0), Type::INT8),
                (&end.chunk.as_ref().map(|chunk| &chunk.0[..]), Type::BYTEA),
                (is_sealed, Type::BOOL),
            ],
            0,
        ),
        Item::Chunk { log, position, chunk, bytes } => session.execute_prepared(
            ADD_CHUNK,
            &[
                (&&log.0[..], Type::BYTEA),
                (&integer(position.0), Type::INT8),
                (&&chunk.0[..], Type::BYTEA),
                (&&bytes[..], Type::BYTEA),
            ],
            bytes.len(),
        ),
    }
}
