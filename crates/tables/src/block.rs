//! Blocks of rows.
//!
//! ```text
//! rows, ascending by key, each:
//!   v  bytes that the key has in common with that of the row before
//!   v  length of the rest of the key
//!   v  length of the value
//!      rest of the key, value
//! for each group of 16 rows:
//!   2  start of the group in the block, big-endian. The key of its first row is complete
//! 2    number of groups, at least 1
//! ```
//!
//! `v` is a number in LEB128. Blocks have no checksum, because the layers below verify them.

use std::cmp::Ordering;
use std::ops::Range;

use bytes::Bytes;

use crate::codec::{Reader, put_varint};
use crate::key::{compare, shared_bytes};

/// Number of consecutive rows of a block that are prefix-compressed together as a group. The first row of a group has
/// its whole key. Each other row omits the bytes that its key shares with the previous key.
const GROUP_ROWS: usize = 16;
/// Number of groups of rows that a search in a block fetches from memory at the same time.
const PROBES: usize = 8; // layout
const GROUP_BYTES: usize = 2;
const COUNT_BYTES: usize = 2;
/// Upper bound of the bytes that a row takes in a block besides its key and value: three lengths, and the offset of a
/// new group.
const ROW_OVERHEAD_BYTES: usize = 12;

/// Error for a block that cannot be decoded. The text describes the problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Malformed(pub(crate) &'static str);

const BAD_GROUP: Malformed = Malformed("a group of rows that is not where the block says");
/// Length in bytes that few keys exceed. It only sets the initial capacity of the buffer for decoded keys.
const USUAL_KEY_BYTES: usize = 64; // layout
const BAD_ROW: Malformed = Malformed("a row that is longer than its block");

/// Encoder of blocks of rows. Rows have to be added in ascending order of their keys, and it is reused for one block
/// after the other.
#[derive(Default)]
pub(crate) struct BlockWriter {
    bytes: Vec<u8>,
    groups: Vec<u8>,
    rows: usize,
    last_key: Vec<u8>,
}

impl BlockWriter {
    pub(crate) const fn is_empty(&self) -> bool {
        self.rows == 0
    }

    /// Returns the key of the row that was added last. That row may be in an earlier block.
    pub(crate) fn last_key(&self) -> &[u8] {
        &self.last_key
    }

    /// Returns the length in bytes that the block would have if it were finished now.
    pub(crate) const fn length(&self) -> usize {
        self.bytes.len() + self.groups.len() + COUNT_BYTES
    }

    /// Returns `true` if the block would be at most `capacity` bytes long with this row added.
    pub(crate) const fn has_room(&self, key: &[u8], value: &[u8], capacity: usize) -> bool {
        self.length() + ROW_OVERHEAD_BYTES + key.len() + value.len() <= capacity
    }

    /// Adds a row. Returns the number of bytes of its key that were left out, because the key before has them, too.
    pub(crate) fn push(&mut self, key: &[u8], value: &[u8]) -> usize {
        let mut shared = 0;
        if self.rows.is_multiple_of(GROUP_ROWS) {
            // Only a block with a single row may be longer than 64 KiB, so the start of each group fits into two bytes.
            self.groups.extend_from_slice(&(self.bytes.len() as u16).to_be_bytes());
        } else {
            shared = shared_bytes(&self.last_key, key);
        }
        let rest = key.get(shared..).unwrap_or_default();
        put_varint(&mut self.bytes, shared as u64);
        put_varint(&mut self.bytes, rest.len() as u64);
        put_varint(&mut self.bytes, value.len() as u64);
        self.bytes.extend_from_slice(rest);
        self.bytes.extend_from_slice(value);
        self.last_key.truncate(shared);
        self.last_key.extend_from_slice(rest);
        self.rows += 1;
        shared
    }

    /// Passes the finished block to `store`, and starts an empty one in the same buffer, which is in the processor's cache.
    pub(crate) fn finish<T>(&mut self, store: impl FnOnce(&[u8]) -> T) -> T {
        let count = (self.groups.len() / GROUP_BYTES) as u16;
        self.bytes.append(&mut self.groups);
        self.bytes.extend_from_slice(&count.to_be_bytes());
        let stored = store(&self.bytes);
        self.bytes.clear();
        self.rows = 0;
        stored
    }
}

/// An encoded block of rows that was opened for reading.
#[derive(Clone, Debug)]
struct Block {
    bytes: Bytes,
    /// Offset in the block at which the rows end and the list of groups begins.
    end: usize,
    groups: usize,
}

impl Block {
    fn open(bytes: Bytes) -> Result<Self, Malformed> {
        let count = bytes.last_chunk().map_or(0, |count| usize::from(u16::from_be_bytes(*count)));
        let end = bytes.len().checked_sub(COUNT_BYTES + count * GROUP_BYTES).filter(|_| count > 0);
        Ok(Self { end: end.ok_or(Malformed("a block without rows"))?, bytes, groups: count })
    }

    fn part(&self, offsets: &Range<usize>) -> &[u8] {
        self.bytes.get(offsets.clone()).unwrap_or_default()
    }

    fn start(&self, group: usize) -> Option<usize> {
        let at = self.end + group * GROUP_BYTES;
        self.bytes.get(at..at + GROUP_BYTES)?.first_chunk().map(|start| u16::from_be_bytes(*start).into())
    }

    /// Returns the offset in the block at which the group of rows number `group` begins, and the group's encoded rows.
    fn group(&self, group: usize) -> Result<(usize, &[u8]), Malformed> {
        let start = self.start(group).ok_or(BAD_GROUP)?;
        let end = if group + 1 < self.groups { self.start(group + 1) } else { Some(self.end) };
        let rows = end.and_then(|end| self.bytes.get(start..end)).filter(|rows| !rows.is_empty());
        rows.map(|rows| (start, rows)).ok_or(BAD_GROUP)
    }

    fn first_key(&self, group: usize) -> Result<&[u8], Malformed> {
        let mut reader = Reader::new(self.group(group)?.1);
        let mut first = || {
            let (_, rest, _) = (reader.length()?, reader.length()?, reader.length()?);
            reader.bytes(rest)
        };
        first().ok_or(BAD_ROW)
    }

    /// Returns the index of the only group of rows that may contain `key`: the last one whose first key is not greater
    /// than `key`, or 0 if there is none.
    fn group_of(&self, key: &[u8]) -> Result<usize, Malformed> {
        let (mut low, mut high) = (0, self.groups);
        while high - low > 1 {
            let step = (high - low).div_ceil(PROBES);
            // A cached block is seldom in the processor's cache. These reads do not depend on each other, so the
            // processor waits for all of them at once, whereas a binary search would wait at each step.
            let first_bytes =
                (low..high).step_by(step).filter_map(|group| self.bytes.get(self.start(group)?));
            std::hint::black_box(first_bytes.fold(0, |all, byte| all | byte));
            while high - low > step {
                let middle = low + (high - low).div_ceil(step) / 2 * step;
                if compare(self.first_key(middle)?, key).is_le() { low = middle } else { high = middle }
            }
        }
        Ok(low)
    }
}

/// A cursor over the rows of one block. It decodes only the rows that it passes.
#[derive(Clone, Debug)]
pub(crate) struct Rows {
    block: Block,
    group: usize,
    /// Offset in the block at which the group ends.
    group_end: usize,
    /// Number of the current row in its group, counted from 0.
    place: usize,
    key: Vec<u8>,
    /// Offsets of the current row's value in the block. The next row begins at its end.
    value: Range<usize>,
}

/// An encoded row: the number of bytes that its key shares with the key before, and the offsets of its other parts in
/// the block.
struct Row {
    shared: usize,
    rest: Range<usize>,
    value: Range<usize>,
}

impl Rows {
    /// Returns a cursor at the first row of the block.
    pub(crate) fn first(block: Bytes) -> Result<Self, Malformed> {
        Self::at_group(Block::open(block)?, 0)
    }

    /// Returns a cursor at the last row of the block.
    pub(crate) fn last(block: Bytes) -> Result<Self, Malformed> {
        let block = Block::open(block)?;
        let last = block.groups - 1;
        let mut rows = Self::at_group(block, last)?;
        rows.skip_to(GROUP_ROWS)?;
        Ok(rows)
    }

    /// Returns a cursor at the first row whose key is not less than `key`, or `None` if all keys are less.
    pub(crate) fn at_or_after(block: Bytes, key: &[u8]) -> Result<Option<Self>, Malformed> {
        let mut rows = Self::at_group_of(block, key)?;
        Ok((!rows.skip_while(key, Ordering::Less)? || rows.next()?).then_some(rows))
    }

    /// Returns a cursor at the last row whose key is less than `key`, or `None` if no key is less.
    pub(crate) fn before(block: Bytes, key: &[u8]) -> Result<Option<Self>, Malformed> {
        let mut rows = Self::at_group_of(block, key)?;
        Ok((rows.skip_while(key, Ordering::Less)? || rows.previous()?).then_some(rows))
    }

    /// Returns a cursor at the last row whose key is not greater than `key`, or `None` if all keys are greater.
    pub(crate) fn at_or_before(block: Bytes, key: &[u8]) -> Result<Option<Self>, Malformed> {
        let mut rows = Self::at_group_of(block, key)?;
        Ok(rows.skip_while(key, Ordering::Equal)?.then_some(rows))
    }

    /// Moves to the next row of the block. Returns `false` if this is the last row.
    pub(crate) fn next(&mut self) -> Result<bool, Malformed> {
        match self.following()? {
            Some(row) => self.move_to(row),
            None if self.group + 1 < self.block.groups => self.enter(self.group + 1)?,
            None => return Ok(false),
        }
        Ok(true)
    }

    /// Moves to the previous row. Returns `false` if this is the first row of the block. A key depends on those before
    /// it, so its group is decoded from the start.
    pub(crate) fn previous(&mut self) -> Result<bool, Malformed> {
        let (group, place) = match (self.place.checked_sub(1), self.group.checked_sub(1)) {
            (Some(place), _) => (self.group, place),
            (None, Some(group)) => (group, GROUP_ROWS),
            (None, None) => return Ok(false),
        };
        self.enter(group)?;
        self.skip_to(place)?;
        Ok(true)
    }

    pub(crate) fn key(&self) -> &[u8] {
        &self.key
    }

    pub(crate) fn value(&self) -> &[u8] {
        self.block.part(&self.value)
    }

    /// Returns key and value of the current row. The key is a copy. The value is not, so it keeps the whole block in
    /// memory.
    pub(crate) fn share(&self) -> (Bytes, Bytes) {
        (Bytes::copy_from_slice(self.key()), self.block.bytes.slice_ref(self.value()))
    }

    /// Returns a cursor at the start of the only group of rows that may contain `key`.
    fn at_group_of(block: Bytes, key: &[u8]) -> Result<Self, Malformed> {
        let block = Block::open(block)?;
        let group = block.group_of(key)?;
        Self::at_group(block, group)
    }

    fn at_group(block: Block, group: usize) -> Result<Self, Malformed> {
        let key = Vec::with_capacity(USUAL_KEY_BYTES);
        let mut rows = Self { block, group, group_end: 0, place: 0, key, value: 0..0 };
        rows.enter(group)?;
        Ok(rows)
    }

    /// Moves to the first row of a group.
    fn enter(&mut self, group: usize) -> Result<(), Malformed> {
        let (start, rows) = self.block.group(group)?;
        (self.group, self.group_end, self.place, self.value) = (group, start + rows.len(), 0, start..start);
        self.key.clear();
        let first = self.following()?.ok_or(BAD_GROUP)?;
        self.move_to(first);
        self.place = 0;
        Ok(())
    }

    /// Moves forward to the row number `place` of the group, or to its last row if it has fewer.
    fn skip_to(&mut self, place: usize) -> Result<(), Malformed> {
        while self.place < place
            && let Some(row) = self.following()?
        {
            self.move_to(row);
        }
        Ok(())
    }

    /// Moves forward to the last row of the group whose key compares to `key` as at most `greatest`. Returns `false`, and
    /// does not move, if the current key is already too great.
    fn skip_while(&mut self, key: &[u8], greatest: Ordering) -> Result<bool, Malformed> {
        if compare(&self.key, key) > greatest {
            return Ok(false);
        }
        let mut matched = shared_bytes(&self.key, key);
        // A key that leaves the current one before the end of the match is greater than `key`. One that leaves it later
        // is less, as the current one is.
        while let Some(row) = self.following()?.filter(|row| row.shared >= matched) {
            if row.shared == matched {
                let (rest, wanted) = (self.block.part(&row.rest), key.get(matched..).unwrap_or_default());
                let shared = shared_bytes(rest, wanted);
                if rest.get(shared).cmp(&wanted.get(shared)) > greatest {
                    break;
                }
                matched += shared;
            }
            self.move_to(row);
        }
        Ok(true)
    }

    /// Returns the row after the current one, or `None` at the end of the group.
    #[inline]
    fn following(&self) -> Result<Option<Row>, Malformed> {
        let mut reader = Reader::new(self.block.part(&(self.value.end..self.group_end)));
        if reader.left() == 0 {
            return Ok(None);
        }
        let mut lengths = || Some((reader.length()?, reader.length()?, reader.length()?));
        let (shared, rest, value) = lengths().ok_or(BAD_ROW)?;
        // Without a limit of rows per group, each step backward through a forged block could decode all of it.
        if shared > self.key.len() || self.place + 1 == GROUP_ROWS {
            return Err(BAD_GROUP);
        }
        let start = self.group_end - reader.left();
        reader.bytes(rest).and_then(|_| reader.bytes(value)).ok_or(BAD_ROW)?;
        Ok(Some(Row { shared, rest: start..start + rest, value: start + rest..start + rest + value }))
    }

    #[inline]
    fn move_to(&mut self, row: Row) {
        self.key.truncate(row.shared);
        self.key.extend_from_slice(self.block.part(&row.rest));
        (self.place, self.value) = (self.place + 1, row.value);
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn block(count: u32) -> Bytes {
        let mut writer = BlockWriter::default();
        (0..count).for_each(|n| _ = writer.push(format!("key-{:03}", 2 * n).as_bytes(), &[n as u8; 3]));
        writer.finish(Bytes::copy_from_slice)
    }

    /// Returns the number of the row at this position, counted from 0, in a block made by [`block`]. Checks that its
    /// value belongs to its key.
    fn number(rows: Option<Rows>) -> Option<u32> {
        let rows = rows?;
        let number: u32 = std::str::from_utf8(&rows.key()[4..]).unwrap().parse().unwrap();
        assert_eq!(rows.value(), [(number / 2) as u8; 3]);
        Some(number / 2)
    }

    #[test]
    fn each_row_is_found_from_its_own_and_its_neighbours_keys() {
        for count in [1, 2, 15, 16, 17, 32, 33, 100] {
            let block = block(count);
            for n in 0..count {
                let find = |key: u32, how: fn(Bytes, &[u8]) -> Result<Option<Rows>, Malformed>| {
                    number(how(block.clone(), format!("key-{key:03}").as_bytes()).unwrap())
                };
                let (before, after) = (n.checked_sub(1), Some(n + 1).filter(|next| *next < count));
                assert_eq!(find(2 * n, Rows::at_or_after), Some(n));
                assert_eq!(find(2 * n + 1, Rows::at_or_after), after);
                assert_eq!(find(2 * n, Rows::before), before);
                assert_eq!(find(2 * n + 1, Rows::before), Some(n));
                assert_eq!(find(2 * n, Rows::at_or_before), Some(n));
                assert_eq!(find(2 * n + 1, Rows::at_or_before), Some(n));
            }
            assert!(Rows::at_or_before(block.clone(), b"a").unwrap().is_none());
        }
    }

    #[test]
    fn keys_that_begin_with_other_keys_are_found() {
        // All words of up to five letters from two.
        let word = |n: u32| format!("{n:b}").into_bytes().split_off(1);
        let mut all: Vec<Vec<u8>> = (1..64).map(word).collect();
        all.sort();
        for step in 1..5 {
            let (keys, mut writer): (Vec<_>, _) =
                (all.iter().skip(1).step_by(step).collect(), BlockWriter::default());
            keys.iter().for_each(|key| _ = writer.push(key, b"value"));
            let block = writer.finish(Bytes::copy_from_slice);
            for key in &all {
                let found = |rows: Result<Option<Rows>, Malformed>| rows.unwrap().map(|rows| rows.key);
                let (keys, block) = (|| keys.iter().copied().cloned(), || block.clone());
                assert_eq!(found(Rows::at_or_after(block(), key)), keys().find(|one| one >= key));
                assert_eq!(found(Rows::before(block(), key)), keys().rfind(|one| one < key));
                assert_eq!(found(Rows::at_or_before(block(), key)), keys().rfind(|one| one <= key));
            }
        }
    }

    #[test]
    fn rows_are_visited_in_both_directions() {
        for count in [1, 16, 17, 100] {
            let mut rows = Rows::first(block(count)).unwrap();
            for n in 0..count {
                assert_eq!(number(Some(rows.clone())), Some(n));
                assert_eq!(rows.next(), Ok(n + 1 < count));
            }
            let mut rows = Rows::last(block(count)).unwrap();
            for n in (0..count).rev() {
                assert_eq!(number(Some(rows.clone())), Some(n));
                assert_eq!(rows.previous(), Ok(n > 0));
            }
        }
    }

    #[test]
    fn group_with_too_many_rows_is_refused() {
        let mut bytes = block(16).to_vec();
        let end = bytes.len() - 4;
        bytes.splice(end..end, [0, 0, 0]);
        assert_eq!(Rows::last(bytes.into()).unwrap_err(), BAD_GROUP);
    }
}
