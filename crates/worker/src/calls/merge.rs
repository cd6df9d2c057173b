//! Carries out merges: reads runs, and writes the merged ones.

use iris_store::{Engine, StoreError};
use iris_tables::{RowFate, RunMerger, RunSet, Table, WrittenRun};
use iris_types::{Offset, RunName};
use iris_vnode::account::AuditId;
use iris_vnode::rows;

use crate::calls::blocks::{EngineBlocks, SharedCache};
use crate::calls::call::{Merge, Merged};
use crate::calls::execute::is_confirmed;
use crate::calls::run_writer::RunWriter;

/// Carries out merges of several vnodes, and returns the result of each. A read error fails only its own merge. A write
/// error fails all of them, and the new runs written so far are deleted.
pub(crate) fn merge_all(
    merges: Vec<Merge>,
    engine: &Engine,
    cache: &SharedCache,
) -> Result<Vec<Merged>, StoreError> {
    RunWriter::run(engine, |output| {
        merges.into_iter().map(|work| merge_runs(work, engine, cache, output)).collect()
    })
}

fn merge_runs(
    work: Merge,
    engine: &Engine,
    cache: &SharedCache,
    output: &mut RunWriter<'_>,
) -> Result<Merged, StoreError> {
    let Merge { vnode, runs, plan, mut names, cached_run_bytes_max, stream_ends, today, redaction } = work;
    // A large merge would evict blocks from the cache that are read often.
    let is_small = plan.bytes <= cached_run_bytes_max;
    let blocks = EngineBlocks { runs: engine.runs.as_ref(), cache: is_small.then_some(cache) };
    // The users' rows are among those blocks.
    let cached = EngineBlocks { runs: engine.runs.as_ref(), cache: Some(cache) };
    let mut trimmed = TrimmedOffsets { runs: &runs, blocks: cached, user: Vec::new(), offset: Offset::ZERO };
    let mut keep = |key: &[u8], value: &[u8]| match (plan.table, &redaction) {
        (Table::Pending, _) if is_confirmed(key, &stream_ends) => RowFate::Drop,
        (Table::Inbox, _) if trimmed.covers(key) => RowFate::Drop,
        (Table::Users, _) if AuditId::is_expired(key, today.get()) => RowFate::Drop,
        (table, Some(redaction)) => {
            redaction.rewrite(table, key, value).map_or(RowFate::Keep, RowFate::Replace)
        }
        (_, None) => RowFate::Keep,
    };
    let mut parts = Vec::new();
    let mut merger = match RunMerger::open(&runs, &plan, &blocks) {
        Ok(merger) => merger,
        Err(error) => return Ok(Err(error)),
    };
    loop {
        match merger.next_part(&mut || names.run(), &mut keep) {
            Ok(Some(part)) => {
                parts.push(WrittenRun::from(&part));
                cache.insert_run(&part, cached_run_bytes_max);
                output.add(vnode, part)?;
            }
            Ok(None) => return Ok(Ok(parts)),
            Err(error) => {
                let names: Vec<RunName> = parts.iter().map(|part| part.meta().name).collect();
                output.discard(&names);
                return Ok(Err(error));
            }
        }
    }
}

/// The trimmed-to offsets of the users of a vnode, as its runs have them. Nothing reads the inbox entries up to there any more,
/// also not after a crash, because these runs are published.
struct TrimmedOffsets<'a> {
    runs: &'a RunSet,
    blocks: EngineBlocks<'a>,
    /// The user who was looked up last. A merge meets the entries of a user together.
    user: Vec<u8>,
    offset: Offset,
}

impl TrimmedOffsets<'_> {
    /// Returns `true` if the inbox entry with this key is trimmed.
    fn covers(&mut self, key: &[u8]) -> bool {
        // A row with a damaged key is left for the repair.
        let Some((user, offset)) = rows::split_inbox_key(key) else { return false };
        if self.user != user {
            user.clone_into(&mut self.user);
            // If the offset cannot be read, the entries stay until they expire.
            let value = self.runs.get(Table::Users, &rows::trimmed_key(user), &self.blocks).ok().flatten();
            self.offset = value.and_then(|value| rows::read_offset(value).ok()).unwrap_or_default();
        }
        offset <= self.offset
    }
}
