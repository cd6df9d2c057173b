//! The trait of runs, and its types.

use bytes::Bytes;
use iris_types::{BlockRef, RunName, VnodeId};

use crate::StoreError;

/// Sorted runs. An engine sees a run as a named list of blocks that is written once, read block by block, and dropped
/// as a whole. The caller knows the position of each block, so an engine needs no index of them.
pub trait Runs: Send + Sync {
    /// Writes several runs durably: after the call either all of them exist, or none. An engine on files writes them to
    /// one file.
    ///
    /// [`StoreError::RunExists`] if a run has one of the names. An engine may refuse the name of a dropped run, too.
    /// After any other error it is unknown if the runs exist. The caller can drop them, because no manifest names them
    /// yet.
    fn put(&self, runs: &[NewRun]) -> Result<(), StoreError>;

    /// Reads and verifies blocks. Returns one result per block, in the same order. Blocks that are neighbours in a run
    /// should be neighbours in `blocks`, because they are read together.
    ///
    /// The error of a block is [`StoreError::NoSuchRun`], or [`StoreError::Corrupt`] if the block is damaged or not at
    /// the given position.
    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>>;

    /// Returns all runs.
    ///
    /// # Errors
    /// Any [`StoreError`].
    fn list(&self) -> Result<Vec<RunInfo>, StoreError>;

    /// Drops runs. Ignores names that no run has. Their space may be freed later.
    ///
    /// # Errors
    /// Any [`StoreError`]. The caller can repeat the call.
    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError>;

    /// Returns `true` if a file is so damaged that the engine does not know which runs are in it. Then a run that seems
    /// not to exist may be in that file. Engines that store each run on its own have no such files.
    ///
    /// # Errors
    /// Any [`StoreError`].
    fn has_unreadable_files(&self) -> Result<bool, StoreError> {
        Ok(false)
    }

    /// Frees space in files that contain mostly dropped runs: moves their other runs to new files and removes them.
    /// Engines that store each run on its own have nothing to do.
    fn compact(&self) -> Result<(), StoreError> {
        Ok(())
    }
}

/// A run that is to be written.
#[derive(Clone, Debug)]
pub struct NewRun {
    pub vnode: VnodeId,
    pub name: RunName,
    pub blocks: Vec<Bytes>,
}

impl NewRun {
    /// Returns the position of each block in the run.
    pub fn places(&self) -> impl Iterator<Item = BlockRef> {
        let mut offset = 0;
        (0..).zip(&self.blocks).map(move |(number, block)| {
            let length = u32::try_from(block.len()).unwrap_or(u32::MAX);
            let place = BlockRef { run: self.name, number, offset, length };
            offset += u64::from(length);
            place
        })
    }
}

/// Properties of a run, as [`Runs::list`] returns them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunInfo {
    pub vnode: VnodeId,
    pub name: RunName,
    pub blocks: u32,
    /// Total length of the run's blocks, in bytes.
    pub bytes: u64,
}
