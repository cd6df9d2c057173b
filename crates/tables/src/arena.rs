//! An arena: stores many short byte strings in large blocks, which are never moved and are freed together.

/// Size in bytes of an arena's first memory block. Each further block is twice as large as the one before.
const FIRST_BLOCK_BYTES: usize = 1_024; // layout
/// Size in bytes at which an arena's memory blocks stop growing. A byte string that is longer gets a larger block of
/// its own.
const LAST_BLOCK_BYTES: usize = 16 * 1_024; // layout

/// Memory for many short byte strings, called pieces. They are stored in large blocks and freed together.
#[derive(Debug, Default)]
pub(crate) struct Arena {
    blocks: Vec<Vec<u8>>,
}

/// Position of a byte string in the arena.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Place {
    block: u32,
    start: u32,
}

impl Arena {
    /// Stores the concatenation of `parts`, such as a key and its value, and returns its position.
    #[inline]
    pub(crate) fn push<const N: usize>(&mut self, parts: [&[u8]; N]) -> Place {
        let length = parts.iter().map(|part| part.len()).sum();
        let has_room = |block: &Vec<u8>| block.capacity() - block.len() >= length;
        if !self.blocks.last().is_some_and(has_room) {
            self.add_block(length);
        }
        let number = self.blocks.len() - 1;
        let Some(block) = self.blocks.last_mut() else { return Place { block: 0, start: 0 } };
        let start = block.len();
        for part in parts {
            block.extend_from_slice(part);
        }
        // Block number and offset fit into 32 bits, because no block is longer than the largest row, and rows are
        // counted in 32 bits.
        let fits = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
        Place { block: fits(number), start: fits(start) }
    }

    #[cold]
    fn add_block(&mut self, bytes_min: usize) {
        let doubled = FIRST_BLOCK_BYTES << self.blocks.len().min(16);
        self.blocks.push(Vec::with_capacity(doubled.min(LAST_BLOCK_BYTES).max(bytes_min)));
    }

    /// Returns `length` bytes of the byte string stored at `place`, starting at its offset `skip`.
    pub(crate) fn get(&self, place: Place, skip: usize, length: usize) -> &[u8] {
        let start = place.start as usize + skip;
        let block = self.blocks.get(place.block as usize);
        block.and_then(|block| block.get(start..start + length)).unwrap_or_default()
    }

    /// Returns a mutable slice of `length` bytes of the byte string stored at `place`, starting at its offset `skip`.
    pub(crate) fn get_mut(&mut self, place: Place, skip: usize, length: usize) -> &mut [u8] {
        let start = place.start as usize + skip;
        let block = self.blocks.get_mut(place.block as usize);
        block.and_then(|block| block.get_mut(start..start + length)).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_pieces_do_not_change() {
        let mut arena = Arena::default();
        let piece = |number: usize| vec![number as u8; number * number % 5_000];
        let mut places: Vec<Place> = (0..1_000).map(|number| arena.push([&[7; 3], &piece(number)])).collect();
        places.push(arena.push([&[7; 3], &[9; 3 * LAST_BLOCK_BYTES]]));
        arena.get_mut(places[5], 3, 2).fill(1);
        for (number, place) in places.iter().enumerate().take(1_000) {
            let length = piece(number).len();
            assert_eq!(arena.get(*place, 0, 3), [7; 3]);
            let expected = if number == 5 { [&[1, 1][..], &[5; 23]].concat() } else { piece(number) };
            assert_eq!(arena.get(*place, 3, length), expected);
        }
        assert_eq!(arena.get(places[1_000], 3, 3 * LAST_BLOCK_BYTES), [9; 3 * LAST_BLOCK_BYTES]);
    }

    #[test]
    fn unknown_piece_is_empty() {
        let mut arena = Arena::default();
        assert!(arena.get(Place { block: 0, start: 0 }, 0, 1).is_empty());
        assert!(arena.get_mut(Place { block: 0, start: 0 }, 0, 1).is_empty());
    }
}
