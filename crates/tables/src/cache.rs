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
    places: HashMap<BlockId, usize, FixedState>,
    entries: Vec<Option<Entry>>,
    /// Indexes of the empty slots in `entries`, which new blocks reuse.
    free: Vec<usize>,
    hand: usize,
}

#[derive(Debug)]
struct Entry {
    id: BlockId,
    block: Bytes,
    kind: BlockKind,
    /// Number of passes of the clock algorithm's hand that this block still survives. Each lookup resets it.
    rounds: u8,
}

impl BlockCache {
    /// Creates a cache for at most `capacity` bytes. With 0 it keeps nothing.
    #[must_use]
    pub fn new(capacity: usize) -> Self {
        Self {
            capacity,
            bytes: 0,
            places: HashMap::default(),
            entries: Vec::new(),
            free: Vec::new(),
            hand: 0,
        }
    }

    #[must_use]
    pub fn lookup(&mut self, run: RunName, block: u32) -> Option<&Bytes> {
        let place = *self.places.get(&(run, block))?;
        let entry = self.entries.get_mut(place)?.as_mut()?;
        entry.rounds = 1 + rounds(entry.kind);
        Some(&entry.block)
    }

    /// Adds a block, unless it is larger than the whole cache.
    pub fn insert(&mut self, run: RunName, block: u32, kind: BlockKind, bytes: Bytes) {
        let size = bytes.len() + ENTRY_OVERHEAD_BYTES;
        let id = (run, block);
        if size > self.capacity || self.places.contains_key(&id) {
            return;
        }
        while self.bytes + size > self.capacity {
            self.advance_hand();
        }
        // The free place lies right behind the hand, so the hand passes all other blocks before it reaches the new one.
        let place = self.free.pop().unwrap_or(self.entries.len());
        let entry = Some(Entry { id, block: bytes, kind, rounds: rounds(kind) });
        match self.entries.get_mut(place) {
            Some(free) => *free = entry,
            None => self.entries.push(entry),
        }
        self.places.insert(id, place);
        self.bytes += size;
    }

    /// Removes the blocks of the runs for which `is_dropped` returns `true`, so that they do not displace useful blocks.
    pub fn remove_runs(&mut self, is_dropped: impl Fn(RunName) -> bool) {
        for (place, slot) in self.entries.iter_mut().enumerate() {
            if let Some(entry) = slot.take_if(|entry| is_dropped(entry.id.0)) {
                self.bytes -= entry.block.len() + ENTRY_OVERHEAD_BYTES;
                self.places.remove(&entry.id);
                self.free.push(place);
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
        self.hand = if place + 1 < self.entries.len() { place + 1 } else { 0 };
        // There is always an entry at the hand, because `insert` evicts only while the cache contains blocks.
        let Some(slot) = self.entries.get_mut(place) else { return };
        if let Some(entry) = slot.take_if(|entry| entry.rounds == 0) {
            self.bytes -= entry.block.len() + ENTRY_OVERHEAD_BYTES;
            self.places.remove(&entry.id);
            self.free.push(place);
        } else if let Some(entry) = slot {
            entry.rounds -= 1;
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
