//! The trait through which blocks are read, and the errors of reading.

use bytes::Bytes;
use iris_types::{BlockRef, RunName};

use crate::block::Malformed;

/// Source of the blocks of runs: a store, or a cache in front of a store.
pub trait Blocks {
    /// Reads several blocks. Returns, in the same order, the plain contents of each block (see [`crate::unpack`]) or an
    /// error.
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>>;

    /// Reads a single block. A cache overrides this method to answer without allocating.
    ///
    /// # Errors
    /// [`BlockError`] if the block cannot be read.
    fn read_one(&self, block: BlockRef, kind: BlockKind) -> Result<Bytes, BlockError> {
        self.read(&[block], kind).pop().unwrap_or(Err(BlockError::Missing))
    }

    /// Returns the result of `test` for the plain contents of a block that is in a cache, without taking a reference to
    /// the block. Returns `false` if the block would have to be read.
    fn test_cached(&self, _block: BlockRef, _test: &dyn Fn(&[u8]) -> bool) -> bool {
        false
    }
}

/// Type of a block's contents. A cache keeps blocks of an index longer than blocks of rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockKind {
    /// A block of a run's index. Lookups of many keys pass through it, so a cache keeps it longer.
    Index,
    Rows,
}

/// Reason for which a single block cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BlockError {
    /// The store has no such run, or the run has no such block.
    #[error("missing")]
    Missing,
    /// The store has noticed that the block is damaged. The text describes the damage.
    #[error("corrupt: {0}")]
    Corrupt(String),
    /// Reading failed. A retry may succeed.
    #[error("{0}")]
    Io(String),
}

/// Reason why a read of rows has failed. It names the block that failed, and other blocks and runs may still be
/// readable.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TableError {
    /// The block is damaged. A retry does not help, so an operator has to act.
    #[error("run {run}, block {block}: corrupt: {what}")]
    Corrupt { run: RunName, block: u32, what: String },
    /// The store does not have a run that the manifest lists, or the run does not have this block.
    #[error("run {run}, block {block}: missing")]
    Missing { run: RunName, block: u32 },
    /// Reading failed. A retry may succeed.
    #[error("run {run}, block {block}: {what}")]
    Io { run: RunName, block: u32, what: String },
}

/// Reason for which bytes cannot be decoded as a manifest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ManifestError {
    #[error("a manifest of {0} bytes is too short, or its length does not fit its number of runs")]
    Length(usize),
    #[error("a manifest's checksum is wrong")]
    Checksum,
    #[error("a manifest of version {0} is not known")]
    Version(u8),
    #[error("a manifest names table {0}, which is not known")]
    Table(u8),
    #[error("a manifest's runs are not ascending, or a name occurs twice")]
    Order,
}

impl TableError {
    pub(crate) fn malformed(block: BlockRef, what: Malformed) -> Self {
        Self::Corrupt { run: block.run, block: block.number, what: what.0.to_owned() }
    }

    pub(crate) fn of_block(block: BlockRef, error: BlockError) -> Self {
        let BlockRef { run, number: block, .. } = block;
        match error {
            BlockError::Missing => Self::Missing { run, block },
            BlockError::Corrupt(what) => Self::Corrupt { run, block, what },
            BlockError::Io(what) => Self::Io { run, block, what },
        }
    }
}
