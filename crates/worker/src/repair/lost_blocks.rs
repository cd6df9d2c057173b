//! Remembers the blocks that were left out of the copies of damaged runs. A bad sector may be readable at the next attempt, but
//! its rows are given up all the same, so their users have to be corrected.

use std::cell::RefCell;
use std::collections::BTreeSet;

use bytes::Bytes;
use iris_tables::{BlockError, BlockKind, Blocks};
use iris_types::{BlockRef, RunName};

/// Blocks that could not be read when damaged runs were copied, each as the name of its run and its block number.
#[derive(Default)]
pub(super) struct LostBlocks(RefCell<BTreeSet<(RunName, u32)>>);

impl LostBlocks {
    /// Returns a source that reads from `blocks`, and records each block that is corrupt or missing.
    pub(super) fn recording<'a>(&'a self, blocks: &'a dyn Blocks) -> impl Blocks + 'a {
        Mapped(blocks, move |at: &BlockRef, read| {
            if matches!(read, Err(BlockError::Corrupt(_) | BlockError::Missing)) {
                self.0.borrow_mut().insert((at.run, at.number));
            }
            read
        })
    }

    /// Returns a source that reads from `blocks`, but reports the recorded blocks as missing even if they are readable
    /// now. A failed read of any other block is reported as [`BlockError::Io`].
    pub(super) fn replaying<'a>(&'a self, blocks: &'a dyn Blocks) -> impl Blocks + 'a {
        Mapped(blocks, move |at: &BlockRef, read: Read| {
            if self.0.borrow().contains(&(at.run, at.number)) {
                return Err(BlockError::Missing);
            }
            read.map_err(|error| BlockError::Io(error.to_string()))
        })
    }
}

type Read = Result<Bytes, BlockError>;

/// A source of blocks that passes the result of each read through a function.
struct Mapped<'a, F: Fn(&BlockRef, Read) -> Read>(&'a dyn Blocks, F);

impl<F: Fn(&BlockRef, Read) -> Read> Blocks for Mapped<'_, F> {
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Read> {
        blocks.iter().zip(self.0.read(blocks, kind)).map(|(at, read)| self.1(at, read)).collect()
    }
}
