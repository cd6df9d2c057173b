//! Carries out merges: reads runs, and writes the merged ones.

use iris_server_limits::MERGE_BATCH_BYTES;
use iris_store::{Engine, NewRun, StoreError};
use iris_tables::{BuiltRun, RowFate, RunMerger, Table, WrittenRun};
use iris_types::{RunName, VnodeId};
use iris_vnode::account::AuditId;

use crate::calls::blocks::{EngineBlocks, SharedCache};
use crate::calls::call::{Merge, Merged};
use crate::calls::execute::is_confirmed;

/// Carries out merges of several vnodes, and returns the result of each. A read error fails only its own merge. A write
/// error fails all of them, and the new runs written so far are deleted.
pub(crate) fn merge_all(
    merges: Vec<Merge>,
    engine: &Engine,
    cache: &SharedCache,
) -> Result<Vec<Merged>, StoreError> {
    let mut output = Output { engine, waiting: Vec::new(), bytes: 0, named: Vec::new() };
    let merged = merges.into_iter().map(|work| merge_runs(work, cache, &mut output));
    let merged = merged.collect::<Result<Vec<Merged>, _>>().and_then(|merged| {
        output.write()?;
        Ok(merged)
    });
    if merged.is_err() {
        output.drop_runs(&output.named);
    }
    merged
}

fn merge_runs(work: Merge, cache: &SharedCache, output: &mut Output<'_>) -> Result<Merged, StoreError> {
    let Merge { vnode, runs, plan, mut names, cached_run_bytes_max, stream_ends, today, redaction } = work;
    // A large merge would evict blocks from the cache that are read often.
    let is_small = plan.bytes <= cached_run_bytes_max;
    let blocks = EngineBlocks { runs: output.engine.runs.as_ref(), cache: is_small.then_some(cache) };
    let mut keep = |key: &[u8], value: &[u8]| match (plan.table, &redaction) {
        (Table::Pending, _) if is_confirmed(key, &stream_ends) => RowFate::Drop,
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

/// Buffer that collects the new runs of several merges and writes them together, because creating and syncing a file
/// costs more than most merges. It is written whenever it reaches `MERGE_BATCH_BYTES`, which bounds its memory.
struct Output<'a> {
    engine: &'a Engine,
    waiting: Vec<NewRun>,
    /// Size in bytes of all runs in `waiting`, which are not written yet.
    bytes: u64,
    /// Names of all runs that may have been written. They are deleted if the merges fail.
    named: Vec<RunName>,
}

impl Output<'_> {
    fn add(&mut self, vnode: VnodeId, run: BuiltRun) -> Result<(), StoreError> {
        self.bytes += run.meta.bytes;
        self.waiting.push(NewRun { vnode, name: run.meta.name, blocks: run.blocks });
        if self.bytes >= MERGE_BATCH_BYTES { self.write() } else { Ok(()) }
    }

    fn write(&mut self) -> Result<(), StoreError> {
        let runs = std::mem::take(&mut self.waiting);
        self.bytes = 0;
        self.named.extend(runs.iter().map(|run| run.name));
        if runs.is_empty() { Ok(()) } else { self.engine.runs.put(runs) }
    }

    /// Discards the new runs `parts` of a merge that failed, whether they are still buffered or already written.
    fn discard(&mut self, parts: &[RunName]) {
        self.waiting.retain(|run| !parts.contains(&run.name));
        self.drop_runs(parts);
    }

    fn drop_runs(&self, names: &[RunName]) {
        if !names.is_empty() {
            // If this fails, the next start drops them, because no manifest names them.
            let _ = self.engine.runs.drop_runs(names);
        }
    }
}
