//! Implementation of the `Runs` trait on PostgreSQL. Each run is a row of `iris.run`, and each block a row of
//! `iris.block`.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_server_limits::DATABASE_BATCH_BYTES;
use iris_store::{NewRun, RunInfo, Runs, StoreError};
use iris_types::{BlockRef, RunName, VnodeId};
use tokio_postgres::Row;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::Type;

use crate::engine::PostgresEngine;
use crate::error::Failure;
use crate::logs::{counter, id_of, integer};
use crate::session::{Session, Values, bytes_of, value};

const ADD_RUNS: &str = "
INSERT INTO iris.run (name, vnode, blocks, bytes) SELECT * FROM unnest($1, $2, $3, $4)";

const ADD_BLOCKS: &str = "
INSERT INTO iris.block (run, number, place, body) SELECT * FROM unnest($1, $2, $3, $4)";

const BLOCKS: &str = "
SELECT wanted.at, block.place, block.body
FROM unnest($1, $2) WITH ORDINALITY AS wanted (run, number, at)
JOIN iris.block ON block.run = wanted.run AND block.number = wanted.number";

const EXISTING: &str = "SELECT name FROM iris.run WHERE name = ANY ($1)";

const LIST: &str = "SELECT name, vnode, blocks, bytes FROM iris.run";

const DROP: &str = "
WITH dropped AS (DELETE FROM iris.run WHERE name = ANY ($1))
DELETE FROM iris.block WHERE run = ANY ($1)";

/// Maximum number of runs that are dropped with one statement. A run has up to 512 blocks, and deleting takes time for
/// each.
const RUNS_PER_DROP: usize = 16;

impl PostgresEngine {
    /// Returns those of the run names in `names` for which the database has a run.
    fn existing(&self, names: &[&[u8]]) -> Result<BTreeSet<[u8; 16]>, StoreError> {
        let names: &[(&(dyn tokio_postgres::types::ToSql + Sync), Type)] = &[(&names, Type::BYTEA_ARRAY)];
        let rows = self.0.writers.until_answered(|session, _| session.query_proven(EXISTING, names, 0))?;
        rows.iter().map(|row| id_of(value(row, 0)?)).collect::<Result<_, Failure>>().map_err(StoreError::from)
    }

    /// Reads blocks with one statement, and returns them by their index in `blocks`. Leaves out a block that does not
    /// exist, or whose stored offset or length is not the requested one.
    fn read_blocks(&self, blocks: &[BlockRef]) -> Result<BTreeMap<usize, Bytes>, Failure> {
        let runs: Vec<&[u8]> = blocks.iter().map(|at| &at.run.0[..]).collect();
        let numbers: Vec<i64> = blocks.iter().map(|at| i64::from(at.number)).collect();
        let values: Values<'_> = &[(&runs, Type::BYTEA_ARRAY), (&numbers, Type::INT8_ARRAY)];
        let rows = self
            .0
            .readers
            .until_answered(|session, _| session.query(BLOCKS, values, DATABASE_BATCH_BYTES))?;
        let mut found = BTreeMap::new();
        for row in &rows {
            // The ordinality begins with 1.
            let index = usize::try_from(counter(row, 0)?).unwrap_or_default().wrapping_sub(1);
            let (place, body) = (counter(row, 1)?, bytes_of(row, 2)?);
            if blocks.get(index).is_some_and(|at| (at.offset, at.length as usize) == (place, body.len())) {
                found.insert(index, body);
            }
        }
        Ok(found)
    }

    fn get_batch(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let mut found = match self.read_blocks(blocks) {
            Ok(found) => found,
            Err(failure) => return vec![Err(failure.into()); blocks.len()],
        };
        let missing = blocks.iter().enumerate().filter(|(index, _)| !found.contains_key(index));
        let missing: Vec<&[u8]> = missing.map(|(_, at)| &at.run.0[..]).collect();
        // An answer without a row may come from a server that is the primary no more. So this asks again, with proof.
        let existing = if missing.is_empty() { Ok(BTreeSet::new()) } else { self.existing(&missing) };
        let get = |(index, at): (usize, &BlockRef)| match (found.remove(&index), &existing) {
            (Some(body), _) => Ok(body),
            (None, Err(error)) => Err(error.clone()),
            (None, Ok(existing)) if !existing.contains(&at.run.0) => Err(StoreError::NoSuchRun(at.run)),
            (None, Ok(_)) => {
                let what = format!("run {} has no block {} at this place", at.run, at.number);
                Err(StoreError::Corrupt { what })
            }
        };
        blocks.iter().enumerate().map(get).collect()
    }
}

/// Reads the name, the vnode, the number of blocks and the size of a run from the first columns of `row`.
pub(crate) fn info(row: &Row) -> Result<RunInfo, Failure> {
    let vnode: i32 = value(row, 1)?;
    Ok(RunInfo {
        name: RunName(id_of(value(row, 0)?)?),
        vnode: VnodeId(u16::try_from(vnode).map_err(|error| Failure::Malformed(error.to_string()))?),
        blocks: u32::try_from(counter(row, 2)?).unwrap_or(u32::MAX),
        bytes: counter(row, 3)?,
    })
}

/// Writes runs in one transaction, so that all of them exist afterwards, or none.
fn write(session: &Session, runs: &[NewRun]) -> Result<(), Failure> {
    session.batch("BEGIN")?;
    let names: Vec<&[u8]> = runs.iter().map(|run| &run.name.0[..]).collect();
    let vnodes: Vec<i32> = runs.iter().map(|run| i32::from(run.vnode.0)).collect();
    let blocks: Vec<i64> = runs.iter().map(|run| run.blocks.len() as i64).collect();
    let bytes: Vec<i64> =
        runs.iter().map(|run| run.blocks.iter().map(|block| block.len() as i64).sum()).collect();
    let values: Values<'_> = &[
        (&names, Type::BYTEA_ARRAY),
        (&vnodes, Type::INT4_ARRAY),
        (&blocks, Type::INT8_ARRAY),
        (&bytes, Type::INT8_ARRAY),
    ];
    session.execute_prepared(ADD_RUNS, values, 0)?;
    let mut rest: &[(BlockRef, &Bytes)] =
        &runs.iter().flat_map(|run| run.places().zip(&run.blocks)).collect::<Vec<_>>();
    while !rest.is_empty() {
        let (batch, others) = rest.split_at(batch_length(rest.iter().map(|(at, _)| at)));
        write_blocks(session, batch)?;
        rest = others;
    }
    session.batch("COMMIT")
}

fn write_blocks(session: &Session, blocks: &[(BlockRef, &Bytes)]) -> Result<(), Failure> {
    let runs: Vec<&[u8]> = blocks.iter().map(|(at, _)| &at.run.0[..]).collect();
    let numbers: Vec<i64> = blocks.iter().map(|(at, _)| i64::from(at.number)).collect();
    let places: Vec<i64> = blocks.iter().map(|(at, _)| integer(at.offset)).collect();
    let bodies: Vec<&[u8]> = blocks.iter().map(|(_, body)| &body[..]).collect();
    let values: Values<'_> = &[
        (&runs, Type::BYTEA_ARRAY),
        (&numbers, Type::INT8_ARRAY),
        (&places, Type::INT8_ARRAY),
        (&bodies, Type::BYTEA_ARRAY),
    ];
    session.execute_prepared(ADD_BLOCKS, values, bodies.iter().map(|body| body.len()).sum()).map(drop)
}

/// Returns how many blocks from the start of `blocks` fit into one statement, which is limited to
/// `DATABASE_BATCH_BYTES`. The result is at least 1.
fn batch_length<'a>(blocks: impl Iterator<Item = &'a BlockRef>) -> usize {
    let mut bytes = 0;
    let fits = |at: &&BlockRef| {
        bytes += at.length as usize;
        bytes <= DATABASE_BATCH_BYTES
    };
    blocks.take_while(fits).count().max(1)
}

impl Runs for PostgresEngine {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        let mut names = BTreeSet::new();
        if let Some(twice) = runs.iter().find(|run| !names.insert(run.name)) {
            return Err(StoreError::RunExists(twice.name));
        }
        let mut may_exist = false;
        let written = self.0.writers.until_answered(|session, is_repeated| {
            may_exist = is_repeated;
            if runs.is_empty() { Ok(()) } else { write(session, &runs) }
        });
        match written {
            Err(failure) if failure.is(&SqlState::UNIQUE_VIOLATION) => {
                let names: Vec<&[u8]> = runs.iter().map(|run| &run.name.0[..]).collect();
                let existing = self.existing(&names)?;
                // If all of them exist, an earlier attempt of this call has written them.
                let is_written = may_exist && existing.len() == runs.len();
                match runs.iter().find(|run| existing.contains(&run.name.0)) {
                    Some(run) if !is_written => Err(StoreError::RunExists(run.name)),
                    _ => Ok(()),
                }
            }
            written => Ok(written?),
        }
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        let (mut rest, mut results) = (blocks, Vec::with_capacity(blocks.len()));
        while !rest.is_empty() {
            let (batch, others) = rest.split_at(batch_length(rest.iter()));
            results.extend(self.get_batch(batch));
            rest = others;
        }
        results
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        let rows = self.0.writers.until_answered(|session, _| session.query_proven(LIST, &[], 0))?;
        rows.iter().map(info).collect::<Result<_, Failure>>().map_err(StoreError::from)
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        for names in names.chunks(RUNS_PER_DROP) {
            let names: Vec<&[u8]> = names.iter().map(|name| &name.0[..]).collect();
            let values: Values<'_> = &[(&names, Type::BYTEA_ARRAY)];
            self.0
                .writers
                .until_answered(|session, _| session.execute(DROP, values, DATABASE_BATCH_BYTES))?;
        }
        Ok(())
    }
}
