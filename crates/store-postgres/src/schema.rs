//! Creates the engine's tables in PostgreSQL, and checks their schema version.

use iris_types::Format;
use tokio_postgres::types::Type;

use crate::check::Problem;
use crate::error::Failure;
use crate::session::{Session, get};

/// SQL that creates the engine's tables in the database. Iris runs it if they are missing. If its database role may not
/// create tables, an operator has to run it.
pub const SCHEMA: &str = include_str!("schema.sql");

/// Number in `iris.version` of new tables. It rises with the format of the data (`migrations.rs`).
const FIRST_VERSION: i32 = 1;

/// Key of the PostgreSQL advisory lock that is held while the tables are created or migrated, so that two Iris
/// processes do not do so at the same time.
const CREATION_LOCK: i64 = i64::from_be_bytes(*b"iristabl");

/// Creates the engine's tables if they are missing. Returns `None` if the database is ready for use. Returns a problem
/// if the tables are for a newer format, or if PostgreSQL refuses to create them.
pub(crate) fn prepare(session: &Session) -> Result<Option<Problem>, Failure> {
    let found = match version(session)? {
        Some(found) => found,
        None => match create(session) {
            Err(Failure::Refused { what, .. }) => return Ok(Some(Problem::NoTables(what))),
            created => created?,
        },
    };
    let wanted = i32::from(Format::NEWEST.0);
    Ok((!(FIRST_VERSION..=wanted).contains(&found)).then_some(Problem::OtherVersion { found, wanted }))
}

/// Returns the schema version that is stored in the database, or `None` if the tables of Iris do not exist.
fn version(session: &Session) -> Result<Option<i32>, Failure> {
    // `to_regclass` would answer from a cache, which stays as it is while a transaction waits for an advisory lock.
    let exists = "SELECT EXISTS (SELECT FROM pg_tables WHERE schemaname = 'iris' AND tablename = 'version')";
    let tables = session.query(exists, &[], 0)?;
    if !get::<bool>(&tables, 0)? {
        return Ok(None);
    }
    get(&session.query("SELECT version FROM iris.version", &[], 0)?, 0).map(Some)
}

/// Begins a transaction that changes the tables, and waits until no other process has one.
pub(crate) fn begin_change(session: &Session) -> Result<(), Failure> {
    session.batch("BEGIN")?;
    session.query("SELECT pg_advisory_xact_lock($1)::text", &[(&CREATION_LOCK, Type::INT8)], 0)?;
    Ok(())
}

fn create(session: &Session) -> Result<i32, Failure> {
    begin_change(session)?;
    // Another server may have created them meanwhile.
    if let Some(found) = version(session)? {
        session.batch("ROLLBACK")?;
        return Ok(found);
    }
    session.batch(SCHEMA)?;
    session.batch("COMMIT")?;
    Ok(FIRST_VERSION)
}

/// Returns `true` if the database has the tables of Iris, in any schema version.
pub(crate) fn exists(session: &Session) -> Result<bool, Failure> {
    Ok(version(session)?.is_some())
}
