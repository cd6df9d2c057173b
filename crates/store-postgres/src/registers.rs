//! Implementation of the `Registers` trait on PostgreSQL. Each register is a row of `iris.register`.

use std::collections::BTreeMap;

use iris_server_limits::DATABASE_BATCH_BYTES;
use iris_store::{Change, Compared, Registers, StoreError, Value, Version};
use tokio_postgres::Row;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::Type;

use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::logs::{counter, integer};
use crate::session::{Session, Values, bytes_of, value};

const READ: &str = "SELECT key, version, value FROM iris.register WHERE key = ANY ($1)";

const SCAN: &str = "SELECT key, version, value FROM iris.register WHERE starts_with(key, $1) ORDER BY key";

/// Statement that sets all given registers, or sets none and returns those whose version is not the expected one. It is
/// a single statement, because a client that stops in the middle of a transaction would keep the registers locked. It
/// locks them in the order of their keys, to avoid deadlocks. After a conflict it writes to `iris.proof`, so that the
/// answer cannot come from an outdated server: see `session.rs`.
const COMPARE_AND_SET: &str = "
WITH wanted AS MATERIALIZED (
  SELECT * FROM unnest($1, $2, $3) AS wanted (key, expected, value)
), found AS MATERIALIZED (
  SELECT key, version FROM iris.register WHERE key = ANY ($1) ORDER BY key FOR UPDATE
), conflict AS MATERIALIZED (
  SELECT wanted.key, found.version FROM wanted LEFT JOIN found ON found.key = wanted.key
  WHERE found.version IS DISTINCT FROM wanted.expected
), changed AS (
  UPDATE iris.register AS register SET version = register.version + 1, value = wanted.value
  FROM wanted WHERE register.key = wanted.key AND NOT EXISTS (SELECT FROM conflict)
), made AS (
  INSERT INTO iris.register (key, version, value)
  SELECT key, 1, value FROM wanted WHERE expected IS NULL AND NOT EXISTS (SELECT FROM conflict)
), proof AS (
  UPDATE iris.proof SET writes = writes + 1
  WHERE id = pg_backend_pid() % 16 AND EXISTS (SELECT FROM conflict)
)
SELECT key, version FROM conflict";

type Conflicts = BTreeMap<String, Option<Version>>;

impl PostgresEngine {
    fn registers(&self, sql: &str, values: Values<'_>) -> Result<Vec<(String, Value)>, StoreError> {
        let rows = self
            .0
            .writers
            .until_answered(|session, _| session.query_proven(sql, values, DATABASE_BATCH_BYTES))?;
        rows.iter().map(read).collect::<Result<_, Failure>>().map_err(StoreError::from)
    }
}

pub(crate) fn read(row: &Row) -> Result<(String, Value), Failure> {
    Ok((value(row, 0)?, Value { version: Version(counter(row, 1)?), bytes: bytes_of(row, 2)? }))
}

/// Sets all registers of `changes`, or none. Returns the key and actual version of each register that does not have the
/// expected version, so the result is empty after success. `may_be_set` means that an earlier attempt ended in doubt.
/// Then it also counts as success if the registers already have the new values and versions.
fn compare_and_set(session: &Session, changes: &[Change], may_be_set: bool) -> Result<Conflicts, Failure> {
    let keys: Vec<&str> = changes.iter().map(|change| change.key.as_str()).collect();
    let expected: Vec<Option<i64>> =
        changes.iter().map(|change| change.expected.map(|version| integer(version.0))).collect();
    let bodies: Vec<&[u8]> = changes.iter().map(|change| &change.bytes[..]).collect();
    let bytes = bodies.iter().map(|body| body.len()).sum();
    let values: Values<'_> =
        &[(&keys, Type::TEXT_ARRAY), (&expected, Type::INT8_ARRAY), (&bodies, Type::BYTEA_ARRAY)];
    let rows = session.query(COMPARE_AND_SET, values, bytes)?;
    if may_be_set && !rows.is_empty() && are_set(session, changes, &keys, bytes)? {
        return Ok(Conflicts::new());
    }
    let conflict = |row: &Row| {
        let found: Option<i64> = value(row, 1)?;
        Ok((value(row, 0)?, found.map(|version| Version(version.unsigned_abs()))))
    };
    rows.iter().map(conflict).collect()
}

/// Returns `true` if every register already has the value and version that its change would give it. This shows that an
/// earlier compare-and-set, whose outcome was in doubt, has succeeded. `keys` are the keys of `changes`, and `bytes` is
/// the total size of their values, for the time limit.
fn are_set(session: &Session, changes: &[Change], keys: &[&str], bytes: usize) -> Result<bool, Failure> {
    let rows = session.query_proven(READ, &[(&keys, Type::TEXT_ARRAY)], bytes)?;
    let found = rows.iter().map(read).collect::<Result<BTreeMap<String, Value>, Failure>>()?;
    let is_set = |change: &Change| {
        found.get(&change.key) == Some(&Value { version: change.version(), bytes: change.bytes.clone() })
    };
    Ok(changes.iter().all(is_set))
}

impl Registers for PostgresEngine {
    fn read(&self, key: &str) -> Result<Option<Value>, StoreError> {
        let found = self.registers(READ, &[(&[key].as_slice(), Type::TEXT_ARRAY)])?;
        Ok(found.into_iter().next().map(|(_, value)| value))
    }

    fn scan(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError> {
        self.registers(SCAN, &[(&prefix, Type::TEXT)])
    }

    fn peek(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError> {
        let values: Values<'_> = &[(&prefix, Type::TEXT)];
        let rows = self.0.writers.read(|session| session.query(SCAN, values, 0))?;
        rows.iter().map(read).collect::<Result<_, Failure>>().map_err(StoreError::from)
    }

    fn compare_and_set(&self, changes: &[Change]) -> Result<Compared, StoreError> {
        let expected = |key: &str| changes.iter().find(|change| change.key == key)?.expected;
        // This finds a key that is changed twice. The database decides about all other conflicts.
        if let Some(conflict) = Change::conflict(changes, expected) {
            return Ok(conflict);
        }
        if changes.is_empty() {
            return Ok(Compared::Set);
        }
        let mut may_be_set = false;
        let conflicts = loop {
            let outcome = self.0.writers.until_answered(|session, is_repeated| {
                may_be_set |= is_repeated;
                compare_and_set(session, changes, may_be_set)
            });
            match outcome {
                // Another statement has set a new register in the same moment. The next attempt finds it.
                Err(failure) if failure.is(&SqlState::UNIQUE_VIOLATION) => {}
                conflicts => break conflicts?,
            }
        };
        let found = |key: &str| conflicts.get(key).copied().unwrap_or_else(|| expected(key));
        Ok(Change::conflict(changes, found).unwrap_or(Compared::Set))
    }
}
