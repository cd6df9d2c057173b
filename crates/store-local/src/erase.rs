//! Erasure: takes the bytes of trimmed chunks and dropped runs out of the store's files.
//!
//! Without it they would stay for an unknown time: in the segment that a quiet log appends to, in reused segments, and
//! in run files that also have needed runs. Free space of the file system is not overwritten.

use std::sync::{Arc, PoisonError};

use iris_store::StoreError;

use crate::durable::lock;
use crate::engine::LocalEngine;
use crate::log::Log;

impl LocalEngine {
    /// Rewrites the run files that contain dropped runs, and lets each log continue in a blank segment with its next
    /// chunk. The next trim then removes the earlier segments, instead of reusing them. Call it once a day.
    ///
    /// Calls `pause` before each rewrite, while other writers can work, and stops early if that returns `false`.
    ///
    /// # Errors
    /// [`StoreError::NoSpace`] if the free space is below the reserve, or any other [`StoreError`].
    pub fn erase(&self, pause: &dyn Fn() -> bool) -> Result<(), StoreError> {
        let shared = &*self.shared;
        shared.health.check()?;
        let logs: Vec<Arc<Log>> =
            shared.logs.read().unwrap_or_else(PoisonError::into_inner).values().cloned().collect();
        for log in logs.iter().filter(|log| log.is_own && log.is_open()) {
            log.renew(shared).map_err(|error| shared.health.store_error(error))?;
        }
        shared.spares.remove_all(shared).map_err(|error| shared.health.store_error(error))?;
        // Later files are left to the next call, because under load there are always new dropped runs.
        let end = *lock(&shared.runs_writer);
        while pause() && shared.compact_files_before(end, &mut lock(&shared.runs_writer))? {}
        Ok(())
    }
}
