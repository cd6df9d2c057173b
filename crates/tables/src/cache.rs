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
///
/// Index blocks can have room of their own besides the capacity. While they fit into it, none is evicted. They contain
/// the Bloom filters, so a lookup of a key that does not exist then reads nothing, however many rows pass through.
#[derive(Debug)]
pub struct BlockCache {
    capacity: usize,
    /// Bytes of index blocks that do not count against `capacity`.
    index_room: usize,
    bytes: usize,
    /// The part of `bytes` that index blocks take.
    index_bytes: usize,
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
        Self::with_index_room(capacity, 0)
    }

    /// Creates a cache for at most `capacity` bytes, and for `index_room` further bytes of index blocks.
    #[must_use]
    pub fn with_index_room(capacity: usize, index_room: usize) -> Self {
        Self {
            capacity,
            index_room,
            bytes: 0,
            index_bytes: 0,
            entries: HashMap::default(),
            clock: Vec::new(),
            free: Vec::new(),
            hand: 0,
        }
    }

    #[must_use]
    pub fn lookup(&mut self, run: RunName, block: u32) -> Option<&Bytes> {
        let entry = self.entries.get_mut(&(run, block))?;
        entry.rounds = 1 + rounds(entry.kind);
        Some(&entry.block)
    }

    /// Adds a block, unless it is larger than the capacity.
    pub fn insert(&mut self, run: RunName, block: u32, kind: BlockKind, bytes: Bytes) {
        let size = bytes.len() + ENTRY_OVERHEAD_BYTES;
        let id = (run, block);
        if size > self.capacity || self.entries.contains_key(&id) {
            return;
        }
        self.bytes += size;
        if kind == BlockKind::Index {
            self.index_bytes += size;
        }
        while self.bytes - self.index_bytes.min(self.index_room) > self.capacity {
            self.advance_hand();
        }
        // The free place lies right behind the hand, so the hand passes all other blocks before it reaches the new one.
        match self.free.pop().and_then(|place| self.clock.get_mut(place)) {
            Some(free) => *free = Some(id),
            None => self.clock.push(Some(id)),
        }
        self.entries.insert(id, Entry { block: bytes, kind, rounds: rounds(kind) });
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
            Some(entry) if entry.kind == BlockKind::Index && self.index_bytes <= self.index_room => {}
            Some(entry) if entry.rounds > 0 => entry.rounds -= 1,
            _ => self.evict(place),
        }
    }

    /// Removes the block in a slot of `clock`, unless the slot is empty.
    fn evict(&mut self, place: usize) {
        if let Some(entry) = self.clock.get_mut(place).and_then(|id| self.entries.remove(&id.take()?)) {
            let size = entry.block.len() + ENTRY_OVERHEAD_BYTES;
            self.bytes -= size;
            if entry.kind == BlockKind::Index {
                self.index_bytes -= size;
            }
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
