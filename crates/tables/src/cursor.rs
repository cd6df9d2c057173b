//! Cursors over the rows of a sequence of runs.

use bytes::Bytes;
use iris_types::BlockRef;

use crate::block::Rows;
use crate::filter::PrefixHash;
use crate::key::compare;
use crate::prefix::prefix_of_range;
use crate::row_blocks::RowBlocks;
use crate::sequence::Sequence;
use crate::{Blocks, Direction, Table, TableError};

/// Keys from `from` up to `to`, excluding `to`. If `to` is `None`, the range has no upper end.
#[derive(Clone, Copy)]
pub(crate) struct KeyRange<'a> {
    pub(crate) from: &'a [u8],
    pub(crate) to: Option<&'a [u8]>,
}

impl KeyRange<'_> {
    pub(crate) const ALL: Self = Self { from: &[], to: None };

    fn contains(&self, key: &[u8]) -> bool {
        (self.from.is_empty() || compare(self.from, key).is_le())
            && self.to.is_none_or(|to| compare(key, to).is_lt())
    }
}

/// A range of keys to read, and the order in which to read them: ascending or descending.
#[derive(Clone, Copy)]
pub(crate) struct Range<'a> {
    pub(crate) keys: KeyRange<'a>,
    pub(crate) direction: Direction,
    /// Hash of the prefix that all keys of the range share. It is tested against Bloom filters to skip runs. `None` if
    /// the keys may have different prefixes.
    pub(crate) prefix: Option<PrefixHash>,
}

impl<'a> Range<'a> {
    pub(crate) fn new(table: Table, keys: KeyRange<'a>, direction: Direction) -> Self {
        let prefix = keys.to.and_then(|to| prefix_of_range(table, keys.from, to)).map(PrefixHash::of);
        Self { keys, direction, prefix }
    }
}

/// A cursor over the rows of one sequence of runs. It visits only rows in `range`.
pub(crate) struct Cursor<'a> {
    sequence: Sequence<'a>,
    /// Index in `sequence` of the run to open after the current one, or `None` after the last run.
    next_part: Option<usize>,
    blocks: &'a dyn Blocks,
    range: Range<'a>,
    row_blocks: Option<RowBlocks<'a>>,
    at: Option<(BlockRef, Rows)>,
}

impl<'a> Cursor<'a> {
    /// Returns a cursor at the first row of the range in its direction, or `None` if the sequence has no row in the
    /// range.
    pub(crate) fn open(
        sequence: Sequence<'a>,
        range: Range<'a>,
        blocks: &'a dyn Blocks,
    ) -> Result<Option<Self>, TableError> {
        // The filter excludes most runs, and reading it costs less than comparing keys.
        if let [run] = sequence.parts
            && run.is_excluded(range, blocks)
        {
            return Ok(None);
        }
        let last = sequence.parts.len().checked_sub(1);
        let next_part = match (range.direction, range.keys.to) {
            (Direction::Forward, _) => Some(sequence.part_of(range.keys.from, blocks)?),
            (Direction::Backward, Some(to)) => Some(sequence.part_of(to, blocks)?).min(last),
            (Direction::Backward, None) => last,
        };
        let mut cursor = Self { sequence, next_part, blocks, range, row_blocks: None, at: None };
        let is_there = cursor.enter_next_block()? && range.keys.contains(cursor.key());
        Ok(is_there.then_some(cursor))
    }

    pub(crate) fn key(&self) -> &[u8] {
        self.at.as_ref().map_or(&[], |(_, rows)| rows.key())
    }

    pub(crate) fn value(&self) -> &[u8] {
        self.at.as_ref().map_or(&[], |(_, rows)| rows.value())
    }

    /// Returns key and value of the current row. The key is a copy. The value is not, so it keeps its whole block in
    /// memory.
    pub(crate) fn share(&self) -> (Bytes, Bytes) {
        self.at.as_ref().map(|(_, rows)| rows.share()).unwrap_or_default()
    }

    /// Moves to the next row in the direction of the range. Returns `false` if the range has no further row.
    pub(crate) fn advance(&mut self) -> Result<bool, TableError> {
        let step = match self.range.direction {
            Direction::Forward => Rows::next,
            Direction::Backward => Rows::previous,
        };
        let moved = match &mut self.at {
            Some((at, rows)) => step(rows).map_err(|what| TableError::malformed(*at, what))?,
            None => false,
        };
        if (moved || self.enter_next_block()?) && self.range.keys.contains(self.key()) {
            return Ok(true);
        }
        self.at = None;
        Ok(false)
    }

    /// Moves the cursor into the next block that may have rows of the range, and opens the next run if necessary.
    /// Returns `false` if no such block is left.
    fn enter_next_block(&mut self) -> Result<bool, TableError> {
        loop {
            if let Some((at, block)) = self.row_blocks.as_mut().map_or(Ok(None), RowBlocks::next)? {
                if self.enter(at, block)? {
                    return Ok(true);
                }
            } else if !self.enter_next_part()? {
                return Ok(false);
            }
        }
    }

    /// Moves the cursor to the first row of a block that is not before the range in its direction. Returns `false` if there
    /// is none. `at` names the block in errors.
    fn enter(&mut self, at: BlockRef, block: Bytes) -> Result<bool, TableError> {
        let KeyRange { from, to } = self.range.keys;
        let rows = match (self.range.direction, to) {
            (Direction::Forward, _) => Rows::at_or_after(block, from),
            (Direction::Backward, Some(to)) => Rows::before(block, to),
            (Direction::Backward, None) => Rows::last(block).map(Some),
        };
        self.at = rows.map_err(|what| TableError::malformed(at, what))?.map(|rows| (at, rows));
        Ok(self.at.is_some())
    }

    /// Opens the next run of the sequence in the direction of the range. Returns `false` if there is none, or if it
    /// lies beyond the range.
    fn enter_next_part(&mut self) -> Result<bool, TableError> {
        let part = self.next_part.and_then(|part| Some((part, self.sequence.parts.get(part)?)));
        let Some((part, run)) = part else { return Ok(false) };
        let root = run.root(self.blocks)?;
        let KeyRange { from, to } = self.range.keys;
        let is_before = to.is_some_and(|to| to <= &*root.first_key);
        let is_behind = &*root.last_key < from;
        let is_over = match self.range.direction {
            Direction::Forward => is_before,
            Direction::Backward => is_behind,
        };
        if is_over {
            return Ok(false);
        }
        // If the range ends in this run, the next run is not opened. An unreadable next run then does no harm.
        self.next_part = match self.range.direction {
            Direction::Forward => to.is_none_or(|to| &*root.last_key < to).then_some(part + 1),
            Direction::Backward => part.checked_sub(1).filter(|_| from < &*root.first_key),
        };
        let may_have = !is_before && !is_behind && root.may_contain(self.range.prefix);
        self.row_blocks = if may_have { Some(RowBlocks::open(run, self.range, self.blocks)?) } else { None };
        Ok(true)
    }
}
