//! Writes the new runs of a flush or of merges to the engine, in parts.

use iris_server_limits::MERGE_BATCH_BYTES;
use iris_store::{Engine, NewRun, StoreError};
use iris_tables::BuiltRun;
use iris_types::{RunName, VnodeId};

/// Buffer that collects new runs and writes them together, because creating and syncing a file
/// costs more than most merges. It is written whenever it reaches `MERGE_BATCH_BYTES`, which bounds its memory.
pub(super) struct RunWriter<'a> {
    engine: &'a Engine,
    waiting: Vec<NewRun>,
    /// Size in bytes of all runs in `waiting`, which are not written yet.
    bytes: u64,
    /// Names of all runs that may have been written. They are deleted if the work fails.
    named: Vec<RunName>,
}

impl RunWriter<'_> {
    /// Runs `work`, and writes the runs that it adds. After an error it deletes them, as far as the engine lets it.
    pub(super) fn run<T>(
        engine: &Engine,
        work: impl FnOnce(&mut RunWriter<'_>) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        let mut writer = RunWriter { engine, waiting: Vec::new(), bytes: 0, named: Vec::new() };
        let result = work(&mut writer).and_then(|done| writer.write().map(|()| done));
        if result.is_err() {
            writer.drop_runs(&writer.named);
        }
        result
    }

    pub(super) fn add(&mut self, vnode: VnodeId, run: BuiltRun) -> Result<(), StoreError> {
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
    pub(super) fn discard(&mut self, parts: &[RunName]) {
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
