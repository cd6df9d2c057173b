//! Blocks of runs, read from the engine through a cache.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

use bytes::Bytes;
use iris_server_limits::BACKLOG_CACHE_BYTES_MAX;
use iris_store::{Runs, StoreError};
use iris_tables::{BlockCache, BlockError, BlockKind, Blocks, BuiltRun, unpack};
use iris_types::{BlockRef, RunName};

const CACHE_SHARDS: usize = 16;
/// The rows of backlogs take at most one part in so many of a cache.
const BACKLOG_DIVISOR: usize = 8; // layout

/// Cache of decoded run blocks. The threads that carry out calls fill it. A worker looks into it before it asks for a
/// read, through [`Blocks`]: a block that is not cached is reported as missing, so the worker never waits for the disk.
///
/// Clones share the same blocks. The default is a cache that keeps nothing.
#[derive(Clone, Debug, Default)]
pub struct SharedCache {
    shards: Arc<[Mutex<Shard>]>,
    capacity: usize,
    /// `true` if the rows that this clone adds are those of a backlog.
    adds_backlog: bool,
}

#[derive(Debug)]
struct Shard {
    main: BlockCache,
    /// A device reads its backlog once, from end to end. In `main`, a long one would displace everybody's blocks.
    backlogs: BlockCache,
}

impl Shard {
    fn lookup(&mut self, run: RunName, block: u32) -> Option<&Bytes> {
        self.main.lookup(run, block).or_else(|| self.backlogs.lookup(run, block))
    }
}

impl SharedCache {
    /// Creates a cache of at most `bytes_max` bytes.
    #[must_use]
    pub fn new(bytes_max: usize) -> Self {
        Self::with_index_room(bytes_max, 0)
    }

    /// Creates a cache of at most `bytes_max` bytes, and `index_room` further bytes of index blocks.
    #[must_use]
    pub fn with_index_room(bytes_max: usize, index_room: usize) -> Self {
        let backlog_bytes = BACKLOG_CACHE_BYTES_MAX.min(bytes_max / BACKLOG_DIVISOR);
        let capacity = bytes_max - backlog_bytes;
        let shard = |_| {
            Mutex::new(Shard {
                main: BlockCache::with_index_room(capacity / CACHE_SHARDS, index_room / CACHE_SHARDS),
                backlogs: BlockCache::new(backlog_bytes / CACHE_SHARDS),
            })
        };
        Self { shards: (0..CACHE_SHARDS).map(shard).collect(), capacity, adds_backlog: false }
    }

    /// Returns a clone for reading backlogs.
    pub(crate) fn for_backlogs(&self) -> Self {
        Self { adds_backlog: true, ..self.clone() }
    }

    /// Returns the greatest size of the cache in bytes, without the room for index blocks and backlogs.
    pub(crate) const fn capacity(&self) -> usize {
        self.capacity
    }

    /// Removes the blocks of runs that are deleted.
    pub(crate) fn remove_runs(&self, names: &[RunName]) {
        let names: BTreeSet<RunName> = names.iter().copied().collect();
        for shard in self.shards.iter() {
            let mut shard = shard.lock().unwrap_or_else(PoisonError::into_inner);
            shard.main.remove_runs(|run| names.contains(&run));
            shard.backlogs.remove_runs(|run| names.contains(&run));
        }
    }

    /// Adds the blocks of a new run, unless it is longer than `bytes_max`.
    pub(crate) fn insert_run(&self, run: &BuiltRun, bytes_max: u64) {
        let blocks = (0..).zip(&run.blocks).take_while(|_| run.meta.bytes <= bytes_max);
        // A block that was just packed can be unpacked. If not, reading it from the engine returns the error.
        for (number, block) in blocks.filter_map(|(number, stored)| Some((number, unpack(stored).ok()?))) {
            self.insert(run.meta.name, number, BlockKind::Rows, block);
        }
    }

    fn shard(&self, run: RunName, block: u32) -> Option<&Mutex<Shard>> {
        let mixed = usize::from(run.0[0]) ^ block as usize;
        self.shards.get(mixed % CACHE_SHARDS)
    }

    fn lookup(&self, run: RunName, block: u32) -> Option<Bytes> {
        // The cache can be used although a thread panicked in it, because no panic leaves a wrong block.
        self.shard(run, block)?.lock().unwrap_or_else(PoisonError::into_inner).lookup(run, block).cloned()
    }

    fn insert(&self, run: RunName, block: u32, kind: BlockKind, bytes: Bytes) {
        if let Some(shard) = self.shard(run, block) {
            let mut shard = shard.lock().unwrap_or_else(PoisonError::into_inner);
            let is_of_backlog = self.adds_backlog && kind == BlockKind::Rows;
            let cache = if is_of_backlog { &mut shard.backlogs } else { &mut shard.main };
            cache.insert(run, block, kind, bytes);
        }
    }
}

impl Blocks for SharedCache {
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        blocks.iter().map(|at| self.read_one(*at, kind)).collect()
    }

    fn read_one(&self, at: BlockRef, _kind: BlockKind) -> Result<Bytes, BlockError> {
        self.lookup(at.run, at.number).ok_or(BlockError::Missing)
    }

    fn test_cached(&self, at: BlockRef, test: &dyn Fn(&[u8]) -> bool) -> bool {
        self.shard(at.run, at.number).is_some_and(|shard| {
            let mut shard = shard.lock().unwrap_or_else(PoisonError::into_inner);
            shard.lookup(at.run, at.number).is_some_and(|block| test(block))
        })
    }
}

/// The blocks of the engine's runs, read through the cache if there is one.
pub(crate) struct EngineBlocks<'a> {
    pub(crate) runs: &'a dyn Runs,
    pub(crate) cache: Option<&'a SharedCache>,
}

impl Blocks for EngineBlocks<'_> {
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        let look_up = |at: &BlockRef| self.cache.and_then(|cache| cache.lookup(at.run, at.number));
        let cached: Vec<Option<Bytes>> = blocks.iter().map(look_up).collect();
        let missing = blocks.iter().zip(&cached).filter(|(_, cached)| cached.is_none());
        let missing: Vec<BlockRef> = missing.map(|(at, _)| *at).collect();
        let read = if missing.is_empty() { Vec::new() } else { self.runs.get(&missing) };
        let mut read = read.into_iter().zip(missing).map(|(stored, at)| self.keep(at, kind, stored));
        let one = |cached: Option<Bytes>| match cached {
            Some(block) => Ok(block),
            None => read.next().unwrap_or(Err(BlockError::Missing)),
        };
        cached.into_iter().map(one).collect()
    }

    fn read_one(&self, at: BlockRef, kind: BlockKind) -> Result<Bytes, BlockError> {
        match self.cache.and_then(|cache| cache.lookup(at.run, at.number)) {
            Some(block) => Ok(block),
            None => self.keep(at, kind, self.runs.get(&[at]).pop().ok_or(BlockError::Missing)?),
        }
    }

    fn test_cached(&self, at: BlockRef, test: &dyn Fn(&[u8]) -> bool) -> bool {
        self.cache.is_some_and(|cache| cache.test_cached(at, test))
    }
}

impl EngineBlocks<'_> {
    /// Unpacks the block `stored` that was read from the engine, adds it to the cache, and returns it.
    fn keep(
        &self,
        at: BlockRef,
        kind: BlockKind,
        stored: Result<Bytes, StoreError>,
    ) -> Result<Bytes, BlockError> {
        let stored = stored.map_err(|error| match error {
            StoreError::NoSuchRun(_) => BlockError::Missing,
            StoreError::Corrupt { what } => BlockError::Corrupt(what),
            other => BlockError::Io(other.to_string()),
        })?;
        let block = unpack(&stored)?;
        if let Some(cache) = self.cache {
            cache.insert(at.run, at.number, kind, block.clone());
        }
        Ok(block)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backlog_keeps_only_its_newest_blocks_and_displaces_no_others() {
        let cache = SharedCache::new(8 << 20);
        let block = Bytes::from(vec![0; 16 << 10]);
        let [history, backlog] = [1, 2].map(|byte| RunName([byte; 16]));
        (0..100).for_each(|number| cache.insert(history, number, BlockKind::Rows, block.clone()));
        let for_backlogs = cache.for_backlogs();
        (0..10_000).for_each(|number| for_backlogs.insert(backlog, number, BlockKind::Rows, block.clone()));
        let kept = |run| (0..10_000).filter(|number| cache.lookup(run, *number).is_some()).count();
        assert_eq!(kept(history), 100);
        assert!(kept(backlog) <= 64 && cache.lookup(backlog, 9_999).is_some());
        cache.remove_runs(&[backlog]);
        assert_eq!(kept(backlog), 0);
    }
}
