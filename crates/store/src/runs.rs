//! The `Runs` trait, through which a storage engine stores sorted runs, and its types.

use bytes::Bytes;
use iris_types::{BlockRef, RunName, VnodeId};

use crate::StoreError;

/// Storage of sorted runs. To an engine, a run is a named list of blocks that is written once, read block by block, and
/// dropped as a whole. A reader passes the offset and length of each block, so an engine needs no index of blocks.
pub trait Runs: Send + Sync {
    /// Writes several runs durably: after the call either all of them exist, or none. An engine on files writes them to
    /// one file. The runs are passed by value, so that encryption can free each block when it has made its copy.
    ///
    /// # Errors
    /// [`StoreError::RunExists`] if a stored run already has the name of one of `runs`. An engine may refuse the name
    /// of a dropped run, too. After any other error it is unknown if the runs exist. The caller can drop them, because
    /// no manifest names them yet.
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError>;

    /// Reads and verifies blocks of runs. Returns one result per block, in the order of `blocks`. Consecutive blocks of
    /// a run should also be consecutive in `blocks`, so that the engine can fetch them with a single read.
    ///
    /// The error of a block is [`StoreError::NoSuchRun`], or [`StoreError::Corrupt`] if the block is damaged or not at
    /// the given position.
    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>>;

    /// Returns the name, vnode and size of every run that was not dropped.
    ///
    /// # Errors
    /// Any [`StoreError`].
    fn list(&self) -> Result<Vec<RunInfo>, StoreError>;

    /// Deletes the runs with these names, so that they can no longer be read. Unknown names are ignored. The engine may
    /// free the space of the runs later.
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

    /// Frees the disk space of dropped runs. Copies the remaining runs out of files that contain mostly dropped runs,
    /// and then removes those files. Engines that store each run on its own have nothing to do.
    fn compact(&self) -> Result<(), StoreError> {
        Ok(())
    }
}

/// A run to be written with `Runs::put`: its vnode, its name, and the bytes of its blocks in order.
#[derive(Clone, Debug)]
pub struct NewRun {
    pub vnode: VnodeId,
    pub name: RunName,
    pub blocks: Vec<Bytes>,
}

impl NewRun {
    /// Returns the number, byte offset and length of each block of this run, with which `Runs::get` can read the block.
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
