//! A cache for blocks of runs in memory.

use std::collections::HashMap;

use bytes::Bytes;
use foldhash::fast::FixedState;
use iris_types::RunName;

use crate::BlockKind;

/// Estimated memory that a block in the cache takes besides its bytes.
const ENTRY_OVERHEAD_BYTES: usize = 128;

type BlockId = (RunName, u32);

/// A cache of run blocks with a limit for their total size. It does no locking.
///
/// It evicts blocks by the clock algorithm: a hand moves around the cache and removes each block that was not requested
/// since it last passed. Blocks of a run's index survive one more pass than blocks of rows.
#[derive(Debug)]
pub struct BlockCache {
    capacity: usize,
    bytes: usize,
    /// The blocks are in the map itself, because each further step of a lookup would miss the processor's cache.
    entries: HashMap<BlockId, Entry, FixedState>,
    /// The blocks in the order in which the hand passes them.
    clock: Vec<Option<BlockId>>,
    /// Indexes of the empty slots in `clock`, which new blocks reuse.
    free: Vec<usize>,
    hand: usize,
}

#[derive(Debug)]
struct Entry {
    block: Bytes,
    kind: BlockKind,
    /// Number of passes of the clock algorithm's hand that this block still survives. Each lookup resets it.
    rounds: u8,
}

impl BlockCache {
    /// Creates a cache for at most `capacity` bytes. With 0 it keeps nothing.
    #[must_use]
    pub fn new(capacity: usize) -> Self {
        Self { capacity, bytes: 0, entries: HashMap::default(), clock: Vec::new(), free: Vec::new(), hand: 0 }
    }

    #[must_use]
    pub fn lookup(&mut self, run: RunName, block: u32) -> Option<&Bytes> {
        let entry = self.entries.get_mut(&(run, block))?;
        entry.rounds = 1 + rounds(entry.kind);
        Some(&entry.block)
    }

    /// Adds a block, unless it is larger than the whole cache.
    pub fn insert(&mut self, run: RunName, block: u32, kind: BlockKind, bytes: Bytes) {
        let size = bytes.len() + ENTRY_OVERHEAD_BYTES;
        let id = (run, block);
        if size > self.capacity || self.entries.contains_key(&id) {
            return;
        }
        while self.bytes + size > self.capacity {
            self.advance_hand();
        }
        // The free place lies right behind the hand, so the hand passes all other blocks before it reaches the new one.
        match self.free.pop().and_then(|place| self.clock.get_mut(place)) {
            Some(free) => *free = Some(id),
            None => self.clock.push(Some(id)),
        }
        self.entries.insert(id, Entry { block: bytes, kind, rounds: rounds(kind) });
        self.bytes += size;
    }

    /// Removes the blocks of the runs for which `is_dropped` returns `true`, so that they do not displace useful blocks.
    pub fn remove_runs(&mut self, is_dropped: impl Fn(RunName) -> bool) {
        for place in 0..self.clock.len() {
            if self.clock[place].is_some_and(|(run, _)| is_dropped(run)) {
                self.evict(place);
            }
        }
    }

    /// Returns the memory that the blocks take, in bytes.
    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Evicts the block at the current position of the clock algorithm, unless the block is to be spared once more.
    /// Then moves on to the next position.
    fn advance_hand(&mut self) {
        let place = self.hand;
        self.hand = if place + 1 < self.clock.len() { place + 1 } else { 0 };
        match self.clock.get(place).and_then(|id| self.entries.get_mut(id.as_ref()?)) {
            Some(entry) if entry.rounds > 0 => entry.rounds -= 1,
            _ => self.evict(place),
        }
    }

    /// Removes the block in a slot of `clock`, unless the slot is empty.
    fn evict(&mut self, place: usize) {
        if let Some(entry) = self.clock.get_mut(place).and_then(|id| self.entries.remove(&id.take()?)) {
            self.bytes -= entry.block.len() + ENTRY_OVERHEAD_BYTES;
            self.free.push(place);
        }
    }
}

/// Returns the number of passes of the clock algorithm's hand that a new block of this kind survives without a lookup.
const fn rounds(kind: BlockKind) -> u8 {
    match kind {
        BlockKind::Index => 1,
        BlockKind::Rows => 0,
    }
}
