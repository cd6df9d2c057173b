//! Reads the rows of runs of 0.1, and merges several runs.
//!
//! A run begins with its blocks of rows. The blocks of its index follow, and are not needed. A block of rows: checksum 4,
//! format 1 (1), kind 1 (1), number of rows 4, the rows, and for each row its offset in the block 4. A row: length of the
//! key 4, key, value.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use bytes::Bytes;
use iris_store::{Runs, StoreError};
use iris_types::{BlockRef, RunName};
use iris_vnode::Malformed;
use iris_vnode::codec::Reader;

use super::{Row, Table};
use crate::ConversionError;

/// A run as its manifest lists it. A greater age is newer.
pub(super) struct Run {
    pub(super) name: RunName,
    pub(super) table: Table,
    pub(super) age: u64,
    pub(super) rows: u64,
}

/// Rows that ascend by key.
pub(super) type Source<'a> = Box<dyn Iterator<Item = Result<Row, ConversionError>> + 'a>;

/// The rows of several sources, ascending by key. Of rows with the same key it has that of the first source.
pub(super) struct Merged<'a> {
    sources: Vec<Source<'a>>,
    /// The next row of each source: its key, the number of the source, and its value.
    next: BinaryHeap<Reverse<(Bytes, usize, Bytes)>>,
}

impl Run {
    /// Returns as many rows as the manifest names, and holds one block in memory. `file` is for errors.
    pub(super) fn rows<'a>(
        &self,
        runs: &'a dyn Runs,
        file: &'a str,
    ) -> impl Iterator<Item = Result<Row, ConversionError>> + use<'a> {
        let mut place = BlockRef { run: self.name, number: 0, offset: 0, length: 0 };
        let mut block = Vec::new().into_iter();
        (0..self.rows).map(move |_| {
            loop {
                if let Some(row) = block.next() {
                    return Ok(row);
                }
                let read = runs.get(&[place]).pop().unwrap_or(Err(StoreError::NoSuchRun(place.run)));
                let bytes = read.map_err(|error| match error {
                    StoreError::Corrupt { what } => ConversionError::Damaged(format!("{file}: {what}")),
                    error => error.into(),
                })?;
                block = decode_block(&bytes)?.into_iter();
                place.number += 1;
            }
        })
    }
}

fn decode_block(block: &Bytes) -> Result<Vec<Row>, Malformed> {
    let layout = "block of rows";
    let mut header = Reader::new(block.clone(), layout);
    let [_, _, _, _, 1, 1] = header.array()? else { return Err(Malformed(layout)) };
    let count = header.u32()? as usize;
    let rows_end = block.len().checked_sub(4 * count).ok_or(Malformed(layout))?;
    let (starts, _) = block[rows_end..].as_chunks();
    let starts = starts.iter().map(|start| u32::from_be_bytes(*start) as usize);
    let ends = starts.clone().skip(1).chain([rows_end]);
    let row = |(start, end): (usize, usize)| {
        let mut row = Reader::new(block.slice_ref(block.get(start..end).ok_or(Malformed(layout))?), layout);
        let key_bytes = row.u32()? as usize;
        Ok((row.bytes(key_bytes)?, row.rest()))
    };
    starts.zip(ends).map(row).collect()
}

impl<'a> Merged<'a> {
    pub(super) fn new(sources: Vec<Source<'a>>) -> Result<Self, ConversionError> {
        let mut merged = Self { sources, next: BinaryHeap::new() };
        (0..merged.sources.len()).try_for_each(|source| merged.advance(source))?;
        Ok(merged)
    }

    fn advance(&mut self, source: usize) -> Result<(), ConversionError> {
        if let Some((key, value)) = self.sources[source].next().transpose()? {
            self.next.push(Reverse((key, source, value)));
        }
        Ok(())
    }

    fn next_row(&mut self) -> Result<Option<Row>, ConversionError> {
        let Some(Reverse((key, source, value))) = self.next.pop() else { return Ok(None) };
        self.advance(source)?;
        while self.next.peek().is_some_and(|Reverse((older, ..))| *older == key)
            && let Some(Reverse((_, source, _))) = self.next.pop()
        {
            self.advance(source)?;
        }
        Ok(Some((key, value)))
    }
}

impl Iterator for Merged<'_> {
    type Item = Result<Row, ConversionError>;

    fn next(&mut self) -> Option<Self::Item> {
        self.next_row().transpose()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn first_source_wins_and_keys_ascend() {
        let source = |keys: &'static str, value: &'static str| -> Source<'static> {
            Box::new(keys.split(' ').map(move |key| Ok((key.into(), value.into()))))
        };
        let merged = Merged::new(vec![source("b d", "1"), source("a b c", "2"), source("b c d e", "3")]);
        let rows = merged.unwrap().map(Result::unwrap).flat_map(|(key, value)| [key, value].concat());
        assert_eq!(rows.collect::<Vec<u8>>(), b"a2b1c2d1e3");
    }
}
