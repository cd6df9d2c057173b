//! The tables of the database.

use tokio_postgres::types::Type;

use crate::check::Problem;
use crate::error::Failure;
use crate::session::{Session, get};

/// SQL that creates the engine's tables in the database. Iris runs it if they are missing. If its database role may not
/// create tables, an operator has to run it.
pub const SCHEMA: &str = include_str!("schema.sql");

/// Version of the tables that this version of Iris uses.
const VERSION: i32 = 1;

/// Number of the lock under which the tables are created, so that two servers do not do it at the same time.
const CREATION_LOCK: i64 = i64::from_be_bytes(*b"iristabl");

/// Creates the tables if there are none. Returns the reason if the database cannot be used: it has the tables of
/// another version, or none and the role may not create them.
pub(crate) fn prepare(session: &Session) -> Result<Option<Problem>, Failure> {
    let found = match version(session)? {
        Some(found) => found,
        None => match create(session) {
            Err(Failure::Refused { what, .. }) => return Ok(Some(Problem::NoTables(what))),
            created => created?,
        },
    };
    Ok((found != VERSION).then_some(Problem::OtherVersion { found, wanted: VERSION }))
}

/// Returns the version of the tables, or `None` if there are none.
fn version(session: &Session) -> Result<Option<i32>, Failure> {
    // `to_regclass` would answer from a cache, which stays as it is while a transaction waits for an advisory lock.
    let exists = "SELECT EXISTS (SELECT FROM pg_tables WHERE schemaname = 'iris' AND tablename = 'version')";
    let tables = session.query(exists, &[], 0)?;
    if !get::<bool>(&tables, 0)? {
        return Ok(None);
    }
    get(&session.query("SELECT version FROM iris.version", &[], 0)?, 0).map(Some)
}

fn create(session: &Session) -> Result<i32, Failure> {
    session.batch("BEGIN")?;
    session.query("SELECT pg_advisory_xact_lock($1)::text", &[(&CREATION_LOCK, Type::INT8)], 0)?;
    // Another server may have created them meanwhile.
    if let Some(found) = version(session)? {
        session.batch("ROLLBACK")?;
        return Ok(found);
    }
    session.batch(SCHEMA)?;
    session.batch("COMMIT")?;
    Ok(VERSION)
}

/// Returns `true` if there are tables, of any version.
pub(crate) fn exists(session: &Session) -> Result<bool, Failure> {
    Ok(version(session)?.is_some())
}
