//! A store of blocks in memory, and functions that write rows to it.

use std::cell::Cell;
use std::collections::BTreeMap;

use bytes::Bytes;
use iris_tables::{
    BlockError, BlockKind, Blocks, BuiltRun, Limit, Manifest, MemTable, MergePlan, RowFate, RunMerger,
    RunMeta, RunSet, Table, TableError, Window, WrittenRun, plan_merges, unpack,
};
use iris_types::{BlockRef, RunName};

pub(crate) const ALL: Limit = Limit { rows: usize::MAX, bytes: usize::MAX };

pub(crate) type Row = (Bytes, Bytes);

#[derive(Default)]
pub(crate) struct Store {
    pub(crate) runs: BTreeMap<RunName, Vec<Bytes>>,
    /// Number of blocks that were read.
    pub(crate) reads: Cell<u32>,
    /// Number of calls of `read`. One call can read several blocks.
    pub(crate) calls: Cell<u32>,
    names: u128,
}

impl Blocks for Store {
    fn read(&self, blocks: &[BlockRef], _kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        self.reads.set(self.reads.get() + blocks.len() as u32);
        self.calls.set(self.calls.get() + 1);
        blocks.iter().map(|block| self.block(*block)).collect()
    }
}

impl Store {
    pub(crate) fn block(&self, at: BlockRef) -> Result<Bytes, BlockError> {
        let blocks = self.runs.get(&at.run).ok_or(BlockError::Missing)?;
        let block = blocks.get(at.number as usize).ok_or(BlockError::Missing)?;
        // `offset` has to be correct, because an engine finds a block by it.
        let offset = blocks[..at.number as usize].iter().map(|block| block.len() as u64).sum::<u64>();
        if (at.offset, at.length as usize) == (offset, block.len()) {
            unpack(block)
        } else {
            Err(BlockError::Corrupt(format!("another block is at {at:?}")))
        }
    }

    pub(crate) fn name(&mut self) -> RunName {
        self.names += 1;
        RunName(self.names.to_be_bytes())
    }

    pub(crate) fn put(&mut self, runs: &[BuiltRun]) {
        for run in runs {
            assert_eq!(run.blocks.len(), run.meta.blocks as usize);
            assert_eq!(run.blocks.iter().map(|block| block.len() as u64).sum::<u64>(), run.meta.bytes);
            assert!(self.runs.insert(run.meta.name, run.blocks.clone()).is_none());
        }
    }

    /// Writes all rows of a memory table to new runs. Returns the new snapshot.
    pub(crate) fn flush(&mut self, mem: &MemTable, set: &RunSet) -> RunSet {
        let runs = mem.build_runs(&mut || self.name(), set.manifest().next_age());
        self.put(&runs);
        let manifest = set.manifest().change(&[], runs.iter().map(|run| run.meta));
        set.change(reopened(&manifest), &written(&runs))
    }

    /// Merges the runs of a plan and returns the resulting runs.
    pub(crate) fn merge(
        &mut self,
        set: &RunSet,
        plan: &MergePlan,
        keep: &mut dyn FnMut(&[u8], &[u8]) -> bool,
    ) -> Result<Vec<BuiltRun>, TableError> {
        let mut names = self.names;
        let mut name = || {
            names += 1;
            RunName(names.to_be_bytes())
        };
        let mut merger = RunMerger::open(set, plan, self)?;
        let mut parts = Vec::new();
        let mut fate =
            |key: &[u8], value: &[u8]| if keep(key, value) { RowFate::Keep } else { RowFate::Drop };
        while let Some(part) = merger.next_part(&mut name, &mut fate)? {
            parts.push(part);
        }
        drop(merger);
        self.names = names;
        Ok(parts)
    }

    /// Does the smallest useful merge, without dropping rows. Returns `None` if no merge is useful.
    pub(crate) fn merge_once(&mut self, set: &RunSet) -> Option<RunSet> {
        let plan = plan_merges(set.manifest()).into_iter().next()?;
        let built = self.merge(set, &plan, &mut |_, _| true).unwrap();
        self.put(&built);
        let manifest = set.manifest().replace(&plan, built.iter().map(|run| run.meta)).unwrap();
        for input in &plan.inputs {
            self.runs.remove(input);
        }
        Some(set.change(reopened(&manifest), &written(&built)))
    }
}

fn written(runs: &[BuiltRun]) -> Vec<WrittenRun> {
    runs.iter().map(WrittenRun::from).collect()
}

/// Encodes a manifest and returns the result of decoding it.
pub(crate) fn reopened(manifest: &Manifest) -> Manifest {
    Manifest::decode(&manifest.encode()).unwrap()
}

/// Builds a run with these rows.
pub(crate) fn run_of(rows: &[Row], table: Table, name: RunName) -> BuiltRun {
    let mut mem = MemTable::new();
    for (key, value) in rows {
        mem.put(table, Window(7), key, value);
    }
    let mut runs = mem.build_runs(&mut || name, 1);
    assert_eq!(runs.len(), 1);
    runs.pop().unwrap()
}

pub(crate) fn row(key: &str, value: &str) -> Row {
    (Bytes::copy_from_slice(key.as_bytes()), Bytes::copy_from_slice(value.as_bytes()))
}

pub(crate) fn meta(name: u8, table: Table, window: u32, level: u8, age: u64, bytes: u64) -> RunMeta {
    let name = RunName([name; 16]);
    let window = Window(window);
    RunMeta { name, table, window, level, age, part: 0, rows: 1, blocks: 2, bytes, root_bytes: 1 }
}

/// Returns the seed of a test: `TEST_SEED`, or a fixed one. It is shown when the test fails.
pub(crate) fn seed() -> u64 {
    let seed = std::env::var("TEST_SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(20_261_121);
    println!("TEST_SEED={seed}");
    seed
}
