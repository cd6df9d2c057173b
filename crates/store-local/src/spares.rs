//! Spare segments: files that are prepared in advance or reused, so that a log can begin a new segment without delay.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use crate::durable::{self, lock};
use crate::engine::Shared;
use crate::segment;
use crate::{DiskError, DiskFile};

/// The pool of spare segments: unused files that later become segments of logs. Each has the size
/// `Config::segment_bytes`.
#[derive(Default)]
pub(crate) struct Spares {
    names: Mutex<Vec<String>>,
    next: AtomicU64,
}

/// Permission for a new log segment to use the reserve: the free space that a running server leaves on the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReserveUse {
    /// The segment must not use the disk's reserve. This applies when an append fills a segment, and to spare segments.
    Forbidden,
    /// The segment may use the disk's reserve. This applies to the first segment of a new log: a starting server needs
    /// a new log before it can delete older ones, so a full disk would otherwise stay full.
    Allowed,
}

/// An unused segment file that `Spares::take` has opened, and that the caller adds to a log. `blocks` is its size in
/// log blocks.
pub(crate) struct Spare {
    pub(crate) name: String,
    pub(crate) file: Arc<dyn DiskFile>,
    pub(crate) blocks: u32,
}

impl Spares {
    /// Returns an empty segment of at least `blocks` blocks. Takes a spare one if it is large enough, and writes a new
    /// one otherwise. Fails with `NoSpace` if the disk is full, or if only the reserve is left and `reserve` forbids
    /// its use.
    pub(crate) fn take(&self, shared: &Shared, blocks: u32, reserve: ReserveUse) -> Result<Spare, DiskError> {
        let standard = segment::blocks_of(shared.config.segment_bytes);
        if blocks <= standard {
            let mut names = lock(&self.names);
            if let Some(name) = names.last() {
                // The name is removed from the list only after the file was opened, so that an error here does not lose
                // the segment.
                let file = shared.disk.open(name)?;
                let name = names.pop().unwrap_or_default();
                return Ok(Spare { name, file, blocks: standard });
            }
        }
        self.write(shared, blocks.max(standard), reserve)
    }

    /// Writes a spare segment if there is none. Returns `true` if it has written one.
    pub(crate) fn prepare(&self, shared: &Shared) -> Result<bool, DiskError> {
        if !lock(&self.names).is_empty() {
            return Ok(false);
        }
        let spare =
            self.write(shared, segment::blocks_of(shared.config.segment_bytes), ReserveUse::Forbidden)?;
        lock(&self.names).push(spare.name);
        Ok(true)
    }

    /// Renames the trimmed or unused segment file `name`, which has `blocks` blocks, to a spare segment. Removes the
    /// file instead if there are enough spare segments, or if it does not have the configured segment size.
    pub(crate) fn recycle(&self, shared: &Shared, name: &str, blocks: u32) -> Result<(), DiskError> {
        let mut names = lock(&self.names);
        let standard = segment::blocks_of(shared.config.segment_bytes);
        if blocks != standard || names.len() >= shared.config.spares_max {
            return durable::remove(&*shared.disk, name);
        }
        let spare = self.name();
        shared.disk.rename(name, &spare)?;
        names.push(spare);
        Ok(())
    }

    /// Removes all spare segments, because a reused one still has the chunks of its former log.
    pub(crate) fn remove_all(&self, shared: &Shared) -> Result<(), DiskError> {
        let names = std::mem::take(&mut *lock(&self.names));
        names.iter().try_for_each(|name| durable::remove(&*shared.disk, name))
    }

    /// Writes a blank segment of `blocks` blocks, which does not enter the pool.
    pub(crate) fn write(
        &self,
        shared: &Shared,
        blocks: u32,
        reserve: ReserveUse,
    ) -> Result<Spare, DiskError> {
        if reserve == ReserveUse::Forbidden {
            let free_space = shared.free_space().map_err(|error| DiskError::Io(error.to_string()))?;
            if free_space.free_bytes < free_space.reserve_bytes.saturating_add(segment::offset(blocks)) {
                return Err(DiskError::NoSpace);
            }
        }
        let name = self.name();
        match segment::prewrite(&*shared.disk, &name, blocks) {
            Ok(file) => Ok(Spare { name, file, blocks }),
            Err(error) => {
                // If this fails, the next start removes the file.
                let _ = durable::remove(&*shared.disk, &name);
                Err(error)
            }
        }
    }

    fn name(&self) -> String {
        segment::spare_name(self.next.fetch_add(1, Ordering::Relaxed))
    }
}
