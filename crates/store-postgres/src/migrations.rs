//! Migrations: additions to the tables of `schema.sql`, which never changes.
//!
//! A migration only adds, so that earlier versions keep working with the tables. `iris.migration` lists those that a
//! database has had. `iris.version` has the format of the data, and shuts earlier versions out once an upgrade is finished.

use std::collections::BTreeSet;

use iris_store::StoreError;
use iris_types::Format;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::Type;

use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::schema::{self, SCHEMA};
use crate::session::{Session, get, value};

/// All migrations, in the order in which they run. A released one never changes.
const MIGRATIONS: [Migration; 1] =
    [Migration { number: 1, format: Format::AUTHOR_IDS, sql: include_str!("migrations/1.sql") }];

/// One addition to the tables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Migration {
    number: i32,
    /// First format that needs the addition. Data of earlier formats are served without it.
    pub format: Format,
    sql: &'static str,
}

impl Migration {
    /// Returns the SQL with which the owner of a database applies `migrations` in one transaction.
    #[must_use]
    pub fn script(migrations: &[Self]) -> String {
        format!("BEGIN;\n{}COMMIT;\n", migrations.iter().map(Self::statements).collect::<String>())
    }

    fn statements(&self) -> String {
        format!("{}INSERT INTO iris.migration (number) VALUES ({});\n", self.sql, self.number)
    }
}

/// Returns the SQL that creates all tables of this version in an empty database.
#[must_use]
pub fn whole_schema() -> String {
    format!("{SCHEMA}\n{}", Migration::script(&MIGRATIONS))
}

impl PostgresEngine {
    /// Applies the migrations that the database lacks. Returns them instead if the role has no right to apply them.
    ///
    /// # Errors
    /// The database does not answer, or refuses a migration for another reason.
    pub fn migrate(&self) -> Result<Vec<Migration>, StoreError> {
        Ok(self.0.writers.until_answered(|session, _| migrate(session))?)
    }

    /// Returns the migrations that the database lacks.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn missing_migrations(&self) -> Result<Vec<Migration>, StoreError> {
        Ok(self.0.writers.until_answered(|session, _| missing(session))?)
    }

    /// Raises `iris.version` to `format`, which the data have reached. Never lowers it.
    ///
    /// # Errors
    /// The database does not answer.
    pub fn record_format(&self, format: Format) -> Result<(), StoreError> {
        let version = i32::from(format.0);
        let sql = "UPDATE iris.version SET version = $1 WHERE version < $1";
        self.0.writers.until_answered(|session, _| session.execute(sql, &[(&version, Type::INT4)], 0))?;
        Ok(())
    }
}

fn migrate(session: &Session) -> Result<Vec<Migration>, Failure> {
    let lacking = missing(session)?;
    if lacking.is_empty() {
        return Ok(lacking);
    }
    schema::begin_change(session)?;
    match apply_missing(session) {
        Ok(()) => session.batch("COMMIT").map(|()| Vec::new()),
        Err(failure @ Failure::Refused { .. }) => {
            session.batch("ROLLBACK")?;
            if failure.is(&SqlState::INSUFFICIENT_PRIVILEGE) { Ok(lacking) } else { Err(failure) }
        }
        Err(failure) => Err(failure),
    }
}

/// Applies the migrations that are missing now. Another server may have applied some during the wait for the lock.
fn apply_missing(session: &Session) -> Result<(), Failure> {
    missing(session)?.iter().try_for_each(|migration| session.batch(&migration.statements()))
}

/// Returns the migrations of this version that the database lacks. It may have further ones of a later version.
fn missing(session: &Session) -> Result<Vec<Migration>, Failure> {
    let exists =
        "SELECT EXISTS (SELECT FROM pg_tables WHERE schemaname = 'iris' AND tablename = 'migration')";
    if !get::<bool>(&session.query(exists, &[], 0)?, 0)? {
        return Ok(MIGRATIONS.to_vec());
    }
    let rows = session.query("SELECT number FROM iris.migration", &[], 0)?;
    let applied: BTreeSet<i32> = rows.iter().map(|row| value(row, 0)).collect::<Result<_, Failure>>()?;
    Ok(MIGRATIONS.into_iter().filter(|migration| !applied.contains(&migration.number)).collect())
}
