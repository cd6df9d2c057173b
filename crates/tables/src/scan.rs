//! Types for reading ranges of rows.

use std::cmp::Ordering;

use bytes::Bytes;

use crate::cursor::Cursor;
use crate::{Table, key};

/// Order in which rows are returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// Ascending keys.
    Forward,
    /// Descending keys.
    Backward,
}

/// Maximum size of a scan's result. The scan ends when one of the two limits is reached, but returns at least one row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    pub rows: usize,
    /// Maximum total length of the keys and values of the returned rows, in bytes.
    pub bytes: usize,
}

impl Direction {
    /// Compares two keys. Returns `Less` if `one` comes before `other` in this direction.
    #[inline]
    pub(crate) fn compare(self, one: &[u8], other: &[u8]) -> Ordering {
        match self {
            Self::Forward => key::compare(one, other),
            Self::Backward => key::compare(other, one),
        }
    }
}

/// Collects the rows of a scan until a limit is reached.
pub(crate) struct Page {
    table: Table,
    limit: Limit,
    bytes: usize,
    is_full: bool,
    pub(crate) rows: Vec<(Bytes, Bytes)>,
}

impl Page {
    pub(crate) const fn new(table: Table, limit: Limit) -> Self {
        Self { table, limit, bytes: 0, is_full: limit.rows == 0, rows: Vec::new() }
    }

    /// Adds the cursor's current row to the page, unless the row marks its key as removed or exceeds the page's limit.
    pub(crate) fn add(&mut self, row: &Cursor<'_>) {
        if self.table.is_removed(row.value()) {
            return;
        }
        self.bytes = self.bytes.saturating_add(row.key().len() + row.value().len());
        let fits = self.rows.is_empty() || self.bytes <= self.limit.bytes;
        if fits && !self.is_full {
            self.rows.push(row.share());
        }
        self.is_full |= !fits || self.rows.len() >= self.limit.rows;
    }

    /// Returns `true` once no further row can be added.
    pub(crate) const fn is_full(&self) -> bool {
        self.is_full
    }
}

/// Merges two lists of rows that are both sorted by key in `direction`. If both have a key, the row of `newer` is kept.
/// It is used to combine rows of a memory table with rows of runs.
#[must_use]
pub fn overlay(
    newer: Vec<(Bytes, Bytes)>,
    older: Vec<(Bytes, Bytes)>,
    direction: Direction,
) -> Vec<(Bytes, Bytes)> {
    if newer.is_empty() || older.is_empty() {
        return if newer.is_empty() { older } else { newer };
    }
    let mut rows = Vec::with_capacity(newer.len() + older.len());
    let (mut newer, mut older) = (newer.into_iter().peekable(), older.into_iter().peekable());
    loop {
        let order = match (newer.peek(), older.peek()) {
            (Some((one, _)), Some((other, _))) => direction.compare(one, other),
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (None, None) => return rows,
        };
        if order == Ordering::Equal {
            older.next();
        }
        rows.extend(if order == Ordering::Greater { older.next() } else { newer.next() });
    }
}
