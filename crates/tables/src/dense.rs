//! Reads rows whose keys end in consecutive numbers: entries of an inbox, and messages of a conversation.
//!
//! Newer runs usually have greater numbers, so that a page is found in few runs. The exception are rows that were
//! written late, for example shortly after midnight, into a run of the day before. Then the numbers of the page have a
//! hole, and the page is read again from all runs.

use std::iter::{repeat, repeat_n};

use bytes::Bytes;
use iris_server_limits::{READ_AHEAD_RUNS, RUNS_OPENED_ALONE};

use crate::cursor::{Cursor, KeyRange, Range};
use crate::run::open_together;
use crate::scan::Page;
use crate::{Blocks, Direction, Limit, RunSet, Table, TableError};

/// A page of rows whose keys end in consecutive numbers, such as the messages of a conversation.
#[derive(Debug, PartialEq, Eq)]
pub struct DensePage {
    pub rows: Vec<(Bytes, Bytes)>,
    /// `true` if the page had to be read by a slower scan of all runs, because a row was not in the run in which it was
    /// expected.
    pub has_read_all_runs: bool,
}

/// Collector of a page of consecutively numbered rows, which reads one run after the other.
struct DenseRows {
    page: Page,
    direction: Direction,
    /// Number (seq or offset) of the next row to collect. `end` is the first number beyond the range. Each is `None` if
    /// there is no such number, for example below 0 when reading backward.
    next: Option<u64>,
    end: Option<u64>,
}

impl DenseRows {
    fn new(table: Table, range: Range<'_>, limit: Limit) -> Self {
        let (from, to) = (number_of(range.keys.from), range.keys.to.and_then(number_of));
        let before = |number: Option<u64>| number.and_then(|number| number.checked_sub(1));
        let (next, end) = match range.direction {
            Direction::Forward => (from, to),
            Direction::Backward => (before(to), before(from)),
        };
        Self { page: Page::new(table, limit), direction: range.direction, next, end }
    }

    fn is_complete(&self) -> bool {
        self.page.is_full() || self.next == self.end
    }

    /// Adds rows of one run to the page, beginning at the cursor. Returns `false` if their numbers do not continue
    /// those of the page without a hole.
    fn add(&mut self, mut cursor: Cursor<'_>) -> Result<bool, TableError> {
        loop {
            if number_of(cursor.key()) != self.next {
                return Ok(false);
            }
            self.page.add(&cursor);
            self.next = self.next.and_then(|number| match self.direction {
                Direction::Forward => number.checked_add(1),
                Direction::Backward => number.checked_sub(1),
            });
            if self.is_complete() || !cursor.advance()? {
                return Ok(true);
            }
        }
    }

    /// Collects the rows of the page from one run after the other. Returns `None` if a row is missing. It may be in any
    /// run then, so the caller has to search all of them.
    fn read<'a>(
        mut self,
        runs: impl Iterator<Item = Result<Cursor<'a>, TableError>>,
    ) -> Result<Option<Vec<(Bytes, Bytes)>>, TableError> {
        if self.is_complete() {
            return Ok(Some(self.page.rows));
        }
        for cursor in runs {
            if !self.add(cursor?)? {
                return Ok(None);
            }
            if self.is_complete() {
                return Ok(Some(self.page.rows));
            }
        }
        Ok(None)
    }
}

impl RunSet {
    /// Returns the same rows as [`Self::scan`], but reads no more runs than necessary. Each key has to consist of a
    /// prefix and an 8-byte number. It falls back to all runs unless every number of the page is present.
    ///
    /// # Errors
    /// As [`Self::scan`].
    pub fn scan_dense(
        &self,
        table: Table,
        from: &[u8],
        to: &[u8],
        direction: Direction,
        limit: Limit,
        blocks: &dyn Blocks,
    ) -> Result<DensePage, TableError> {
        let range = Range::new(table, KeyRange { from, to: Some(to) }, direction);
        let page = DenseRows::new(table, range, limit);
        let rows = match direction {
            _ if from >= to => Some(Vec::new()),
            Direction::Forward => page.read(self.runs_from_first_row(table, range, blocks)?)?,
            // The newest run has the greatest numbers, so reading begins there.
            Direction::Backward => page.read(self.runs_with_rows(table, range, blocks))?,
        };
        match rows {
            Some(rows) => Ok(DensePage { rows, has_read_all_runs: false }),
            None => {
                let rows = self.scan(table, from, to, direction, limit, blocks)?;
                Ok(DensePage { rows, has_read_all_runs: true })
            }
        }
    }

    /// Returns a cursor for the run that contains the first row of the range, and one for each newer run with rows of
    /// the range, oldest first. Older runs are not opened.
    fn runs_from_first_row<'a>(
        &'a self,
        table: Table,
        range: Range<'a>,
        blocks: &'a dyn Blocks,
    ) -> Result<impl Iterator<Item = Result<Cursor<'a>, TableError>>, TableError> {
        let mut runs = Vec::new();
        for cursor in self.runs_with_rows(table, range, blocks) {
            let cursor = cursor?;
            let is_first = cursor.key() == range.keys.from;
            runs.push(cursor);
            if is_first {
                break;
            }
        }
        Ok(runs.into_iter().rev().map(Ok))
    }

    /// Returns a cursor for each sequence with rows of the range, newest first. Most pages are in the newest runs, which
    /// are opened one by one. A search that goes further back reads the indexes of several runs at a time.
    fn runs_with_rows<'a>(
        &'a self,
        table: Table,
        range: Range<'a>,
        blocks: &'a dyn Blocks,
    ) -> impl Iterator<Item = Result<Cursor<'a>, TableError>> {
        let mut candidates = self.candidates(table, None, &[], range.prefix);
        let sizes = repeat_n(1, RUNS_OPENED_ALONE).chain(repeat(READ_AHEAD_RUNS));
        let batches = sizes.map_while(move |size| {
            let batch: Vec<_> = candidates.by_ref().take(size).collect();
            let runs = batch.iter().flat_map(|sequence| sequence.parts.first());
            open_together(runs.filter(|run| size > 1 && !run.is_excluded(range, blocks)), blocks);
            (!batch.is_empty()).then_some(batch)
        });
        batches.flatten().filter_map(move |sequence| Cursor::open(sequence, range, blocks).transpose())
    }
}

/// Returns the number in the last 8 bytes of a key, or `None` if the key is shorter.
fn number_of(key: &[u8]) -> Option<u64> {
    key.last_chunk::<8>().map(|bytes| u64::from_be_bytes(*bytes))
}
