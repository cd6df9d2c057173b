//! A cursor over the rows of several sequences of runs.

use std::cmp::Ordering;

use crate::cursor::{Cursor, Range};
use crate::key::{Head, compare};
use crate::sequence::Sequence;
use crate::{Blocks, Direction, TableError};

/// The rows of several sequences of runs, merged in one direction. If several sequences have a key, only the row of the
/// newest is returned.
pub(crate) struct Merged<'a> {
    /// A cursor for each sequence that has rows in the range, newest first, with the head of its current key.
    cursors: Vec<(Head, Cursor<'a>)>,
    /// Indexes of the cursors that have rows left. The one whose row comes next is last. Among equal keys, newer
    /// sequences are closer to the end.
    order: Vec<usize>,
    direction: Direction,
}

impl<'a> Merged<'a> {
    /// Opens a cursor for each sequence. `sequences` has to return the newest sequence first.
    pub(crate) fn open(
        sequences: impl Iterator<Item = Sequence<'a>>,
        range: Range<'a>,
        blocks: &'a dyn Blocks,
    ) -> Result<Self, TableError> {
        let mut merged = Self { cursors: Vec::new(), order: Vec::new(), direction: range.direction };
        for sequence in sequences {
            if let Some(cursor) = Cursor::open(sequence, range, blocks)? {
                merged.cursors.push((Head::of(cursor.key()), cursor));
                merged.sort_in(merged.cursors.len() - 1);
            }
        }
        Ok(merged)
    }

    /// Passes the next row to `visit` and returns the result of `visit`. Returns `None` if there are no more rows.
    pub(crate) fn next<T>(&mut self, visit: impl FnOnce(&Cursor<'_>) -> T) -> Result<Option<T>, TableError> {
        let Some(newest) = self.order.pop() else { return Ok(None) };
        let seen = visit(&self.cursors[newest].1);
        while let Some(&older) = self.order.last()
            && self.compare_keys(older, newest).is_eq()
        {
            self.order.pop();
            self.advance(older)?;
        }
        self.advance(newest)?;
        Ok(Some(seen))
    }

    /// Moves a cursor that is not in `order` to its next row, and adds it to `order` if it has one.
    fn advance(&mut self, index: usize) -> Result<(), TableError> {
        let (head, cursor) = &mut self.cursors[index];
        if cursor.advance()? {
            *head = Head::of(cursor.key());
            self.sort_in(index);
        }
        Ok(())
    }

    fn sort_in(&mut self, index: usize) {
        let is_later = |other: &usize| self.compare_keys(*other, index).then(other.cmp(&index)).is_gt();
        match self.order.split_last() {
            Some((next, others)) if !is_later(next) => {
                self.order.insert(others.partition_point(is_later), index)
            }
            // This is common, because one sequence has most rows, or several about the same user.
            _ => self.order.push(index),
        }
    }

    /// Returns `Less` if the key of the cursor `one` comes before that of the cursor `other`.
    #[inline(always)]
    fn compare_keys(&self, one: usize, other: usize) -> Ordering {
        let ((head, one), (other_head, other)) = (&self.cursors[one], &self.cursors[other]);
        let order = head.cmp(other_head).then_with(|| compare(one.key(), other.key()));
        if self.direction == Direction::Forward { order } else { order.reverse() }
    }
}
