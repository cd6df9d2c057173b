//! Reads the rows that are left of a damaged run, and copies them into a new run.

use iris_types::{BlockRef, RunName};

use crate::block::Rows;
use crate::build::PartBuilder;
use crate::filter::FilterBits;
use crate::index::Node;
use crate::run::Run;
use crate::{Blocks, BuiltRun, RunMeta, TableError};

/// Copies all readable rows of the damaged run `meta` into a new run called `name`, which can replace it. Returns
/// `None` if no row is readable.
///
/// # Errors
/// [`TableError::Io`], because a retry may read more.
pub fn salvage(meta: RunMeta, name: RunName, blocks: &dyn Blocks) -> Result<Option<BuiltRun>, TableError> {
    let empty = RunMeta { name, rows: 0, blocks: 0, bytes: 0, root_bytes: 0, ..meta };
    let mut copy = None;
    let mut add = |key: &[u8], value: &[u8]| {
        copy.get_or_insert_with(|| PartBuilder::new(empty, FilterBits::of(meta.table, true))).push(key, value)
    };
    visit_readable_rows(meta, &|error| !matches!(error, TableError::Io { .. }), &mut add, blocks)?;
    Ok(copy.map(PartBuilder::finish))
}

/// Passes key and value of all readable rows of the run `meta` to `visit`, ascending by key. Skips each block for whose
/// error `is_lost` returns `true`. If a block of the run's index is lost, so are all rows to which it leads.
///
/// # Errors
/// The first [`TableError`] for which `is_lost` returns `false`.
pub fn visit_readable_rows(
    meta: RunMeta,
    is_lost: &dyn Fn(&TableError) -> bool,
    visit: &mut dyn FnMut(&[u8], &[u8]),
    blocks: &dyn Blocks,
) -> Result<(), TableError> {
    let run = Run::new(meta);
    let mut walk = Walk { run: &run, blocks, is_lost, visit };
    let visited = run.open(blocks).and_then(|(root, node)| walk.node(run.last_block(), node, root.levels));
    walk.unless_lost(visited)
}

/// A walk through the index of a run to all its rows.
struct Walk<'a> {
    run: &'a Run,
    blocks: &'a dyn Blocks,
    is_lost: &'a dyn Fn(&TableError) -> bool,
    visit: &'a mut dyn FnMut(&[u8], &[u8]),
}

impl Walk<'_> {
    /// Visits all readable rows to which `node`, the block at `at`, leads. `levels` is the number of index levels from
    /// this node down, and 0 if the node contains the rows itself.
    fn node(&mut self, at: BlockRef, node: Node, levels: u8) -> Result<(), TableError> {
        let Some(level) = levels.checked_sub(1) else { return self.rows(at, node) };
        for child in self.run.children(at, node)? {
            let node = self.run.read_node(child, level, self.blocks);
            let visited = node.and_then(|node| self.node(child, node, level));
            self.unless_lost(visited)?;
        }
        Ok(())
    }

    fn rows(&mut self, at: BlockRef, node: Node) -> Result<(), TableError> {
        let malformed = |what| TableError::malformed(at, what);
        let mut row = Rows::first(node.rows).map_err(malformed)?;
        loop {
            (self.visit)(row.key(), row.value());
            if !row.next().map_err(malformed)? {
                return Ok(());
            }
        }
    }

    /// Drops the error of a lost block, so that the walk goes on after it.
    fn unless_lost(&self, visited: Result<(), TableError>) -> Result<(), TableError> {
        visited.or_else(|error| if (self.is_lost)(&error) { Ok(()) } else { Err(error) })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use bytes::Bytes;

    use super::*;
    use crate::{BlockError, BlockKind, Manifest, MemTable, RunSet, Table, Window};

    /// A run of which one block cannot be read.
    struct Damaged<'a>(&'a BuiltRun, u32, BlockError);

    impl Blocks for Damaged<'_> {
        fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
            let read = blocks.iter().zip(self.0.read(blocks, kind));
            read.map(|(at, block)| if at.number == self.1 { Err(self.2.clone()) } else { block }).collect()
        }
    }

    #[test]
    fn copy_has_exactly_the_rows_that_can_be_read() {
        let mut mem = MemTable::new();
        let keys: Vec<Vec<u8>> = (0..400).map(|number| format!("user{number:03}\0\x02").into()).collect();
        keys.iter().for_each(|key| mem.put(Table::Users, Window(0), key, &[7; 100]));
        let run = mem.build_runs(&mut || RunName([1; 16]), 5).remove(0);
        let set = |meta| RunSet::open(Manifest::default().change(&[], [meta]));
        assert!(run.meta.blocks > 4);
        for lost in 0..run.meta.blocks {
            let damaged = Damaged(&run, lost, BlockError::Corrupt(String::new()));
            let copy = salvage(run.meta, RunName([2; 16]), &damaged).unwrap();
            assert_eq!(copy.is_none(), lost + 1 == run.meta.blocks, "only the root takes all rows along");
            for (copy, key) in copy.iter().flat_map(|copy| keys.iter().map(move |key| (copy, key))) {
                let before = set(run.meta).get(Table::Users, key, &damaged).ok().flatten();
                assert_eq!(
                    (set(copy.meta).get(Table::Users, key, copy).unwrap(), copy.meta.age),
                    (before, 5)
                );
            }
            let failing = Damaged(&run, lost, BlockError::Io(String::new()));
            assert!(salvage(run.meta, RunName([2; 16]), &failing).is_err());
        }
    }
}
