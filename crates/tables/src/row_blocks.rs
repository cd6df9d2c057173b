//! Reads the blocks of rows of one run, one after the other.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_server_limits::READ_AHEAD_BLOCKS;
use iris_types::BlockRef;

use crate::block::{Malformed, Rows};
use crate::cursor::{KeyRange, Range};
use crate::run::Run;
use crate::{BlockError, BlockKind, Blocks, Direction, TableError};

/// Iterator over the blocks of a run that may have rows of a range, in one direction. The first block is read alone,
/// because it is often enough. Later blocks are read several at a time.
pub(crate) struct RowBlocks<'a> {
    run: &'a Run,
    blocks: &'a dyn Blocks,
    range: Range<'a>,
    levels: u8,
    /// Current position in the index, with one node for each level from the root down.
    path: Vec<Position>,
    /// Blocks of rows that are read but not returned yet.
    ready: VecDeque<(BlockRef, Result<Bytes, BlockError>)>,
    reads_ahead: bool,
}

/// A node of the index, and the child of it that is visited next.
struct Position {
    node: BlockRef,
    child: Option<Rows>,
}

impl<'a> RowBlocks<'a> {
    pub(crate) fn open(run: &'a Run, range: Range<'a>, blocks: &'a dyn Blocks) -> Result<Self, TableError> {
        let (root, node) = run.top_node(blocks)?;
        let (levels, at) = (root.levels, run.last_block());
        let (path, ready) = (Vec::new(), VecDeque::new());
        let mut found = Self { run, blocks, range, levels, path, ready, reads_ahead: false };
        if !node.may_contain(range.prefix) {
            return Ok(found);
        }
        if levels == 0 {
            found.ready.push_back((at, Ok(node.rows)));
        } else {
            found.enter(at, node.rows)?;
        }
        Ok(found)
    }

    /// Returns the next block and its position in the run, or `None` after the last block of the range.
    pub(crate) fn next(&mut self) -> Result<Option<(BlockRef, Bytes)>, TableError> {
        if self.ready.is_empty() {
            self.read()?;
        }
        let Some((at, block)) = self.ready.pop_front() else { return Ok(None) };
        block.map(|block| Some((at, block))).map_err(|error| TableError::of_block(at, error))
    }

    fn read(&mut self) -> Result<(), TableError> {
        let Some(first) = self.next_child()? else { return Ok(()) }; // The range has no further block.
        if !std::mem::replace(&mut self.reads_ahead, true) {
            self.ready.push_back((first, self.blocks.read_one(first, BlockKind::Rows)));
            return Ok(());
        }
        let mut next = vec![first];
        while let Some(lowest) = self.path.last_mut().filter(|_| next.len() < READ_AHEAD_BLOCKS) {
            let Some(child) = lowest.take(self.run, &self.range)? else { break }; // The next call goes up.
            next.push(child);
        }
        let read = self.blocks.read(&next, BlockKind::Rows);
        self.ready.extend(next.into_iter().zip(read));
        Ok(())
    }

    /// Returns the position of the next block of rows, or `None` after the last block of the range.
    fn next_child(&mut self) -> Result<Option<BlockRef>, TableError> {
        while let Some(lowest) = self.path.last_mut() {
            let Some(child) = lowest.take(self.run, &self.range)? else {
                // All children of this node were visited.
                self.path.pop();
                continue;
            };
            let level = self.levels.saturating_sub(self.path.len() as u8);
            if level == 0 {
                return Ok(Some(child));
            }
            let node = self.run.read_node(child, level, self.blocks)?;
            if node.may_contain(self.range.prefix) {
                self.enter(child, node.rows)?;
            }
        }
        Ok(None)
    }

    /// Descends into the index node at `node`, whose list of children is `children`. Positions it at its first child
    /// that may have rows of the range.
    fn enter(&mut self, node: BlockRef, children: Bytes) -> Result<(), TableError> {
        let KeyRange { from, to } = self.range.keys;
        let first = match (self.range.direction, to) {
            (Direction::Forward, _) => match Rows::at_or_before(children.clone(), from) {
                Ok(None) => Rows::first(children).map(Some),
                found => found,
            },
            (Direction::Backward, Some(to)) => Rows::before(children, to),
            (Direction::Backward, None) => Rows::last(children).map(Some),
        };
        let child = first.map_err(|what| TableError::malformed(node, what))?;
        self.path.push(Position { node, child });
        Ok(())
    }
}

impl Position {
    /// Returns the position of the next child of the index node, and moves on to the child after it. Returns `None`
    /// after the last one.
    fn take(&mut self, run: &Run, range: &Range<'_>) -> Result<Option<BlockRef>, TableError> {
        let Some(rows) = &mut self.child else { return Ok(None) };
        let child = run.child(self.node, rows)?;
        let is_there = Self::advance(rows, range).map_err(|what| TableError::malformed(self.node, what))?;
        if !is_there {
            self.child = None;
        }
        Ok(Some(child))
    }

    /// Moves to the next child of the index node. Returns `false` if there is none, or if it has no rows of the range.
    fn advance(rows: &mut Rows, range: &Range<'_>) -> Result<bool, Malformed> {
        match range.direction {
            Direction::Forward => Ok(rows.next()? && range.keys.to.is_none_or(|to| rows.key() < to)),
            Direction::Backward => Ok(range.keys.from < rows.key() && rows.previous()?),
        }
    }
}
